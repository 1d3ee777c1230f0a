import ArgumentParser
import Engine
import Formats
import Text

/// An option of a sweep, with all of its values, such as `--topology grid,heap`. The sweep runs
/// every combination of one value from each axis.
struct SweepAxis: Equatable {
    /// The option, such as `--topology`.
    let option: String
    /// The command-line arguments for each value, such as `["--topology", "grid"]`; empty for a
    /// fault that is left out.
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
        var rest = spellingOutBareWords(in: arguments)[...]
        while let word = rest.popFirst() {
            guard word.hasPrefix("--") else {
                throw ValidationError(
                    "'\(word)' belongs to no option: values of a list are separated by commas "
                        + "without blanks, as in '--topology grid,heap'.")
            }
            if let flag = Setting(option: word), flag.isFlag {
                add(word, of: flag, to: &axes)
                continue
            }

            // The values follow an equals sign, as in `--rate=1,2`, or else are the next argument.
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let option = String(parts[0])
            let text = parts.count == 2 ? String(parts[1]) : rest.popFirst()
            guard let text else {
                throw ValidationError("'\(option)' is not an option, or lacks its value.")
            }

            let isRepeatable = Setting(option: option)?.isRepeatable ?? false
            if !isRepeatable && axes.contains(where: { $0.option == option }) {
                throw ValidationError(
                    "'\(option)' is there twice: give it once, with a list of values.")
            }
            axes.append(try axis(of: option, in: text))
        }
        return axes
    }

    /// Returns `arguments` with options for the bare words at their start, as for `race`:
    /// `grid heap plumtree` becomes `--topology grid,heap --protocol plumtree`.
    private static func spellingOutBareWords(in arguments: [String]) -> [String] {
        var rest = arguments[...]
        var bareLists: [(option: String, list: String)] = []
        while let list = rest.first, !list.hasPrefix("-") {
            let firstValue = String(list.prefix { $0 != "," })
            guard let option = BareWord.option(for: firstValue), option != "--scenario" else {
                break
            }
            bareLists.append((option, list))
            rest.removeFirst()
        }

        var options: [String] = []
        for (option, lists) in bareLists.grouped(by: \.option) {
            options += [option, lists.map(\.list).joined(separator: ",")]
        }
        return options + rest
    }

    /// Adds `word`, such as `--idontwant` or `--no-idontwant`, as a value of the axis of `flag`.
    private static func add(_ word: String, of flag: Setting, to axes: inout [SweepAxis]) {
        guard let index = axes.firstIndex(where: { $0.name == flag.name }) else {
            axes.append(SweepAxis(option: "--\(flag.name)", argumentsPerValue: [[word]]))
            return
        }
        if !axes[index].argumentsPerValue.contains([word]) {
            axes[index].argumentsPerValue.append([word])
        }
    }

    /// Parses the `text` after `option`: `grid,heap`, `none;kill n12 at 5s` for `--fault`, or
    /// `fanout=2,4` for `--set`.
    private static func axis(of option: String, in text: String) throws -> SweepAxis {
        // Each value of `--set` repeats the name: `fanout=2`, `fanout=4`.
        if option == "--set", let sign = text.firstIndex(of: "=") {
            let nameAndSign = String(text[...sign])
            let values = try values(of: option, inList: String(text[sign...].dropFirst()))
            return SweepAxis(
                option: option, argumentsPerValue: values.map { [option, nameAndSign + $0] })
        }

        let argumentsPerValue = try values(of: option, inList: text).map { value in
            let isNoFault = option == "--fault" && value == "none"
            return isNoFault ? [] : [option, value]
        }
        return SweepAxis(option: option, argumentsPerValue: argumentsPerValue)
    }

    /// Parses a list, and expands its ranges: `1,4..6` has the values 1, 4, 5 and 6.
    private static func values(of option: String, inList text: String) throws -> [String] {
        // A range in the wrong notation: `0ms:500ms:50ms`.
        if let match = text.wholeMatch(of: /([0-9.]+[a-z%]*):([0-9.]+[a-z%]*):([0-9.]+[a-z%]*)/) {
            let (_, first, last, step) = match.output
            throw ValidationError(
                "a range has two dots, and then its step: write "
                    + "'\(option) \(first)..\(last)/\(step)'.")
        }

        let hasCommas = Setting.named(option.dropFirst(2))?.valuesContainCommas ?? false
        let items = items(inList: text, valuesHaveCommas: hasCommas)
        if items.contains(where: \.isEmpty) {
            throw ValidationError("'\(option) \(text)' lacks a value: a list is such as 'a,b,c'.")
        }

        // A path may begin with '..', which is no range.
        let mayHaveRanges = !hasCommas && !["--topology", "--protocol"].contains(option)
        guard mayHaveRanges else { return items }
        do {
            return try items.flatMap { try ValueRange.values(in: $0, of: option) }
        } catch {
            throw ValidationError("'\(option) \(text)': \(error)")
        }
    }

    /// Splits `grid,heap` at its commas. If values have commas of their own, the separator is a
    /// semicolon, with any blanks around it: `partition,kill; none`.
    private static func items(inList text: String, valuesHaveCommas: Bool) -> [String] {
        guard valuesHaveCommas else {
            return text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        }
        return text.split(separator: ";", omittingEmptySubsequences: false).map { item in
            String(item.trimmingPrefix { $0 == " " }).trimmingTrailingBlanks
        }
    }
}
