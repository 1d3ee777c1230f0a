import Engine
import Formats
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

/// The whole screen under load, compared with the run that it shows.
struct LoadPictureTests {
    private static let steadyHeap = "--topology heap --value-interval 20ms --gossip-mode none"

    /// Returns a cluster under a random load, after a random time.
    private func randomPlayer(seed: Int, random: inout RandomStream) throws -> Player {
        func pick<Choice>(_ choices: Choice...) -> Choice {
            choices[random.integer(below: choices.count)]
        }
        let options = [
            pick("--topology heap", "--topology grid", "--topology ring", "--topology tree3"),
            "--node-count \(pick(25, 25, 9, 20))",
            pick("--value-interval 20ms", "--rate 100", "--rate 30"),
            "--batch-interval \(pick(0, 50, 200))ms --gossip-mode none --seed \(seed)",
        ]
        let size = pick((80, 24), (120, 40), (160, 50))
        var player = try Player(
            options: options.joined(separator: " "), columns: size.0, rows: size.1)
        player.state.preferences.glyphs = pick(.braille, .braille, .ascii)
        player.play(for: 1_500 + random.integer(below: 1_000))
        return player
    }

    // MARK: The map

    /// A line on the map, without the cell of its arrowhead.
    private struct Line {
        let start: NodeID
        let cells: [Point]
        /// The receiver for each node that sends along the line.
        let senders: [NodeID: NodeID]
    }

    private static func lines(of plan: LinkPlan) -> [Line] {
        let lanes = ReturnLanes(in: plan)
        return plan.links.enumerated().flatMap { index, link -> [Line] in
            let cells = link.route.steps.map(\.cell)
            let (start, end) = (link.source, link.destination)
            if link.isMutual, !lanes.hasLane(index) {
                return [Line(start: start, cells: cells, senders: [start: end, end: start])]
            }
            let way = cells.count > 1 ? Array(cells.dropLast()) : cells
            let forward = Line(start: start, cells: way, senders: [start: end])
            guard link.isMutual else { return [forward] }
            let back = cells.dropFirst().reversed().map { lanes.cell(beside: $0, of: index) }
            return [forward, Line(start: end, cells: back, senders: [end: start])]
        }
    }

    @Test(arguments: LongTests.sample(0..<120, oneIn: 20))
    func `The marks on drawn links are the messages in flight, as far as cells allow`(seed: Int)
        throws
    {
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        let player = try randomPlayer(seed: seed, random: &random)
        let snapshot = player.state.run.cluster.snapshot
        let canvas = render(player.state)
        let note: Comment = "seed \(seed)\n\(canvas.text)"

        // Only the places of the lines come from the drawing code.
        let area = try #require(ScreenGeometry(state: player.state).clusterArea)
        let pane = MapView.mainMap(of: player.state, in: nil)
        let plan = pane.linkPlan(
            for: pane.layoutWithoutAnimation(in: area), columns: area.columns, rows: area.rows)
        let sizeGlyphs = Array((pane.glyphs == .ascii ? "*oO#" : "•▪■▇").unicodeScalars)
        func size(at cell: Point) -> Int? {
            let shown = canvas[area.column + cell.column, area.row + cell.row]
            return shown.style == .message ? sizeGlyphs.firstIndex(of: shown.glyph) : nil
        }

        var sizesOfCells: [Point: [Int]] = [:]
        var shownCount = 0
        for line in Self.lines(of: plan) {
            let messages = snapshot.messages.filter { line.senders[$0.source] == $0.destination }
            let sizes = messages.map { message in
                [2, 4, 8].count { message.content.valueCount >= $0 }
            }
            for cell in line.cells { sizesOfCells[cell, default: []] += sizes }

            // There is a mark at the place of each message. One has its size, if there is room.
            let marks = line.cells.compactMap(size)
            for (message, expected) in zip(messages, sizes) {
                let way = message.source == line.start ? line.cells : line.cells.reversed()
                let progress = message.progress(at: snapshot.now)
                #expect(
                    size(at: way[min(way.count - 1, Int(progress * Double(way.count)))]) != nil,
                    note)
                #expect(marks.contains(expected) || marks.count == way.count, note)
            }

            // Batches make way for each other. The lines of a tree share cells with their siblings.
            if snapshot.sendsBatches, messages.count <= line.cells.count, !plan.isTree {
                #expect(marks.sorted() == sizes.sorted(), note)
            }
            shownCount += marks.count
        }

        // No mark is without a message.
        for (cell, sizes) in sizesOfCells {
            if let shown = size(at: cell) { #expect(sizes.contains(shown), note) }
        }
        #expect(shownCount > 0 || snapshot.messages.count < 5, note)
    }

    @Test(arguments: [(80, 24), (120, 40)])
    func `After i, the map has no numerals but names, and follows no value`(columns: Int, rows: Int)
        throws
    {
        var player = try Player(options: "", columns: columns, rows: rows)
        for key in ["t", "i"] as [Key] {
            player.press(key)
            player.play(for: 1_000)
        }
        let picture = try player.lines(of: .cluster).dropFirst().dropLast(2).joined(separator: " ")
        #expect(!picture.replacing(/(→n?|n)\d+/, with: "").contains(/\d/), "\(picture)")
        #expect(player.state.run.selection.valueOnMap == nil)
    }

    @Test(arguments: ["v", "b"] as [Key])
    func `A key follows a value under load`(key: Key) throws {
        var player = try Player(options: Self.steadyHeap)
        player.play(for: 700)
        player.press("i")
        player.play(for: 100)
        player.press(key)
        player.play(for: 200)
        let value = try #require(player.state.run.selection.valueOnMap)
        #expect(try player.text(of: .cluster).contains(try Regex("[Vv]alue \(value)\\b")))
        #expect(try RasterReading(player).holders[value.index]?.isEmpty == false)

        if key == "v" { player.press(key) }
        player.wait(60)
        #expect(player.state.run.selection.valueOnMap == nil)
    }

    @Test(arguments: ["kill n3", "loss 0.01"])
    func `A broadcast is followed also at the moment of another command`(line: String) throws {
        var player = try Player(options: Self.steadyHeap)
        player.play(for: 700)
        player.type(line)
        player.press("b")
        player.play(for: 200)
        #expect(player.state.run.selection.valueOnMap != nil)
    }

    @Test func `A selected node has its numbers in the caption`() throws {
        var player = try Player(options: "\(Self.steadyHeap) --batch-interval 200ms")
        player.play(for: 1_500)
        player.press(.down)
        let snapshot = player.state.run.cluster.snapshot
        let node = player.state.run.selection.node
        let spreads = player.clusters.first.history.run.spreads(of: 0..<1_000)
        let heldCount = spreads.count { $0.holders.contains(node) }
        let queued = snapshot.queuedValueCounts[node.index]
        #expect(
            try player.text(of: .cluster).contains(
                "n\(node.index) has \(heldCount) of \(spreads.count) values, with \(queued) queued")
        )
    }

    @Test(arguments: ["flood", "plumtree", "acked-flood", "direct", "hub"])
    func `A value is queued until its batch leaves, and no longer`(name: String) throws {
        var player = try Player(
            options: "--protocol \(name) --node-count 4 --rate 0 --batch-interval 200ms")
        player.play(for: 3_000)
        for _ in 0..<2 {
            // The hub's nodes send a value at once after a pause, so the second one has to wait.
            player.type("broadcast n1")
            player.play(for: 10)
        }

        let frames = (0..<30).map { _ in
            player.play(for: 10)
            return player.state.run.cluster.snapshot
        }
        let value = try #require(frames.last?.recentValues.last?.value)
        let departure = try #require(
            frames.firstIndex { $0.messages.contains { $0.content.carries(value) } })
        let counts = frames.map { $0.queuedValueCounts[1] }
        try #require(departure > 0)
        #expect(counts[departure - 1] > 0 && counts[departure] == 0, "\(counts)")
    }

    @Test func `A value has no number while a client's value may take it`() throws {
        var player = try Player(options: Self.steadyHeap)
        player.play(for: 700)
        player.press(" ")
        player.press("b")
        let node = player.state.run.selection.node
        #expect(try player.text(of: .cluster).contains("A new value is on its way to \(node)."))
    }

    @Test func `A small window explains the sizes of batches, and control messages`() throws {
        var player = try Player(
            options: "--protocol acked-flood --value-interval 20ms --batch-interval 100ms "
                + "--gossip-mode none", columns: 80, rows: 24)
        player.play(for: 1_000)
        #expect(try player.text(of: .cluster).contains("8+ values ▫ control"))
    }

    @Test func `Nodes without names are about messages too, as long as they have links`() throws {
        var player = try Player(
            options: "\(Self.steadyHeap) --node-count 100 --batch-interval 200ms")
        player.play(for: 600)
        let frame = try #require(ScreenLayout(player.state).frame(of: .cluster))
        let cells = render(player.state).cells(in: frame)
        let queues = player.state.run.cluster.snapshot.queuedValueCounts
        #expect(cells.count { $0.style == .batch } == queues.count { $0 > 0 })
        #expect(player.state.run.selection.valueOnMap == nil)

        player.type("node-count 400")
        player.play(for: 300)
        #expect(player.state.run.selection.valueOnMap != nil)
    }

    @Test func `A run with a handful of values is not under load`() throws {
        let player = try Player(options: "--rate 100 --time-limit 0.05")
        #expect(!player.state.run.cluster.snapshot.isUnderLoad)
    }

    @Test func `Trails keep to their lanes`() throws {
        var player = try Player(options: "--challenge 3b", columns: 80, rows: 24)
        for _ in 0..<20 {
            player.play(for: 200)
            let map = try player.lines(of: .cluster).joined()
            let counts = ["▸", "◂", "▾", "▴"].map { arrow in map.count { $0 == arrow.first } }
            // The legend may have one more arrow to the right.
            #expect((0...1).contains(counts[0] - counts[1]) && counts[2] == counts[3], "\(map)")
        }
    }

    @Test(arguments: ["acked-flood", "plumtree"])
    func `The legend explains control messages, and no absent batches`(name: String) throws {
        var player = try Player(options: "--protocol \(name) --rate 100")
        player.play(for: 1_500)
        let map = try player.text(of: .cluster)
        #expect(map.contains("• a message with one value ▫ control") && !map.contains("8+"))
    }

    @Test func `The legend explains the mark of a real node's empty batch`() throws {
        var player = try Player(options: "--preset blog-heap-batched")
        player.play(for: 600)
        var pane = ClusterPane(snapshot: player.state.run.cluster.snapshot, glyphs: .braille)
        pane.hasRealNodes = true
        var canvas = Canvas(columns: 100, rows: 35)
        pane.draw(on: &canvas, in: canvas.bounds)
        #expect(canvas.text.contains("▫ no values"), "\(canvas.text)")
    }

    // MARK: The raster

    @Test func `Only the holders of the followed value have its colour`() throws {
        var player = try Player(options: "\(Self.steadyHeap) --batch-interval 50ms")
        player.play(for: 1_500)
        player.press("b")
        let frame = try #require(ScreenLayout(player.state).frame(of: .values))
        for _ in 0..<8 {
            player.play(for: 60)
            let value = try #require(player.state.run.selection.valueOnMap)
            let holders = try #require(player.clusters.first.history.run.spread(of: value)).holders
            let cells = render(player.state).cells(in: frame)
            #expect(cells.count { $0.style == .focus } == holders.count)
        }
    }

    @Test(.needsOptimizedEngine)
    func `The raster reaches back to values that have crossed a long topology`() throws {
        var player = try Player(options: "--topology line --rate 100 --batch-interval 500ms")
        player.play(for: 14_000)
        let holders = try RasterReading(player).holders
        #expect(try #require(holders.min { $0.key < $1.key }).value.count >= 20)
    }

    @Test(arguments: LongTests.sample(0..<120, oneIn: 20))
    func `The raster is the sets of the nodes`(seed: Int) throws {
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        var player = try randomPlayer(seed: seed, random: &random)
        if seed % 3 == 1 {
            player.type(seed.isMultiple(of: 2) ? "partition" : "kill n3")
            player.play(for: 600)
        }

        let raster = try RasterReading(player)
        let note: Comment = "seed \(seed)\n\(raster.text)"
        let run = player.clusters.first.history.run
        let states = player.state.run.cluster.snapshot.nodeStates
        #expect(raster.nodes.isSuperset(of: states.indices.filter { states[$0] != .down }), note)
        #expect(raster.holders.count >= 4, note)
        for (value, shown) in raster.holders {
            let holders = run.spread(of: ValueID(value))?.holders ?? NodeSet()
            #expect(shown == Set(holders.map(\.index)), "value \(value), \(note)")
        }

        // A low pane has no legend.
        let snapshot = player.state.run.cluster.snapshot
        let hasLaggard =
            snapshot.disturbances.hasFaults
            ? !snapshot.outdatedNodes.isEmpty : !snapshot.valueStates.incomplete.isEmpty
        if raster.hasLegend, hasLaggard {
            let name = try #require(
                raster.text.firstMatch(of: /n(\d+) (?:is missing|is|lacks|misses) (\d+) value/),
                note)
            let node = try #require(Int(name.1))
            let missing = player.state.run.cluster.snapshot.missingCountsByNode
            if let most = missing.max(), most > 0 {
                return #expect(missing[node] == most && Int(name.2) == most, note)
            }

            let spreads = run.spreads(of: 0..<10_000)
            let counts = states.indices.map { index in
                states[index] == .down ? .max : spreads.count { $0.holders.contains(NodeID(index)) }
            }
            #expect(counts[node] == counts.min(), note)
            #expect(Int(name.2) == spreads.count - counts[node], note)
        }
    }

    @Test func `A node that has missed values before the raster's is marked`() throws {
        var player = try Player(options: "--node-count 5 --rate 100 --gossip-mode none")
        for line in ["cut n4|n0-n3", "heal"] {
            player.type(line)
            player.play(for: 2_500)
        }
        let text = try player.text(of: .values)
        #expect(text.contains("◂ lacks older") && text.contains("n4◂"))
    }

    @Test(arguments: ["2", "2.02", "2.04", "2.06"])
    func `The raster has no gap once every node has every value`(timeLimit: String) throws {
        var player = try Player(
            options: "\(Self.steadyHeap) --batch-interval 50ms --time-limit \(timeLimit)")
        player.play(for: 3_200)
        let raster = try RasterReading(player)
        #expect(raster.holders.values.allSatisfy { $0.count == 25 }, "\(raster.text)")
        #expect(raster.holders.count >= 20)
    }

    @Test func `A small raster says that it is scrolled, and one key undoes that`() throws {
        var player = try Player(options: Self.steadyHeap, columns: 80, rows: 24)
        player.play(for: 2_000)
        player.press(.pageUp)
        #expect(try player.text(of: .values).contains("every 5th value, PgDn: newer"))

        player.play(for: 1_000)
        player.press(.pageDown)
        #expect(try !player.text(of: .values).contains("PgDn"))
    }

    @Test func `The title admits a sample of the nodes, also beside a sample of the values`() throws
    {
        var player = try Player(
            options: "--node-count 100 --rate 100 --batch-interval 200ms", columns: 80, rows: 24)
        player.play(for: 2_000)
        #expect(try player.text(of: .values).contains("sample of nodes and values"))
    }

    // MARK: The answer

    @Test(.needsOptimizedEngine, arguments: [steadyHeap, "--preset blog-heap"])
    func `The answer keeps intervals that were left at once, also after a new run`(options: String)
        throws
    {
        var player = try Player(options: options)
        player.play(for: 500)
        for _ in 0..<4 { player.press("i") }
        player.play(for: 4_000)
        let bars = try BatchScreen(player).bars
        #expect(bars.map(\.label) == ["unbatched", "50 ms", "100 ms", "200 ms", "500 ms"])
        for (shorter, longer) in zip(bars, bars.dropFirst()) {
            #expect(shorter.number > longer.number && shorter.seconds < longer.seconds)
        }
    }

    @Test(.needsOptimizedEngine)
    func `Rewinding and a replay give the same intervals`() throws {
        var player = try Player(options: Self.steadyHeap)
        for _ in 0..<3 {
            player.play(for: 1_000)
            player.press("i")
        }
        player.play(for: 2_000)
        let (time, answer) = (player.now, try player.text(of: .changeSummary))
        #expect(
            try Player(ClusterRun(player.clusters.first.session)).text(of: .changeSummary) == answer
        )

        player.press("i")
        player.play(for: 1_000)
        player.clusters.seek(to: time - .milliseconds(1))
        player.play(for: 0)
        #expect(try BatchScreen(player).bars.map(\.label).last == "200 ms")
    }

    @Test func `The close-up has the batches that were really sent`() throws {
        var player = try Player(options: Self.steadyHeap)
        player.press("i")
        player.play(for: 1_000)
        let run = player.clusters.first.history.run
        let sent = run.messages(100, before: .max, .nodes(NodeSet([NodeID(0), NodeID(1)])))
            .filter { $0.source == NodeID(0) }.map(\.content.valueCount)

        let line = try #require(try player.lines(of: .changeSummary).last { $0.hasPrefix("50 ms") })
        let shown = line.matches(of: /\[•+\]|•/).map { $0.0.count { $0 == "•" } }
        #expect(shown.reduce(0, +) == 10 && line.hasSuffix(" \(shown.count) messages"))
        #expect(shown.dropFirst() == sent.suffix(shown.count - 1))
    }

    // MARK: One cost

    @Test(.needsOptimizedEngine, arguments: ["50ms", "200ms"])
    func `The answer, the footer and the statistics have one cost`(interval: String) throws {
        var player = try Player(options: Self.steadyHeap)
        player.play(for: 2_000)
        player.type("batch-interval \(interval)")
        for _ in 0..<25 {
            player.play(for: 130)
            let cost = try #require(try BatchScreen(player).bars.last).number
            var statistics = player.state
            statistics.run.views.current = .statistics
            // The map's footer has the cost if the window has no room for the answer.
            var small = player.state
            (small.display.columns, small.display.rows) = (70, 24)
            let smallScreen = render(small).text
            let footer = try #require(
                smallScreen.split(separator: "\n").first { $0.contains("[map]") })

            for text in [render(statistics).text, smallScreen, String(footer)] {
                let figures = text.matches(of: /([\d.]+) (?:messages )?per value/)
                #expect(!figures.isEmpty && figures.allSatisfy { Double($0.1) == cost }, "\(text)")
            }
        }
    }

    @Test(.needsOptimizedEngine, arguments: ["3", "4", "6"])
    func `The end of a stream does not raise the costs in the answer`(timeLimit: String) throws {
        var player = try Player(options: "\(Self.steadyHeap) --time-limit \(timeLimit)")
        player.play(for: 1_000)
        player.press("i")
        player.play(for: 7_000)
        let costs = try BatchScreen(player).bars.map(\.number)
        #expect(costs.count == 2 && zip(costs, [49.0, 18]).allSatisfy { abs($0 - $1) <= 1 })
    }

    @Test(.needsOptimizedEngine, arguments: [("50ms", 2_500), ("500ms", 1_000), ("200ms", 2_000)])
    func `A stream that ends within its warm-up has the cost of all its values`(
        interval: String, time: Int
    ) throws {
        var player = try Player(options: "\(Self.steadyHeap) --time-limit 3")
        player.play(for: time)
        player.type("batch-interval \(interval)")
        player.play(for: 6_000)
        let costs = try BatchScreen(player).bars.map(\.number)
        #expect(costs.count == 2 && costs[0] == 49 && costs[1] > 0 && costs[1] < 24, "\(costs)")
    }

    @Test(.needsOptimizedEngine)
    func `An earlier interval has the cost of all values of a short stream`() throws {
        var player = try Player(options: "\(Self.steadyHeap) --time-limit 0.8")
        player.play(for: 100)
        for _ in 0..<2 { player.press("i") }
        player.play(for: 2_000)
        #expect(try BatchScreen(player).bars.first?.number == 49)
    }

    @Test(.needsOptimizedEngine, arguments: [("0ms", "200ms", 5.0), ("200ms", "50ms", 18)])
    func `Without a comparison, the cost of batches is right or not yet known`(
        old: String, new: String, expected: Double
    ) throws {
        var player = try Player(options: "\(Self.steadyHeap) --batch-interval \(old)")
        player.play(for: 2_000)
        player.type("batch-interval \(new)")
        player.press(.escape)
        let costs = (0..<50).compactMap { _ in
            player.play(for: 100)
            return player.state.run.cluster.snapshot.valueOnceSpread(.messagesPerValue)
        }
        #expect(costs.count >= 25 && costs.allSatisfy { abs($0 / expected - 1) < 0.1 }, "\(costs)")
    }

    @Test(.needsOptimizedEngine)
    func `The cost of batches stays right while half of the nodes are down`() throws {
        var player = try Player(
            options: "--topology full --node-count 10 --rate 100 --batch-interval 200ms")
        for node in 5..<10 { player.type("kill n\(node)") }
        player.play(for: 12_000)
        let snapshot = player.state.run.cluster.snapshot
        let cost = try #require(snapshot.valueOnceSpread(.messagesPerValue))
        let sentCount = snapshot.statistics.traffic.serverSendCount
        let overall = Double(sentCount) / Double(snapshot.valueStates.acceptedCount)
        #expect(abs(cost / overall - 1) < 0.1, "\(cost), \(overall)")
    }

    @Test func `The statistics give no other cost while that per value is not known`() throws {
        var player = try Player(options: "--value-interval 20ms --batch-interval 500ms")
        player.play(for: 2_000)
        player.type("view statistics")
        #expect(try player.text(of: .traffic).contains("will show the messages per value"))
    }

    @Test func `The statistics have a pane for one value only if the user follows it`() throws {
        var player = try Player(options: Self.steadyHeap)
        player.play(for: 300)
        player.type("view statistics")
        let layout = ScreenLayout(player.state)
        #expect(!layout.isVisible(.value) && layout.hasFrame(for: .cluster))
        player.press("v")
        #expect(ScreenLayout(player.state).hasFrame(for: .value))
    }
}
