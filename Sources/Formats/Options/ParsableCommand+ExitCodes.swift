package import ArgumentParser
import Files
import Platform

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
        exit(
            after: {
                if let text = help(requestedBy: arguments) {
                    return try StandardOutput.writeLine(text)
                }
                if !subcommandNames.isEmpty, let text = BuiltInNames.list(requestedBy: arguments) {
                    return try StandardOutput.writeLine(text)
                }
                try checkCommand(arguments)
                var command: any ParsableCommand
                do {
                    command = try parseAsRoot(arguments)
                } catch let error where exitCode(for: error) == .validationFailure {
                    throw InputFailure(explanation(of: error, in: arguments))
                }
                try command.run()
            }, usageError: usageError)
    }

    /// Throws an `InputFailure` if the first word was meant as a command, but is none.
    private static func checkCommand(_ arguments: [String]) throws {
        guard !subcommandNames.isEmpty, let word = arguments.first else { return }
        if let advice = CommandHints.advice(forVersusLine: arguments, program: programName) {
            throw InputFailure(advice)
        }

        guard !subcommandNames.contains(word) else { return }
        if word.hasPrefix("-") ? Setting(option: word) != nil : BareWord.option(for: word) != nil {
            guard needsSubcommand else { return }
            throw InputFailure(
                "the subcommand is missing. Try: \(([programName, "run"] + arguments).shellCommand)"
            )
        }
        let advice = CommandHints.advice(
            forCommand: arguments, program: programName, commandNames: subcommandNames)
        guard !word.hasPrefix("-"), advice != nil || needsSubcommand else { return }
        throw InputFailure(
            "there is no command '\(word)'" + (advice ?? ": '\(programName) --help' lists them."))
    }

    /// Returns the text for a wrong command line.
    private static func explanation(of error: any Error, in arguments: [String]) -> String {
        let (own, text) = (helpPage(for: arguments.first), message(for: error))
        // The value of an unknown option causes other errors first. 'advise' has its own errors for
        // memberlist's names.
        let isMemberlist = { (word: String) in
            let name = word.prefix { $0 != "=" }
            return arguments.first == "advise"
                && (MemberlistNames.settingName(of: name) != nil
                    || MemberlistNames.isOtherMemberlistOption(name)
                    || name.contains("config"))
        }
        let isMisplaced = !needsSubcommand && arguments.contains(where: subcommandNames.contains)
        let unknown =
            isMisplaced
            ? nil
            : CommandHints.unknownOptionError(
                in: arguments.filter { !isMemberlist($0) }, among: own.entries
            ) {
                subcommandNames.map(helpPage).filter {
                    CommandHints.unknownOptionError(in: arguments, among: $0.entries) == nil
                }
            }
        let misplaced =
            own.takesScenario
            ? CommandHints.misplacedNameAdvice(in: arguments)
                ?? CommandHints.misplacedListAdvice(in: arguments)
            : nil
        // '--format csv' means the same as the unknown '--csv'.
        let csv = arguments.firstRange(of: ["--format", "csv"]).flatMap { range in
            let words = arguments.replacing(arguments[range], with: ["--csv"])
            return MistakenOption(at: range.lowerBound, in: words, among: own.entries).advice
        }
        let reason = unknown ?? misplaced ?? csv ?? text
        return "\(reason)\n  See '\(own.name) --help' for more information."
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
            StandardError.writeLine("Error: \(failure)")
            exit(withError: usageError)
        } catch {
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
    /// The command line was wrong.
    package static let usageError = ExitCode(2)
    /// The program failed because of an unexpected error.
    package static let internalError = ExitCode(70)
    /// Ctrl-C ended the program early.
    package static let interrupted = ExitCode(130)
}
