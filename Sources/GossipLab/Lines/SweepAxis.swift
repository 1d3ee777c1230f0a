import ArgumentParser
import Engine
import Formats
import Text

/// An option of a sweep, with all of its values.
struct SweepAxis: Equatable {
    /// The option, such as `--topology`.
    let option: String
    /// The command-line arguments for each value; empty for a fault that is left out.
    private(set) var argumentsPerValue: [[String]]

    /// The name of the setting, such as `topology`.
    var name: String { String(option.dropFirst(2)) }

    /// Returns the axes of a sweep with `arguments`: options of a scenario whose values may be
    /// lists (`grid,heap`) and ranges with a step (`0ms..500ms/50ms`).
    ///
    /// A flag that is given both ways becomes an axis with two values. Every `--fault` and `--set`
    /// is an axis of its own. Throws a `ValidationError` about the first mistake.
    static func axes(of arguments: [String]) throws -> [SweepAxis] {
        var axes: [SweepAxis] = []
        var rest = arguments[...]
        // Bare words at the start are short for their options, as in a race.
        var named: [(option: String, list: String)] = []
        while let list = rest.first, !list.hasPrefix("-"),
            let option = BareWord.option(for: String(list.prefix { $0 != "," })),
            option != "--scenario"
        {
            named.append((option, rest.removeFirst()))
        }
        rest =
            named.grouped(by: \.option).flatMap { [$0, $1.map(\.list).joined(separator: ",")] }
            + rest
        while let word = rest.popFirst() {
            guard word.hasPrefix("--") else {
                throw ValidationError(
                    "'\(word)' belongs to no option: values of a list are separated by commas "
                        + "without blanks, as in '--topology grid,heap'.")
            }
            if let flag = Setting(option: word), flag.isFlag {
                let index = axes.firstIndex { $0.name == flag.name } ?? axes.count
                if index == axes.count {
                    axes.append(SweepAxis(option: "--\(flag.name)", argumentsPerValue: []))
                }
                if !axes[index].argumentsPerValue.contains([word]) {
                    axes[index].argumentsPerValue.append([word])
                }
                continue
            }
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let option = String(parts[0])
            guard let text = parts.count == 2 ? String(parts[1]) : rest.popFirst() else {
                throw ValidationError("'\(option)' is not an option, or lacks its value.")
            }
            guard
                Setting(option: option)?.isRepeatable == true
                    || !axes.contains(where: { $0.option == option })
            else {
                throw ValidationError(
                    "'\(option)' is there twice: give it once, with a list of values.")
            }
            axes.append(
                SweepAxis(option: option, argumentsPerValue: try choices(of: option, in: text)))
        }
        return axes
    }

    private static func choices(of option: String, in text: String) throws -> [[String]] {
        guard option == "--set", let sign = text.firstIndex(of: "=") else {
            return try choices(of: option, inList: text)
        }
        return try choices(of: option, inList: String(text[sign...].dropFirst()))
            .map { [option, text[...sign] + $0[1]] }
    }

    private static func choices(of option: String, inList text: String) throws -> [[String]] {
        let hasCommas = Setting.named(option.dropFirst(2))?.hasCommas ?? false
        let values = text.split(separator: hasCommas ? ";" : ",", omittingEmptySubsequences: false)
            .map { value in
                hasCommas
                    ? String(value.trimmingPrefix { $0 == " " }).trimmingTrailingBlanks
                    : String(value)
            }
        if let range = text.wholeMatch(of: /([0-9.]+[a-z%]*):([0-9.]+[a-z%]*):([0-9.]+[a-z%]*)/) {
            throw ValidationError(
                "a range has two dots, and then its step: write '\(option) \(range.1)..\(range.2)/\(range.3)'."
            )
        }
        guard values.allSatisfy({ !$0.isEmpty }) else {
            throw ValidationError("'\(option) \(text)' lacks a value: a list is such as 'a,b,c'.")
        }
        do {
            return try values.flatMap { value -> [[String]] in
                if option == "--fault" && value == "none" { return [[]] }
                // A path may begin with '..', which is no range.
                if hasCommas || ["--topology", "--protocol"].contains(option) {
                    return [[option, value]]
                }
                return try ValueRange.values(in: value, of: option).map { [option, $0] }
            }
        } catch {
            throw ValidationError("'\(option) \(text)': \(error)")
        }
    }
}
