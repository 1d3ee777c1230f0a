import Engine
import TestSupport
import Testing

@testable import Drawing

struct TileValuesTests {
    /// Returns the sets of a cluster of two, in which n1 has all values up to `newest`.
    private func values(of held: [Int], newest: Int, within columns: Int, rate: Double = 1)
        -> TileValues
    {
        var snapshot = ClusterSnapshot.example(.line, nodeCount: 2)
        snapshot.scenario.workload.rate = rate
        for value in 0...newest {
            snapshot = snapshot.knowing(held.contains(value) ? [0, 1] : [1])
        }
        return TileValues(snapshot, heldRanges: nil, columns: columns)
    }

    @Test func `Values are written as a set`() {
        #expect(values(of: [], newest: 0, within: 5).texts == ["{}", "{0}"])
        #expect(values(of: [0, 1, 2], newest: 3, within: 7).texts == ["{0-2}", "{0-3}"])
    }

    @Test func `If one set does not fit, all nodes show how many values they lack`() {
        let texts = [20, 12, 3].map {
            values(of: [0, 1, 2, 5, 7, 100, 101], newest: 101, within: $0).texts
        }
        #expect(texts == [["{0-2 5 7 100-101}", "{0-101}"], ["-95", "all"], ["-95", "all"]])
        #expect(values(of: [], newest: 101, within: 3).texts == ["-…", "all"])
    }

    @Test func `Under load, a narrow tile has a number only for values that it has missed`() {
        #expect(values(of: [0, 1, 2], newest: 30, within: 7, rate: 100).texts == ["", ""])

        var snapshot = ClusterSnapshot.example(.line, nodeCount: 2).underLoad
        for _ in 0..<30 { snapshot = snapshot.knowing([0]) }
        snapshot.loseValues(12)
        #expect(TileValues(snapshot, heldRanges: nil, columns: 7).texts == ["", "-12"])
    }

    @Test(.needsOptimizedEngine, arguments: [1.0, 100])
    func `A text fits, and has the whole set or the number of lacking values`(rate: Double) {
        for pattern in 0..<128 {
            let held = (0..<14).filter { pattern >> ($0 / 2) & 1 == 1 }
            for columns in [3, 5, 7, 9, 15] {
                let values = values(of: held, newest: 13, within: columns, rate: rate)
                let text = values.texts[0]
                #expect(text.count <= columns)
                guard !values.areCounts else {
                    let count = held.count == 14 ? "all" : "\(held.count - 14)"
                    #expect(text == (rate == 100 ? "" : count))
                    continue
                }

                let named = text.dropFirst().dropLast().split(separator: " ").flatMap { word in
                    let ends = word.split(separator: "-").compactMap { Int($0) }
                    return Array(ends[0]...ends[ends.count - 1])
                }
                #expect(named == held && text.hasPrefix("{") && text.hasSuffix("}"))
            }
        }
    }
}
