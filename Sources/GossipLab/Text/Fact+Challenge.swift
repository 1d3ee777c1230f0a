import Engine
import Formats

/// The facts about a challenge. A *design* is a protocol with a topology.
///
///     challenge 3e not passed: 23.51 msgs/op, limit 20
extension Fact {
    init(_ result: ChallengeResult) {
        self.init("challenge \(result.name)", result.verdictTextWithRunCount)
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
