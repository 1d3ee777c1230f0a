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
        exit(
            after: {
                try checkCommand(arguments ?? Array(CommandLine.arguments.dropFirst()))
                var command = try parseAsRoot(arguments)
                try command.run()
            }, usageError: usageError)
    }

    /// Throws a `ValidationError` if the first word looks like a misspelled command. The argument
    /// parser makes suggestions only for options.
    static func checkCommand(_ arguments: [String]) throws {
        let names = configuration.subcommands.compactMap { $0.configuration.commandName } + ["help"]
        guard names.count > 1, let word = arguments.first, !names.contains(word),
            !word.hasPrefix("-"), word.nearest(among: names) != nil
        else { return }
        throw ValidationError("there is no command '\(word)'\(word.suggestion(among: names))")
    }

    /// The help of the command that the first word names, or of the whole program.
    private static func help(for arguments: [String]) -> String {
        let command = configuration.subcommands.first {
            $0.configuration.commandName == arguments.first
        }
        return command.map { helpMessage(for: $0, includeHidden: true) }
            ?? helpMessage(includeHidden: true)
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
            let arguments = Array(CommandLine.arguments.dropFirst())
            StandardError.writeLine(
                OptionSynonyms.improve(fullMessage(for: error), help: help(for: arguments)))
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
