import ArgumentParser
import Engine
import Formats
import Text

/// An option of a sweep, with all of its values, such as `--topology grid,heap`.
struct SweepAxis: Equatable {
    /// The option, such as `--topology`.
    let option: String
    /// The command-line arguments for each value, such as `["--topology", "grid"]`. The value
    /// `none` of `--fault` has no arguments.
    private(set) var argumentsPerValue: [[String]]

    /// The name of the setting, such as `topology`.
    var name: String { String(option.dropFirst(2)) }

    /// Returns the axes of a sweep with `arguments`: options of a scenario whose values may be
    /// lists (`grid,heap`) and ranges with a step (`0ms..500ms/50ms`).
    ///
    /// A flag that is given both ways, `--idontwant --no-idontwant`, becomes an axis with two
    /// values. Options that may be repeated, such as `--fault` and `--set`, are a new axis each
    /// time. Throws a `ValidationError` about the first mistake.
    static func axes(of arguments: [String]) throws -> [SweepAxis] {
        var axes: [SweepAxis] = []
        var rest = spellingOutBareWords(in: arguments)[...]
        while let word = rest.popFirst() {
            guard word.hasPrefix("--") else { throw error(forStray: word) }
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
        try Setting.checkNamesDiffer(in: axes.map(\.option))
        return axes
    }

    private static func error(forStray word: String) -> ValidationError {
        let name = word.prefix { $0 != "=" }
        if Setting(option: "--\(name)") != nil {
            return ValidationError("'\(word)' is not an option: write '--\(word)'.")
        }
        if word.contains("=") { return ValidationError("'\(word)' is not an option.") }

        return ValidationError(
            "'\(word)' belongs to no option: values of a list are separated by commas without "
                + "blanks, as in '--topology grid,heap'.")
    }

    /// Returns `arguments` with an option before the values at their start that lack one:
    /// `grid heap plumtree` becomes `--topology grid,heap --protocol plumtree`.
    private static func spellingOutBareWords(in arguments: [String]) -> [String] {
        var rest = arguments[...]
        var bareLists: [(option: String, list: String)] = []
        while let list = rest.first, !list.hasPrefix("-") {
            let firstValue = String(list.prefix { $0 != "," })
            guard let option = BareWord.option(for: firstValue) else { break }

            // The file of a saved run, such as `run.json`, is not accepted as a bare word here.
            if option == "--scenario" { break }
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
        // Each value of `--set` repeats the parameter's name: `fanout=2`, `fanout=4`.
        if option == "--set", let equals = text.firstIndex(of: "=") {
            let nameAndEquals = String(text[...equals])
            let values = try values(of: option, inList: String(text[equals...].dropFirst()))
            return SweepAxis(
                option: option, argumentsPerValue: values.map { [option, nameAndEquals + $0] })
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

        let valuesHaveCommas = Setting.named(option.dropFirst(2))?.valuesContainCommas ?? false
        let items = items(inList: text, valuesHaveCommas: valuesHaveCommas)
        if items.contains(where: \.isEmpty) {
            throw ValidationError("'\(option) \(text)' lacks a value: a list is such as 'a,b,c'.")
        }

        // In a path such as `../net.dot`, two dots are no range. Values with commas of their own,
        // such as faults, are not expanded either.
        let mayBePath = ["--topology", "--protocol"].contains(option)
        if valuesHaveCommas || mayBePath { return items }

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
