import Text

extension Int {
    /// Returns the number in at most three digits, with an SI prefix before `unit`. For example,
    /// 1500 with the unit `B` gives `1.5 kB`.
    package func withSIPrefix(_ unit: String) -> String {
        var number = Double(self)
        var prefix = ""
        for largerPrefix in ["k", "M", "G", "T"] {
            // From 999.5 on, the number would be rounded to four digits.
            guard number >= 999.5 else { break }
            number /= 1_000
            prefix = largerPrefix
        }

        let scale: Double =
            switch number {
            case ..<10: 100
            case ..<100: 10
            default: 1
            }
        let rounded = (number * scale).rounded() / scale
        return "\(rounded.compactText) \(prefix)\(unit)"
    }
}
