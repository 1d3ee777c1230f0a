import Engine
import Testing

@testable import Drawing

struct ValueSetLineTests {
    /// Returns the line of n0 in a cluster of two, in which n1 has all values up to `newest`.
    private func cells(
        of held: [Int], newest: Int, focus: Int?, within columns: Int, rate: Double = 1
    ) -> [Cell] {
        var snapshot = ClusterSnapshot.example(.line, nodeCount: 2)
        snapshot.scenario.workload.rate = rate
        for value in 0...newest {
            snapshot = snapshot.knowing(held.contains(value) ? [0, 1] : [1])
        }
        let line = ValueSetLine(
            snapshot, heldRanges: nil, focus: snapshot.spread(of: focus.map(ValueID.init)),
            glyphs: ClusterGlyphs(.braille))
        return line.cells(of: NodeID(0), within: columns)
    }

    private func text(_ cells: [Cell]) -> String { cells.map { "\($0.glyph)" }.joined() }

    @Test func `The value in focus stands alone in its colour, or is a faint dot`() {
        let holder = cells(of: [0, 1, 2, 3], newest: 3, focus: 3, within: 7)
        #expect(text(holder) == "0-2 3" && holder.last?.style == .value(3))
        let other = cells(of: [0, 1, 2], newest: 3, focus: 3, within: 7)
        #expect(text(other) == "0-2 ·" && other.last?.style == .faint)
    }

    @Test func `A set that does not fit becomes the number of missing values`() {
        let texts = [20, 12, 3].map {
            text(cells(of: [0, 1, 2, 5, 7, 100, 101], newest: 101, focus: 101, within: $0))
        }
        #expect(texts == ["0-2 5 7 100 101", "−95", "−95"])
    }

    @Test func `Values give up their own colours before a set gives up its ranges`() {
        #expect(text(cells(of: Array(0...15), newest: 23, focus: 16, within: 5)) == "0-15")
        #expect(text(cells(of: Array(0...23), newest: 23, focus: 16, within: 5)) == "0-23")
    }

    @Test(arguments: [1.0, 100])
    func `A line fits, and has the whole set or the number of missing values`(rate: Double) {
        for pattern in 0..<128 {
            let held = (0..<14).filter { pattern >> ($0 / 2) & 1 == 1 }
            for columns in [3, 5, 7, 9, 15] {
                let line = text(
                    cells(of: held, newest: 13, focus: pattern % 14, within: columns, rate: rate))
                #expect(line.count <= columns, "\(held): \(line)")
                if line == (held.count == 14 ? "all" : "−\(14 - held.count)") { continue }
                let named = line.split { " ·".contains($0) }.flatMap { word in
                    let ends = word.split(separator: "-").compactMap { Int($0) }
                    return Array(ends[0]...ends[ends.count - 1])
                }
                #expect(named == held, "\(held): \(line)")
            }
        }
    }
}
