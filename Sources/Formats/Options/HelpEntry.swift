import JSON
import Text

/// An option, an argument or a subcommand in the help: its label, and its summary beside it.
///
///     list [<kind>]             List topologies, protocols, presets or courses.
package struct HelpEntry: Sendable {
    /// All spellings, such as `--output` and `-o`; empty unless it is an option.
    var optionNames: [String] = []
    /// The usual spelling with its value: `--runs <n>`.
    package private(set) var label: String
    package var summary: String
    /// Further paragraphs, which only the full help has.
    package var details = ""
    /// False if the command accepts the entry, but the help leaves it out.
    var isShown = true
    /// An argument as the usage line shows it: `[<file> ...]`. Nil for an option.
    var usage: String?

    /// The width of the help, in columns.
    fileprivate static let pageWidth = 80
    private static let summaryColumn = 28
    private static let detailsColumn = 6

    /// True if the label ends with a value, as `--runs <n>` does.
    var takesValue: Bool { label.hasSuffix(">") }

    /// Returns true if this is the option `--format`, and it takes the value `format`. The values
    /// are known only from the summary, as in "(values: text, csv)".
    func isFormatOption(offering format: String) -> Bool {
        optionNames.contains("--format") && summary.contains(" " + format)
    }

    /// Adds the flag `other` to this entry if it is the inverse, as `--no-intro` is of `--intro`.
    /// Returns true if it is.
    mutating func absorb(inverse other: HelpEntry) -> Bool {
        guard other.label == "--no-\(label.dropFirst(2))" else { return false }
        optionNames += other.optionNames
        label += ", \(other.label)"
        return true
    }

    /// Returns the entry in lines of at most 80 columns. A long label gets a line of its own.
    func lines(hasDetails: Bool) -> [String] {
        let column = Self.summaryColumn
        let margin = "".padded(to: column)
        var lines = summary.wrapped(to: Self.pageWidth - column).map { margin + $0 }

        // The label needs two spaces before it, and at least one after it.
        let indentedLabel = ("  " + label).padded(to: column)
        let fitsInMargin = label.displayWidth + 3 <= column
        if fitsInMargin && !lines.isEmpty {
            lines[0] = indentedLabel + lines[0].dropFirst(column)
        } else {
            lines.insert(indentedLabel, at: 0)
        }
        lines = lines.map(\.trimmingTrailingBlanks)

        if hasDetails, !details.isEmpty { lines += details.helpLines(indent: Self.detailsColumn) }
        return lines
    }
}

extension HelpEntry {
    init(_ setting: Setting) {
        let option = "--\(setting.name)"
        let names = setting.isFlag ? [option, "--no-\(setting.name)"] : [option]
        let label =
            setting.isFlag ? names.joined(separator: ", ") : "\(option) <\(setting.placeholder)>"
        // The help shows `--protocol`, for example, and not its other name `--dissemination`.
        let isUsualName = Setting.usualName(of: setting.name) == setting.name
        self.init(
            optionNames: names, label: label, summary: setting.help, details: setting.discussion,
            isShown: isUsualName)
    }

    /// Creates the entry from the argument parser's description of an argument, which is like:
    ///
    ///     {"kind": "option", "names": [{"kind": "long", "name": "runs"}], "valueName": "n"}
    init(argument json: JSONValue) {
        let names = json.list(at: "names").map { name in
            let dashes = name.text(at: "kind") == "long" ? "--" : "-"
            return dashes + name.text(at: "name")
        }
        let isFlag = json.text(at: "kind") == "flag"

        // A second long name is an alias, which the label leaves out.
        let shortNames = names.filter { $0.count == 2 }
        let firstLongName = names.filter { $0.hasPrefix("--") }.prefix(1)
        var label = (shortNames + firstLongName).joined(separator: ", ")
        if !isFlag { label += " <\(json.text(at: "valueName"))>" }

        self.init(
            optionNames: names, label: label.trimmed,
            summary: Self.summary(ofArgument: json, isFlag: isFlag),
            details: json.text(at: "discussion"), isShown: json.isTrue(at: "shouldDisplay"))

        // A positional argument appears in the usage line, as `<file>` or `[<file> ...]`.
        let isPositional = names.isEmpty
        if isPositional {
            let words = json.isTrue(at: "isRepeating") ? "\(self.label) ..." : self.label
            usage = json.isTrue(at: "isOptional") ? "[\(words)]" : words
        }
    }

    /// Returns the argument's abstract, with an ending like "(values: text, csv) (default: text)".
    private static func summary(ofArgument json: JSONValue, isFlag: Bool) -> String {
        var summary = json.text(at: "abstract")

        let choices = json.list(at: "allValues").compactMap {
            if case .string(let text) = $0 { text } else { nil }
        }
        if !choices.isEmpty { summary += " (values: \(choices.joined(separator: ", ")))" }

        // The abstract may already state the default in its own words.
        let defaultValue = json.text(at: "defaultValue")
        if !isFlag, !defaultValue.isEmpty, !summary.contains("(default") {
            summary += " (default: \(defaultValue))"
        }
        return summary
    }
}

extension [HelpEntry] {
    func entry(ofOption option: String) -> HelpEntry? {
        first { $0.optionNames.contains(option) }
    }

    func hasOption(_ option: String) -> Bool { entry(ofOption: option) != nil }
}

extension JSONValue {
    /// Empty if there is no string at `key`.
    func text(at key: String) -> String {
        if case .string(let text)? = value(at: key) { text } else { "" }
    }

    /// Empty if there is no array at `key`.
    func list(at key: String) -> [JSONValue] {
        if case .array(let list)? = value(at: key) { list } else { [] }
    }

    fileprivate func isTrue(at key: String) -> Bool { value(at: key) == true }
}

extension String {
    /// The summary of an option without its note such as ` (default: 100)`.
    var removingDefault: String { replacing(/\ \(default: [^)]*\)/, with: "") }

    /// Returns the text in lines of at most 80 columns. A line that fits keeps its spaces, and a
    /// wrapped line keeps its indentation.
    func helpLines(indent: Int = 0) -> [String] {
        let margin = "".padded(to: indent)
        var lines: [String] = []
        for line in split(separator: "\n", omittingEmptySubsequences: false) {
            let fits = indent + line.count <= HelpEntry.pageWidth
            if fits {
                lines.append(line.isEmpty ? "" : margin + line)
                continue
            }

            let indentation = margin + line.prefix { $0 == " " }
            let wrapped = String(line).wrapped(to: HelpEntry.pageWidth - indentation.count)
            lines += wrapped.map { indentation + $0 }
        }
        return lines
    }
}
