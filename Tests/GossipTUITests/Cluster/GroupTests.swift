import Testing

@testable import Drawing
@testable import Engine
@testable import GossipTUI

/// Pictures of clusters whose latency map has groups, such as data centres.
struct GroupTests {
    private static let names = ["eu", "us", "asia", "africa", "oceania", "arctic", "moon"]

    /// Returns a cluster of `groupCount` groups that share the nodes evenly, 80 ms apart and more.
    private func cluster(_ nodeCount: Int = 25, groupCount: Int = 3) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot.example(.grid, nodeCount: nodeCount)
        snapshot.scenario.network.latencyMap = LatencyMap(
            name: "example", groups: Array(Self.names.prefix(groupCount)),
            groupOfNode: (0..<nodeCount).map { $0 * groupCount / nodeCount },
            means: (0..<groupCount).map { from in
                (0..<groupCount).map { to in from == to ? 1 : 70 + 10 * (from + to) }
            })
        return snapshot
    }

    private func layout(_ cluster: ClusterSnapshot, _ columns: Int, _ rows: Int) -> ClusterLayout {
        ClusterLayout(cluster, columns: columns, rows: rows)
    }

    /// Returns the picture of this size with the legend below it.
    private func paneText(of cluster: ClusterSnapshot, _ columns: Int, _ rows: Int) -> String {
        var canvas = Canvas(columns: columns, rows: rows + 2)
        ClusterPane(snapshot: cluster, glyphs: .braille).draw(on: &canvas, in: canvas.bounds)
        return canvas.text
    }

    // MARK: Places

    @Test(arguments: [(25, 78, 17), (25, 78, 13), (25, 38, 15), (200, 68, 28), (200, 46, 14)])
    func `Every node is inside the frame of its group, and no frames overlap`(
        nodeCount: Int, columns: Int, rows: Int
    ) throws {
        for groupCount in 2...4 {
            let layout = layout(
                cluster(nodeCount, groupCount: groupCount), columns, rows)
            let groups = try #require(layout.groups)
            #expect(groups.groups.map(\.name) == Array(Self.names.prefix(groupCount)))
            var frames: [Point: Int] = [:]
            for (index, group) in groups.groups.enumerated() {
                for row in 0..<group.frame.rows {
                    for column in 0..<group.frame.columns {
                        let cell = Point(
                            column: group.frame.column + column, row: group.frame.row + row)
                        #expect(frames.updateValue(index, forKey: cell) == nil)
                        #expect(cell.column < columns && cell.row < rows)
                    }
                }
                for node in group.nodes {
                    let area = layout.area(of: node.index)
                    #expect(
                        group.frame.insideBorder.contains(Point(column: area.column, row: area.row))
                    )
                    let end = Point(
                        column: area.column + area.columns - 1, row: area.row + area.rows - 1)
                    #expect(group.frame.insideBorder.contains(end))
                }
            }
        }
    }

    @Test(arguments: [(78, 17), (78, 13), (38, 15), (120, 34)])
    func `All names of 25 nodes and their centres are readable`(columns: Int, rows: Int) {
        let picture = cluster().knowing([0, 1, 20]).picture(columns, rows, about: 0)
        let words = picture.words
        for name in (0..<25).map({ "n\($0)" }) + ["eu", "us", "asia", "80", "90", "100"] {
            #expect(words.count { $0 == name } == 1, "\(name)")
        }
    }

    @Test func `Up to four groups have a line with its latency between any two`() throws {
        for groupCount in 2...4 {
            let groups = try #require(layout(cluster(groupCount: groupCount), 78, 17).groups)
            #expect(groups.links.count == groupCount * (groupCount - 1) / 2)
            for link in groups.links {
                #expect(link.label == "\(70 + 10 * (link.ends[0] + link.ends[1])) ms")
                #expect(link.labelPosition != nil)
            }
            let cells = groups.links.flatMap(\.cells)
            #expect(Set(cells).count == cells.count, "lines cross")
        }
    }

    @Test(arguments: [(5, 78, 13), (5, 118, 32), (6, 78, 13), (6, 82, 32), (7, 78, 13)])
    func `Of many groups, those with the most traffic have lines`(
        groupCount: Int, columns: Int, rows: Int
    ) throws {
        // In a grid, only groups with nodes in the same or the next row talk to each other.
        let cluster = cluster(groupCount: groupCount)
        let groups = try #require(layout(cluster, columns, rows).groups)
        #expect(groups.nodeSize != nil)
        for next in 1..<groupCount {
            #expect(groups.links.contains { $0.ends == [next - 1, next] }, "\(next)")
        }
        let cells = groups.links.flatMap(\.cells)
        #expect(Set(cells).count == cells.count, "lines cross")
        #expect(groups.hiddenLinkCount > 0)
        let text = paneText(of: cluster, columns, rows)
        let count = groupCount * (groupCount - 1) / 2
        #expect(text.contains("the busiest \(groups.links.count) of \(count) links are drawn"))
    }

    @Test func `Lines between ten groups are left out, which the legend says`() throws {
        var snapshot = cluster(40, groupCount: 7)
        snapshot.scenario.network.latencyMap = LatencyMap(
            name: "many", groups: (0..<10).map { "dc\($0)" },
            groupOfNode: (0..<40).map { $0 / 4 },
            means: [[Int]](repeating: [Int](repeating: 9, count: 10), count: 10))
        #expect(try #require(layout(snapshot, 118, 32).groups).links.isEmpty)
        #expect(paneText(of: snapshot, 118, 32).contains("links are not drawn"))
    }

    @Test func `Without groups or room for them, the cluster looks as usual`() {
        #expect(layout(cluster(groupCount: 1), 78, 17).groups == nil)
        #expect(layout(cluster(), 20, 5).groups == nil)
        #expect(layout(.example(.grid, nodeCount: 25), 78, 17).groups == nil)
        for (columns, rows) in [(1, 1), (8, 3), (17, 3), (9, 30), (60, 4), (30, 9)] {
            for groupCount in 1...7 {
                _ = cluster(groupCount: groupCount).knowing([3]).cut(off: [3])
                    .picture(columns, rows, about: 0)
            }
        }
    }

    // MARK: News

    @Test func `A frame says how many of its nodes know the value`() {
        let text = cluster().knowing([0, 1, 20]).picture(78, 17, about: 0).text
        for part in ["eu ── 2 of 9 have it", "us ── 0 of 8 have it", "asia ── 1 of 8 have it"] {
            #expect(text.contains(part))
        }
        #expect(cluster().picture(78, 17).text.contains("eu ── 9 nodes"))
    }

    @Test(arguments: [true, false])
    func `Nodes without room for names share the area, with the colours of arrival times`(
        hasColors: Bool
    ) throws {
        let holders = Array(0..<67)
        var pane = ClusterPane(snapshot: cluster(200).knowing(holders), glyphs: .braille)
        pane.focus = pane.snapshot.spread(of: ValueID(0))
        pane.arrivalDisplay = hasColors ? .colors : .digits
        pane.caption = nil
        pane.arrivalMap = ArrivalMap(
            ValueArrivals(
                of: ValueID(0),
                holders.map {
                    ValueArrivals.Arrival(
                        node: NodeID($0), at: .zero + .milliseconds($0 < 9 ? 0 : 90))
                }), nodeCount: 200, initialSpan: .milliseconds(800))
        var canvas = Canvas(columns: 68, rows: 28)
        pane.draw(on: &canvas, in: canvas.bounds)
        let groups = try #require(layout(pane.snapshot, 68, 28).groups).groups
        let first = canvas.cells(in: groups[0].frame.insideBorder)
        if hasColors {
            #expect(Set(first.map(\.style)) == [.heard0, .heard1])
        } else {
            #expect(Set(first.map(\.glyph)) == ["0", "1", "●"])
        }
        let others = canvas.cells(in: groups[1].frame.insideBorder)
        #expect(others.count { $0.glyph == "·" } == groups[1].nodes.count)
        #expect(others.allSatisfy { $0.glyph == "·" || $0 == .blank })
    }

    @Test func `Long links do not make arrivals late`() {
        let usual = cluster().scenario.expectedPropagationTime()
        // Eight links of 1 ms and three of 100 ms.
        #expect(usual == .milliseconds(308))
        #expect(Scenario().expectedPropagationTime() == .milliseconds(800))
    }

    // MARK: Messages and faults

    @Test func `A message between groups moves along their line`() throws {
        let link = try #require(
            layout(cluster(), 78, 17).groups?.links.first { $0.ends == [0, 2] })
        for (source, destination, isBack) in [(0, 20, false), (20, 0, true)] {
            let positions = [0, 50, 99].map { hundredths in
                let picture = cluster()
                    .sending(.useful, from: source, to: destination, hundredths: hundredths)
                    .picture(78, 17)
                return picture.cells(styled: .useful).filter {
                    !"·•".unicodeScalars.contains(picture[$0].glyph)
                }.compactMap(link.cells.firstIndex)
            }
            #expect(positions.allSatisfy { $0.count == 1 })
            let steps = positions.joined().map { isBack ? link.cells.count - 1 - $0 : $0 }
            #expect(steps.first == 1 && steps.last == link.cells.count - 1)
            #expect(steps == steps.sorted() && Set(steps).count == 3)
        }
    }

    @Test func `A cut between two groups is one red line with one mark`() throws {
        var snapshot = cluster()
        let nodes = try #require(layout(snapshot, 78, 17).groups).groups.map(\.nodes)
        let size = snapshot.neighbors.count
        snapshot.blockedLinks = .between(nodes[0], nodes[1], nodeCount: size)
        var picture = snapshot.picture(78, 17)
        #expect(picture.text.count { $0 == "╳" } == 1)
        #expect(Set(picture.cells(styled: .cut).map(\.row)).count == 1)
        // The first group as a whole has two lines.
        snapshot.blockedLinks = .between(
            nodes[0], nodes[0].complement(nodeCount: size), nodeCount: size)
        snapshot.sides = snapshot.blockedLinks.sides(nodeCount: size)
        picture = snapshot.picture(78, 17)
        #expect(picture.text.count { $0 == "╳" } == 2)
    }

    @Test func `Nodes that are cut off from their own group are marked`() {
        let picture = cluster().cut(off: [3, 4]).picture(78, 17)
        #expect(picture.text.contains("╳n3") && picture.text.contains("╳n4"))
        #expect(!picture.text.contains("╳n5"))
        // Some links to both other groups are cut, too.
        #expect(picture.text.count { $0 == "╳" } == 4)
    }

    @Test func `Cutting the cluster in halves leaves groups whole`() {
        let (one, other) = cluster().halves
        #expect(one == NodeSet((0..<9).map(NodeID.init)))
        #expect(other == one.complement(nodeCount: 25))
    }

    @Test func `A drag across the line between two groups cuts all links between them`() throws {
        var state = Scene.state(cluster(), columns: 120, rows: 40)
        let area = try #require(ScreenGeometry(state: state).clusterArea)
        let link = try #require(
            ScreenGeometry(state: state).clusterLayout.groups?.links.first { $0.ends == [0, 1] })
        let middle = link.cells[link.cells.count / 2]
        func mouse(_ action: Mouse.Gesture, down: Int) -> Action {
            .mouse(
                Mouse(
                    gesture: action, column: area.column + middle.column,
                    row: area.row + middle.row + down))
        }
        #expect(state.perform(mouse(.press, down: -2)) == nil)
        guard case .commands(let commands)? = state.perform(mouse(.release, down: 2)) else {
            Issue.record("nothing is cut")
            return
        }
        let links = LinkGroup(
            from: .nodes(NodeSet((0..<9).map(NodeID.init))),
            to: .nodes(NodeSet((9..<17).map(NodeID.init))), isMutual: true)
        #expect(commands == [.strike(.cut(links))])
    }
}
