import Text

/// An option that a command does not have, with the rest of its command line. Its value often
/// shows which task was meant.
///
/// For example, `run --kill n5` gets the advice "Write it as a fault: --fault 'kill n5 at 5s'".
struct MistakenOption {
    /// The option as it was typed, without a value: `--kill`.
    private let option: String
    /// The text after `=`, or else the next word if it may be a value.
    private let value: String?
    /// The arguments without the option and its value, beginning with the subcommand.
    private let otherArguments: [String]
    private let entries: [HelpEntry]

    /// Creates the option at `index` of `arguments`: `--kill n5`, `--kill=n5` or just `--kill`.
    init(at index: Int, in arguments: [String], among entries: [HelpEntry]) {
        var rest = arguments
        let parts = rest.remove(at: index).split(separator: "=", maxSplits: 1).map(String.init)
        option = parts[0]

        let mayValueFollow = index < rest.count && !rest[index].hasPrefix("-")
        // `--csv` takes no value: in `run --csv heap`, the word `heap` remains an argument.
        let isFlag = option == "--csv"
        if parts.count > 1 {
            value = parts[1]
        } else if mayValueFollow, !isFlag {
            value = rest.remove(at: index)
        } else {
            value = nil
        }

        otherArguments = rest
        self.entries = entries
    }

    /// The way to do what was meant; nil if that is not known.
    var advice: String? { faultAdvice ?? screenshotAdvice ?? outputAdvice ?? nodeAdvice }

    /// The option without its dashes: `kill`.
    private var word: String { String(option.drop { $0 == "-" }) }

    // MARK: Faults

    /// The advice for a fault that is written as an option, such as `--partition n3,n4`.
    private var faultAdvice: String? {
        guard entries.hasOption("--fault") else { return nil }
        if word == "loss" {
            let fault = "loss \(value ?? "0.1") *|* at 0s"
            return "Write it as a fault: --fault \(fault.shellQuoted), or use '--nemesis loss'."
        }

        let nodes = typedNodes ?? "n3"
        let fault: String
        switch word {
        case "kill", "crash", "fail": fault = "kill \(nodes) at 5s"
        case "pause": fault = "pause \(nodes) at 5s for 3s"
        case "partition" where typedNodes == nil:
            // `OptionNameGuesser` then suggests `--nemesis partition`, which needs no nodes.
            return nil
        case "partition", "cut", "isolate":
            fault = "\(Self.cut(around: nodes)) at 5s for 3s"
        default: return nil
        }

        let advice = "Write it as a fault: --fault \(fault.shellQuoted)"
        return typedNodes == nil ? advice + ". Several nodes are written like n0-n2." : advice
    }

    /// The value if it begins with a node or a share of the nodes, as `n3,n4` and `20%` do.
    private var typedNodes: String? {
        guard let value, value.contains(/^(n\d|\d+%)/) else { return nil }
        return value
    }

    /// Returns the fault that cuts `nodes` off.
    ///
    ///     n1|n2    cut n1|n2
    ///     n3       cut n3|*
    ///     20%      cut 20%|*          `partition` takes no share of the nodes
    ///     n3,n4    partition n3,n4    `cut n3,n4|*` would also separate n3 from n4
    private static func cut(around nodes: String) -> String {
        let isLink = nodes.contains(/[|>]/)
        if isLink { return "cut \(nodes)" }

        let hasSeveralNodes = nodes.contains(/[-,]/)
        return hasSeveralNodes ? "partition \(nodes)" : "cut \(nodes)|*"
    }

    // MARK: Files

    /// The advice for `--screenshot out.svg`, if the command can print its screen.
    private var screenshotAdvice: String? {
        guard word == "screenshot", entries.hasOption("--print") else { return nil }
        // The picture must not get the name of another kind of file, such as `out.png`.
        let file = value.flatMap { $0.hasSuffix(".svg") ? $0 : nil } ?? "screen.svg"
        return "For a picture of the screen, use: --print 120x40 --format svg > \(file.shellQuoted)"
    }

    /// The advice for `--csv` or `--output result.json`, if the command has only `--format`.
    private var outputAdvice: String? {
        guard entries.hasOption("--format"), !entries.hasOption("--output") else { return nil }
        if word == "csv" { return sweepAdvice(redirection: "") }

        let asksForFile = ["output", "o", "out", "save"].contains(word)
        guard asksForFile else { return nil }

        // The file's extension shows the format: `json` for `result.json`.
        let file = value ?? "FILE"
        let format = file.split(separator: ".").last.map(String.init) ?? word
        let redirection = " > \(file.shellQuoted)"
        if format == "csv", let advice = sweepAdvice(redirection: redirection) { return advice }
        if entries.contains(where: { $0.isFormatOption(offering: format) }) {
            return "To keep the result, add: --format \(format)\(redirection)"
        }
        return "To keep the text, add '> FILE'."
    }

    /// Returns the advice to get CSV from `sweep`; nil unless the command is `race` or `run`.
    /// `redirection` is like ` > out.csv`, or empty.
    private func sweepAdvice(redirection: String) -> String? {
        if otherArguments.first == "race" {
            return "A sweep writes CSV, as in: gossip-lab sweep grid heap --format csv"
        }
        guard otherArguments.first == "run" else { return nil }

        // A sweep takes a name without an option, such as 'heap', only before its options. So
        // 'run --rate 5 heap' becomes 'sweep --rate 5 --topology heap'.
        let leadingWords = otherArguments.dropFirst().prefix { !$0.hasPrefix("-") }
        let rest = Array(otherArguments[leadingWords.endIndex...])
        var command = ["gossip-lab", "sweep"] + Array(leadingWords)
        command += (try? BareWord.insertingOptions(rest)) ?? rest
        command += ["--format", "csv"]
        return "A sweep writes CSV. Try: \(command.shellCommand)\(redirection)"
    }

    // MARK: Real nodes

    /// The advice for an option of the protocol, such as `--batch-interval 50ms`, if it is given to
    /// a command that starts real nodes. Such a command has the option `--bin` for their program.
    private var nodeAdvice: String? {
        guard entries.hasOption("--bin"), let setting = Setting(option: option) else { return nil }
        // A node takes a preset, and the settings for how it spreads values and repairs losses.
        let isForNode =
            [.spreading, .repair].contains(setting.group) || setting.name == Setting.preset.name
        guard isForNode else { return nil }

        // If the line names no program for the nodes, the advice adds ours.
        let hasNode = otherArguments.contains {
            $0.hasPrefix("--bin") || $0.hasPrefix("--protocol")
        }
        let missingNode = hasNode ? "" : #"--bin "$(command -v maelstrom-broadcast)" "#
        let nodeOptions = [option, value].compactMap(\.self).shellCommand
        return "Options for the node stand at the end, after '--': \(missingNode)-- \(nodeOptions)"
    }
}
