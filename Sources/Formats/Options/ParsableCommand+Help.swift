package import ArgumentParser

/// The answers to `--help`, `--help-all` and the subcommand `help`.
///
/// `gossip-lab help run` prints the same `HelpPage` as `gossip-lab run --help`. After `help`, the
/// word may also be a built-in name, as in `gossip-lab help heap`.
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

    /// True if the program does nothing without a subcommand. The subcommand `run` shows this:
    /// `gossip-lab` needs it to run a scenario, whereas `gossip-tui` has no `run`.
    static var needsSubcommand: Bool { subcommandNames.contains("run") }

    /// Returns the help that `arguments` ask for; nil if they ask for none.
    static func help(requestedBy arguments: [String]) -> String? {
        let helpOptions = ["--help-all", "--help", "-h"]
        let words = arguments.prefix { $0 != "--" }

        let isHelpCommand = !subcommandNames.isEmpty && words.first == "help"
        let hasHelpOption = words.contains(where: helpOptions.contains)
        let hasNothingToDo = arguments.isEmpty && needsSubcommand
        guard isHelpCommand || hasHelpOption || hasNothingToDo else { return nil }

        // The subject is the first word that is no option: 'run' in 'run --rate 5 --help'.
        let otherWords = words.dropFirst(isHelpCommand ? 1 : 0).filter { !helpOptions.contains($0) }
        var subject = otherWords.first { !$0.hasPrefix("-") }
        // After 'help', even an option can be the subject: 'help --fault'.
        if isHelpCommand, subject == nil { subject = otherWords.first }

        let wantsFullPage = words.contains("--help-all")
        return help(on: subject, isHelpCommand: isHelpCommand, wantsFullPage: wantsFullPage)
    }

    /// Returns the help on a `subject` such as `run`, or on the program if it is nil. Only the
    /// subcommand `help` also explains other words, such as `heap`.
    private static func help(on subject: String?, isHelpCommand: Bool, wantsFullPage: Bool)
        -> String
    {
        // 'list' and 'help' are not among the declared subcommands, so they have no page.
        if !subcommandNames.isEmpty,
            let entry = BuiltInNames.subcommandEntries.first(where: { $0.key == subject })?.value
        {
            return "\(entry.summary)\n\nUSAGE: \(programName) \(entry.label)"
        }
        if isHelpCommand, let subject, !subcommandNames.contains(subject) {
            return BuiltInNames.helpText(for: subject) ?? help(onUnknown: subject)
        }

        let page = helpPage(for: subject)
        return wantsFullPage ? page.fullText : page.shortText
    }

    /// Returns the answer of `help` to a `word` that names nothing: what may have been meant, and
    /// all choices. It begins like "There is no help on 'haep'; did you mean 'heap'?"
    private static func help(onUnknown word: String) -> String {
        // The label 'list [<kind>]' gives the name 'list'.
        let commandNames = helpPage().subcommands.entries.map { entry in
            String(entry.label.prefix { $0 != " " })
        }

        // Of two equally similar names, the earlier one is suggested. The built-in names come
        // first, so that 'heep' gets 'heap', and not 'help'.
        let names = BuiltInNames.allNames + commandNames

        let advice =
            BareWord.advice(for: word)
            ?? CommandHints.advice(forCommand: [word], program: programName, commandNames: names)
        let restOfSentence = advice ?? "."

        let scenarioCommand = needsSubcommand ? "\(programName) run" : programName
        let lines = [
            "There is no help on '\(word)'\(restOfSentence)",
            "",
            "'\(scenarioCommand) --help-all' explains the options, such as --fault.",
            "The subcommands are \(commandNames.joined(separator: ", ")).",
            BuiltInNames.allLists,
        ]
        return lines.flatMap { $0.helpLines() }.joined(separator: "\n")
    }
}
