extension Int {
    /// The natural logarithm of a positive number.
    ///
    /// The C library's `log` may differ in its last bit between platforms. This series uses only
    /// basic IEEE 754 operations, which give the same bits everywhere.
    var logarithm: Double {
        precondition(self > 0, "only numbers above zero have a logarithm, not \(self)")

        // The number is m * 2^e with the significand m from 1 to 2, so its logarithm is
        // ln m + e * ln 2.
        let number = Double(self)
        let logarithmOfTwo = 0.693_147_180_559_945_3

        // With r = (m - 1) / (m + 1), ln m = 2 artanh r = 2 * (r + r^3 / 3 + r^5 / 5 + …).
        // As r is below 1/3, the terms after r^41 are too small to change a `Double`.
        let lastExponent = 41.0
        let ratio = (number.significand - 1) / (number.significand + 1)
        var power = ratio
        var sum = 0.0
        for exponent in stride(from: 1.0, through: lastExponent, by: 2) {
            sum += power / exponent
            power *= ratio * ratio
        }

        return Double(number.exponent) * logarithmOfTwo + 2 * sum
    }
}
