import JSON
import Text

/// An option, an argument or a subcommand in the help.
package struct HelpEntry: Sendable {
    /// All spellings, such as `--runs` and `--seeds`; empty unless it is an option.
    var optionNames: [String] = []
    /// The usual spelling with its value: `--runs <n>`.
    package private(set) var label: String
    package var summary: String
    /// Further paragraphs, which only the full help has.
    package var details = ""
    var isShown = true
    /// An argument as the usage line shows it: `[<file> ...]`. Nil for an option.
    var usage: String?

    /// The column at which the summary begins.
    private static let indent = 28

    /// Adds the flag `other` to this entry if it is the inverse, as `--no-intro` is of `--intro`.
    /// Returns true if it is.
    mutating func absorb(inverse other: HelpEntry) -> Bool {
        guard other.label == "--no-\(label.dropFirst(2))" else { return false }
        optionNames += other.optionNames
        label += ", \(other.label)"
        return true
    }

    /// Returns the entry in lines of at most 80 columns.
    func lines(hasDetails: Bool) -> [String] {
        let margin = "".padded(to: Self.indent)
        var lines = summary.wrapped(to: 80 - Self.indent).map { margin + $0 }
        if label.displayWidth + 3 > Self.indent || lines.isEmpty { lines.insert(margin, at: 0) }
        lines[0] = ("  " + label).padded(to: Self.indent) + lines[0].dropFirst(Self.indent)
        return lines.map(\.trimmingTrailingBlanks)
            + (hasDetails && !details.isEmpty ? details.helpLines(indent: 6) : [])
    }
}

extension HelpEntry {
    init(_ setting: Setting) {
        let name = setting.name
        self.init(
            optionNames: ["--\(name)"] + (setting.isFlag ? ["--no-\(name)"] : []),
            label: setting.isFlag
                ? "--\(name), --no-\(name)" : "--\(name) <\(setting.placeholder)>",
            summary: setting.help, details: setting.discussion,
            isShown: Setting.usualName(of: name) == name)
    }

    /// Creates the entry from the argument parser's description. A second long name is an alias.
    init(argument json: JSONValue) {
        let names = json.list(at: "names").map {
            ($0.text(at: "kind") == "long" ? "--" : "-") + $0.text(at: "name")
        }
        let shown = names.filter { $0.count == 2 } + names.filter { $0.hasPrefix("--") }.prefix(1)
        let isFlag = json.text(at: "kind") == "flag"
        let value = isFlag ? "" : " <\(json.text(at: "valueName"))>"
        var summary = json.text(at: "abstract")
        let choices = json.list(at: "allValues").compactMap {
            if case .string(let text) = $0 { text } else { nil }
        }
        if !choices.isEmpty { summary += " (values: \(choices.joined(separator: ", ")))" }
        if case let standard = json.text(at: "defaultValue"), !standard.isEmpty, !isFlag,
            !summary.contains("(default")
        {
            summary += " (default: \(standard))"
        }
        self.init(
            optionNames: names, label: (shown.joined(separator: ", ") + value).trimmed,
            summary: summary,
            details: json.text(at: "discussion"), isShown: json.value(at: "shouldDisplay") == true)

        guard names.isEmpty else { return }
        let words = json.value(at: "isRepeating") == true ? "\(label) ..." : label
        usage = json.value(at: "isOptional") == true ? "[\(words)]" : words
    }
}

extension JSONValue {
    func text(at key: String) -> String {
        if case .string(let text)? = value(at: key) { text } else { "" }
    }

    func list(at key: String) -> [JSONValue] {
        if case .array(let list)? = value(at: key) { list } else { [] }
    }
}

extension String {
    /// Returns the text in lines of at most 80 columns. A line that fits keeps its spaces.
    func helpLines(indent: Int = 0) -> [String] {
        split(separator: "\n", omittingEmptySubsequences: false).flatMap { line -> [String] in
            let margin = "".padded(to: indent)
            guard indent + line.count > 80 else { return [line.isEmpty ? "" : margin + line] }
            let start = margin + line.prefix { $0 == " " }
            return String(line).wrapped(to: 80 - start.count).map { start + $0 }
        }
    }
}
