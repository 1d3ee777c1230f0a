import Text

/// An option that a command does not have, with the rest of its command line. Its value often
/// shows which task was meant.
struct MistakenOption {
    private let option: String
    private let value: String?
    /// The other arguments, beginning with the subcommand.
    private var others: [String]
    /// The options that the command has.
    private let entries: [HelpEntry]

    /// Creates the option at `index` of `arguments`.
    init(at index: Int, in arguments: [String], among entries: [HelpEntry]) {
        self.entries = entries
        others = arguments
        let parts = others.remove(at: index).split(separator: "=", maxSplits: 1).map(String.init)
        option = parts[0]

        let hasNext = option != "--csv" && index < others.count && !others[index].hasPrefix("-")
        value = parts.count > 1 ? parts[1] : hasNext ? others.remove(at: index) : nil
    }

    /// The way to do what was meant; nil if that is not known.
    var advice: String? { faultAdvice ?? outputAdvice ?? nodeAdvice }

    private var word: String { String(option.drop { $0 == "-" }) }

    private func has(_ name: String) -> Bool { entries.contains { $0.optionNames.contains(name) } }

    // MARK: Faults

    private var faultAdvice: String? {
        guard has("--fault") else { return nil }
        let nodes = value.flatMap { $0.contains(/^(n\d|\d+%)/) ? $0 : nil }
        let fault: String
        switch word {
        case "kill", "crash", "fail": fault = "kill \(nodes ?? "n3") at 5s"
        case "pause": fault = "pause \(nodes ?? "n3") at 5s for 3s"
        case "partition" where nodes != nil, "cut", "isolate":
            fault = "\(Self.cut(around: nodes ?? "n3")) at 5s for 3s"
        case "loss":
            let rule = "loss \(value ?? "0.1") *|* at 0s"
            return "Write it as a fault: --fault \(rule.shellQuoted), or use '--nemesis loss'."
        default: return nil
        }
        return "Write it as a fault: --fault \(fault.shellQuoted)"
            + (nodes == nil ? ". Several nodes are written like n0-n2." : "")
    }

    /// Returns the fault that cuts `nodes` off, which may also be links or a share of the nodes.
    private static func cut(around nodes: String) -> String {
        if nodes.contains(/[|>]/) { return "cut \(nodes)" }
        // Opposite several nodes, '*' would also separate them from each other. But 'partition'
        // takes no share.
        return nodes.contains(/[-,]/) ? "partition \(nodes)" : "cut \(nodes)|*"
    }

    // MARK: Files

    private var outputAdvice: String? {
        guard has("--format"), !has("--output") else { return nil }
        let isFile = ["output", "o", "out", "save"].contains(word)
        let file = isFile ? value ?? "FILE" : nil
        let format = file?.split(separator: ".").last.map(String.init) ?? word
        let redirection = file.map { " > \($0.shellQuoted)" } ?? ""

        if format == "csv", others.first == "race" {
            return "A sweep writes CSV, as in: gossip-lab sweep grid heap --format csv"
        }
        if format == "csv", others.first == "run" {
            // A sweep takes bare words only before its options.
            let names = others.dropFirst().prefix { !$0.hasPrefix("-") }
            let rest = Array(others[names.endIndex...])
            var command = ["gossip-lab", "sweep"] + Array(names)
            command += (try? BareWord.insertingOptions(rest)) ?? rest
            command += ["--format", "csv"]
            return "A sweep writes CSV. Try: \(command.shellCommand)\(redirection)"
        }
        guard isFile else { return nil }
        let isKnown = entries.contains { $0.offers(format: format) }
        return isKnown
            ? "To keep the result, add: --format \(format)\(redirection)"
            : "To keep the text, add '> FILE'."
    }

    // MARK: Real nodes

    private var nodeAdvice: String? {
        guard has("--bin"), let setting = Setting(option: option),
            [.spreading, .repair].contains(setting.group) || setting.name == Setting.preset.name
        else { return nil }
        let hasNode = others.contains { $0.hasPrefix("--bin") || $0.hasPrefix("--protocol") }
        let node = hasNode ? "" : #"--bin "$(command -v maelstrom-broadcast)" "#
        let words = [option, value].compactMap(\.self).shellCommand
        return "Options for the node stand at the end, after '--': \(node)-- \(words)"
    }
}

extension HelpEntry {
    /// Returns true if this is the option `--format`, and takes the value `format`.
    func offers(format: String) -> Bool {
        optionNames.contains("--format") && summary.contains(" " + format)
    }
}
