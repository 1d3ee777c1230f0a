import Drawing
import Engine
import Testing
import Text

@testable import GossipTUI

@Suite struct FigureTextTests {
    @Test func `Thousands are grouped`() {
        #expect(
            [0, 999, 1_000, 1_234_567, -12_345].map(\.grouped) == [
                "0", "999", "1,000", "1,234,567", "-12,345",
            ])
    }

    @Test func `Decimals are cut, never rounded up to a limit`() {
        #expect((29.987).withTwoDecimals == "29.99")
        #expect((1_234.56).withTwoDecimals == "1,234.56")
        #expect((3.049).withTwoDecimals == "3.05")
        #expect((100.0).grouped == "100")
        #expect((0.5).grouped == "0.5")
    }

    @Test func `The clock shows minutes, seconds and hundredths`() {
        #expect(Instant(microseconds: 12_345_678).preciseClockText == "0:12.34")
        #expect(Instant(microseconds: 3_661_050_000).preciseClockText == "61:01.05")
        #expect(Instant(microseconds: 59_999_999).clockText == "0:59")
    }

    @Test func `Text is cut with an ellipsis and wrapped between words`() {
        #expect("abcdef".shortened(to: 6) == "abcdef")
        #expect("abcdef".shortened(to: 4) == "abc…")
        #expect("abcdef".shortened(to: 0) == "")
        #expect("one two three".wrapped(to: 7) == ["one two", "three"])
        #expect("extraordinary".wrapped(to: 5) == ["extraordinary"])
    }

    @Test(arguments: [
        ("The heap wins. It needs five hops, the grid eight.", "The heap wins."),
        ("One. Two. The third sentence is far too long for two rows.", "One. Two."),
        ("The heap is faster, because its front doubles at each hop.", "The heap is faster."),
        ("Some messages were lost: nothing repairs that by itself.", "Some messages were\nlost."),
        ("3d: The farthest nodes are eight hops apart.", "3d: The farthest\nnodes are eight …"),
        (
            "Press ? for a list of all the keys of this view.",
            "Press ? for a list\nof all the keys of…"
        ),
    ])
    func `A paragraph that has too few rows ends with a whole sentence`(text: String, shown: String)
    {
        var canvas = Canvas(columns: 20, rows: 2)
        canvas.write(text, wrappedIn: canvas.bounds)
        #expect(canvas.text.split(separator: "\n") == shown.split(separator: "\n"))
    }

    @Test func `Lines that are no paragraph are left out without a mark`() {
        let lines = "One. Two three.".wrapped(to: 10, style: .label) + [.label("a"), .label("b")]
        #expect(lines.abridged(toRows: 3).map(\.text) == ["One. Two", "three.", "a"])
        #expect(lines.abridged(toRows: 1).map(\.text) == ["One."])
        #expect(lines.abridged(toRows: -1).isEmpty)
    }

    @Test func `A styled line keeps its styles when cut`() {
        var canvas = Canvas(columns: 10, rows: 1)
        canvas.write(.label("ab") + .metric("cdef"), column: 1, row: 0, width: 5)
        #expect(canvas.text == " abcd…")
        #expect(canvas.styleText == " llFFl")
    }

    @Test func `A noun agrees with its number`() {
        #expect(1.groupedWithNoun("node lacks", plural: "nodes lack") == "1 node lacks")
        #expect(
            [2, 3, 5, 12, 21, 1_000].map(\.ordinal) == [
                "2nd", "3rd", "5th", "12th", "21st", "1,000th",
            ])
        #expect(1_200.groupedWithNoun("node lacks", plural: "nodes lack") == "1,200 nodes lack")
    }

    @Test func `A column is in a part of a line, or in a gap`() {
        let parts = [StyledText.label("ab"), .label("c")]
        #expect(
            (-1...5).map { parts.index(atColumn: $0, gap: 2) } == [nil, 0, 0, nil, nil, 1, nil])
    }

    @Test func `The parts of an area stay inside it`() {
        let area = Rect(column: 2, row: 1, columns: 5, rows: 3)
        #expect(area.halves.map(\.column) == [2, 4] && area.halves.map(\.columns) == [2, 3])
        #expect(
            [area.topRows(9), area.bottomRows(9), area.leftColumns(9)].allSatisfy { $0 == area })
        #expect(area.droppingRows(9).rows == 0 && area.topRows(-1).rows == 0)
        #expect(area.droppingColumns(9).columns == 0 && area.inset(columns: 3).columns == 0)
    }

    @Test func `Parts are joined for as long as they fit`() {
        let parts = [StyledText.label("one"), .empty, .metric("two"), .label("three")]
        #expect(plain(.joining(parts)) == "one  two  three")
        #expect(plain(.joining(parts, within: 10)) == "one  two")
        #expect(plain(.joining(parts, within: 2)) == "")
    }
}
