import Engine
import Text

/// The answers of the subcommands `list` and `help`.
///
/// `list presets` prints the names of one kind. `help star` describes one name:
///
///     star: a topology that links n0 to all other nodes
///
///       gossip-tui star
///       gossip-lab run star
extension BuiltInNames {
    static let subcommandEntries: KeyValuePairs<String, HelpEntry> = [
        "list": HelpEntry(
            label: "list [<kind>]", summary: "List topologies, protocols, presets or courses."),
        "help": HelpEntry(
            label: "help [<name>]", summary: "Describe a listed name, or a subcommand."),
    ]

    /// Returns the lists that `words` ask for, as `presets` and `list presets` do; nil if they ask
    /// for none.
    static func list(requestedBy words: [String]) -> String? {
        guard let first = words.first else { return nil }
        let isListCommand = ["list", "ls"].contains(first)
        guard isListCommand || Kind(rawValue: first) != nil else { return nil }

        // If a file is called 'presets' or 'list', the user means to run that file.
        let namesSomethingToRun = BareWord.option(for: first) != nil
        guard !namesSomethingToRun else { return nil }

        let subjects = words.dropFirst(isListCommand ? 1 : 0).prefix { !$0.hasPrefix("-") }
        if subjects.isEmpty { return wrapped(allLists) }
        return subjects.map { helpText(for: $0) ?? missingListText(of: $0) }.joined(separator: "\n")
    }

    /// Returns the list of the kind that `word` means, or the description of that name; nil for any
    /// other word.
    static func helpText(for word: String) -> String? {
        if let kind = Kind(word: word) { return wrapped(kind.namesSentence) }
        return description(of: word).map(wrapped)
    }

    /// Returns a text such as "There is no list of 'preests'; did you mean 'presets'?"
    private static func missingListText(of word: String) -> String {
        let kinds = Kind.allCases.map(\.rawValue)
        let advice = word.didYouMeanSuffix(among: kinds + allNames, or: ".")
        return wrapped(
            "There is no list of '\(word)'\(advice)\n"
                + "The lists are \(kinds.joined(separator: ", ")).")
    }

    /// Returns a line on each meaning of `name`, with the commands that run it; nil if it has none.
    /// For example, `gossipsub` is both a protocol and a course.
    private static func description(of name: String) -> String? {
        // A topology with wrong parameters or edits, such as `grid+x`, is answered with its error.
        do {
            if ClusterTopology.isFilelessTopology(name) { _ = try ClusterTopology.parse(name) }
        } catch {
            return "'\(name)' is not a valid topology: \(error)"
        }

        var parts: [String] = []
        if let summary = summary(of: name) {
            let word = name.shellQuoted
            parts.append("\(name): \(summary)\n\n  gossip-tui \(word)\n  gossip-lab run \(word)")
        }
        if name.normalizedName == "gossip" {
            parts.append(
                "\(name): on the dashboard and in options such as --gossip-mode, anti-entropy: the "
                    + "periodic exchange with random peers\n\n  gossip-tui --gossip-mode push")
        }
        if let subject = summary(ofCourse: name) {
            parts.append("\(name): a course. \(subject)\n\n  gossip-tui lesson \(name)")
        }
        if BroadcastChallenge.named(name) != nil {
            parts.append("\(name): a broadcast challenge\n\n  gossip-lab run --challenge \(name)")
        }
        return parts.isEmpty ? nil : parts.joined(separator: "\n\n")
    }

    /// Returns what the preset, topology or protocol called `name` is, such as "a topology that
    /// links n0 to all other nodes"; nil if there is none.
    private static func summary(of name: String) -> String? {
        if let preset = NamedScenario.all.first(where: { $0.name == name }) {
            return preset.summary
        }
        if let topology = try? ClusterTopology.parse(name) { return topology.summary }

        // A protocol may be spelled loosely, or be called by a name that the list does not show.
        let listed = Setting.builtInProtocols.first {
            $0.name.normalizedName == name.normalizedName
        }
        if let listed { return "a protocol (\(listed.summary))" }
        if let rule = Setting.rule(called: name) {
            return "a protocol (another name for \(rule.name))"
        }
        return nil
    }

    private static func wrapped(_ text: String) -> String {
        text.helpLines().joined(separator: "\n")
    }
}
