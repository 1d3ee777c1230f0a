import Formats

extension Double {
    /// A mean number of bytes with its unit: `128 kB`, `3.76 GB`.
    var byteText: String { Int(exactly: rounded())?.withSIPrefix("B") ?? "\(self) B" }
}
