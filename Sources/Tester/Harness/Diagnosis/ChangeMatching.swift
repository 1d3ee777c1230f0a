import Engine
import Maelstrom
import Text

/// A node's changes, matched in order with its clients' adds until a change does not fit.
///
/// The node keeps the counter of a `CounterFailure` in a key-value service. A *change* is the
/// node's write to the service. A node may batch several adds into one change: the adds 1, 2, 4
/// match the changes 3, 4.
struct ChangeMatching {
    private var lastMatch: StoreAccess?
    /// The first change that does not fit; nil if all do.
    private(set) var firstMismatch: StoreAccess?
    /// The adds that no change has stored. With a mismatch, only the adds that came before it.
    private var unstoredAdds: ArraySlice<CounterFailure.Add>

    init(of changes: [StoreAccess], to adds: [CounterFailure.Add]) {
        unstoredAdds = adds.filter { $0.delta != 0 }[...]
        for change in changes {
            let earlierAdds = unstoredAdds.prefix { $0.start < change.request.sendOrder }
            guard let count = Self.batchSize(of: change, among: earlierAdds) else {
                firstMismatch = change
                unstoredAdds = earlierAdds
                return
            }
            unstoredAdds = unstoredAdds.dropFirst(count)
            lastMatch = change
        }
    }

    /// Returns the length of the longest prefix of `adds` whose sum is the change's increment; nil
    /// if there is none.
    private static func batchSize(
        of change: StoreAccess, among adds: ArraySlice<CounterFailure.Add>
    ) -> Int? {
        var size: Int?
        var sum = 0
        for (offset, add) in adds.enumerated() {
            sum += add.delta
            if sum == change.attemptedIncrement { size = offset + 1 }
        }
        return size
    }

    /// The outcome, such as `No change followed its last 2 adds`.
    var sentence: String {
        let adds = unstoredAdds.count.withNoun("add")
        let unstoredSum = unstoredAdds.reduce(0) { $0 + $1.delta }
        guard let firstMismatch else { return "No change followed its last \(adds)" }
        return "The first that does not match is by \(firstMismatch.attemptedIncrement ?? 0), when "
            + "\(adds) with a sum of \(unstoredSum) had not been stored"
    }

    /// The last match, the mismatch and the first six unstored adds, one per line, in the order of
    /// their arrival.
    var timeline: [String] {
        var steps: [(position: Int, line: String)] = []
        for change in [lastMatch, firstMismatch].compactMap(\.self) {
            steps.append((change.request.arrivalOrder ?? 0, change.line))
        }
        for add in unstoredAdds.prefix(6) {
            steps.append((add.start, "\(add.request.time.secondsText)  \(add.request.line)"))
        }
        return steps.sorted { $0.position < $1.position }.map(\.line)
    }
}
