/// Counts as text for people, such as `1,240 values`.
extension Int {
    /// The number as a rank: `2nd`, `11th`, `1,001st`.
    package var ordinal: String {
        let isTeen = (11...13).contains(magnitude % 100)
        let suffix = isTeen ? nil : [1: "st", 2: "nd", 3: "rd"][magnitude % 10]
        return grouped + (suffix ?? "th")
    }

    /// The number with commas between thousands: `1,240`.
    package var grouped: String {
        let digits = String(magnitude)
        var text = self < 0 ? "-" : ""
        for (index, digit) in digits.enumerated() {
            let startsGroup = index > 0 && (digits.count - index) % 3 == 0
            if startsGroup { text += "," }
            text.append(digit)
        }
        return text
    }

    /// Returns the number with a noun: `1 value`, `3 values`.
    package func withNoun(_ noun: String) -> String {
        self == 1 ? "1 \(noun)" : "\(self) \(noun)s"
    }

    /// Returns the number with thousands separators and a noun: `1,240 values`. `plural` is for
    /// words that need more than an `s`: `1 node lacks`, `2 nodes lack`.
    package func groupedWithNoun(_ noun: String, plural: String? = nil) -> String {
        if self == 1 { return "1 \(noun)" }
        return "\(grouped) \(plural ?? noun + "s")"
    }

    /// The number of times that something happened: `once`, `3 times`.
    package var times: String { self == 1 ? "once" : "\(self) times" }
}
