import Engine
import Formats
import Maelstrom
import Synchronization

/// A caching parser for the scenarios of many runs.
///
/// Scenarios that differ only in their seeds share an entry: 3 topologies with 20 seeds are 60
/// runs, but need only 3 scenarios to be parsed. Several threads may use the same reader.
final class ScenarioReader: Sendable {
    /// The cache stops growing at this number of scenarios. Each takes a few kilobytes.
    private static let capacity = 10_000

    /// The parsed scenarios, by the text of their JSON objects with the seed set to 0.
    private let known: Mutex<[String: Scenario]>

    init(knowing scenarios: [Scenario] = []) {
        var scenariosByKey: [String: Scenario] = [:]
        for scenario in scenarios {
            let unseeded = scenario.seeded(0)
            let key = unseeded.json.description
            if scenariosByKey[key] == nil { scenariosByKey[key] = unseeded }
        }
        known = Mutex(scenariosByKey)
    }

    /// Returns the scenario in `json`, such as `{"node-count":25,…,"seed":42}`; throws the same
    /// errors as `Scenario(json)`.
    func scenario(_ json: JSONValue) throws -> Scenario {
        // Use the cache only if the seed is in plain digits, such as `42`. The full parser decides
        // about any other seed, such as `4.2e1` or a missing one.
        guard case .object(var object) = json, case .number(let number) = object["seed"],
            let seed = UInt64(number.text), "\(seed)" == number.text
        else { return try Scenario(json) }

        object["seed"] = 0
        let key = JSONValue.object(object).description
        if let scenario = known.withLock({ $0[key] }) { return scenario.seeded(seed) }

        let scenario = try Scenario(json)
        known.withLock { known in
            if known.count < Self.capacity { known[key] = scenario }
        }
        return scenario
    }
}
