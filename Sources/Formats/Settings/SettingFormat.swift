import ArgumentParser
import Engine
import Text

/// The conversion between the text and the value of a setting.
///
/// For example, `.interval` parses `250ms` into a `TimeSpan`, and turns that into
/// `SettingValue.duration` for reports and the menu.
struct SettingFormat<Value: Sendable>: Sendable {
    /// Throws a `ValidationError` that says what is expected.
    let parse: @Sendable (String) throws -> Value
    let value: @Sendable (Value) -> SettingValue
    /// The names of all values; empty for numbers.
    var choices: [String] = []
    var isFlag = false
    var placeholder = "name"
    /// The unit in which a user's condition compares the values with a number; nil unless they are
    /// numeric. All times are compared in milliseconds, even if they are written in seconds.
    var unit: MetricUnit?

    static func choice(among values: [Value], name: @escaping @Sendable (Value) -> String)
        -> SettingFormat
    {
        SettingFormat(
            parse: { text in
                let namedValues = values.map { (name($0), $0) }
                return try OptionText.choice(text, among: namedValues)
            },
            value: { .text(name($0)) }, choices: values.map(name))
    }
}

extension SettingFormat where Value: CaseIterable & RawRepresentable<String> {
    /// The name of a case of an enumeration, such as `exponential`.
    static var choice: SettingFormat { choice(among: Array(Value.allCases)) { $0.rawValue } }
}

extension SettingFormat where Value == Int {
    static func wholeNumber(_ range: ClosedRange<Int>) -> SettingFormat {
        SettingFormat(
            parse: { try OptionText.wholeNumber($0, in: range) }, value: { .integer(UInt64($0)) },
            placeholder: "n", unit: .count)
    }

    /// Returns the format of a number of bytes up to `limit`, such as `200` or `64KiB`.
    static func bytes(upTo limit: Int) -> SettingFormat {
        SettingFormat(
            parse: { text in
                let bytes = Int(text) ?? OptionText.bytes(text[...]).map(Int.init)
                guard let bytes, (0...limit).contains(bytes) else {
                    throw ValidationError(
                        "it must be a whole number from 0 to \(limit), or have a unit, such as "
                            + "10kB or 64KiB")
                }
                return bytes
            },
            value: { .integer(UInt64($0)) }, placeholder: "bytes", unit: .bytes)
    }
}

extension SettingFormat where Value == Double {
    /// Returns the format of the numbers that `parse` accepts, which `expectation` describes. Any
    /// other text throws "it must be " and the expectation, such as "a share from 0 to 1".
    static func number(
        _ expectation: String, unit: MetricUnit = .decimal,
        parse: @escaping @Sendable (Substring) -> Double?
    ) -> SettingFormat {
        SettingFormat(
            parse: { text in
                if let number = parse(text[...]) { return number }
                throw ValidationError("it must be \(expectation)")
            },
            value: { .number($0) }, placeholder: "number", unit: unit)
    }

    /// A share from 0 to 1, such as `0.25` or `25%`.
    static var share: SettingFormat {
        number("a share from 0 to 1, such as 0.05 for 5 %", unit: .share, parse: OptionText.share)
    }
}

extension SettingFormat where Value == TimeSpan {
    /// A time that is written as a number of seconds, such as `20`.
    static var seconds: SettingFormat {
        SettingFormat(
            parse: { try OptionText.duration($0, in: .seconds, from: .milliseconds(1)) },
            value: { .number($0.inSeconds) }, placeholder: "seconds", unit: .milliseconds)
    }

    /// A latency that is written as a number of milliseconds, such as `100` or `0.2`, or as `0.3s`.
    static var milliseconds: SettingFormat {
        SettingFormat(
            parse: { try OptionText.latency($0[...]) },
            value: { latency in
                let (whole, rest) = latency.microseconds.quotientAndRemainder(dividingBy: 1_000)
                return rest == 0 ? .integer(UInt64(whole)) : .number(latency.inMilliseconds)
            }, unit: .milliseconds)
    }

    /// Returns the format of times that are written with a unit, such as `50ms`, and are
    /// `shortest` or longer. A number without a unit is in `unit`.
    static func duration(
        in unit: OptionText.Unit, from shortest: TimeSpan = .zero
    ) -> SettingFormat {
        SettingFormat(
            parse: { try OptionText.duration($0, in: unit, from: shortest) },
            value: { .duration($0) }, placeholder: "duration", unit: .milliseconds)
    }

    /// A positive interval between periodic events, such as `250ms`.
    static var interval: SettingFormat { duration(in: .milliseconds, from: .milliseconds(1)) }
}

extension SettingFormat where Value == Bool {
    /// `on` or `off`, which a command line spells as `--gossip-relay` or `--no-gossip-relay`.
    static var flag: SettingFormat {
        SettingFormat(
            parse: { $0 == "on" }, value: { .flag($0) }, choices: ["off", "on"], isFlag: true)
    }
}
