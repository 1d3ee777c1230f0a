import ArgumentParser
package import Engine
import Text

/// The value of a setting, as used in command lines, files and the menu.
package enum SettingValue: Hashable, Sendable {
    case text(String)
    /// A duration, written with its unit.
    case duration(TimeSpan)
    case integer(UInt64)
    case number(Double)
    case flag(Bool)
    /// The values of a setting that may be given several times.
    case texts([String])
    /// The setting is inactive in the scenario.
    case absent

    /// The value as text; empty for an absent one.
    package var text: String {
        switch self {
        case .text(let text): text
        case .duration(let duration): Self.text(of: duration)
        case .integer(let integer): "\(integer)"
        case .number(let number): number.compactText
        case .flag(let isSet): "\(isSet)"
        case .texts(let texts): texts.joined(separator: "; ")
        case .absent: ""
        }
    }

    /// Returns a duration as users write it: `50ms`, `0ms`.
    package static func text(of duration: TimeSpan) -> String {
        duration == .zero ? "0ms" : "\(duration)"
    }
}

/// The conversion between the text and the value of a setting.
struct SettingFormat<Value: Sendable>: Sendable {
    /// Parses a value. Throws a `ValidationError` that says what is expected.
    let parse: @Sendable (String) throws -> Value
    let value: @Sendable (Value) -> SettingValue
    /// The names of all values; empty for numbers.
    var choices: [String] = []
    var isFlag = false
    /// The word that stands for a value in the help.
    var placeholder = "name"
    /// The unit of the values in conditions; nil unless they are numbers.
    var unit: MetricUnit?

    /// Returns the format of the names of `values`.
    static func choice(among values: [Value], name: @escaping @Sendable (Value) -> String)
        -> SettingFormat
    {
        SettingFormat(
            parse: { try OptionText.choice($0, among: values.map { (name($0), $0) }) },
            value: { .text(name($0)) }, choices: values.map(name))
    }
}

extension SettingFormat where Value: CaseIterable & RawRepresentable<String> {
    /// The name of a case of an enumeration.
    static var choice: SettingFormat { choice(among: Array(Value.allCases)) { $0.rawValue } }
}

extension SettingFormat where Value == Int {
    /// Returns the format of whole numbers within `range`.
    static func wholeNumber(_ range: ClosedRange<Int>) -> SettingFormat {
        SettingFormat(
            parse: { try OptionText.wholeNumber($0, in: range) }, value: { .integer(UInt64($0)) },
            placeholder: "n", unit: .count)
    }

    /// Returns the format of a number of bytes, up to `most`.
    static func bytes(upTo most: Int) -> SettingFormat {
        SettingFormat(
            parse: { text in
                if let bytes = Int(text) ?? OptionText.bytes(text[...]).map(Int.init),
                    (0...most).contains(bytes)
                {
                    return bytes
                }
                throw ValidationError(
                    "it must be a whole number from 0 to \(most), or have a unit, such as 10kB "
                        + "or 64KiB")
            }, value: { .integer(UInt64($0)) }, placeholder: "bytes", unit: .bytes)
    }

    /// A latency that is written as a number of milliseconds.
    static var milliseconds: SettingFormat {
        SettingFormat(
            parse: { try OptionText.milliseconds($0[...]) }, value: { .integer(UInt64($0)) },
            unit: .milliseconds)
    }
}

extension SettingFormat where Value == Double {
    /// Returns the format of the numbers that `parse` accepts, which `expectation` describes.
    static func number(
        _ expectation: String, unit: MetricUnit = .decimal,
        parse: @escaping @Sendable (Substring) -> Double?
    )
        -> SettingFormat
    {
        SettingFormat(
            parse: { text in
                if let number = parse(text[...]) { return number }
                throw ValidationError("it must be \(expectation)")
            }, value: { .number($0) }, placeholder: "number", unit: unit)
    }

    static var share: SettingFormat {
        number("a share from 0 to 1, such as 0.05 for 5 %", unit: .share, parse: OptionText.share)
    }
}

extension SettingFormat where Value == TimeSpan {
    /// A time that is written as a number of seconds.
    static var seconds: SettingFormat {
        SettingFormat(
            parse: { try OptionText.duration($0, in: .seconds, from: .milliseconds(1)) },
            value: { .number($0.inSeconds) }, placeholder: "seconds", unit: .milliseconds)
    }

    /// Returns the format of times that are written with a unit, and are `shortest` or longer. A
    /// number without one is in `unit`.
    static func duration(
        in unit: OptionText.Unit, from shortest: TimeSpan = .zero
    ) -> SettingFormat {
        SettingFormat(
            parse: { try OptionText.duration($0, in: unit, from: shortest) },
            value: { .duration($0) }, placeholder: "duration", unit: .milliseconds)
    }

    /// A positive interval between periodic events.
    static var interval: SettingFormat { duration(in: .milliseconds, from: .milliseconds(1)) }
}

extension SettingFormat where Value == Bool {
    static var flag: SettingFormat {
        SettingFormat(
            parse: { $0 == "on" }, value: { .flag($0) }, choices: ["off", "on"], isFlag: true)
    }
}
