import Testing

@testable import Lessons

/// The spellings of settings in the rules and the moves of a puzzle.
struct SettingNameTests {
    private func puzzle(_ scenario: String, change: String) throws -> Puzzle {
        let source = """
            # Homework
            ## Settings
            ```
            scenario: --protocol \(scenario)
            do: broadcast n0@0.3
            change: \(change)
            goal: unreached = 0
            minimize: fanout
            answer: hidden
            ```
            Reach every node.
            """
        return try #require(Lesson(source, name: "mine.md").chapters[0].puzzle)
    }

    @Test(arguments: [
        ("flood", "protocol", "dissemination direct", "protocol direct"),
        ("flood", "dissemination", "protocol direct", "protocol direct"),
        ("flood", "protocol", "protocol push-pull", "protocol push-pull"),
        ("infect-and-die", "fanout", "dissemination-fanout 7", "fanout 7"),
        ("infect-and-die", "dissemination-fanout", "fanout 7", "fanout 7"),
        ("gossipsub", "fanout", "fanout 5", "d 5"),
        ("flood", "fanout, protocol", "fanout 4, protocol push", "protocol push, gossip-fanout 4"),
        ("swim", "gossip-nodes", "gossip-nodes 5", "fanout 5"),
    ])
    func `Any spelling works, and the usual one repeats the attempt`(
        scenario: String, change: String, moves: String, shown: String
    ) throws {
        let puzzle = try puzzle(scenario, change: change)
        let attempt = try puzzle.attempt(moves)
        #expect(attempt.movesText == shown)
        #expect(try puzzle.attempt(shown) == attempt)
    }

    @Test(arguments: ["fanout 9", "gossip-nodes 9", "nodes 3", "challenge 3a", "protocol mine.py"])
    func `No spelling gets around the rules`(move: String) throws {
        let puzzle = try puzzle("infect-and-die", change: "protocol")
        #expect(throws: (any Error).self) { try puzzle.attempt(move) }
    }
}
