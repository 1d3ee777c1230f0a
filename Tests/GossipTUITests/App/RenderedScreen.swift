import Testing

@testable import Drawing
@testable import GossipTUI

/// One frame of a dashboard, whose panes can be read without drawing it again.
struct RenderedScreen {
    let layout: ScreenLayout
    let canvas: Canvas

    init(_ state: DashboardState) {
        layout = ScreenLayout(state)
        canvas = render(state)
    }

    /// Returns the lines of a pane with its title, without borders and bars.
    func lines(of pane: PaneKind) throws -> [String] {
        let frame = try #require(layout.frame(of: pane))
        return (frame.row..<frame.endRow - 1).map { words(inRow: $0, of: frame) }
    }

    /// Returns the words of a pane on one line.
    func text(of pane: PaneKind) throws -> String {
        try lines(of: pane).filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// Returns the headings of the upper and the lower histogram, without separators in numbers.
    func histogramHeadings() throws -> [String] {
        let pane = PaneFrame.contentArea(of: try #require(layout.frame(of: .latency)))
        let separatedDigits = /(\d),(\d)/
        return [pane.row, pane.bottomRows((pane.rows - 1) / 2 + 1).row].map { row in
            let line = pane.columnRange.map { String(canvas[$0, row].glyph) }.joined()
            return line.replacing(separatedDigits) { "\($0.1)\($0.2)" }.split(separator: " ")
                .joined(separator: " ")
        }
    }

    /// Tests are not optimized, so this loop is many times as fast as `split` and `joined`.
    private func words(inRow row: Int, of frame: Rect) -> String {
        var words = ""
        var isAfterGap = false
        for column in frame.columnRange {
            switch canvas[column, row].glyph {
            case Cell.rightHalf: break
            case " ", "│", "─", "╭", "╮", "├", "┤", "■": isAfterGap = true
            case let glyph:
                if isAfterGap && !words.isEmpty { words += " " }
                words.unicodeScalars.append(glyph)
                isAfterGap = false
            }
        }
        return words
    }
}
