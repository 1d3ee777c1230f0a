@testable import Formats

extension ScenarioOptions {
    /// Uses the latency map in `text`, as if it were the file called `name`.
    mutating func useLatencyMap(_ text: String, called name: String) throws {
        given = given.adding(GivenSettings([try Setting.latencyMap(text, called: name)]))
    }
}
