import Engine
import Formats

/// The lines of a report about a challenge, which is a set of limits that a design must meet:
///
///     challenge 3e not passed: 23.51 msgs/op, limit 20
extension Fact {
    /// Creates the line with a challenge's verdict.
    init(_ result: ChallengeResult) {
        self.init("challenge \(result.name)", result.verdictTextWithRunCount)
    }

    /// Creates the line with the command for the whole test of the nodes of `scenario`: one run
    /// with partitions, and one without. Nil unless `result` lacks one of those runs.
    ///
    ///     whole test   gossip-lab test --challenge 3d --must-pass --protocol hub -- …
    init?(testCommandCompleting result: ChallengeResult?, of scenario: Scenario, preset: String?) {
        guard let result else { return nil }

        // The verdict is "passed without partitions".
        let lacksRunWithPartitions = result.passQualifier != nil
        // The run is not judged, only because the limits are for runs without faults.
        let lacksRunWithoutFaults = result.overallVerdict.gaps == [.faults]
        guard lacksRunWithPartitions || lacksRunWithoutFaults else { return nil }

        // The nodes' options must describe only the design: the protocol and the topology. So put
        // these two into a preset, and take the options that describe the result.
        let preset = preset ?? NamedScenario.maelstromGrid.name
        var design = NamedScenario.named(preset) ?? Scenario()
        design.broadcastProtocol = scenario.broadcastProtocol
        design.overlay = scenario.overlay
        guard let arguments = design.shortestArguments(preset: preset) else { return nil }

        // With '--protocol', the tester finds our node by itself, so that option goes before '--'.
        let protocolOption = ["--protocol", design.protocolName]
        let designOptions = design.usualSpelling(of: arguments)
        let otherOptions = designOptions.replacing(protocolOption, with: [String]())

        var words = ["gossip-lab", "test", "--challenge", result.name, "--must-pass"]
        words += protocolOption
        words.append("--")
        words += otherOptions
        self.init("whole test", words.shellCommand)
    }

    /// Returns a line for each result of several designs, grouped by challenge. Only the first line
    /// of a group names the challenge.
    static func challengeVerdicts(comparing designs: [(name: String, results: [ChallengeResult])])
        -> [Fact]
    {
        var facts: [Fact] = []
        for challenge in BroadcastChallenge.all {
            var verdicts: [String] = []
            for design in designs {
                for result in design.results where result.name == challenge.name {
                    verdicts.append("\(design.name): \(result.verdictTextWithRunCount)")
                }
            }
            facts += group("challenge \(challenge.name)", texts: verdicts)
        }
        return facts
    }
}
