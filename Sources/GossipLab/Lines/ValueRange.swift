import ArgumentParser
import Engine
import Formats

/// Ranges of evenly spaced values, such as `0ms..500ms/50ms`, `0%..10%/2%` or `4..12`.
///
/// The values are exact, because they are computed in whole millionths, microseconds, bytes or bits
/// and not as binary fractions.
enum ValueRange {
    /// A kind of value, represented as a whole number of its smallest unit.
    private struct Quantity: Sendable {
        let read: @Sendable (Substring) -> Int64?
        let text: @Sendable (Int64) -> String

        static let number = Quantity { text in
            text.last == "%"
                ? OptionText.scaledDecimal(text.dropLast(), by: 10_000)
                : OptionText.count(text, scaledBy: 1_000_000)
        } text: {
            $0.isMultiple(of: 1_000_000) ? "\($0 / 1_000_000)" : "\(Double($0) / 1e6)"
        }
        static let duration = Quantity(
            read: { OptionText.timeSpan($0)?.microseconds },
            text: { SettingValue.text(of: .microseconds($0)) })
        static let size = Quantity(read: OptionText.bytes, text: { "\($0)" })
        static let bandwidth = Quantity(read: OptionText.bitsPerSecond, text: { "\($0)bit" })
    }

    private static let maxValues: Int64 = 10_000
    private static let form =
        "a range is FROM..TO/STEP, such as 0ms..500ms/50ms; whole numbers need no step, as in 4..12"

    /// Returns the values of the range in `text` for `option`, both ends included, or `text` itself
    /// if it is not a range. Throws a `ValidationError` if the range is wrong.
    static func values(in text: String, of option: String = "") throws -> [String] {
        guard let dots = text.firstRange(of: "..") else { return [text] }
        // The slash in 'MB/s' is part of a unit.
        var ends = text[dots.upperBound...].split(
            separator: /\/(?![a-z])/, omittingEmptySubsequences: false)
        let isWhole = { (end: Substring) in !end.isEmpty && end.allSatisfy(\.isNumber) }
        if ends.count == 1, isWhole(text[..<dots.lowerBound]), isWhole(ends[0]) { ends.append("1") }
        // '0...5' may end at 5 or at .5.
        guard ends.count == 2, !text.contains("...") else { throw ValidationError(form) }
        let (quantity, numbers) = try numbers(
            in: [text[..<dots.lowerBound], ends[0], ends[1]], of: option)
        let (first, last, step) = (numbers[0], numbers[1], numbers[2])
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
                    + quantity.text(last - surplus))
        }
        return stride(from: first, through: last, by: Int64.Stride(step)).map(quantity.text)
    }

    /// Reads all `words` as the same kind of value. Zero needs no unit.
    private static func numbers(
        in words: [Substring], of option: String
    ) throws -> (quantity: Quantity, numbers: [Int64]) {
        let quantities: [Quantity] =
            option.hasSuffix("bandwidth")
            ? [.bandwidth] : option == "--value-size" ? [.size] : [.number, .duration]
        for quantity in quantities {
            let numbers = words.compactMap { Quantity.number.read($0) == 0 ? 0 : quantity.read($0) }
            if numbers.count == words.count { return (quantity, numbers) }
        }
        if let wrong = words.first(where: { word in quantities.allSatisfy { $0.read(word) == nil } }
        ) {
            throw ValidationError("'\(wrong)' is not a number for a range: \(form)")
        }
        throw ValidationError("all three numbers of a range need a unit, or none")
    }
}
