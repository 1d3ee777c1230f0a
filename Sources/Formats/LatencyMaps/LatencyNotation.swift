import Engine

/// The number format of a file with latencies in milliseconds, inferred from its cells.
///
/// The mark in a `LatencyNumber` such as `1,160` is ambiguous, and the other numbers decide. For
/// example, `1,160` is 1160 in a file that also contains `45.5`.
///
/// Call `observe` for all numbers of the file first, and then `latency(of:)`.
struct LatencyNotation {
    /// True if the file has semicolons, which separate cells in countries with a decimal comma.
    let hasSemicolons: Bool
    private var decimalMarks: Set<Character> = []
    /// True if there is a whole number other than 0.
    private var hasWholeNumbers = false
    private var ambiguousCount = 0
    /// True if some ambiguous number is plausible only as a decimal: `80.125` is not 80125 ms.
    private var hasEvidentDecimal = false

    init(hasSemicolons: Bool) { self.hasSemicolons = hasSemicolons }

    mutating func observe(_ number: LatencyNumber) {
        if number.isAmbiguous {
            ambiguousCount += 1
            if isPlausibleOnlyAsDecimal(number) { hasEvidentDecimal = true }
        } else if let mark = number.decimalMark {
            decimalMarks.insert(mark)
        } else if number.latency > .zero {
            hasWholeNumbers = true
        }
    }

    /// Returns the latency of a number; nil if it is ambiguous, and the file does not resolve it.
    ///
    /// The first rule that applies decides:
    ///
    /// 1. A number such as `80.125` is plausible only as a decimal.
    /// 2. If the unambiguous numbers agree on a decimal mark, the other mark separates thousands:
    ///    `1.160` is 1160 in `a;b;1.160` next to `a;c;45,5`.
    /// 3. Without semicolons, a point is a decimal mark, as in `a,b,1.160`.
    /// 4. With semicolons, the mark is a decimal mark if the file seems to be formatted with three
    ///    decimals, as in `a;b;2,250` next to `a;c;120,125`.
    func latency(of number: LatencyNumber) -> TimeSpan? {
        guard number.isAmbiguous else { return number.latency }
        let latencyIfDecimal = number.latency

        // Rule 1.
        if isPlausibleOnlyAsDecimal(number) { return latencyIfDecimal }

        // Rule 2.
        if decimalMarks.count == 1, let decimalMark = decimalMarks.first {
            if decimalMark == number.decimalMark { return latencyIfDecimal }

            // The number has the other mark. But without semicolons, a decimal comma is unusual, so
            // `45,5` does not prove that `1.160` is 1160.
            let isConclusive = hasSemicolons || decimalMark == "."
            return isConclusive ? number.latencyIfThousands : nil
        }

        // Rule 3. A comma stays unresolved.
        if !hasSemicolons { return number.decimalMark == "." ? latencyIfDecimal : nil }

        // Rule 4.
        return isFormattedWithThreeDecimals ? latencyIfDecimal : nil
    }

    private var isFormattedWithThreeDecimals: Bool {
        // An unambiguous decimal, such as `45,5`, speaks against it.
        guard decimalMarks.isEmpty else { return false }

        // A column that is formatted with three decimals has no whole numbers.
        let hasOnlyAmbiguousNumbers = !hasWholeNumbers && ambiguousCount > 1
        return hasEvidentDecimal || hasOnlyAmbiguousNumbers
    }

    /// Returns true for a number such as `80.125`. Its other reading, 80125 ms, is implausible: at
    /// least 10 s, and no multiple of 100 ms. A comma counts only in a file with semicolons.
    private func isPlausibleOnlyAsDecimal(_ number: LatencyNumber) -> Bool {
        guard let latencyIfThousands = number.latencyIfThousands else { return false }
        guard hasSemicolons || number.decimalMark == "." else { return false }

        let microsecondsPerTenthOfSecond: Int64 = 100_000
        let isRound = latencyIfThousands.microseconds.isMultiple(of: microsecondsPerTenthOfSecond)
        return latencyIfThousands >= .seconds(10) && !isRound
    }
}
