import ArgumentParser
import Engine

/// One of several parts of a sweep, which together have each run once.
///
/// The runs are dealt like cards: the largest clusters first, and one combination after the other.
/// Each machine computes the same deal, so no coordinator is needed.
struct Shard: Hashable, CustomStringConvertible {
    private static let maxCount = 1_000_000

    /// The number of the shard, from 1 to `count`.
    let number: Int
    let count: Int

    var description: String { "\(number)/\(count)" }

    /// All shards of the same sweep.
    var siblings: [Shard] { (1...count).map { Shard(number: $0, count: count) } }

    /// Returns the indices of the shard's runs, ascending. The sweep runs its `combinations` with
    /// the first of `seedCount` seeds, then with the second, and so on.
    func runIndices(of combinations: [Scenario], seedCount: Int) -> [Int] {
        let sizes = combinations.map(\.size)
        let largestFirst = sizes.indices.sorted { (sizes[$1], $0) < (sizes[$0], $1) }
        return dealtPositions(among: combinations.count * seedCount).map { place in
            let (rank, seed) = place.quotientAndRemainder(dividingBy: seedCount)
            return seed * combinations.count + largestFirst[rank]
        }.sorted()
    }

    /// Returns the places of the shard's runs in a pile of `runCount` runs, which are dealt like
    /// cards.
    ///
    /// If every round began with the same shard, then 2 shards of `--topology line,complete` would
    /// get one topology each. Multiples of the golden ratio spread the starts evenly, whatever the
    /// lengths of the lists are (Fibonacci hashing).
    func dealtPositions(among runCount: Int) -> [Int] {
        stride(from: 0, to: runCount, by: count).enumerated().map { round, start in
            let fraction = UInt64(round) &* 0x9E37_79B9_7F4A_7C15
            let offset = Int(fraction.multipliedFullWidth(by: UInt64(count)).high)
            return start + (number - 1 + offset) % count
        }.filter { $0 < runCount }
    }
}

extension Shard {
    /// Parses a text such as `3/20`. Throws a `ValidationError` that says what is expected.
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
    /// The approximate number of deliveries, as a measure of the work of a run.
    fileprivate var size: Double {
        let seconds = (workload.timeLimit ?? plannedDuration)?.inSeconds ?? 0
        return Double(nodeCount) * max(1, workload.valueRate * seconds)
    }
}
