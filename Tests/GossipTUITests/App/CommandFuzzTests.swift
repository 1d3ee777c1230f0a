import Engine
import Formats
import Maelstrom
import TestSupport
import Testing

@testable import GossipTUI

/// Random lines and keys, applied to the state of the dashboard and to its clusters.
struct CommandFuzzTests {
    private static let keys: [Key] =
        [.up, .down, .left, .right, .enter, .escape, .escape]
        + "xzbvV<>tiRN.,[]0123456fPrp/".map(Key.character)

    @Test(.needsOptimizedEngine, arguments: UInt64(0)..<(LongTests.areWanted ? 8 : 1))
    func `Right lines are carried out, wrong ones answered, and a session has it all`(
        seed: UInt64
    ) throws {
        var random = RandomStream(seed: seed, purpose: .faults)
        var player = Player(ClusterRun(Scenario.dashboardBase), columns: 100, rows: 30)
        var typed: [String] = []
        for _ in 0..<40 {
            let nodeCount = player.state.run.cluster.snapshot.scenario.nodeCount
            let line = TypedLine.random(nodeCount: nodeCount, &random)
            typed.append(line.text)
            var state = player.state
            let effect = state.type(line.text)
            player.type(line.text)
            if line.isWrong == true {
                let answer = player.state.notice.text ?? line.text
                #expect(effect == nil && answer != line.text, "seed \(seed): \(typed)")
            }
            if line.isWrong == false {
                #expect(throws: Never.self, "seed \(seed): \(typed)") {
                    try TypedCommand.action(
                        in: line.text, over: player.state.run.cluster.snapshot.scenario)
                }
            }
            for _ in 0..<random.integer(below: 4) { player.press(random.pick(Self.keys)) }
            player.play(
                to: player.now + .milliseconds(Int64(random.integer(below: 80))))
            _ = render(player.state)
        }
        let run = player.clusters.first
        let text = run.session.json(with: run.report).prettyDescription
        let session = try Session(JSONValue(parsing: Array(text.utf8)[...]))
        #expect(session == run.session, "seed \(seed): \(typed)")
        #expect(ClusterRun(session).session.digest == session.digest, "seed \(seed): \(typed)")
    }
}
