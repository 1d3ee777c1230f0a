import Dispatch
package import Engine
import Platform
import Synchronization

/// The array operations for a series of runs: listing all combinations of settings, computing on
/// all cores, and summarizing the results.
extension Array {
    /// Returns the Cartesian product of the lists; the last list varies fastest.
    ///
    /// `[[1, 2], [3, 4]]` gives `[[1, 3], [1, 4], [2, 3], [2, 4]]`.
    package func cartesianProduct<Choice>() -> [[Choice]] where Element == [Choice] {
        var combinations: [[Choice]] = [[]]
        for choices in self {
            var longerCombinations: [[Choice]] = []
            for combination in combinations {
                for choice in choices { longerCombinations.append(combination + [choice]) }
            }
            combinations = longerCombinations
        }
        return combinations
    }

    /// Returns the result of `transform` for each element, in order; uses all cores, each for
    /// `chunkSize` elements at a time.
    package func concurrentMap<Result: Sendable>(
        chunkSize: Int, _ transform: @Sendable (Element) -> Result
    ) -> [Result] where Element: Sendable {
        let chunkStarts = [Int](stride(from: 0, to: count, by: chunkSize))

        let resultsByChunk = Mutex<[Int: [Result]]>([:])
        let remainingChunks = Mutex(chunkStarts.indices)
        let workerCount = Swift.min(chunkStarts.count, Processors.usableCount)
        DispatchQueue.performInParallel(iterations: workerCount) { _ in
            while let chunk = remainingChunks.withLock({ $0.popFirst() }) {
                let elements = self[chunkStarts[chunk]...].prefix(chunkSize)
                let results = elements.map(transform)
                resultsByChunk.withLock { $0[chunk] = results }
            }
        }

        return resultsByChunk.withLock { results in
            chunkStarts.indices.flatMap { chunk in results[chunk] ?? [] }
        }
    }

    /// Returns the quantile for `share` in 0...1, without interpolation; nil for an empty array.
    ///
    /// A share of 0.5 gives the median. The rank is rounded down, so `[1, 2, 3, 4]` gives 2.
    package func quantile(_ share: Double) -> Element? where Element: Comparable {
        guard !isEmpty else { return nil }
        let rank = Int(Double(count - 1) * share)
        return sorted()[rank]
    }
}

/// The measuring of further quantities for simulated runs that have finished.
///
/// A `RunOutcome` has only some quantities. To get another, the run is simulated again.
extension Array where Element == RunOutcome {
    /// Returns these outcomes with the values of `quantities`. `scenarios[i]` is the scenario of
    /// `self[i]`.
    ///
    /// Repeated runs call `isWanted` regularly, on several threads. If it returns false, the
    /// measuring is cancelled, and the result is nil.
    package func measuring(
        _ quantities: [Quantity], in scenarios: [Scenario], while isWanted: @Sendable () -> Bool
    ) -> [RunOutcome]? {
        let results = [Int](indices).concurrentMap(chunkSize: 1) { index -> RunOutcome? in
            var outcome = self[index]
            let isComplete = outcome.measure(quantities, in: scenarios[index], while: isWanted)
            return isComplete ? outcome : nil
        }

        let completed = results.compactMap(\.self)
        return completed.count == count ? completed : nil
    }
}
