import Engine
import Search

@testable import GossipTUI

extension MinimalRun {
    /// Two clients add to a counter at the same time.
    static var example: MinimalRun {
        var run = exampleEvents
        (run.verdictWord, run.path, run.runCount, run.failureCount) = (
            "INVALID", "store/shrink", 10, 9
        )
        run.evidence = [
            "n1 wrote over \"n\" in seq-kv, which n0 had changed since it was read: that change is "
                + "lost. Change shared values with cas, and read them again if it fails."
        ]
        return run
    }

    private static let exampleEvents = MinimalRun(
        scenario: Scenario(), operationTime: .milliseconds(500),
        timelineEntries: [
            TimelineEntry(.zero + .microseconds(161000), "a client asks n0: add 4 → ok"),
            TimelineEntry(
                .zero + .microseconds(167000),
                "n0 asks seq-kv: read \"n\" → error 20 \"key does not exist\""),
            TimelineEntry(.zero + .microseconds(167000), "n0 asks seq-kv: write \"n\" 4 → ok"),
            TimelineEntry(.zero + .microseconds(227000), "a client asks n1: add 4 → ok"),
            TimelineEntry(
                .zero + .microseconds(229000),
                "n1 asks seq-kv: read \"n\" → error 20 \"key does not exist\""),
            TimelineEntry(.zero + .microseconds(236000), "n1 asks seq-kv: write \"n\" 4 → ok"),
            TimelineEntry(.zero + .microseconds(500000), "clients stop"),
            TimelineEntry(.zero + .microseconds(10500000), "a client asks n1: read → 4"),
            TimelineEntry(.zero + .microseconds(10509000), "n1 asks seq-kv: read \"n\" → 4"),

        ],
        verdictReason: "final reads gave 4, 4, and the sum is 8.",
        command: "gossip-tui test -w g-counter --node-count 2 --rate 10 --time-limit 0.5 --seed 7 "
            + "--bin ./counter.py")
}

extension Scene {
    /// Returns the screen of the minimal run 230 ms after its start.
    static func minimalRun(columns: Int, rows: Int) -> DashboardState {
        var snapshot = ClusterSnapshot.example(.line, nodeCount: 2)
        snapshot.now = .zero + .milliseconds(230)
        var state = state(snapshot, columns: columns, rows: rows)
        state.run.cluster.realNodes = RealNodes(
            title: ["g-counter", "counter.py"], isRecording: true)
        _ = state.show(.example, of: state.run.cluster.snapshot.scenario)
        return state
    }
}
