import Formats

extension Double {
    /// A mean number of bytes with its unit: `128 kB`, `3.76 GB`.
    var byteText: String {
        guard let byteCount = Int(exactly: rounded()) else { return "\(self) B" }
        return byteCount.withSIPrefix("B")
    }
}
