package import ArgumentParser

/// The answers to `--help`, `--help-all` and the subcommand `help`.
extension ParsableCommand {
    /// The name of the program, such as `gossip-lab`.
    static var programName: String { configuration.commandName ?? "" }

    /// The names of all subcommands, including hidden ones.
    static var subcommandNames: [String] {
        configuration.subcommands.compactMap { $0.configuration.commandName }
    }

    /// Returns the help of the subcommand called `word`, or else of the whole program.
    package static func helpPage(for word: String? = nil) -> HelpPage {
        guard let word, let index = subcommandNames.firstIndex(of: word) else {
            return HelpPage(self, called: programName)
        }
        return HelpPage(configuration.subcommands[index], called: "\(programName) \(word)")
    }

    /// True if the program does nothing without a subcommand.
    static var needsSubcommand: Bool { subcommandNames.contains("run") }

    /// Returns the help that `arguments` ask for; nil if they ask for none.
    static func help(requestedBy arguments: [String]) -> String? {
        let words = arguments.prefix { $0 != "--" }
        let isCommand = words.first == "help" && !subcommandNames.isEmpty
        let fullOptions = ["--help-all", "--help-hidden"]
        let helpOptions = fullOptions + ["--help", "-h"]
        let isAsked = isCommand || words.contains(where: helpOptions.contains)
        guard isAsked || (arguments.isEmpty && needsSubcommand) else { return nil }

        // After 'help', even an option is a word to answer.
        let rest = words.dropFirst(isCommand ? 1 : 0).filter { !helpOptions.contains($0) }
        let subject = rest.first { !$0.hasPrefix("-") } ?? (isCommand ? rest.first : nil)
        if !subcommandNames.isEmpty,
            let entry = BuiltInNames.subcommandEntries.first(where: { $0.key == subject })?.value
        {
            return "\(entry.summary)\n\nUSAGE: \(programName) \(entry.label)"
        }
        if isCommand, let subject, !subcommandNames.contains(subject) {
            return BuiltInNames.helpText(for: subject) ?? help(onUnknown: subject)
        }

        let page = helpPage(for: subject)
        return words.contains(where: fullOptions.contains) ? page.fullText : page.shortText
    }

    /// Returns the answer of `help` to a `word` that names nothing: what may have been meant, and
    /// all choices.
    private static func help(onUnknown word: String) -> String {
        let commands = helpPage().subcommands.entries.map { String($0.label.prefix { $0 != " " }) }
        // The first of two equally near words is suggested, and 'heep' hardly means 'help'.
        let names = BuiltInNames.allNames + commands
        let advice =
            BareWord.advice(for: word)
            ?? CommandHints.advice(forCommand: [word], program: programName, commandNames: names)
        let command = needsSubcommand ? "\(programName) run" : programName
        let choices = [
            "'\(command) --help-all' explains the options, such as --fault.",
            "The subcommands are \(commands.joined(separator: ", ")).",
            BuiltInNames.allLists,
        ]
        let lines = ["There is no help on '\(word)'\(advice ?? ".")", ""] + choices
        return lines.flatMap { $0.helpLines() }.joined(separator: "\n")
    }
}
