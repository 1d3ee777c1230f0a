import Engine
import Foundation
import TestSupport
import Testing

@testable import Formats

/// Nodes stay alive in Python, and a copy of a run must still be a run of its own.
@Suite(.needsPython) struct ProtocolRewindTests {
    /// Its messages depend on the order of a small and a large set, on a closure, on an object in a
    /// timer, and on both generators.
    private static let code = """
        import random
        from gossip_lab import Node

        IDLE = object()

        class Alarm:
            def __init__(self, node):
                self.node, self.count = node, 0
                self.draw = lambda: node.random.randrange(5000) + self.count

        class Churn(Node):
            def on_start(self):
                self.small, self.large = set(), set(range(0, 9000, 7))
                self.alarm, self.state = Alarm(self), IDLE
                self.after(0.01, "tick", self.alarm)

            def on_tick(self, alarm):
                assert alarm is self.alarm and alarm.node is self and self.state is IDLE
                alarm.count += 1
                self.small |= {f"k{alarm.draw()}", alarm.draw()}
                self.large.add(alarm.draw() * 8192)
                popped = [self.small.pop(), self.large.pop(), *list(self.large)[:9]]
                self.send(random.choice(self.neighbors), "news", popped=popped, down=self.disconnected)
                self.after(0.01, "tick", alarm)

            def on_news(self, message):
                self.small -= set(list(self.small)[3::4])
                self.record("held", sum(self.has(value) for value in range(99)))

            def on_value(self, value, sender):
                for peer in set(self.neighbors):
                    self.send(peer, "push", values=[value])
        """

    /// Returns the scenario with a file of its own, whose runner knows no results of other runs.
    private func scenario(seed: Int) throws -> Scenario {
        let file = FileManager.default.temporaryDirectory.appending(path: "churn-\(UUID()).py")
        try Self.code.write(to: file, atomically: true, encoding: .utf8)
        defer { try? FileManager.default.removeItem(at: file) }
        let options = [
            "--protocol", file.path, "--node-count", "4", "--rate", "10", "--seed", "\(seed)",
            "--fault", "kill n1 at 0.5s for 0.3s",
        ]
        return try ScenarioOptions.parse(reading: options, isTyped: true).scenario()
    }

    @Test(arguments: LongTests.areWanted ? [150, 700, 1_300] : [700])
    func aBranchEqualsARunThatWasNeverRewound(start: Int64)
        throws
    {
        let fork = Instant.zero + .milliseconds(start + 60)
        let end = Instant.zero + .seconds(2)
        var rewound = RunHistory(try scenario(seed: 1))
        rewound.advance(to: end)
        rewound.seek(to: .zero + .milliseconds(start))
        // This restores one node, which then lags behind the known results.
        #expect(rewound.run.report(of: NodeID(2))?.fields.isEmpty == false)

        let digests = try [rewound, RunHistory(scenario(seed: 1))].map { history in
            var history = history
            history.advance(to: fork)
            history.apply(ClusterCommand.broadcast(at: NodeID(0)))
            history.advance(to: end)
            try #require(history.run.protocolFailure == nil)
            return history.run.digest
        }
        #expect(digests[0] == digests[1])
    }

    @Test(arguments: 1...(LongTests.areWanted ? 3 : 1))
    func randomRewindsAndBranchesEqualTheStraightRun(seed: Int) throws {
        let scenario = try scenario(seed: seed)
        let instant = { (step: Int) in Instant.zero + .milliseconds(Int64(70 * step)) }
        var straight = WatchedRun(scenario)
        let copies = (0...30).map { step in
            straight.run(until: instant(step))
            return straight
        }
        try #require(straight.protocolFailure == nil)
        var random = RandomStream(seed: UInt64(seed), purpose: .node)
        for _ in 0..<10 {
            let start = Int.random(in: 0..<30, using: &random)
            let end = min(30, start + .random(in: 1...12, using: &random))
            var (rewound, branch) = (copies[start], copies[start])
            branch.apply(ClusterCommand.broadcast(at: NodeID(0)))
            branch.run(until: instant(start + 1))
            #expect(branch.digest != copies[start + 1].digest)
            rewound.run(until: instant(end))
            #expect(rewound.digest == copies[end].digest)
            #expect(rewound.report(of: NodeID(2)) == copies[end].report(of: NodeID(2)))
        }
    }
}
