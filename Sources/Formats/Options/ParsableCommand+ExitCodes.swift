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
