import Testing

@testable import Drawing
@testable import Engine
@testable import GossipTUI

/// The marks of messages that come and go between two frames.
struct TrailTests {
    private func player(_ options: String, speed: Speed = .realTime, size: (Int, Int) = (120, 40))
        throws -> Player
    {
        var player = try Player(options: options, columns: size.0, rows: size.1)
        player.state.run.clock.speed = speed
        return player
    }

    private func picture(of player: Player) throws -> (canvas: Canvas, layout: ClusterLayout) {
        let area = try #require(ScreenGeometry(state: player.state).clusterArea)
        var canvas = Canvas(columns: area.columns, rows: area.rows)
        let layout = MapView.mainMap(of: player.state, in: nil)
            .drawPicture(on: &canvas, in: canvas.bounds)
        return (canvas, try #require(layout))
    }

    private func cells(of canvas: Canvas, around box: Rect? = nil) -> [Cell] {
        let area = box?.inset(columns: -1, rows: -1) ?? canvas.bounds
        return area.rowRange.flatMap { row in area.columnRange.map { canvas[$0, row] } }
    }

    @Test(arguments: [(120, 40), (80, 24)])
    func `The fault-tolerant preset shows the flood, the stopped gossip and each repair`(
        size: (Int, Int)
    ) throws {
        var player = try player("--preset blog-fault-tolerant", size: size)
        var counts = (frames: 0, flood: 0, gossip: 0, stopped: 0)
        var seenRepairs: Set<Int> = []
        var repairs: [MessageRecord] = []

        // The whole screen is redrawn at least every 120 ms.
        while player.now < .zero + .seconds(22) {
            player.play(for: 120)
            let (canvas, layout) = try picture(of: player)
            let cells = cells(of: canvas)
            counts.frames += 1
            if cells.contains(where: { "┅┇".unicodeScalars.contains($0.glyph) }) {
                counts.flood += 1
            }
            if cells.contains(where: { $0.style == .repair }) { counts.gossip += 1 }
            let hasCross = cells.contains { $0.glyph == "╳" }
            if hasCross, canvas.text.contains("dropped") { counts.stopped += 1 }

            let run = player.clusters.first.history.run
            repairs = run.messages(.max / 4, from: 0, .all).filter {
                $0.content.kind != .dissemination && $0.newValues.count > 1
            }
            for repair in repairs where player.now - repair.sentAt < .seconds(1) {
                let around = self.cells(
                    of: canvas, around: layout.area(of: repair.destination.index))
                let hasHead = around.contains {
                    $0.style == .crossing && "▶▼◀▲".unicodeScalars.contains($0.glyph)
                }
                #expect(hasHead, "the repair of \(repair.destination) at \(player.now)")
                #expect(canvas.text.contains("gossip"))
                seenRepairs.insert(repair.eventNumber)
            }
        }

        #expect(repairs.count >= 2 && seenRepairs == Set(repairs.map(\.eventNumber)))
        #expect(2 * counts.flood > counts.frames, "\(counts)")
        #expect(2 * counts.gossip > counts.frames, "\(counts)")
        #expect(4 * counts.stopped > counts.frames, "\(counts)")
    }

    @Test func `A repair has a sentence, and no trail counts as in flight`() throws {
        var player = try player("--preset blog-fault-tolerant")
        player.play(for: 16_900)
        let text = render(player.state).text
        #expect(text.contains("Gossip from n0 has brought 72 missing values to n4."))
        #expect(player.state.run.cluster.snapshot.messages.isEmpty)
    }

    @Test func `A repair within one side leaves the cut visible`() throws {
        var player = try player("--topology heap --node-count 100")
        player.play(for: 1_000)
        player.press(.character("p"))
        let area = try #require(ScreenGeometry(state: player.state).clusterArea)

        func cutLength(with trails: [MessageTrail]) -> Int {
            var pane = MapView.mainMap(of: player.state, in: nil)
            pane.trails = trails
            var canvas = Canvas(columns: area.columns, rows: area.rows)
            _ = pane.drawPicture(on: &canvas, in: canvas.bounds)
            return cells(of: canvas).count { $0.style == .cut }
        }

        // Both nodes are next to the cut, where a line between them has the most room.
        let repair = MessageTrail(
            source: NodeID(93), destination: NodeID(22), kind: .repair, result: .repaired,
            repairedCount: 1)
        #expect(cutLength(with: []) > 20)
        #expect(cutLength(with: [repair]) == cutLength(with: []))
    }

    @Test func `A moment has the same trails after rewinding`() throws {
        var player = try player("--preset blog-fault-tolerant")
        player.play(for: 3_700)
        let trails = player.state.run.cluster.details.trails
        #expect(trails[0].contains { $0.result == .blockedByCut })

        player.play(for: 14_000)
        player.type("seek 3.7")
        #expect(player.now == .zero + .milliseconds(3_700))
        #expect(player.state.run.cluster.details.trails == trails)
    }

    @Test func `A finished run shows the path of a value, and no trails`() throws {
        var player = try player("--rate 10 --time-limit 2", speed: Speed(thousandths: 1_000_000))
        player.play(for: 1_000)
        #expect(render(player.state).text.contains("┅┅▸"))

        player.play(for: 20_000)
        #expect(player.state.run.cluster.phase == .finished)
        #expect(player.state.run.cluster.details.trails == [[]])
        let text = render(player.state).text
        #expect(text.contains("value's path") && !text.contains("just arrived"))
    }

    @Test(arguments: [(250, false), (1_000, false), (2_000, false), (5_000, true), (100_000, true)])
    func `Links of 100 ms have trails only at speeds that skip a hop`(speed: Int, hasTrails: Bool)
        throws
    {
        var player = try player("", speed: Speed(thousandths: speed))
        player.type("partition majority")
        var isSeen = false
        for _ in 0..<10 {
            player.play(for: 130)
            if !player.state.run.cluster.details.trails[0].isEmpty { isSeen = true }
        }
        #expect(isSeen == hasTrails)
    }

    @Test func `A repair is seen even if the flood of its values fills the log of messages`() throws
    {
        var player = try player("--latency 0 --rate 100 --time-limit 30 --gossip-interval 1s")
        player.type("partition majority")
        player.play(for: 12_000)
        player.type("heal")
        let healedCount = player.clusters.first.history.run.messageCount
        player.play(for: 1_100)

        let run = player.clusters.first.history.run
        #expect(run.messageCount - healedCount > MessageLog.capacity)
        let repairs = player.state.run.cluster.details.trails[0].filter { $0.result == .repaired }
        #expect(Set(repairs.filter { $0.repairedCount > 100 }.map(\.destination)).count >= 2)
    }
}
