import ArgumentParser
import Drawing
import Engine
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

@Suite struct ParameterMenuTests {
    private func state() -> DashboardState {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        _ = state.perform(.menu(.open))
        return state
    }

    private func press(_ keys: [Key], in state: inout DashboardState) -> Effect? {
        var effect: Effect?
        for key in keys { effect = state.action(for: key).flatMap { state.perform($0) } ?? effect }
        return effect
    }

    /// Returns the effect of `line`, typed in the command line.
    private func effect(of line: String, in state: DashboardState) throws -> Effect {
        var state = state
        let effect = state.type(line)
        return try #require(effect)
    }

    @Test func everyOptionOfAScenarioIsInTheMenuOrLeftOutForAReason() {
        // The duration, the delivery and the size of values are fixed when a run starts, and a file
        // has no next value.
        let leftOut: Set = [
            "time-limit", "recovery", "network", "no-send-empty-batches", "no-gossip-relay",
            "latency-map", "link-latency", "protocol", "fanout", "set", "no-durable", "round-trip",
            "no-round-trip",
            "value-size", "tcp", "no-tcp", "until-converged", "no-until-converged",
            "no-strict-rounds",
            "probe-interval", "probe-timeout", "suspicion-mult", "indirect-checks", "lifeguard",
            "stall", "no-stall", "probes", "no-probes", "rejoin-interval", "dead-gossip-time",
            "warm-up",
            "no-idontwant", "no-flood-publish", "batch-clock", "hand-off", "no-hand-off",
        ]
        let options = TypedCommand.all.filter { $0.kind != .command }.map(\.name)
        let offered = Set(Parameter.allCases.map(\.name))
        #expect(Set(options).subtracting(leftOut).subtracting(offered).isEmpty)
        #expect(leftOut.isSubset(of: options))
    }

    @Test func `Every label of the menu is an option, and is offered after the colon`() {
        let help = GossipTUI.helpMessage(includeHidden: true, columns: 1_000)
        let offered = TypedCommand.candidates(after: "")
        for label in Parameter.allCases.map(\.label) {
            #expect(TypedCommand.named(label)?.name == label)
            #expect(offered.contains(label), "\(label)")
            #expect(help.contains("--\(label) ") || help.contains("--\(label)/"), "\(label)")
        }
    }

    @Test(arguments: [
        ("nodes 9", "node-count 9"), ("requests 7", "rate 7"), ("symbols blocks", "glyphs blocks"),
        ("colours monochrome", "theme monochrome"), ("q", "quit"),
        ("latency 5 nodes 9", "latency 5 node-count 9"),
    ])
    func `A synonym does the same as the main name`(line: String, main: String) throws {
        let expected = try #require(try TypedCommand.action(in: main, over: Scenario()))
        #expect(try TypedCommand.action(in: line, over: Scenario()) == expected)
    }

    @Test(.needsOptimizedEngine)
    func everyStepOfEveryLadderIsALineThatIsUnderstood() throws {
        var scenario = Scenario()
        scenario.nemesis.families = [.kill]
        scenario.broadcastProtocol.rule = .infectAndDie(fanout: 4)
        scenario.broadcastProtocol.batching = .every(.milliseconds(30), sendsEmpty: false)
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(3), fanout: 4, relays: true)
        for parameter in Parameter.allCases {
            var scenario = scenario
            if parameter.name == "graft-after" {
                scenario.broadcastProtocol = BroadcastProtocol(.antiEntropyOnly)
                scenario.broadcastProtocol.rule = .plumtree(graftTimeout: .seconds(3))
            }
            for value in parameter.steps {
                if value == "vectors" { scenario.broadcastProtocol.rule = .direct }
                let line = parameter.line(setting: value)
                do {
                    #expect(try TypedCommand.action(in: line, over: scenario) != nil, "\(line)")
                } catch {
                    // The scenario may already have that value, too few nodes for it, or another
                    // protocol.
                    let isFine = [
                        "nothing to change", "than there are other nodes", "' needs ",
                    ].contains {
                        "\(error)".contains($0)
                    }
                    #expect(isFine, "\(line): \(error)")
                }
            }
        }
    }

    @Test func theNextValueLiesBeyondThePresentOneEvenBetweenTwo() {
        let interval = Parameter.batchInterval
        #expect(interval.value(1, after: "0ms") == "10ms")
        #expect(interval.value(1, after: "33ms") == "50ms")
        #expect(interval.value(-1, after: "33ms") == "20ms")
        #expect(interval.value(1, after: "1500ms") == "2s")
        #expect(interval.value(1, after: "2s") == nil)
        #expect(interval.value(-1, after: "0ms") == nil)
        #expect(Parameter.named("bandwidth").value(1, after: "50Mbit") == "100Mbit")
        #expect(Parameter.named("bandwidth").value(-1, after: "50Mbit") == "10Mbit")
        #expect(Parameter.named("seed").value(1, after: "42") == "43")
        #expect(Parameter.named("nemesis").value(1, after: "kill,pause") == "none")
    }

    @Test func keysChooseAndChange() throws {
        var state = state()
        #expect(state.run.views.menuRow == .topology)
        #expect(try press([.right], in: &state) == effect(of: "topology line", in: state))
        #expect(press(["j", .down], in: &state) == nil)
        #expect(state.run.views.menuRow == .named("rate"))
        #expect(try press([.left], in: &state) == effect(of: "rate 50", in: state))
        #expect(press([.pageUp, .up], in: &state) == nil)
        #expect(state.run.views.menuRow == Parameter.allCases.first)
        #expect(press(Parameter.allCases.map { _ in .down }, in: &state) == nil)
        #expect(state.run.views.menuRow == Parameter.allCases.last)
        #expect(press([.escape], in: &state) == nil)
        #expect(!state.input.popup.isOpen)
        #expect(press([.enter], in: &state) == nil)
        #expect(state.input.popup == .menu)
        #expect(press(["q"], in: &state) == nil && !state.input.popup.isOpen)
        _ = press([.enter], in: &state)
        #expect(press([" "], in: &state) == nil && state.run.clock.playback == .paused)
        #expect(press([.control("c")], in: &state) == .quit)
    }

    @Test func aFlagIsSwitchedAndAParameterWithoutMeaningSaysWhy() throws {
        var state = state()
        state.run.views.menuRow = .named("send-empty-batches")
        #expect(press([.right], in: &state) == nil)
        #expect(state.notice.text == "send-empty-batches has no effect now: no batches")
        state.run.cluster.snapshot.scenario.broadcastProtocol.batching =
            .every(.milliseconds(50), sendsEmpty: false)
        #expect(try press([.right], in: &state) == effect(of: "send-empty-batches", in: state))
        state.run.views.menuRow = .named("gossip-relay")
        #expect(try press([.left], in: &state) == effect(of: "no-gossip-relay", in: state))
    }

    @Test func enterOpensTheCommandLineForAnExactValue() throws {
        var state = state()
        state.run.views.menuRow = .named("rate")
        _ = press([.enter], in: &state)
        #expect(state.input.popup.commandLine != nil)
        #expect(state.input.popup.commandLine?.text == "rate ")
        _ = press(["7", "5"], in: &state)
        #expect(try press([.enter], in: &state) == effect(of: "rate 75", in: state))
    }

    // MARK: Appearance

    @Test func theChosenLineHasItsNeighboursBesideIt() {
        var state = state()
        state.run.views.menuRow = .named("node-count")
        let canvas = render(state)
        let lines = canvas.text.split(separator: "\n").map(String.init)
        #expect(lines.contains { $0.contains("node-count           16 ‹ 25 › 36 restarts") })
        #expect(lines.contains { $0.contains("loss                 0 %") })
        // What has no meaning now is left out.
        #expect(!lines.contains { $0.contains("send-empty-batches") })
        let row = lines.firstIndex { $0.contains("node-count  ") } ?? 0
        let name = canvas.cells(styled: .selected).filter { $0.row == row }
        #expect(name.count == "node-count".count)
    }

    @Test(.needsOptimizedEngine)
    func theChosenLineIsInSightOnEveryScreen() {
        for (columns, rows) in [(80, 24), (40, 12), (30, 11)] {
            var state = state()
            (state.display.columns, state.display.rows) = (columns, rows)
            for parameter in Parameter.allCases {
                state.run.views.menuRow = parameter
                #expect(render(state).text.contains(parameter.label), "\(columns)x\(rows)")
            }
        }
        var small = state()
        (small.display.columns, small.display.rows) = (80, 24)
        #expect(render(small).text.contains("↓ ╮") == false && render(small).text.contains("↓─╯"))
        for (columns, rows) in [(20, 5), (8, 3), (1, 1)] {
            var state = state()
            (state.display.columns, state.display.rows) = (columns, rows)
            #expect(render(state).columns == columns)
        }
    }

    @Test func aClickChoosesTheLineAndOneBesideTheMenuClosesIt() throws {
        var state = state()
        let lines = render(state).text.split(separator: "\n")
        let row = try #require(lines.firstIndex { $0.contains("protocol ") })
        let menu = ScreenLayout(state).popupArea.column + 3
        func click(_ column: Int, _ row: Int) -> [Key] {
            [
                .mouse(Mouse(gesture: .press, column: column, row: row)),
                .mouse(Mouse(gesture: .release, column: column, row: row)),
            ]
        }
        #expect(press(click(menu, row), in: &state) == nil)
        #expect(state.run.views.menuRow == .named("dissemination"))
        #expect(
            try press([.right], in: &state) == effect(of: "dissemination infect-and-die", in: state)
        )
        #expect(
            press([.mouse(Mouse(gesture: .wheelUp, column: menu, row: row))], in: &state) == nil)
        #expect(state.run.views.menuRow == .named("nemesis"))
        #expect(press(click(30, 30), in: &state) == nil)
        #expect(!state.input.popup.isOpen)
    }

    @Test func aClickInThePartitionMenuDoesWhatTheEntrySays() throws {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        _ = state.perform(.cluster(.openPartitionMenu))
        let menu = PartitionMenu(
            bindings: state.keys.partitionMenu, in: ScreenLayout(state).popupArea)
        let first = menu.area.insideBorder
        let effect = press(
            [.mouse(Mouse(gesture: .press, column: first.column + 3, row: first.row + 4))],
            in: &state)
        #expect(effect == .commands([.partition(.majority)]))
        #expect(!state.input.popup.isOpen)
    }

    @Test func theMenuShowsValuesEvenOnASmallScreen() {
        var state = Scene.state(Scene.busy(), columns: 20, rows: 5)
        _ = state.perform(.menu(.open))
        #expect(render(state).text.contains("node-count".shortened(to: 5) + " 25"))
    }

    @Test func thePartitionMenuHasAllItsEntriesOnASmallScreen() {
        var state = Scene.state(Scene.busy(), columns: 20, rows: 5)
        _ = state.perform(.cluster(.openPartitionMenu))
        let text = render(state).text
        for entry in ["1 one", "2 third", "3 half", "4 ring", "5 mixed", "0 heal"] {
            #expect(text.contains(entry), "\(entry)")
        }
    }

    // MARK: The help's search

    private func help(_ keys: [Key]) -> String {
        var state = Scene.state(Scene.busy(), columns: 80, rows: 40)
        _ = state.perform(.help(.toggle))
        _ = press(keys, in: &state)
        return render(state).text
    }

    @Test func theHelpShowsWhatIsSearchedFor() {
        let found = help(["/", "B", "a", "t", "c"])
        #expect(found.contains("help ── /Batc"))
        #expect(found.contains("next batch interval"))
        #expect(found.contains("Commands, after :"))
        #expect(found.contains("batch-interval"))
        #expect(!found.contains("previous topology"))
        #expect(help(["/", "x", "y", "z"]).contains("No matches."))
        // Keys are also found by the name of the command that does the same.
        let seeks = help(["/", "s", "e", "e", "k"])
        #expect(seeks.contains("one second back") && seeks.contains("ten seconds forward"))
    }

    @Test func escapeEndsTheSearchFirstAndThenTheHelp() {
        var state = Scene.state(Scene.busy(), columns: 80, rows: 24)
        _ = state.perform(.help(.toggle))
        _ = press(["/", "q", .backspace], in: &state)
        #expect(state.input.popup.helpBrowser?.search == "")
        _ = press(["z", .escape], in: &state)
        #expect(
            state.input.popup.helpBrowser?.search == nil && state.input.popup.helpBrowser != nil)
        _ = press([.escape], in: &state)
        #expect(!state.input.popup.isOpen)
        #expect(press(["?", "/", .control("c")], in: &state) == .quit)
    }
}
