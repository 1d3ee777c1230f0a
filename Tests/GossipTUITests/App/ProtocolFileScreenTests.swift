import Drawing
import Engine
import TestSupport
import Testing

@testable import Formats
@testable import GossipTUI

/// The dashboard follows what a protocol file does.
@Suite(.needsPython) struct ProtocolFileScreenTests {
    /// Keeps a queue for each neighbour from its start.
    private static let queues = """
        def on_start(self):
            self.pending = {peer: [] for peer in self.neighbors}
            self.after(0.33, "flush")
        def on_value(self, value, sender):
            for peer in self.neighbors:
                self.pending[peer].append(value)
        def on_flush(self):
            for peer, values in self.pending.items():
                if values:
                    self.send(peer, "push", values=values)
                    values.clear()
            self.after(0.33, "flush")
        """

    /// Returns a flood to the peers that a Python expression computes.
    private static func flood(to peers: String, setsLinks: Bool = false) -> String {
        """
        def on_start(self):
            self.\(setsLinks ? "links" : "peers") = \(peers)
        def on_value(self, value, sender):
            for peer in self.\(setsLinks ? "links" : "peers"):
                self.send(peer, "push", values=[value])
        """
    }

    /// Sends each value to n0, which sends a batch to all others every 200 ms.
    private static let leader = """
        def on_start(self):
            self.pending = []
            if self.id == 0:
                self.after(0.2, "flush")
        def on_value(self, value, sender):
            if self.id == 0:
                self.pending.append(value)
            elif sender is None:
                self.send(0, "push", values=[value])
        def on_flush(self):
            for peer in range(1, self.node_count) if self.pending else []:
                self.send(peer, "push", values=self.pending)
            self.pending = []
            self.after(0.2, "flush")
        """

    /// Opens a protocol with these `methods` at the end of the `--do` line, if there is one, and
    /// passes its dashboard to `body`.
    private func open(
        _ methods: String, options: String = "", doing line: String? = nil,
        _ body: (inout Player) throws -> Void
    ) throws {
        let lines = methods.split(separator: "\n").map { "    \($0)\n" }.joined()
        let file = try TemporaryFile(
            "from gossip_lab import Node\nclass Mine(Node):\n" + lines, ending: ".py")
        defer { file.remove() }
        let options = "--protocol \(file.path) \(options)"
        var player =
            try line.map { try Player(options: options, doing: $0) } ?? Player(options: options)
        try body(&player)
    }

    @Test func `After a cut, nothing promises that a file will send a value again`() throws {
        let line = "cut n0-n9|n10-n24@1 broadcast n0@1 heal@2 end@8"
        try open(Self.leader, options: "--rate 0", doing: line) { player in
            let headings = try player.histogramHeadings()
            #expect(headings[1].hasSuffix(" missing at 15 nodes"))
        }
    }

    @Test func `A batch is useful even if it also has a value from before a change`() throws {
        let line = "heap@1.2 broadcast n12@1.2 end@2"
        try open(Self.leader, options: "--rest 250ms", doing: line) { player in
            let text = try player.text(of: .statistics)
            #expect(text.contains("24 useful"))
        }
    }

    @Test(.needsOptimizedEngine)
    func `The guide's flood starts at n0 in both topologies`() throws {
        var player = try Player(options: "--protocol flood.py")
        player.play(for: 300)
        player.press("t")
        #expect(try player.text(of: .changeSummary).hasPrefix("heap against grid"))

        player.play(for: 500)
        #expect(
            try player.histogramHeadings() == [
                "the same value on the grid max 800 ms", "heap, 1 value from n0 max 400 ms",
            ])
        #expect(try player.text(of: .changeSummary).hasPrefix("heap beats grid"))
    }

    @Test(.needsOptimizedEngine)
    func `Nodes start again with their new neighbours`() throws {
        try open(Self.queues) { player in
            player.play(for: 500)
            player.press("t")
            player.play(for: 1_500)
            #expect(player.state.run.cluster.fileStatus.failure == nil)
            #expect(
                player.value?.holderCount == 25
                    && player.state.run.cluster.details.shownValueArrivals?.lastHopCount == 4)
        }
    }

    @Test(.needsOptimizedEngine)
    func `An error after a recorded change of topology names that change`() throws {
        try open(Self.queues) { player in
            let session = try Session(
                commandText: "heap@1 end@9", in: player.clusters.first.scenario)
            let problem = try #require(ClusterRun(session).protocolFailure?.problem)
            #expect(problem.hasPrefix("KeyError") && problem.contains("neighbors has changed"))
        }
    }

    @Test(.needsOptimizedEngine)
    func `Waits for a timer are neither late nor jitter`() throws {
        try open(Self.queues, options: "--rate 0") { player in
            player.play(for: 3_000)
            #expect(player.orangeNodes.isEmpty)
            let text = try player.text(of: .latency)
            #expect(text.contains(/max 1,4[12]\d ms/))
        }
    }

    @Test(.needsOptimizedEngine)
    func `The guide's tree is laid out and cut as a tree`() throws {
        var player = try Player(options: "--protocol tree.py")
        #expect(player.state.run.cluster.snapshot.drawnTopology.outline == .tree(5))
        #expect(render(player.state).text.hasPrefix(" GossipTUI  tree5 · tree.py"))

        player.play(for: 500)
        player.press("p")
        player.play(for: 900)
        #expect(try player.histogramHeadings()[1].hasSuffix(" missing at 6 nodes"))
    }

    @Test func `Behind a cut through a tree, all nodes wait`() throws {
        let player = try Player(
            options: "--protocol tree.py --rate 0",
            doing: "cut n0-n9|n10-n24@1 broadcast n17@1 end@1.5")
        #expect(try player.histogramHeadings()[1].hasSuffix(" missing at 24 nodes"))
        #expect(!render(player.state).text.contains("can get"))
    }

    @Test(.needsOptimizedEngine, arguments: [true, false])
    func `A heap of the file's own is recognized`(setsLinks: Bool) throws {
        let children = "[(2 * self.id + k) % self.node_count for k in (1, 2)]"
        try open(Self.flood(to: children, setsLinks: setsLinks)) { player in
            player.play(for: 2_000)
            #expect(player.state.run.cluster.snapshot.drawnTopology == .heap)
        }
    }

    @Test func `Any spanning tree gets a layout of its own`() throws {
        // A star around the last node.
        let peers = "list(range(24)) if self.id == 24 else [24]"
        try open(Self.flood(to: peers, setsLinks: true)) { player in
            #expect(player.state.run.cluster.snapshot.drawnTopology.title == "tree")
        }
    }

    @Test func `A file that never reads its neighbours has no better topology`() throws {
        try open(Self.flood(to: "self.pick(range(self.node_count), 6)")) { player in
            player.play(for: 1_000)
            player.press("t")
            #expect(
                player.state.run.cluster.comparison == nil
                    && !player.state.run.cluster.hasPreviousRun)
            #expect(player.state.notice.text == "topology heap: the nodes do not use its links")
        }
    }

    @Test func `The key for batches names the file's own setting`() throws {
        var player = try Player(options: "--protocol heap.py")
        player.press("i")
        #expect(player.state.notice.text?.contains(":set batch_interval=") == true)
    }

    @Test(.needsOptimizedEngine)
    func `A file's retry is not called forwarding`() throws {
        let player = try Player(
            options: "--protocol retry.py --rate 0",
            doing: "cut n0-n9|n10-n24@1 broadcast n0@1 heal@2.5 end@5")
        #expect(!render(player.state).text.contains("forward"))
        #expect(try player.text(of: .changeSummary).contains(/Value 1 .*got across, from n/))
    }
}
