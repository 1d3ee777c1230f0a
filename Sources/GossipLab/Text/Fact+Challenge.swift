import Engine
import Formats

/// The lines of a report about a *challenge*, an exercise with limits that a design must meet. A
/// *design* is a protocol with a topology. Each line is a `Fact`, a name with a text beside it:
///
///     challenge 3e not passed: 23.51 msgs/op, limit 20
extension Fact {
    /// Creates the line with a challenge's verdict.
    init(_ result: ChallengeResult) {
        self.init("challenge \(result.name)", result.verdictTextWithRunCount)
    }

    /// Creates the line with the command that tests the design of `scenario` fully: in one run with
    /// partitions, and one without. Nil unless `result` lacks one of those runs.
    ///
    ///     whole test   gossip-lab test --challenge 3d --must-pass --protocol hub -- …
    ///
    /// `gossip-lab test` runs the nodes as real processes, and passes them the options after `--`.
    /// `preset` names the built-in scenario that the user started from, if any.
    init?(testCommandCompleting result: ChallengeResult?, of scenario: Scenario, preset: String?) {
        guard let result else { return nil }

        // The only qualifier is that in the verdict "passed without partitions".
        let lacksRunWithPartitions = result.passQualifier != nil
        // The limits are for runs without faults, so a run with faults is not judged by them.
        let reasonsNotJudged = result.overallVerdict.gaps
        let lacksRunWithoutFaults = reasonsNotJudged == [.faults]
        guard lacksRunWithPartitions || lacksRunWithoutFaults else { return nil }

        // The nodes' options must describe only the design, not the load or the network. So copy
        // the protocol and the topology (`overlay`) into an otherwise unchanged preset, and take
        // the options that describe this new scenario.
        let preset = preset ?? NamedScenario.maelstromGrid.name
        var design = NamedScenario.named(preset) ?? Scenario()
        design.broadcastProtocol = scenario.broadcastProtocol
        design.overlay = scenario.overlay
        guard let arguments = design.shortestArguments(preset: preset) else { return nil }

        // Move '--protocol' in front of '--'. There it makes `test` start our own node program.
        let protocolOption = ["--protocol", design.protocolName]
        let designOptions = design.usualSpelling(of: arguments)
        let optionsWithoutProtocol = designOptions.replacing(protocolOption, with: [String]())

        var words = ["gossip-lab", "test", "--challenge", result.name, "--must-pass"]
        words += protocolOption
        words.append("--")
        words += optionsWithoutProtocol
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
