import ArgumentParser
import Engine
import Formats

/// Ranges of evenly spaced values, such as `0ms..500ms/50ms`, `0%..10%/2%` or `4..12`.
///
/// The values are exact, because they are computed in whole millionths, microseconds, bytes or bits
/// and not as binary fractions.
enum ValueRange {
    /// A kind of value, represented as a whole number of its smallest unit.
    private struct Kind: Sendable {
        /// Parses a value; nil if it is not of this kind.
        let read: @Sendable (Substring) -> Int64?
        let text: @Sendable (Int64) -> String

        /// A number such as `0.25` or `2%`, in millionths.
        static let number = Kind(
            read: { word in
                // One percent is 10,000 millionths. `count` also accepts suffixes, as in `10k`.
                if word.last == "%" { return OptionText.scaledDecimal(word.dropLast(), by: 10_000) }
                return OptionText.count(word, scaledBy: 1_000_000)
            },
            text: { millionths in
                let isWhole = millionths.isMultiple(of: 1_000_000)
                return isWhole ? "\(millionths / 1_000_000)" : "\(Double(millionths) / 1e6)"
            })
        /// A duration such as `50ms`, in microseconds.
        static let duration = Kind(
            read: { OptionText.timeSpan($0)?.microseconds },
            text: { SettingValue.text(of: .microseconds($0)) })
        /// A size such as `1kB`, in bytes.
        static let size = Kind(read: OptionText.bytes, text: { "\($0)" })
        /// A bandwidth such as `8kbit/s`, in bits per second.
        static let bandwidth = Kind(read: OptionText.bitsPerSecond, text: { "\($0)bit" })

        static func candidates(for option: String) -> [Kind] {
            if option.hasSuffix("bandwidth") { return [.bandwidth] }
            if option == "--value-size" { return [.size] }
            return [.number, .duration]
        }
    }

    private static let maxValues: Int64 = 10_000
    private static let syntaxHint =
        "a range is FROM..TO/STEP, such as 0ms..500ms/50ms; whole numbers need no step, as in 4..12"

    /// Returns the values of the range in `text` for `option`, both ends included, or `text` itself
    /// if it is not a range. Throws a `ValidationError` if the range is wrong.
    static func values(in text: String, of option: String = "") throws -> [String] {
        guard let dots = text.firstRange(of: "..") else { return [text] }
        let words = try words(in: text, dots: dots)
        let (kind, numbers) = try numbers(in: words, of: option)
        let first = numbers[0]
        let last = numbers[1]
        let step = numbers[2]

        guard step > 0 else { throw ValidationError("the step of a range must be above 0") }
        guard first <= last else {
            throw ValidationError("'\(text)' has no values: its end comes before its start")
        }
        guard (last - first) / step < maxValues else {
            throw ValidationError("'\(text)' has more than \(maxValues) values")
        }

        // A step must meet the end, because `0ms..1s/300ms` looks as if it included 1 s.
        let surplus = (last - first) % step
        guard surplus == 0 else {
            throw ValidationError(
                "the steps of '\(text)' do not meet its end: end it at "
                    + kind.text(last - surplus))
        }
        return stride(from: first, through: last, by: Int64.Stride(step)).map(kind.text)
    }

    /// Splits `0ms..500ms/50ms` or `4..12` into three words: the start, the end and the step.
    private static func words(in text: String, dots: Range<String.Index>) throws -> [Substring] {
        // Three dots are ambiguous: '0...5' may end at 5 or at .5.
        if text.contains("...") { throw ValidationError(syntaxHint) }

        // A slash before a letter is part of a unit. So `16kbps/8kbit/s` splits into the end
        // `16kbps` and the step `8kbit/s`.
        let start = text[..<dots.lowerBound]
        let endAndStep = text[dots.upperBound...].split(
            separator: /\/(?![a-z])/, omittingEmptySubsequences: false)

        if endAndStep.count == 2 { return [start, endAndStep[0], endAndStep[1]] }
        if endAndStep.count == 1, isWholeNumber(start), isWholeNumber(endAndStep[0]) {
            return [start, endAndStep[0], "1"]
        }
        throw ValidationError(syntaxHint)
    }

    private static func isWholeNumber(_ word: Substring) -> Bool {
        !word.isEmpty && word.allSatisfy(\.isNumber)
    }

    /// Reads all `words` as the same kind of value. Zero needs no unit, as in `0..100ms/50ms`.
    private static func numbers(
        in words: [Substring], of option: String
    ) throws -> (kind: Kind, numbers: [Int64]) {
        let kinds = Kind.candidates(for: option)
        for kind in kinds {
            let numbers = words.compactMap { word -> Int64? in
                let isZero = Kind.number.read(word) == 0
                return isZero ? 0 : kind.read(word)
            }
            if numbers.count == words.count { return (kind, numbers) }
        }

        // No kind fits all words: either a word fits no kind, or the words mix kinds.
        for word in words where kinds.allSatisfy({ $0.read(word) == nil }) {
            throw ValidationError("'\(word)' is not a number for a range: \(syntaxHint)")
        }
        throw ValidationError("all three numbers of a range need a unit, or none")
    }
}
