package import Engine
import Text

/// The value of a setting, as used in command lines, files and the menu.
///
/// It is the same type for all settings, so that they can be printed and compared alike. For
/// example, `--node-count 25` has `.integer(25)`, and `--topology grid` has `.text("grid")`.
package enum SettingValue: Hashable, Sendable {
    case text(String)
    /// A duration, written with its unit.
    case duration(TimeSpan)
    case integer(UInt64)
    case number(Double)
    case flag(Bool)
    /// The values of a setting that may be given several times.
    case texts([String])
    /// The scenario has no value: the setting is inactive, or is unset, as `--rest` is by default.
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
