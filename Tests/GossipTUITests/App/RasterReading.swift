import Testing

@testable import Drawing
@testable import GossipTUI

/// The raster of value sets, read from the screen by its labels alone.
struct RasterReading {
    /// The nodes that are shown to hold each value.
    private(set) var holders: [Int: Set<Int>] = [:]
    /// The nodes that have a line.
    private(set) var nodes = Set<Int>()
    let text: String

    private let stride: Int
    /// The lines of the pane, character by character.
    private let rows: [[Character]]

    /// The dots of each glyph: whether it has the older and the newer of its values.
    private static let rowDots: [Character: [Bool]] = [
        "▄": [true, true], "▖": [true, false], "▗": [false, true], ".": [false, false],
    ]
    private static let columnDots: [Character: [Bool]] = [
        "▌": [true, true], "▘": [true, false], "▖": [false, true], "·": [false, false],
    ]
    private static let squareDots: [Character: [Bool]] = [
        "■": [true], "#": [true], "·": [false], ".": [false],
    ]

    init(_ player: Player) throws {
        let frame = try #require(ScreenLayout(player.state).frame(of: .values))
        let area = PaneFrame.contentArea(of: frame)
        let canvas = render(player.state)
        text = canvas.text
        rows = area.rowRange.map { row in area.columnRange.map { Character(canvas[$0, row].glyph) }
        }

        let title = frame.columnRange.map { String(canvas[$0, frame.row].glyph) }.joined()
        stride = title.firstMatch(of: /every (\d+)\w\w value/).flatMap { Int($0.1) } ?? 1

        let hasSquares = rows[1].dropFirst(5).contains { "■#".contains($0) }
        if rows[0].first == " " {
            try readColumns(hasSquares ? Self.squareDots : Self.columnDots)
        } else {
            try readRows(hasSquares ? Self.squareDots : Self.rowDots)
        }
    }

    var hasLegend: Bool { rows.contains { String($0.dropFirst()).hasPrefix(" has") } }

    /// Returns the numbers that follow `sign` in a row, with the column of the sign.
    private static func numbers(after signs: String, in row: [Character]) -> [(
        column: Int, number: Int
    )] {
        row.indices.filter { signs.contains(row[$0]) }.compactMap { column in
            Int(String(row[(column + 1)...].prefix(while: \.isNumber))).map { (column, $0) }
        }
    }

    private mutating func add(_ dots: [Bool], from value: Int, at node: Int) {
        nodes.insert(node)
        for (offset, isFilled) in dots.enumerated() {
            holders[value + offset * stride, default: []].formUnion(isFilled ? [node] : [])
        }
    }

    private mutating func readColumns(_ dots: [Character: [Bool]]) throws {
        let names = Self.numbers(after: "n", in: rows[0])
        for row in rows.dropFirst() {
            guard !String(row).contains("has"),
                let value = Int(String(row.prefix(5).filter(\.isNumber)))
            else { continue }
            for (column, first) in names {
                for offset in 0..<5 where rows[0][column + offset] != " " {
                    let glyph = row[column + offset]
                    guard !"│|".contains(glyph) else { continue }
                    add(try #require(dots[glyph], "\(text)"), from: value, at: first + offset)
                }
            }
        }
    }

    private mutating func readRows(_ dots: [Character: [Bool]]) throws {
        let lines = rows.prefix { $0.first == "n" }
        let ticks = Self.numbers(after: "↑^", in: rows[lines.count])
        let starts = Self.numbers(after: "n", in: rows[0]).map(\.column)
        let labelColumns =
            1
            + (lines.flatMap { Self.numbers(after: "n", in: $0) }.map { "n\($0.number)".count }
                .max() ?? 0)
        let valuesPerCell = dots.values.map(\.count).max() ?? 1

        for row in lines {
            for (start, node) in Self.numbers(after: "n", in: row) {
                let end = starts.first { $0 > start } ?? row.count
                let tick = try #require(ticks.first { $0.column > start }, "\(text)")
                for column in start + labelColumns..<end {
                    guard let filled = dots[row[column]] else { continue }
                    let value = tick.number + (column - tick.column) * valuesPerCell * stride
                    add(filled, from: value, at: node)
                }
            }
        }
    }
}
