import Formats

extension Double {
    /// A mean number of bytes with its unit: `128 kB`, `3.76 GB`. A number that is no `Int`
    /// after rounding, such as infinity, is written as it is: `inf B`.
    var byteText: String {
        guard let byteCount = Int(exactly: rounded()) else { return "\(self) B" }
        return byteCount.withSIPrefix("B")
    }
}
