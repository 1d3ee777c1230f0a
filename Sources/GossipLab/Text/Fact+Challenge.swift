import Engine
import Formats

/// The facts about a challenge. A *design* is a protocol with a topology.
///
///     challenge 3e not passed: 23.51 msgs/op, limit 20
extension Fact {
    init(_ result: ChallengeResult) {
        self.init("challenge \(result.name)", result.verdictTextWithRunCount)
    }

    /// Creates the line with the command that tests the design of `scenario` fully: in one run with
    /// partitions, and one without. Nil unless `result` lacks one of those runs.
    ///
    ///     whole test   gossip-lab test --challenge 3d --must-pass --protocol hub -- …
    ///
    /// `gossip-lab test` passes the options after `--` to the nodes. `preset` names the preset that
    /// the user started from, if any.
    init?(testCommandCompleting result: ChallengeResult?, of scenario: Scenario, preset: String?) {
        guard let result else { return nil }

        // The verdict is "passed without partitions".
        let lacksRunWithPartitions = result.passQualifier != nil
        // The verdict is "not judged", only because the run had faults: the challenge's limits are
        // for runs without any.
        let lacksRunWithoutFaults = result.overallVerdict.gaps == [.faults]
        guard lacksRunWithPartitions || lacksRunWithoutFaults else { return nil }

        let preset = preset ?? NamedScenario.maelstromGrid.name
        guard let designOptions = Self.testOptions(forDesignOf: scenario, preset: preset) else {
            return nil
        }
        let command = ["test", "--challenge", result.name, "--must-pass"]
        self.init("whole test", Launcher.lab.command(command + designOptions))
    }

    /// Returns the end of a test command, `--protocol hub -- …`; nil if options cannot describe the
    /// design.
    private static func testOptions(forDesignOf scenario: Scenario, preset: String) -> [String]? {
        // The nodes' options must describe only the design, not the load or the network. So copy
        // the design into an otherwise unchanged preset.
        var design = NamedScenario.named(preset) ?? Scenario()
        design.broadcastProtocol = scenario.broadcastProtocol
        design.overlay = scenario.overlay
        guard let arguments = design.shortestArguments(preset: preset) else { return nil }
        let designOptions = design.usualSpelling(of: arguments)

        // Move '--protocol' in front of '--'. There it makes `test` start our own node program.
        let protocolOption = ["--protocol", design.protocolName]
        let nodeOptions = designOptions.replacing(protocolOption, with: [String]())
        return protocolOption + ["--"] + nodeOptions
    }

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
