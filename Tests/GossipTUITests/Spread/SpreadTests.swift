import ArgumentParser
import Engine
import Formats
import Testing

@testable import Drawing
@testable import GossipTUI

/// The spread: the tree along which the followed value travelled.
@Suite struct SpreadTests {
    /// Returns a dashboard that shows the spread of a value that has just started at n0.
    private func player(_ settings: String, columns: Int = 80, rows: Int = 24) throws -> Player {
        var scenario = Scenario.dashboardBase.withoutAntiEntropy
        scenario.workload.rate = 0
        scenario = try scenario.changed(by: settings.split(separator: " ").map(String.init))
        var player = Player(scenario, columns: columns, rows: rows)
        player.press("Y")
        player.type("broadcast n0")
        player.play(to: player.now + .milliseconds(10))
        return player
    }

    private func picture(of state: DashboardState) throws -> SpreadPicture {
        SpreadPicture(
            try #require(state.run.cluster.details.shownValueArrivals),
            expected: state.run.views.spread.forecasts.first??.arrivals,
            on: MapView.plainMap(of: state))
    }

    private func places(of picture: SpreadPicture, in area: Rect) -> [SpreadPicture.Place] {
        let scale = HopScale([picture.finalTree], lines: area.rows)
        return picture.places(in: picture.geometry(in: area, scale: scale))
    }

    private func drawing(of picture: SpreadPicture, columns: Int, rows: Int) -> Canvas {
        var canvas = Canvas(columns: columns, rows: rows)
        picture.draw(
            on: &canvas, in: canvas.bounds, scale: HopScale([picture.finalTree], lines: rows))
        return canvas
    }

    @Test(arguments: [("heap", [1, 2, 4, 8, 10]), ("grid", [1, 2, 3, 4, 5, 4, 3, 2, 1])])
    func `Each hop has a row with its time and its new nodes`(name: String, counts: [Int]) throws {
        var player = try player("topology \(name) seed 7")
        player.play(to: player.now + .milliseconds(900))
        let rows = render(player.state).text.split(separator: "\n").map {
            $0.dropFirst().split(separator: " ").prefix(3).joined(separator: " ")
        }
        for (hop, count) in counts.enumerated().dropFirst() {
            #expect(rows.contains("\(hop) \(hop * 100) \(count)"), "hop \(hop)")
        }
    }

    @Test(arguments: [
        "topology heap", "topology ring", "topology tree4 batch-interval 50ms",
        "topology total", "dissemination plumtree", "dissemination infect-and-die",
        "topology small-world node-count 40",
    ])
    func `Nodes keep their places, below their senders, and no branches cross`(settings: String)
        throws
    {
        var player = try player(settings)
        var known: [NodeID: Rect] = [:]
        for _ in 0..<12 {
            player.play(to: player.now + .milliseconds(70))
            // The client's request may wait behind a message to n0.
            if known.isEmpty && player.state.run.cluster.awaitedValue != nil { continue }
            let picture = try picture(of: player.state)
            let places = places(of: picture, in: Rect(columns: 100, rows: 30))
            for place in places {
                #expect(
                    known.updateValue(place.area, forKey: place.node) ?? place.area == place.area)
            }
            let edges = places.compactMap { place in
                picture.treeSoFar.parent(of: place.node).flatMap { known[$0] }.map {
                    ($0, place.area)
                }
            }
            for (parent, child) in edges {
                #expect(parent.row < child.row)
                for (other, next) in edges where other.row == parent.row {
                    #expect(other.column <= parent.column || child.endColumn <= next.column)
                }
            }
        }
        #expect(known.count > 10)
    }

    @Test func `The key shows the spread and the map again, and the footer has the way back`()
        throws
    {
        var player = try player("seed 7")
        let footer = { (state: DashboardState) in render(state).text.split(separator: "\n").last }
        #expect(
            player.state.run.views.showsSpread && footer(player.state)?.contains("Y map") == true)
        player.press("Y")
        for entry in ["space", "t topology", "p partition", "? help", "q quit"] {
            #expect(footer(player.state)?.contains(entry) == true, "\(entry)")
        }
        player.type("view log")
        player.press("Y")
        #expect(player.state.run.views.showsSpread)
        player.type("view map")
        #expect(!player.state.run.views.showsSpread)
        player.type("view spread")
        #expect(player.state.run.views.showsSpread)
    }

    @Test func `A configuration may give the key to another action`() throws {
        let keys = try configuration("[keys]\npause = \"Y\"").keys
        #expect(KeyMap.action(for: "Y", in: keys.mainScreen) == .time(.togglePause))
        #expect(keys.conflict == nil)
    }

    @Test func `Rewinding shows the same picture`() throws {
        var player = try player("seed 7")
        let moment = player.now + .milliseconds(340)
        player.play(to: moment)
        let before = drawing(of: try picture(of: player.state), columns: 70, rows: 30)
        #expect(before.text.contains("not yet") && before.text.contains("n24"))
        player.play(to: moment + .milliseconds(500))
        player.clusters.seek(to: moment)
        player.model.updateState()
        #expect(drawing(of: try picture(of: player.state), columns: 70, rows: 30) == before)
    }

    @Test func `Arrow keys follow the tree, and a click selects without a broadcast`() throws {
        var player = try player("topology heap", columns: 120, rows: 40)
        player.play(to: player.now + .milliseconds(500))
        let area = try #require(ScreenGeometry(state: player.state).clusterArea)
        let place = try #require(
            places(of: try picture(of: player.state), in: area).first { $0.node == NodeID(9) })
        let (column, row) = (area.column + place.area.column, area.row + place.area.row)
        let valueCount = player.state.run.cluster.snapshot.valueCount
        player.press(.mouse(Mouse(gesture: .press, column: column, row: row)))
        player.press(.mouse(Mouse(gesture: .release, column: column, row: row)))
        player.play(to: player.now + .milliseconds(10))
        #expect(player.state.run.selection.node == NodeID(9))
        #expect(player.state.run.cluster.snapshot.valueCount == valueCount)
        for (key, node) in [(Key.up, 4), (.right, 5), (.up, 2), (.left, 1), (.up, 0), (.up, 0)] {
            player.press(key)
            #expect(player.state.run.selection.node == NodeID(node))
        }
    }

    @Test func `A node stays below its first sender, and an unknown sender makes no branch`() {
        func arrival(_ node: Int, from source: Int?, _ time: Int64) -> ValueArrivals.Arrival {
            let instant = Instant.zero + .milliseconds(time)
            guard let source else { return ValueArrivals.Arrival(node: NodeID(node), at: instant) }
            return ValueArrivals.Arrival(
                node: NodeID(node), source: NodeID(source), kind: .dissemination, sentAt: instant,
                at: instant)
        }
        let arrivals = [
            arrival(0, from: nil, 0), arrival(1, from: 0, 100), arrival(2, from: 1, 200),
            arrival(1, from: 2, 900), arrival(7, from: nil, 950), arrival(8, from: 7, 990),
        ]
        let tree = SpreadTree(
            ValueArrivals(of: ValueID(0), arrivals), in: .example(.grid, nodeCount: 25))
        #expect(tree.hops.map(\.nodes) == [[NodeID(0)], [NodeID(1)], [NodeID(2)]])
        #expect(tree.path(from: NodeID(2)) == [2, 1, 0].map(NodeID.init))
        #expect(tree.untracedCount == 2 && tree.hop(of: NodeID(8)) == nil)
    }

    @Test(arguments: ["topology line", "topology line node-count 300", "node-count 400"])
    func `The rows of a deep or wide tree fit, and count every node`(settings: String) throws {
        var player = try player(settings + " latency 1")
        player.play(to: player.now + .milliseconds(900))
        let picture = try picture(of: player.state)
        for lines in 3...20 {
            let scale = HopScale([picture.finalTree], lines: lines)
            #expect(scale.line(ofHop: picture.treeSoFar.hops.count - 1) < lines, "\(lines)")
            let count = scale.rows(of: picture.treeSoFar).map(\.nodeCount).reduce(0, +)
            #expect(count == player.state.run.cluster.snapshot.nodeStates.count)
        }
    }

    @Test func `The picture stays within any area`() throws {
        var player = try player("topology heap")
        player.play(to: player.now + .milliseconds(350))
        let picture = try picture(of: player.state)
        for columns in [0, 1, 5, 14, 29, 30, 44] {
            for rows in [0, 1, 2, 3, 5, 9] {
                var canvas = Canvas(columns: columns + 2, rows: rows + 2)
                let area = canvas.bounds.insideBorder
                picture.draw(
                    on: &canvas, in: area, scale: HopScale([picture.finalTree], lines: rows))
                var inside = Canvas(columns: canvas.columns, rows: canvas.rows)
                inside.draw(drawing(of: picture, columns: columns, rows: rows), column: 1, row: 1)
                #expect(canvas == inside, "\(columns)x\(rows)")
            }
        }
    }

    @Test func `The contenders of a race have their hops in the same lines`() throws {
        var player = try player("seed 7", columns: 120, rows: 40)
        player.type("race heap")
        player.type("broadcast n0")
        player.play(to: player.now + .milliseconds(850))
        let lines = render(player.state).text.split(separator: "\n")
        #expect(player.state.run.views.showsSpread)
        #expect(lines.contains { $0.contains("3 300   4") && $0.contains("3 300   8") })
    }

    @Test func `A race refuses a view that it does not have`() {
        #expect(throws: (any Error).self) {
            try WatchRaceCommand.parse(["grid", "heap", "--view", "log"])
        }
    }

    @Test func `In a lesson, the key shows the spread and then the chapter's view`() {
        var room = Classroom(chapter: 0)
        room.play(.seconds(30))
        #expect(!room.state.run.views.showsSpread && room.text.contains("Y spread"))
        room.press("Y")
        #expect(room.state.run.views.showsSpread && room.text.contains("hop  ms new"))
        room.press("Y")
        #expect(!room.state.run.views.showsSpread && room.stage == .reading)
    }
}
