package import ArgumentParser
import Files
import Platform

/// Runs a command as a program, and turns its outcome into an error message and an exit code.
extension ParsableCommand {
    /// Runs the program, and ends it with the exit codes that all our programs use.
    ///
    /// They are 0 for success, help and version included; 2 if the command line was wrong or the
    /// result could not be written; and 70 after an unexpected error. An `ExitCode` thrown by the
    /// command is kept. `arguments` are those of the process if nil; `usageError` replaces the 2.
    package static func runAndExit(
        _ arguments: [String]? = nil, usageError: ExitCode = .usageError
    ) -> Never {
        let arguments = arguments ?? Array(CommandLine.arguments.dropFirst())
        exit(after: { try answerOrRun(arguments) }, usageError: usageError)
    }

    /// Prints the help or the built-in names (`list presets`) that `arguments` ask for, or else
    /// runs their command.
    private static func answerOrRun(_ arguments: [String]) throws {
        if let text = help(requestedBy: arguments) {
            try StandardOutput.writeLine(text)
            return
        }
        if !subcommandNames.isEmpty, let text = BuiltInNames.list(requestedBy: arguments) {
            try StandardOutput.writeLine(text)
            return
        }

        try checkCommandWord(in: arguments)
        var command: any ParsableCommand
        do {
            command = try parseAsRoot(arguments)
        } catch let error where exitCode(for: error) == .validationFailure {
            throw InputFailure(usageErrorText(for: error, in: arguments))
        }
        try command.run()
    }

    /// Runs `work` as the whole program, and exits as `runAndExit` does.
    package static func exit(
        after work: () throws -> Void, usageError: ExitCode = .usageError
    ) -> Never {
        // Exceeding the file size limit should be a write error, not a fatal signal.
        signal(SIGXFSZ, SIG_IGN)
        do {
            try work()
            exit()
        } catch let code as ExitCode {
            exit(withError: code)
        } catch let failure as InputFailure {
            // The user's mistake, such as a missing file. Its text is printed without the usage.
            StandardError.writeLine("Error: \(failure)")
            exit(withError: usageError)
        } catch {
            // The argument parser also throws its answer to '--version', with a code of success.
            // `exit(withError:)` prints that answer.
            let code = exitCode(for: error)
            if code.isSuccess { exit(withError: error) }

            StandardError.writeLine(fullMessage(for: error))
            let isUsage = code == .validationFailure
            exit(withError: isUsage ? usageError : ExitCode.internalError)
        }
    }
}

extension ExitCode {
    /// The run was completed, but is not valid.
    package static let invalidRun = ExitCode(1)
    package static let usageError = ExitCode(2)
    package static let internalError = ExitCode(70)
    /// Ctrl-C ended the program early.
    package static let interrupted = ExitCode(130)
}

// MARK: - Usage errors

/// The errors for a wrong command line. They replace the argument parser's own where `CommandHints`
/// knows what was meant: "there is no command 'tets'; did you mean 'test'?"
///
/// `gossip-lab` needs a subcommand, as in `gossip-lab run heap`. `gossip-tui` has subcommands too,
/// but also runs without one: `gossip-tui heap`.
extension ParsableCommand {
    /// Throws an `InputFailure` if the first word was meant as a subcommand but is none, or if the
    /// line lacks the subcommand that it needs.
    private static func checkCommandWord(in arguments: [String]) throws {
        guard !subcommandNames.isEmpty, let word = arguments.first else { return }

        // 'grid vs heap' is meant as 'race grid heap'.
        if let advice = CommandHints.advice(forVersusLine: arguments, program: programName) {
            throw InputFailure(advice)
        }
        guard !subcommandNames.contains(word) else { return }

        // A line that begins with a scenario, as `--loss` and `heap` do, lacks 'run', if the
        // program needs a subcommand.
        let isOption = word.hasPrefix("-")
        let beginsScenario =
            isOption ? Setting(option: word) != nil : BareWord.option(for: word) != nil
        if beginsScenario, needsSubcommand {
            let command = [programName, "run"] + arguments
            throw InputFailure("the subcommand is missing. Try: \(command.shellCommand)")
        }

        // Any other line with a scenario or an option first is left to the parser.
        if beginsScenario || isOption { return }

        let mistake = "there is no command '\(word)'"
        let advice = CommandHints.advice(
            forCommand: arguments, program: programName, commandNames: subcommandNames)
        if let advice { throw InputFailure(mistake + advice) }

        // Without advice, 'gossip-tui', which needs no subcommand, leaves the word to the parser.
        if needsSubcommand { throw InputFailure("\(mistake): '\(programName) --help' lists them.") }
    }

    /// Returns the text for `arguments` that the parser has refused with `error`.
    ///
    /// It explains the first of these: an unknown option, a misplaced value, a request for CSV,
    /// and `error` itself. An unknown option takes priority, because the parser may first complain
    /// about the word after it, which was meant as its value.
    private static func usageErrorText(for error: any Error, in arguments: [String]) -> String {
        let page = helpPage(for: arguments.first)
        let parserMessage = message(for: error)

        let unknownOption = unknownOptionError(in: arguments, on: page)
        let misplacedValue = misplacedValueAdvice(in: arguments, on: page)
        let csvRequest = csvAdvice(in: arguments, on: page)
        let reason = unknownOption ?? misplacedValue ?? csvRequest ?? parserMessage
        return "\(reason)\n  See '\(page.name) --help' for more information."
    }

    private static func unknownOptionError(in arguments: [String], on page: HelpPage) -> String? {
        // 'gossip-tui --speed 2 race grid heap' gets an error of its own, about the order of its
        // words. The test is for a subcommand's name anywhere in the line.
        let hasMisplacedSubcommand =
            !needsSubcommand && arguments.contains(where: subcommandNames.contains)
        guard !hasMisplacedSubcommand else { return nil }

        // 'advise' has its own errors for the options of memberlist, and for configuration files.
        var checked = arguments
        if arguments.first == "advise" { checked.removeAll(where: isMemberlistWord) }

        return CommandHints.unknownOptionError(
            in: checked, among: page.entries, otherPages: { pages(takingOptionsIn: arguments) },
            commandAdvice: { commandAdvice(for: $0, in: arguments) })
    }

    private static func commandAdvice(for option: String, in arguments: [String]) -> String? {
        let ownAdvice = (self as? any DocumentedCommand.Type)?.advice(forUnknownOption: option)
        return ownAdvice ?? subcommandAdvice(for: option, in: arguments)
    }

    /// Returns the advice for a subcommand with dashes, as in `gossip-tui --lesson 1`; nil for any
    /// other `option`.
    private static func subcommandAdvice(for option: String, in arguments: [String]) -> String? {
        let word = String(option.drop { $0 == "-" })
        let standalone = self as? any StandaloneSubcommand.Type
        let names = standalone?.siblingNames ?? subcommandNames
        // '--topology' is more likely to be the option of another subcommand.
        guard names.contains(word), Setting(option: option) == nil else { return nil }

        // The arguments of one subcommand rarely suit another, so they are not repeated.
        let program = String(programName.prefix { $0 != " " })
        let hasSubcommand = standalone != nil || names.contains { $0 == arguments.first }
        if hasSubcommand { return "There is a subcommand '\(program) \(word)'." }

        let otherArguments = arguments.filter { $0 != option }.map {
            String($0.trimmingPrefix("\(option)="))
        }
        let line = ([program, word] + otherArguments).shellCommand
        return "It is a subcommand. Try: \(Launcher.asTyped(line))"
    }

    /// Returns true for an option of memberlist, such as `--gossip-nodes=3` or `--probe-interval`,
    /// and for a word that may name a configuration file, such as `-config-file`.
    private static func isMemberlistWord(_ word: String) -> Bool {
        let name = word.prefix { $0 != "=" }
        return MemberlistNames.settingName(of: name) != nil
            || MemberlistNames.isOtherMemberlistOption(name)
            || name.contains("config")
    }

    private static func pages(takingOptionsIn arguments: [String]) -> [HelpPage] {
        subcommandNames.map(helpPage).filter { page in
            CommandHints.unknownOptionError(in: arguments, among: page.entries) == nil
        }
    }

    /// Returns the advice for a value such as `--protocol heap` or `--node-count 10,100`.
    private static func misplacedValueAdvice(in arguments: [String], on page: HelpPage) -> String? {
        guard page.takesScenario else { return nil }
        return CommandHints.misplacedNameAdvice(in: arguments)
            ?? CommandHints.misplacedListAdvice(in: arguments)
    }

    /// Returns the advice for `--format csv`, such as "A sweep writes CSV. Try: …".
    private static func csvAdvice(in arguments: [String], on page: HelpPage) -> String? {
        guard let range = arguments.firstRange(of: ["--format", "csv"]) else { return nil }

        // The unknown option `--csv` needs the same advice, so reuse it by rewriting the line.
        let words = arguments.replacing(arguments[range], with: ["--csv"])
        return MistakenOption(at: range.lowerBound, in: words, among: page.entries).advice
    }
}

/// A subcommand that is parsed as a root command, under a name such as `gossip-tui race`.
package protocol StandaloneSubcommand: ParsableCommand {
    /// The names of all subcommands of its program.
    static var siblingNames: [String] { get }
}
