extension Int {
    /// The natural logarithm of a positive number.
    ///
    /// The C library's `log` may differ in its last bit between platforms. This series uses only
    /// basic IEEE 754 operations, which give the same bits everywhere.
    var logarithm: Double {
        precondition(self > 0, "only numbers above zero have a logarithm, not \(self)")

        // The number is m * 2^e with m from 1 to 2, so its logarithm is ln m + e * ln 2.
        let number = Double(self)
        let logarithmOfTwo = 0.693_147_180_559_945_3

        // With r = (m - 1) / (m + 1), ln m = 2 artanh r = 2 * (r + r^3 / 3 + r^5 / 5 + …).
        let ratio = (number.significand - 1) / (number.significand + 1)
        var power = ratio
        var sum = 0.0
        for divisor in stride(from: 1.0, through: 41, by: 2) {
            sum += power / divisor
            power *= ratio * ratio
        }

        return Double(number.exponent) * logarithmOfTwo + 2 * sum
    }
}
