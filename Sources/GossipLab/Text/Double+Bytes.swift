import Text

extension Double {
    /// The number of bytes with three significant digits and a decimal unit: `128 kB`, `3.76 GB`.
    var byteText: String {
        var (number, units) = (self, ["B", "kB", "MB", "GB", "TB"][...])
        while abs(number) >= 999.5, units.count > 1 {
            (number, units) = (number / 1_000, units.dropFirst())
        }
        let digits = units.first == "B" || abs(number) >= 99.95 ? 0 : abs(number) >= 9.995 ? 1 : 2
        return "\(number.fixed(digits)) \(units.first ?? "")"
    }
}
