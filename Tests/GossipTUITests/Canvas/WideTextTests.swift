import Drawing
import Files
import Testing
import Text

@testable import GossipTUI

@Suite struct WideTextTests {
    private func canvas(_ text: String, column: Int = 0, width: Int? = nil) -> Canvas {
        var canvas = Canvas(columns: 8, rows: 1)
        canvas.write(text, column: column, row: 0, width: width)
        return canvas
    }

    @Test func `Wide characters take two cells and are shown once`() {
        let canvas = canvas("東京x")
        #expect(canvas.text == "東京x")
        #expect(canvas[0, 0].glyph == "東" && canvas[2, 0].glyph == "京" && canvas[4, 0].glyph == "x")
        #expect(canvas.output(since: nil, in: .monochrome).hasSuffix("東京x"))
        #expect(ScreenSVG(canvas, in: .monochrome).text.contains(#"x="18" y="13">京</text>"#))
    }

    @Test func `Half a wide character is never shown`() {
        #expect(canvas("東京", width: 3).text == "東")
        #expect(canvas("東京", column: 5).text == "     東")
        #expect(canvas("東京", column: -1).text == " 京")
        for (column, text) in [(0, "x 京"), (1, " x京"), (2, "東x"), (3, "東 x")] {
            var canvas = canvas("東京")
            canvas.write("x", column: column, row: 0)
            #expect(canvas.text == text)
        }
    }

    @Test func `A change beside a wide character leaves it whole`() {
        let previous = canvas("東京")
        var next = previous
        next[1, 0].style = .title
        #expect(next.changes(since: previous).map(\.column) == [0])
        #expect(previous.changes(since: previous).isEmpty)
    }

    @Test func `Text is laid out by its width`() {
        #expect("東京".padded(to: 6) == "東京  ")
        #expect("東京都".shortened(to: 5) == "東京…")
        #expect("東京都".shortened(to: 4) == "東…")
        #expect("東京 大阪".wrapped(to: 8) == ["東京", "大阪"])
    }

    @Test func `Escape sequences and marks on letters are no cells`() {
        #expect(canvas("\u{1B}[2J").text == "\\u{1b}[2")
        #expect(canvas("a\nb\tc").text == "a b c")
        #expect(canvas("e\u{301}x").text == "ex")
    }

    @Test func `Without Unicode, a wide character keeps its width`() {
        #expect(canvas("東x").shown(with: .ascii).text == "? x")
        #expect(canvas("東x").shown(with: .blocks).text == "東x")
    }

    @Test func `A picture drawn over half of a wide character leaves no half behind`() {
        var canvas = Canvas(columns: 8, rows: 1)
        canvas.write("日本日本", column: 0, row: 0)
        canvas.draw(Canvas(columns: 3, rows: 1), column: 1, row: 0)
        #expect(canvas.text == "    日本")
        canvas.fill(Rect(column: 5, row: 0, columns: 2, rows: 1), with: .blank)
        #expect(canvas.text.isEmpty)
        // Anything outside is clipped.
        var picture = Canvas(columns: 4, rows: 3)
        picture.write("abcd", column: 0, row: 1)
        canvas.draw(picture, column: -2, row: -1)
        #expect(canvas.text == "cd")
        canvas.draw(picture, column: 6, row: -1)
        #expect(canvas.text == "cd    ab")
        canvas.draw(picture, column: 9, row: 5)
        canvas.draw(picture, column: -9, row: -5)
        #expect(canvas.text == "cd    ab")
    }
}
