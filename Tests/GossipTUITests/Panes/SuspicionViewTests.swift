import ArgumentParser
import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The display of suspicion and failure detection.
struct SuspicionViewTests {
    /// Returns a cluster of memberlist after its first ten seconds.
    private static func cluster() throws -> WatchedRun {
        var scenario = try #require(NamedScenario.named("memberlist-lan"))
        scenario.nodeCount = 32
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(10))
        return run
    }

    private static func state(_ run: WatchedRun, columns: Int = 110, rows: Int = 30)
        -> DashboardState
    {
        var state = DashboardState(snapshot: run.snapshot(newest: 60), columns: columns, rows: rows)
        state.run.cluster.details.failureRumor = run.failureRumor(about: nil, memory: .seconds(4))
        state.run.cluster.details.membership = run.membership
        return state
    }

    private static func screen(_ run: WatchedRun, columns: Int = 110, rows: Int = 30) -> String {
        Screen(state: state(run, columns: columns, rows: rows)).unicodeCanvas.text
    }

    private static let victim = NodeSet([NodeID(7)])

    @Test func `a crash stays unnoticed when another node restarts`() throws {
        var run = try Self.cluster()
        let other = NodeID(1)
        run.apply(.strike(.kill(.nodes(.nodes(NodeSet([other]))))))
        run.apply(.strike(.kill(.nodes(.nodes(Self.victim)))))
        run.apply(ClusterCommand.restart(other))
        #expect(Self.screen(run).contains("n7 is down. Nobody has noticed."))
    }

    @Test func `a death is told from the silence to the last node that hears of it`() throws {
        var run = try Self.cluster()
        #expect(!Self.screen(run).contains("dead"))
        run.apply(.strike(.kill(.nodes(.nodes(Self.victim)))))
        #expect(Self.screen(run).contains("n7 is down. Nobody has noticed."))
        run.run(until: .zero + .seconds(15))
        #expect(Self.screen(run).contains("31 of 31 nodes suspect n7."))
        run.run(until: .zero + .seconds(20))
        for (columns, rows) in [(80, 24), (110, 30), (160, 50)] {
            let text = Self.screen(run, columns: columns, rows: rows)
            // Without the statistics pane, the caption has the time.
            let words =
                text.contains("time to detection of n7")
                ? "31 of 31 nodes know that n7 is dead." : "All know that n7 is dead after "
            #expect(text.contains(words), "\(text)")
        }
        let state = Self.state(run)
        var pane = ClusterPane(snapshot: run.snapshot(newest: 9), glyphs: .braille)
        pane.snapshot.queuedValueCounts = [1]
        state.run.suspicionView?.show(in: &pane)
        #expect(pane.snapshot.queuedValueCounts.isEmpty && pane.focus == nil)
        #expect(pane.membership?.statuses == (0..<32).map { $0 == 7 ? .dead : .alive })
        let map = drawn(pane, columns: 80, rows: 20)
        #expect(map.text.contains("✗n7") && map.text.contains("✓n8"))
        let ticks = map.cells(in: map.bounds).filter { $0.glyph == "✓" }
        #expect(ticks.allSatisfy { $0.style == .informed || $0.style == .useful })
        #expect(map.cells(styled: .tile).isEmpty)
        #expect(!map.styleText.contains { $0.isNumber }, "the colours of values are not used")
        let seconds = try #require(state.headline.number.flatMap(Double.init))
        #expect(state.headline.heading == "time to detection of n7" && (6..<10).contains(seconds))
    }

    @Test func `a paused node is declared dead, and refutes it`() throws {
        var run = try Self.cluster()
        run.apply(.strike(.pause(.nodes(.nodes(Self.victim)))))
        run.run(until: .zero + .seconds(20))
        #expect(Self.screen(run).contains("nodes have declared n7 dead. It is only paused."))
        run.apply(.resume(NodeID(7)))
        run.run(until: .zero + .seconds(24))
        #expect(
            Self.screen(run).contains("n7 refuted it: 31 of 31 nodes see it as alive again."))
    }

    @Test(.needsOptimizedEngine)
    func `partitioned halves declare each other dead, which stays on the screen`() throws {
        var run = try Self.cluster()
        run.apply(.partition(.majority))
        run.run(until: .zero + .seconds(45))
        run.apply(.heal)
        run.apply(.broadcast(at: NodeID(0)))
        run.run(until: .zero + .seconds(100))
        #expect(run.snapshot(newest: 0).declaredDeadCount == 32)
        #expect(Self.screen(run).contains("Split brain: 16 and 16"))
        let state = Self.state(run)
        let finding = try #require(run.membership).finding(in: state.run.cluster.snapshot)
        #expect(finding.text == "Split brain: 16 and 16 nodes consider each other dead.")
        let small = Self.screen(run, columns: 80, rows: 24)
        #expect(small.contains("No cut, but nobody probes the dead."))
        #expect(small.contains("sees:  ? suspect  ✗ dead  else alive"))
        // Here a row stands for several observers.
        #expect(
            MembershipPane(state.run.cluster, state.run.selection, glyphs: state.glyphs)?.title
                .contains("observers in rows") == true)
        var map = MapView.plainMap(of: state)
        state.run.suspicionView?.show(in: &map)
        #expect(map.membership?.statuses.count { $0 == .dead } == 16)
        // Although the halves are random, the matrix has two blocks.
        let lines = drawn(
            try #require(
                MembershipPane(state.run.cluster, state.run.selection, glyphs: state.glyphs)),
            columns: 40, rows: 19
        ).text.split(separator: "\n").dropFirst().prefix(16).map { String($0.suffix(32)) }
        let (alive, dead) = (String(repeating: "·", count: 16), String(repeating: "█", count: 16))
        #expect(lines == (0..<16).map { $0 < 8 ? alive + dead : dead + alive })
    }

    @Test func `a ping without an ack is drawn with the helpers of the indirect probe`() throws {
        var run = try Self.cluster()
        run.apply(.strike(.kill(.nodes(.nodes(Self.victim)))))
        while run.membership?.probes.isEmpty == true, run.now < .zero + .seconds(20) {
            run.run(until: run.now + .milliseconds(100))
        }
        let probe = try #require(run.membership?.probes.first)
        #expect(probe.target == NodeID(7) && probe.helpers.count == 3)
        let text = Self.screen(run)
        #expect(text.contains("\(probe.source) has no ack from n7, asks \(probe.helpers[0]) "))
        #expect(text.contains("╳"))
    }

    @Test func `the matrix stays in its area, and says only what is true`() throws {
        let dead = MembershipMatrix.Row(dead: NodeSet([NodeID(2)]))
        // n2 has not declared the others dead, so this is no split brain.
        let matrix = MembershipMatrix(rows: [dead, dead, MembershipMatrix.Row()])
        let pane = MembershipPane(
            matrix: matrix, snapshot: Scene.quiet(nodeCount: 3), glyphs: .braille)
        let text = drawn(pane, columns: 60, rows: 8).text
        #expect(
            text.contains("n1 ■ ■ ✗\nn2 ■ ■ ■")
                && text.contains("n2 is alive; 2 of 2 consider it dead."))
        for columns in 0...12 {
            for rows in 0...7 {
                var canvas = Canvas(columns: 20, rows: 12)
                let area = Rect(column: 2, row: 2, columns: columns, rows: rows)
                pane.draw(on: &canvas, in: area)
                canvas.fill(area, with: .blank)
                #expect(canvas == Canvas(columns: 20, rows: 12), "\(columns)x\(rows)")
            }
        }
    }

    @Test func `a preset with a failure detector has no time limit unless one is given`() throws {
        func limit(_ line: String) throws -> TimeSpan? {
            try DefaultScenario(line: line).scenario.workload.timeLimit
        }
        #expect(try limit("--preset memberlist-lan") == nil)
        #expect(try limit("--preset memberlist-lan --time-limit 30") == .seconds(30))
        #expect(try limit("--preset maelstrom-grid") == .seconds(20))
    }

    @Test func `a killed node stays down, and a short line repeats the run`() throws {
        var run = ClusterRun(
            try DefaultScenario(line: "--preset memberlist-lan --node-count 4").scenario)
        run.advance(to: .zero + .seconds(1))
        run.apply(.strike(.kill(.nodes(.nodes(NodeSet([NodeID(2)]))))))
        run.advance(to: .zero + .seconds(22))
        #expect(run.snapshot(recentValueCount: 80).nodeStates[2] == .down)
        let arguments = try #require(run.session.arguments)
        #expect(
            arguments.dropLast() == ["--preset", "memberlist-lan", "--node-count", "4", "--do"])
        let options = try ScenarioOptions.parse(reading: Array(arguments.dropLast(2)))
        let session = try #require(
            try SessionOptions.parse(Array(arguments.suffix(2))).session(with: options))
        #expect(ClusterRun(session).session.digest == run.session.digest)
    }

    @Test func `messages say whom they suspect`() throws {
        var run = try Self.cluster()
        run.apply(.strike(.kill(.nodes(.nodes(Self.victim)))))
        run.run(until: .zero + .seconds(15))
        let texts = run.journal.latest(1_000, of: [.messages]).compactMap { entry in
            if case .sent(let message) = entry.event {
                InFlightPane.text(of: message.content, columns: 40)
            } else {
                nil
            }
        }
        #expect(texts.contains("ping") && texts.contains("n7 suspect"))
    }

    @Test func `the tab of a node shows whom it thinks dead`() throws {
        var run = try Self.cluster()
        run.apply(.strike(.kill(.nodes(.nodes(Self.victim)))))
        run.run(until: .zero + .seconds(20))
        var pane = NodePane(snapshot: run.snapshot(newest: 9), glyphs: .braille, node: NodeID(3))
        pane.memberView = run.memberView(of: NodeID(3))
        #expect(drawn(pane, columns: 60, rows: 12).text.contains("declared dead n7"))
    }
}
