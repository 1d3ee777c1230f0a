import Drawing
import Engine
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// The row of views, and the keys, footer and help that depend on the view.
@Suite struct ViewTests {
    private var state: DashboardState { Scene.state(Scene.busy(), columns: 80, rows: 24) }

    private func lines(_ state: DashboardState) -> [Substring] {
        render(state).text.split(separator: "\n", omittingEmptySubsequences: false)
    }

    @Test func `Tab goes through all views, and Shift-Tab back`() {
        var state = state
        for view in ViewKind.allCases {
            #expect(
                state.run.views.current == view && lines(state)[21].contains("[\(view.rawValue)]"))
            _ = state.action(for: .control("i")).flatMap { state.perform($0) }
        }
        _ = state.action(for: .backTab).flatMap { state.perform($0) }
        #expect(state.run.views.current == ViewKind.allCases.last)
    }

    @Test func `A click on the name of a view opens it`() throws {
        var state = state
        for view in ViewKind.allCases.reversed() {
            let line = lines(state)[21]
            let start = try #require(line.firstRange(of: view.rawValue)).lowerBound
            _ = state.perform(.mouse(Mouse(gesture: .press, column: line[..<start].count, row: 21)))
            #expect(state.run.views.current == view)
        }
    }

    @Test func `P switches between the map and the statistics`() {
        var state = state
        for view in [ViewKind.statistics, .map] {
            _ = state.action(for: "P").flatMap { state.perform($0) }
            #expect(state.run.views.current == view)
        }
    }

    @Test func `The footer has the keys of the view, also under a notice`() {
        var state = state
        state.notice.show(Notice("a notice"), at: .now)
        for entry in ["t topology", "p partition", "i batch", "Enter settings", "space", "? help"] {
            #expect(lines(state)[23].contains(entry))
        }
        #expect(lines(state)[22].hasPrefix(" a notice  ") && lines(state)[22].hasSuffix("live"))
        state.run.views.current = .log
        #expect(lines(state)[23].contains("/ filter") && !lines(state)[23].contains("topology"))
    }

    @Test func `With a failure detector, the footer has the keys that stop nodes`() throws {
        var state = state
        state.run.cluster.snapshot.scenario = try Scenario().changed(by: [
            "preset", "memberlist-lan",
        ])
        state.run.cluster.snapshot.scenario.nodeCount = 25
        #expect(lines(state)[23].contains("x kill  z pause node"))
    }

    @Test func `The first page of the help has the keys that matter`() {
        var state = state
        _ = state.perform(.help(.toggle))
        let essential = KeyTable.mainScreen.filter { $0.group == .essential }
        #expect(essential.count == 14)
        let labels = Set(essential.map(\.label))
        #expect(labels.isSuperset(of: ["t", "p", "b", "i", "r", "a", "o", "d", "Y"]))
        let page = render(state).text
        for binding in essential { #expect(page.contains(binding.summary.prefix(20))) }
        _ = state.perform(.help(.search("theme of the screen")))
        #expect(render(state).text.contains("/theme of the screen (Esc shows all) "))
    }

    @Test func `An empty command line offers the common words, and a second Tab all of them`() {
        var line = CommandLine()
        #expect(line.candidates == TypedCommand.commonWords)
        for _ in 1...2 { line.edit(with: .control("i")) }
        #expect(line.candidates.starts(with: TypedCommand.commonWords))
        #expect(line.candidates.sorted() == TypedCommand.all.map(\.name).sorted())
    }

    @Test func `Text is shortened after a whole word, unless it has no words`() {
        #expect("messages per value".shortened(to: 15) == "messages per …")
        #expect("messages per value".shortened(to: 12) == "messages …")
        #expect(String(repeating: "x", count: 40).shortened(to: 4) == "xxx…")
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [PaneKind.cluster, .values, .latency] + PaneKind.shortcuts.map(\.pane))
    func `No word is cut in the middle`(pane: PaneKind) {
        for (columns, rows) in [(24, 5), (33, 12), (47, 18), (61, 30), (80, 24), (117, 33)] {
            var state = Scene.watched(columns: columns, rows: rows)
            state.run.views.mainPane = pane
            for line in lines(state) {
                let isCut = zip(line, line.dropFirst()).contains { $0.isLetter && $1 == "…" }
                #expect(!isCut, "\(columns)x\(rows): \(line)")
            }
        }
    }
}
