import Engine
import Formats

extension Fact {
    /// Creates the line with a challenge's verdict.
    init(_ result: ChallengeResult) { self.init("challenge \(result.name)", result.text) }

    /// Returns a line for each result of several designs, grouped by challenge.
    static func all(comparing designs: [(name: String, results: [ChallengeResult])]) -> [Fact] {
        BroadcastChallenge.all.flatMap { challenge in
            let texts = designs.flatMap { name, results in
                results.filter { $0.name == challenge.name }.map { "\(name): \($0.text)" }
            }
            return texts.enumerated().map { Fact($0 == 0 ? "challenge \(challenge.name)" : "", $1) }
        }
    }
}
