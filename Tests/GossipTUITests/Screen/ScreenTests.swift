import Drawing
import Engine
import Foundation
import TestSupport
import Testing
import Text

@testable import GossipTUI

@Suite struct ScreenTests {
    private static let oddShapes = [
        (200, 20), (60, 50), (300, 8), (20, 80), (96, 18), (96, 30), (95, 30), (150, 18), (1, 60),
        (250, 1), (400, 100),
    ]

    @Test(.needsOptimizedEngine)
    func `Every size down to one cell gives a canvas of that size in every mode`() {
        let small = (1...30).flatMap { columns in (1...10).map { (columns, $0) } }
        for (columns, rows) in LongTests.sample(small, oneIn: 7) + Self.oddShapes {
            for (mode, snapshot) in [
                (Popup.closed, Scene.busy()), (.help(HelpBrowser()), Scene.quiet()),
                (.partitionMenu, Scene.busy(nodeCount: 1)),
            ] {
                var state = Scene.state(snapshot, columns: columns, rows: rows)
                state.input.popup = mode
                let canvas = render(state)
                #expect(canvas.columns == columns && canvas.rows == rows)
                #expect(canvas.text.contains { $0 != "\n" && $0 != " " }, "\(columns)x\(rows)")
            }
        }
    }

    @Test func `A screen of no size at all is drawn without a crash`() {
        #expect(render(Scene.state(Scene.busy(), columns: 0, rows: 0)).text.isEmpty)
    }

    @Test(.needsOptimizedEngine)
    func `ASCII screens hold nothing but ASCII, and no glyph without a stand-in`() {
        for (columns, rows) in [(80, 24), (120, 40), (200, 20)] {
            for mode in [Popup.closed, .help(HelpBrowser()), .partitionMenu] {
                for nodeCount in [25, 40, 300] {
                    var state = Scene.state(
                        Scene.busy(nodeCount: nodeCount), columns: columns, rows: rows)
                    // Both explain the same symbols.
                    (state.input.popup, state.preferences.glyphs) = (mode, .blocks)
                    let unicode = render(state).text
                    state.preferences.glyphs = .ascii
                    let ascii = render(state).text
                    #expect(ascii.unicodeScalars.allSatisfy { $0.isASCII })
                    #expect(
                        ascii.filter { $0 == "?" }.count == unicode.filter { $0 == "?" }.count)
                }
            }
        }
    }

    @Test func `The block set uses no braille and no partly filled circles or bars`() {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        state.preferences.glyphs = .blocks
        for mode in [Popup.closed, .help(HelpBrowser())] {
            state.input.popup = mode
            let glyphs = Set(render(state).text.unicodeScalars)
            #expect(glyphs.isDisjoint(with: Set("◔◑◕▰▱╭╮╰╯".unicodeScalars)))
            #expect(!glyphs.contains { (0x2800...0x28FF).contains($0.value) })
        }
    }

    @Test func `A notice takes one row, above the keys, and moves nothing else`() {
        for (columns, rows) in [(80, 24), (20, 3), (12, 2)] {
            var state = Scene.state(Scene.busy(), columns: columns, rows: rows)
            let without = render(state).text.split(separator: "\n")
            state.notice.show(Notice("topology: ring"), at: .now)
            let with = render(state).text.split(separator: "\n")
            #expect(with.count == without.count)
            let changed = zip(with, without).enumerated().filter { $0.element.0 != $0.element.1 }
                .map(\.offset)
            let row = with.count - (rows >= 4 ? 2 : 1)
            #expect(changed == [row] && with[row].hasPrefix(" topology"))
        }
    }

    /// The rows of the whole help at 80 columns.
    private var helpRows: Int {
        24
            + HelpOverlay(state: Scene.state(Scene.busy(), columns: 80, rows: 24))
            .overflowLineCount()
    }

    private func help(rows: Int, offset: Int = 0) -> String {
        var state = Scene.state(Scene.busy(), columns: 80, rows: rows)
        _ = state.perform(.help(.toggle))
        for _ in 0..<offset { _ = state.perform(.help(.scroll(1))) }
        return render(state).text
    }

    @Test(.needsOptimizedEngine)
    func `A help that does not fit says that it scrolls, and stops at its ends`() {
        #expect(help(rows: 15).contains("Esc closes, / searches, ↑ ↓ scroll"))
        #expect(!help(rows: helpRows).contains("↑ ↓ scroll"))
        #expect(help(rows: 15, offset: 3) != help(rows: 15, offset: 4))
        #expect(help(rows: 15, offset: helpRows) == help(rows: 15, offset: 200))
        #expect(help(rows: helpRows, offset: 5) == help(rows: helpRows))
        var state = Scene.state(Scene.busy(), columns: 80, rows: 15)
        _ = state.perform(.help(.toggle))
        #expect(state.action(for: .down) == .help(.scroll(1)))
        #expect(state.action(for: "k") == .help(.scroll(-1)))
        #expect(state.perform(.help(.scroll(-1))) == nil)
        #expect(state.input.popup.helpBrowser?.offset == 0)
    }

    @Test(.needsOptimizedEngine)
    func `The help names every key and what it does at 80x24`() {
        let pages = stride(from: 0, to: helpRows, by: 20).map { help(rows: 24, offset: $0) }
        let lines = pages.flatMap { $0.split(separator: "\n").map(String.init) }
        // Some keys are for real nodes only.
        let idle = Scene.state(Scene.busy(), columns: 80, rows: 24).context.inapplicableActions
        for binding in KeyTable.mainScreen + KeyTable.partitionMenu
        where !idle.contains(binding.action) {
            let words = binding.summary.wrapped(to: 20)[0]
            #expect(
                lines.contains { $0.contains(binding.label) && $0.contains(words) },
                "\(binding.label) \(binding.summary)")
        }
        for sign in [" n1 ", "⁰¹²", "⊗ ‖", "•", "•▪■▇", "◦", "◆", "╳"] {
            #expect(lines.contains { $0.contains(sign) })
        }
    }

    @Test func `The partition menu lies beside the cluster and lists its keys`() {
        var state = Scene.state(Scene.quiet(), columns: 120, rows: 40)
        state.input.popup = .partitionMenu
        let lines = render(state).text.split(separator: "\n").map(String.init)
        for binding in KeyTable.partitionMenu {
            #expect(lines.contains { $0.contains("│ \(binding.label)") })
        }
        let top = lines.first { $0.contains("╭ partitions") } ?? ""
        #expect(top.hasPrefix("│"))
    }
}

@Suite struct ScreenGoldenTests {
    @Test(arguments: [(40, 12), (80, 24), (120, 40), (200, 60)])
    func `A busy cluster looks as approved at every common size`(columns: Int, rows: Int) throws {
        let state = Scene.watched(columns: columns, rows: rows)
        try Golden.expect(render(state), matches: "busy-\(columns)x\(rows)")
    }

    @Test(arguments: [(80, 24), (120, 40)])
    func `The first screen looks as approved`(columns: Int, rows: Int) throws {
        var player = Player(columns: columns, rows: rows)
        player.wait(40)
        player.press("p")
        player.wait(15)
        try Golden.expect(render(player.state), matches: "first-\(columns)x\(rows)")
    }

    @Test(arguments: [(80, 24), (120, 40)])
    func `The minimal run looks as approved`(columns: Int, rows: Int) throws {
        let state = Scene.minimalRun(columns: columns, rows: rows)
        try Golden.expect(render(state), matches: "shortest-\(columns)x\(rows)")
    }

    @Test func `ASCII looks as approved`() throws {
        var state = Scene.watched(columns: 80, rows: 24)
        state.preferences.glyphs = .ascii
        try Golden.expect(render(state), matches: "ascii-80x24")
    }

    @Test func `The help looks as approved`() throws {
        var state = Scene.state(Scene.busy(), columns: 80, rows: 24)
        state.input.popup = .help(HelpBrowser())
        try Golden.expect(render(state), matches: "help-80x24")
    }

    @Test func `A question of the lesson looks as approved`() throws {
        var room = Classroom(chapter: 2)
        room.press(.right)
        try Golden.expect(render(room.state), matches: "lesson-80x24")
    }

    @Test func `The opening looks as approved`() throws {
        var state = Scene.state(Intro.scene.snapshot(at: .seconds(6)), columns: 80, rows: 24)
        state.run.mode = .intro(IntroMode())
        try Golden.expect(render(state), matches: "opening-80x24")
    }

    @Test func `The partition menu looks as approved`() throws {
        var state = Scene.state(Scene.quiet(), columns: 80, rows: 24)
        state.input.popup = .partitionMenu
        try Golden.expect(render(state), matches: "partition-80x24")
    }
}

/// The approved screens: one file each, with the glyphs and then the styles.
///
/// `GOSSIP_RECORD_GOLDEN=1` writes the files and fails, so that a recording never counts as a
/// passed test.
enum Golden {
    private static let rule = "\n==== styles ====\n"
    private static let isRecording =
        ProcessInfo.processInfo.environment["GOSSIP_RECORD_GOLDEN"] == "1"

    /// The trait of a test that needs an optimized engine, but must not miss a recording.
    static var slowTest: ConditionTrait { isRecording ? .enabled(if: true) : .needsOptimizedEngine }

    static func expect(_ canvas: Canvas, matches name: String) throws {
        let text = canvas.text + rule + canvas.styleText + "\n"
        if isRecording {
            try text.write(to: source(of: name), atomically: true, encoding: .utf8)
            Issue.record("recorded \(name): look at the difference and run again")
            return
        }
        let url = try #require(
            Bundle.module.url(forResource: name, withExtension: "txt", subdirectory: "Golden"),
            "no \(name).txt; GOSSIP_RECORD_GOLDEN=1 scripts/test GossipTUITests records it"
        )
        let expected = try String(contentsOf: url, encoding: .utf8)
        let difference = firstDifference(text, expected)
        #expect(difference == nil, "\(name): \(difference ?? "")")
    }

    private static func source(of name: String) -> URL {
        URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
            .appending(path: "Golden/\(name).txt")
    }

    private static func firstDifference(_ text: String, _ expected: String) -> String? {
        guard text != expected else { return nil }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        let expectedLines = expected.split(separator: "\n", omittingEmptySubsequences: false)
        for (index, pair) in zip(lines, expectedLines).enumerated() where pair.0 != pair.1 {
            return "line \(index + 1)\nis       \(pair.0)\nexpected \(pair.1)"
        }
        return "\(lines.count) lines, expected \(expectedLines.count)"
    }
}
