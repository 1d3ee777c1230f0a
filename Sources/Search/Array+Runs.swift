import Dispatch
import Platform
import Synchronization

extension Array where Element: Sendable {
    /// Returns the result of `transform` for each element, in order; uses all cores, each for
    /// `chunkSize` elements at a time.
    package func concurrentMap<Result: Sendable>(
        chunkSize: Int, _ transform: @Sendable (Element) -> Result
    ) -> [Result] {
        let starts = [Int](stride(from: 0, to: count, by: chunkSize))
        let chunks = Mutex<[Int: [Result]]>([:])
        DispatchQueue.performInParallel(iterations: starts.count) { index in
            let results = self[starts[index]...].prefix(chunkSize).map(transform)
            chunks.withLock { $0[index] = results }
        }
        return chunks.withLock { chunks in starts.indices.flatMap { chunks[$0] ?? [] } }
    }
}

extension Array {
    /// Returns the Cartesian product of the lists; the last list varies fastest.
    package func cartesianProduct<Choice>() -> [[Choice]] where Element == [Choice] {
        reduce([[]]) { starts, list in starts.flatMap { start in list.map { start + [$0] } } }
    }

    /// Returns the quantile for `share` in 0...1, without interpolation; nil for an empty array.
    package func quantile(_ share: Double) -> Element? where Element: Comparable {
        isEmpty ? nil : sorted()[Int(Double(count - 1) * share)]
    }
}
