import Drawing
import Engine
import Testing

@testable import GossipTUI

@Suite struct DashboardMouseTests {
    private var state = Scene.state(Scene.quiet(), columns: 120, rows: 40)

    private func position(of index: Int) -> (column: Int, row: Int) {
        let point = ScreenGeometry(state: state).clusterLayout.positions[index]
        let area =
            ScreenGeometry(state: state).clusterArea ?? Rect(column: 0, row: 0, columns: 0, rows: 0)
        return (area.column + point.column, area.row + point.row)
    }

    private func mouse(_ action: Mouse.Gesture, _ index: Int, right: Int = 0) -> Action {
        let position = position(of: index)
        return .mouse(Mouse(gesture: action, column: position.column + right, row: position.row))
    }

    @Test func aClickOnANodeOrItsNameSelectsItAndStartsAValue() {
        var state = state
        for index in [0, 4, 7, 24] {
            for right in 0...2 {
                #expect(state.perform(mouse(.press, index, right: right)) == nil)
                #expect(state.run.selection.node == NodeID(index))
                let release = mouse(.release, index, right: right)
                #expect(state.perform(release) == .commands([.broadcast(at: NodeID(index))]))
            }
        }
    }

    @Test func aClickChangesNeitherThePastNorARunThatIsOver() {
        for change in [
            { (state: inout DashboardState) in state.run.cluster.timeline.isLive = false },
            { $0.run.cluster.snapshot.phase = .finished },
            { $0.run.cluster.snapshot.nodeStates[7] = .down },
        ] {
            var state = state
            change(&state)
            _ = state.perform(mouse(.press, 7))
            #expect(state.perform(mouse(.release, 7)) == nil)
            #expect(state.run.selection.node == NodeID(7) && state.notice.text == nil)
        }
    }

    @Test(arguments: [(120, 40), (80, 24)])
    func aClickOnANodeOfEitherClusterInARaceStartsAValue(columns: Int, rows: Int) throws {
        var state = Scene.state(Scene.quiet(), columns: columns, rows: rows)
        var heap = Scenario()
        heap.topology = .line
        _ = state.start(race: [Scenario(), heap], names: ["grid", "line"])
        state.run.cluster.rivals[0].scenario = heap
        state.notice.clear()
        // The last node stands in another place of the line than of the grid.
        let lines = render(state).text.split(separator: "\n", omittingEmptySubsequences: false)
        let positions = lines.enumerated().flatMap { row, line in
            line.ranges(of: "n23").map { range in
                Point(
                    column: line.distance(from: line.startIndex, to: range.lowerBound), row: row)
            }
        }
        try #require(positions.count == 2)
        for position in positions {
            state.run.selection.node = NodeID(0)
            func act(_ action: Mouse.Gesture) -> Effect? {
                state.perform(
                    .mouse(Mouse(gesture: action, column: position.column, row: position.row)))
            }
            #expect(act(.press) == nil)
            #expect(act(.release) == .commands([.broadcast(at: NodeID(23))]))
            // A drag to another node cuts nothing.
            _ = act(.press)
            let other = Mouse(
                gesture: .release, column: positions[0].column - 12, row: positions[0].row)
            #expect(state.perform(.mouse(other)) == nil)
        }
        // The timeline is still there.
        let click = Mouse(gesture: .press, column: columns / 2, row: rows - 2)
        state.run.cluster.timeline.end = state.run.cluster.now
        guard case .seek? = state.perform(.mouse(click)) else {
            Issue.record("a click on the time line goes there")
            return
        }
    }

    @Test func aClickOnAKeyInTheLastLineIsThatKey() throws {
        var state = state
        let line = try #require(render(state).text.split(separator: "\n").last)
        func action(_ word: String) throws -> Action? {
            let position = try #require(line.firstRange(of: word))
            let column = line.distance(from: line.startIndex, to: position.lowerBound)
            return state.action(for: .mouse(Mouse(gesture: .press, column: column, row: 39)))
        }
        for (word, expected) in [
            ("space", Action.time(.togglePause)), ("topology", .cluster(.nextTopology)),
            ("quit", .quit),
        ] { #expect(try action(word) == expected) }
        // A notice does not hide the keys.
        state.notice.show(Notice("topology ring"), at: .now)
        #expect(try action("topology") == .cluster(.nextTopology))
    }

    @Test func whereTheNodeIsDrawnIsWhereItIsClicked() {
        let canvas = render(state)
        let position = position(of: 7)
        // The name is in the upper edge of the box, above the value set.
        #expect(canvas[position.column - 1, position.row - 1].glyph == "n")
        #expect(canvas[position.column, position.row - 1].glyph == "7")
    }

    @Test func aClickBesideAllNodesChangesNothing() {
        var state = state
        let before = state.run.selection.node
        for (column, row) in [(100, 5), (0, 0), (119, 39), (5, 38)] {
            _ = state.perform(.mouse(Mouse(gesture: .press, column: column, row: row)))
            #expect(state.run.selection.node == before)
        }
    }

    @Test func draggingFromNodeToNodeCutsTheirLink() {
        var state = state
        _ = state.perform(mouse(.press, 7))
        let link = LinkGroup(
            from: .nodes(NodeSet([NodeID(7)])), to: .nodes(NodeSet([NodeID(12)])), isMutual: true)
        #expect(state.perform(mouse(.release, 12)) == .commands([.strike(.cut(link))]))
        #expect(state.notice.text?.hasPrefix("cut n7|n12") == true)
        // The button is already up.
        #expect(state.perform(mouse(.release, 13)) == nil)
        _ = state.perform(mouse(.press, 0))
        #expect(state.perform(mouse(.release, 24)) != nil)
        #expect(state.notice.text?.hasPrefix("linked n0 and n24") == true)
    }

    @Test func draggingAgainHealsTheLink() {
        var state = state
        let link = LinkGroup(
            from: .nodes(NodeSet([NodeID(12)])), to: .nodes(NodeSet([NodeID(7)])), isMutual: true)
        state.run.cluster.snapshot.faults = [.cut(link)]
        _ = state.perform(mouse(.press, 7))
        guard case .commands(let commands) = state.perform(mouse(.release, 12)),
            case .healLinks(let healed) = commands.first
        else { return #expect(Bool(false), "not healed") }
        #expect(healed.isSame(as: link))
    }

    private func drag(from start: Point, to end: Point) -> Effect? {
        var state = state
        _ = state.perform(.mouse(Mouse(gesture: .press, column: start.column, row: start.row)))
        return state.perform(.mouse(Mouse(gesture: .release, column: end.column, row: end.row)))
    }

    @Test func draggingAcrossLinksCutsThem() {
        // A vertical drag between the first and the second column of the grid.
        let left = position(of: 0).column
        let right = position(of: 1).column
        let middle = (left + right) / 2 + 1
        let top = Point(column: middle, row: position(of: 0).row)
        let bottom = Point(column: middle, row: position(of: 20).row)
        guard case .commands(let commands) = drag(from: top, to: bottom) else {
            return #expect(Bool(false), "nothing is cut")
        }
        let pairs = commands.compactMap { command in
            if case .strike(.cut(let links)) = command { "\(links)" } else { nil }
        }
        #expect(pairs == ["n0|n1", "n5|n6", "n10|n11", "n15|n16", "n20|n21"])
        // A click beside the nodes is not a drag.
        #expect(drag(from: top, to: top) == nil)
        // From a place near a node to one far from all nodes.
        let near = Point(column: position(of: 1).column - 2, row: position(of: 1).row + 1)
        let away = Point(column: position(of: 1).column + 9, row: position(of: 1).row + 3)
        guard case .commands(let ones) = drag(from: near, to: away),
            case .strike(.cut(let links)) = ones.first
        else { return #expect(Bool(false), "nothing is cut") }
        #expect("\(links)" == "n1|n6" && ones.count == 1)
        // From the node itself: its own links are not cut.
        let node = Point(column: position(of: 1).column, row: position(of: 1).row)
        #expect(drag(from: node, to: away) == nil)
    }

    @Test func aClickOnAValueFollowsIt() throws {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        let layout = ScreenLayout(state)
        let frame = try #require(layout.slots.first { $0.pane == .values }?.frame)
        let area = PaneFrame.contentArea(of: frame)
        let cells = (area.row..<area.endRow).flatMap { row in
            (area.column..<area.endColumn).map { Point(column: $0, row: row) }
        }
        let pane = NodesView.valueSetsPane(of: state, in: ScreenLayout(state))
        // The raster has every second value.
        let point = try #require(cells.first { pane.value(at: $0, in: area) == ValueID(1_238) })
        _ = state.perform(.mouse(Mouse(gesture: .press, column: point.column, row: point.row)))
        #expect(state.run.selection.followedValue == ValueID(1_238))
    }

    @Test func theWheelScrollsWhatIsUnderIt() throws {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        let layout = ScreenLayout(state)
        let values = try #require(layout.slots.first { $0.pane == .values }?.frame)
        let details = try #require(layout.frame(of: .latency))
        func wheel(_ action: Mouse.Gesture, _ frame: Rect) {
            _ = state.perform(
                .mouse(Mouse(gesture: action, column: frame.column + 3, row: frame.row + 2)))
        }
        wheel(.wheelUp, values)
        #expect(state.run.views.values.end == state.run.cluster.snapshot.valueCount - 3)
        wheel(.wheelDown, values)
        #expect(state.run.views.values.end == nil)
        wheel(.wheelUp, details)
        #expect(state.run.views.log.offset == 0)
        state.run.views.current = .log
        wheel(.wheelUp, details)
        #expect(state.run.views.log.offset == 3)
        wheel(.wheelDown, details)
        #expect(state.run.views.log.offset == 0)
    }

    @Test func theHelpAndALineAreDeafToTheMouse() {
        var state = state
        let key = Key.mouse(Mouse(gesture: .press, column: 3, row: 3))
        #expect(state.action(for: key) != nil)
        for mode in [Popup.help(HelpBrowser()), .commandLine(CommandLine())] {
            state.input.popup = mode
            #expect(state.action(for: key) == nil)
        }
    }
}
