extension Collection {
    /// Returns the first `limit` elements as text, and a mark if there are more: `n3 n4 n8 …`.
    package func listed(atMost limit: Int, separator: String = " ") -> String {
        let shown = prefix(limit).map { "\($0)" }.joined(separator: separator)
        return count > limit ? shown + " …" : shown
    }
}
