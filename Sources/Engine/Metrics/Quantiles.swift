/// The five quantiles that Maelstrom's reports give for a list, such as a run's latencies: the
/// minimum, the median, the 95th and the 99th percentile, and the maximum.
public struct Quantiles<Element: Comparable & Sendable>: Sendable {
    /// A share of the list and the element at that point.
    public struct Entry: Sendable {
        /// The share of the list before the element, 0...1.
        public let share: Double
        /// The element at that point.
        public let value: Element
    }

    /// The shares that Maelstrom reports: 0, 0.5, 0.95, 0.99 and 1.
    public static var shares: [Double] { [0, 0.5, 0.95, 0.99, 1] }

    /// The entries at `shares`; empty if the list is empty.
    public let entries: [Entry]

    /// Creates the quantiles of `sorted`, which is ascending. Of n elements, the entry at share p
    /// has the index min(n - 1, floor(n * p)).
    public init(sorted: [Element]) {
        guard !sorted.isEmpty else {
            entries = []
            return
        }
        entries = Self.shares.map { share in
            let rank = min(sorted.count - 1, Int(Double(sorted.count) * share))
            return Entry(share: share, value: sorted[rank])
        }
    }

    /// The element at `share`, which must be one of `shares`; nil if the list is empty.
    public subscript(share: Double) -> Element? {
        entries.first { $0.share == share }?.value
    }
}
