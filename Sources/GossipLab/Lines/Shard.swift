import ArgumentParser
import Engine

/// One of several parts of a sweep, which together have each run once: `--shard 3/20` is the third
/// of 20 parts.
///
/// The runs are put into a *pile*, the most expensive combination first, and dealt to the shards
/// like cards. Each machine computes the same deal, so no coordinator is needed.
struct Shard: Hashable, CustomStringConvertible {
    private static let maxCount = 1_000_000

    /// The fractional part of the golden ratio, 0.618…, in units of 2^-64.
    private static var goldenFraction: UInt64 { 0x9E37_79B9_7F4A_7C15 }

    /// The number of the shard, from 1 to `count`.
    let number: Int
    let count: Int

    var description: String { "\(number)/\(count)" }

    /// All shards of the same sweep.
    var siblings: [Shard] { (1...count).map { Shard(number: $0, count: count) } }

    /// Returns the indices of the shard's runs, ascending.
    ///
    /// The indices follow the order of the sweep, which differs from that of the pile that is
    /// dealt. For two seeds, a small combination `a` and a large combination `B`:
    ///
    ///     sweep   a1 B1 a2 B2    by seed, then by combination
    ///     pile    B1 B2 a1 a2    by combination, the largest first, then by seed
    func runIndices(of combinations: [Scenario], seedCount: Int) -> [Int] {
        let work = combinations.map(\.estimatedWork)
        let largestFirst = work.indices.sorted { one, other in
            if work[one] != work[other] { return work[one] > work[other] }
            return one < other
        }

        let positions = dealtPositions(among: combinations.count * seedCount)
        let indices = positions.map { position in
            let (combinationRank, seedIndex) = position.quotientAndRemainder(dividingBy: seedCount)
            return seedIndex * combinations.count + largestFirst[combinationRank]
        }
        return indices.sorted()
    }

    /// Returns the positions of the shard's runs in a pile of `runCount` runs, which are dealt
    /// like cards: in each round, every shard gets one run.
    ///
    /// The rounds begin with different shards. So shard 1/2 gets the positions 0, 3, 4 and 7 of 8,
    /// and not 0, 2, 4 and 6. That matters if the pile has a repeating pattern: with one seed and
    /// `--topology line,complete`, the two topologies can alternate, and every other run would be a
    /// `line`. Multiples of the golden ratio spread the starts evenly, whatever the length of the
    /// pattern is (Fibonacci hashing).
    func dealtPositions(among runCount: Int) -> [Int] {
        var positions: [Int] = []
        for (round, roundStart) in stride(from: 0, to: runCount, by: count).enumerated() {
            // The fractional part of round × 0.618…, scaled to a number below `count`.
            let fraction = UInt64(round) &* Self.goldenFraction
            let rotation = Int(fraction.multipliedFullWidth(by: UInt64(count)).high)

            // The last round may have fewer runs than there are shards.
            let position = roundStart + (number - 1 + rotation) % count
            if position < runCount { positions.append(position) }
        }
        return positions
    }
}

extension Shard {
    /// Parses a text such as `3/20`.
    init(parsing text: String) throws {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
        guard parts.count == 2, let number = parts[0], let count = parts[1],
            (1...Self.maxCount).contains(count)
        else {
            throw ValidationError(
                "it must be I/N, such as 3/20 for the third of 20 shards; N is at most "
                    + "\(Self.maxCount)")
        }
        guard (1...count).contains(number) else {
            throw ValidationError("the shards are numbered from 1/\(count) to \(count)/\(count)")
        }
        self.init(number: number, count: count)
    }
}

extension Scenario {
    /// A measure of the work of a run: the nodes times the values that clients broadcast.
    fileprivate var estimatedWork: Double {
        let seconds = (workload.timeLimit ?? plannedDuration)?.inSeconds ?? 0
        let valueCount = max(1, workload.valueRate * seconds)
        return Double(nodeCount) * valueCount
    }
}
