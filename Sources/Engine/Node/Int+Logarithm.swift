extension Int {
    /// The natural logarithm of a positive number.
    ///
    /// The C library's `log` may differ in its last bit between platforms. This series uses only
    /// basic IEEE 754 operations, which give the same bits everywhere.
    var logarithm: Double {
        precondition(self > 0, "only numbers above zero have a logarithm, not \(self)")
        let number = Double(self)
        // ln m = 2 artanh((m - 1) / (m + 1)), with m from 1 to 2.
        let ratio = (number.significand - 1) / (number.significand + 1)
        var (power, sum) = (ratio, 0.0)
        for divisor in stride(from: 1.0, through: 41, by: 2) {
            sum += power / divisor
            power *= ratio * ratio
        }
        return Double(number.exponent) * 0.693_147_180_559_945_3 + 2 * sum
    }
}
