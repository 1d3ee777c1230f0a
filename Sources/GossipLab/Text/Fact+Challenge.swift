import Engine
import Formats

extension Fact {
    /// Creates the line with a challenge's verdict.
    init(_ result: ChallengeResult) {
        self.init("challenge \(result.name)", result.verdictTextWithRunCount)
    }

    /// Creates the command that tests the nodes of `scenario` both with and without partitions; nil
    /// unless `result` lacks one of those runs.
    init?(testCommandCompleting result: ChallengeResult?, of scenario: Scenario, preset: String?) {
        guard let result, result.proviso != nil || result.overallVerdict.gaps == [.faults] else {
            return nil
        }

        let preset = preset ?? NamedScenario.maelstromGrid.name
        var design = NamedScenario.named(preset) ?? Scenario()
        design.broadcastProtocol = scenario.broadcastProtocol
        design.overlay = scenario.overlay
        guard let arguments = design.shortestArguments(preset: preset) else { return nil }

        // With '--protocol', the tester finds our node by itself.
        let choice = ["--protocol", design.protocolName]
        let test = ["gossip-lab", "test", "--challenge", result.name, "--must-pass"]
        let nodeOptions = design.usualSpelling(of: arguments).replacing(choice, with: [String]())
        self.init("whole test", Array([test, choice, ["--"], nodeOptions].joined()).shellCommand)
    }

    /// Returns a line for each result of several designs, grouped by challenge.
    static func challengeVerdicts(comparing designs: [(name: String, results: [ChallengeResult])])
        -> [Fact]
    {
        BroadcastChallenge.all.flatMap { challenge in
            let texts = designs.flatMap { name, results in
                results.filter { $0.name == challenge.name }.map {
                    "\(name): \($0.verdictTextWithRunCount)"
                }
            }
            return texts.enumerated().map { Fact($0 == 0 ? "challenge \(challenge.name)" : "", $1) }
        }
    }
}
