package import ArgumentParser

/// The answers to `--help`, `--help-all` and the subcommand `help`.
extension ParsableCommand {
    /// The name of the program, such as `gossip-lab`.
    static var program: String { configuration.commandName ?? "" }

    /// The names of all subcommands, including hidden ones.
    static var commandNames: [String] {
        configuration.subcommands.compactMap { $0.configuration.commandName }
    }

    /// Returns the help of the subcommand called `word`, or else of the whole program.
    package static func page(of word: String? = nil) -> HelpPage {
        guard let word, let index = commandNames.firstIndex(of: word) else {
            return HelpPage(self, called: program)
        }
        return HelpPage(configuration.subcommands[index], called: "\(program) \(word)")
    }

    /// True if the program does nothing without a subcommand.
    static var needsCommand: Bool { commandNames.contains("run") }

    /// Returns the help that `arguments` ask for; nil if they ask for none.
    static func help(requestedBy arguments: [String]) -> String? {
        let words = arguments.prefix { $0 != "--" }
        let isCommand = words.first == "help" && !commandNames.isEmpty
        let fullOptions = ["--help-all", "--help-hidden"]
        let helpOptions = fullOptions + ["--help", "-h"]
        let isAsked = isCommand || words.contains(where: helpOptions.contains)
        guard isAsked || (arguments.isEmpty && needsCommand) else { return nil }

        // After 'help', even an option is a word to answer.
        let rest = words.dropFirst(isCommand ? 1 : 0).filter { !helpOptions.contains($0) }
        let subject = rest.first { !$0.hasPrefix("-") } ?? (isCommand ? rest.first : nil)
        if !commandNames.isEmpty,
            let entry = BuiltInNames.commands.first(where: { $0.key == subject })?.value
        {
            return "\(entry.summary)\n\nUSAGE: \(program) \(entry.label)"
        }
        if isCommand, let subject, !commandNames.contains(subject) {
            return BuiltInNames.answer(to: subject) ?? help(onUnknown: subject)
        }

        let page = page(of: subject)
        return words.contains(where: fullOptions.contains) ? page.fullText : page.shortText
    }

    /// Returns the answer of `help` to a `word` that names nothing: what may have been meant, and
    /// all choices.
    private static func help(onUnknown word: String) -> String {
        let commands = page().subcommands.entries.map { String($0.label.prefix { $0 != " " }) }
        // The first of two equally near words is suggested, and 'heep' hardly means 'help'.
        let names = BuiltInNames.all + commands
        let advice =
            BareWord.advice(for: word)
            ?? CommandHints.advice(forCommand: [word], of: program, names: names)
        let command = needsCommand ? "\(program) run" : program
        let choices = [
            "'\(command) --help-all' explains the options, such as --fault.",
            "The subcommands are \(commands.joined(separator: ", ")).",
            BuiltInNames.allLists,
        ]
        let lines = ["There is no help on '\(word)'\(advice ?? ".")", ""] + choices
        return lines.flatMap { $0.helpLines() }.joined(separator: "\n")
    }
}
