import Drawing
import Engine
import Testing

@testable import GossipTUI

/// Keys and commands for tabs, the log, and the followed value.
@Suite struct DetailActionsTests {
    private func state() -> DashboardState { Scene.state(Scene.busy(), columns: 120, rows: 40) }

    @Test func everyTabHasAKey() {
        var state = state()
        for (detail, key) in zip(PaneKind.shortcuts.map(\.pane), "123456") {
            let action = state.action(for: .character(key))
            #expect(action == .view(.show(detail)))
            _ = action.map { state.perform($0) }
            #expect(ScreenLayout(state).isVisible(detail))
        }
    }

    @Test func aValueIsFollowedAndLetGo() {
        var state = state()
        let newest = state.run.cluster.snapshot.recentValues.last?.value
        _ = state.perform(.selection(.toggleFollowing))
        #expect(state.run.selection.followedValue == newest && state.run.views.current == .map)
        _ = state.perform(.selection(.olderValue))
        #expect(state.run.selection.followedValue?.index == newest.map { $0.index - 1 })
        for _ in 0..<3 { _ = state.perform(.selection(.newerValue)) }
        #expect(state.run.selection.followedValue == newest)
        _ = state.perform(.selection(.toggleFollowing))
        #expect(state.run.selection.followedValue == nil)
        state.run.cluster.snapshot.recentValues = []
        _ = state.perform(.selection(.toggleFollowing))
        #expect(state.run.selection.followedValue == nil && state.notice.text == "no value yet")
    }

    @Test func aSmallerClusterHasNoLogOfANodeThatIsGone() {
        var state = state()
        _ = state.type("log faults n24")
        #expect(state.run.views.log.filter.node == NodeID(24))
        _ = state.type("node-count 20 gossip-mode none")
        #expect(
            state.run.views.log.filter.node == nil && state.run.views.log.filter.words == "faults")
    }

    @Test func nodesAndLinksAreBroughtBackApart() {
        var state = state()
        #expect(state.type("heal") == nil)
        #expect(state.notice.text == "there is nothing to heal")
        #expect(
            state.perform(.cluster(.heal)) == nil && state.notice.text == "there is nothing to heal"
        )
        state.run.cluster.snapshot.nodeStates[3] = .down
        state.run.cluster.snapshot.nodeStates[7] = .paused
        state.run.cluster.snapshot.faults = [
            .kill(.nodes(.nodes(NodeSet([NodeID(3)])))),
            .pause(.nodes(.nodes(NodeSet([NodeID(7)])))),
        ]
        #expect(state.type("heal") == nil)
        #expect(state.notice.text?.contains(":restart starts nodes that are down; :resume") == true)
        #expect(state.type("restart") == .commands([.restart(NodeID(3))]))
        #expect(state.type("resume") == .commands([.resume(NodeID(7))]))
        state.run.cluster.snapshot.faults.append(.partition(.one))
        #expect(state.type("heal") == nil)
        #expect(state.notice.text?.contains("only the scenario can end") == true)
        state.run.cluster.snapshot.isHealable = true
        #expect(state.type("heal") == .commands([.heal]))
        #expect(state.perform(.cluster(.heal)) == .commands([.heal]))
    }

    @Test func theSlowestValueIsFollowed() {
        var state = state()
        state.run.views.current = .statistics
        #expect(state.action(for: "V") == .selection(.slowestValue))
        state.run.cluster.snapshot.statistics.slowestValue = nil
        _ = state.perform(.selection(.slowestValue))
        #expect(
            state.run.selection.followedValue == nil
                && state.notice.text == "no value has reached every node yet")
        let slowest = state.run.cluster.snapshot.recentValues[2].value
        state.run.cluster.snapshot.statistics.slowestValue = slowest
        _ = state.type("value slowest").flatMap { _ in state.perform(.selection(.slowestValue)) }
        #expect(state.run.selection.followedValue == slowest && state.run.views.mainPane == .value)
    }

    @Test func theFilterOfTheLogGoesRoundAndKeepsItsNode() {
        var state = state()
        state.run.views.log.filter.node = NodeID(3)
        var words: [String] = []
        for _ in LogFilter.cycleOrder {
            _ = state.perform(.view(.filterLog(nil)))
            words.append(state.run.views.log.filter.words)
        }
        #expect(
            words == [
                "faults n3", "changes n3", "operations n3", "values n3", "messages n3",
                "losses n3", "all n3",
            ])
        #expect(state.run.views.mainPane == .log)
    }

    @Test func theLengthOfAStepGoesRound() {
        var state = state()
        for unit in StepUnit.all.dropFirst() + [.wave] {
            _ = state.perform(.time(.nextStepUnit))
            #expect(state.perform(.time(.step(nil))) == .step(unit))
        }
    }

    @Test func pagesScrollTheLogWhereItIsShownAndElseTheValues() {
        var state = state()
        _ = state.perform(.view(.scroll(-10)))
        #expect(state.run.views.values.end == state.run.cluster.snapshot.valueCount - 10)
        _ = state.perform(.view(.scroll(20)))
        #expect(state.run.views.values.end == nil)
        state.run.views.mainPane = .log
        state.run.cluster.details.eventCount = 5_000
        _ = state.perform(.view(.scroll(-10)))
        #expect(state.run.views.log.offset == 10 && state.run.views.values.end == nil)
        // From here on the log stays where it is, even if more events come.
        state.run.cluster.details.eventCount = 6_000
        _ = state.perform(.view(.scroll(-10)))
        #expect(state.run.views.log.offset == 20 && state.run.views.log.end == 5_000)
        _ = state.perform(.view(.scroll(40)))
        #expect(state.run.views.log.offset == 0 && state.run.views.log.end == nil)
    }

    @Test func theDetailsTakeTheWholeScreenAndGiveItBack() {
        var state = state()
        let before = render(state).text
        _ = state.perform(.view(.zoom(nil)))
        let layout = ScreenLayout(state)
        #expect(layout.slots.map(\.pane) == [.cluster])
        #expect(layout.slots[0].frame == layout.body)
        _ = state.perform(.view(.zoom(nil)))
        state.notice.clear()
        #expect(render(state).text == before)
    }

    @Test(arguments: [
        ("step batch", Action.time(.step(.batch))),
        ("step 50ms", .time(.step(.time(.milliseconds(50))))),
        ("value 12", .selection(.follow(ValueID(12)))),
        ("value", .selection(.toggleFollowing)), ("tab load", .view(.show(.load))),
        ("view nodes", .view(.open(.nodes))),
        ("view map", .view(.open(.map))), ("view statistics", .view(.open(.statistics))),
        ("tab flight", .view(.show(.messages))), ("log", .view(.filterLog(LogFilter()))),
        (
            "log losses faults n3",
            .view(.filterLog(LogFilter(kinds: [.faults, .losses], node: NodeID(3))))
        ),
    ])
    func aLineIsUnderstood(line: String, expected: Action) throws {
        #expect(try TypedCommand.action(in: line, over: Scenario()) == expected)
    }

    @Test(arguments: [
        ("step 0ms", "such as 50ms"), ("step far", "event, delivery, batch"),
        ("tab", "tab load"), ("tab nothing", "trade"), ("view all", "statistics"),
        ("log rumours", "messages"), ("log n99", "n0 to n24"), ("log n1 n2", "one node"),
        ("value x", "0, 1, 2"), ("value 1 2", "leave it out"),
    ])
    func whatIsNotUnderstoodSaysWhatWouldBeRight(line: String, words: String) {
        let error = #expect(throws: (any Error).self) {
            try TypedCommand.action(in: line, over: Scenario())
        }
        #expect(error.map { "\($0)" }?.contains(words) == true, "\(String(describing: error))")
    }
}

/// Runs that have reached the maximum number of values.
@Suite struct FullRunTests {
    @Test func aRunThatIsFullIsPausedAndSaysSo() {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        state.run.cluster.snapshot.valueCount = state.run.cluster.maxValues - 1
        #expect(!state.run.cluster.isOver)
        #expect(state.perform(.time(.step(nil))) == .step(.wave))
        state.run.cluster.snapshot.valueCount += 1
        #expect(state.run.cluster.isOver)
        #expect(render(state).text.contains("R again · N new seed  value limit reached"))
        #expect(state.perform(.time(.step(nil))) == nil)
        #expect(state.notice.text?.hasSuffix("R runs it again, N with a new seed") == true)
        #expect(state.perform(.run(.again)) != nil)
    }

    @Test func theMoreNodesTheFewerValues() {
        let few = Scene.state(Scene.quiet(nodeCount: 25), columns: 80, rows: 24)
        let many = Scene.state(Scene.quiet(nodeCount: 1_000), columns: 80, rows: 24)
        #expect(few.run.cluster.maxValues > 1_500_000)
        #expect((50_000..<2_000_000).contains(many.run.cluster.maxValues))
    }
}
