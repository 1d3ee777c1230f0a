import Files
import Formats
import Maelstrom

/// Keeps a log from starting a program that the user has never given to the tester.
///
/// A `TestRun` needs a plan that `isProgramTrusted`. A plan from the command line is trusted. A
/// plan from a log becomes so only through `trustProgram`.
///
/// A program is known only together with its arguments and its build command, since `python3` with
/// another script is another program. The nodes' folder and environment never come from a log.
extension TestPlan {
    /// The refusal to start the program of a log.
    package struct UnknownProgram: Error, CustomStringConvertible {
        package let program: String
        package let arguments: [String]
        let buildCommand: String?

        package var description: String {
            let command = ([program] + arguments).shellCommand
            let build = buildCommand.map { ", built with \($0.shellQuoted)" } ?? ""
            return "the log names a program that you have not tested before: \(command)\(build)"
        }
    }

    /// The build command that the log of this plan has; nil for none.
    private var loggedBuildCommand: String? { typedArguments?.value(of: "--build") }

    private var programEntry: JSONObject {
        let words: [JSONValue] = command.map { .string($0) }
        let build: JSONValue = loggedBuildCommand.map { .string($0) } ?? .null
        return ["command": .array(words), "build": build]
    }

    private var typedArgumentsEntry: JSONObject? {
        guard let typedArguments else { return nil }
        let words: [JSONValue] = typedArguments.words.map { .string($0) }
        return ["arguments": .array(words)]
    }

    /// Notes that the user has started this test, so that its log can start the program again.
    func addToCommandHistory() {
        CommandHistory.add(programEntry)
        if let typedArgumentsEntry { CommandHistory.add(typedArgumentsEntry) }
    }

    /// Prepares a plan from a log for new runs: of the program and arguments that the user has just
    /// typed or, if `typedCommand` is empty, of the log's own.
    ///
    /// Throws an `UnknownProgram` if the user has never tested the log's program, and an
    /// `InputFailure` if the log's nodes cannot be run.
    mutating func trustProgram(replacingItWith typedCommand: [String]) throws {
        // Files are named after the nodes, and must stay in their folders.
        if let name = nodeNames.first(where: { $0.unicodeScalars.contains("/") }) {
            throw InputFailure("the log calls a node '\(name)', but a name has no slash.")
        }

        if let typedProgram = typedCommand.first {
            program = typedProgram
            arguments = Array(typedCommand.dropFirst())
            typedArguments = nil
        } else if !CommandHistory.contains(programEntry) {
            throw UnknownProgram(
                program: program, arguments: arguments, buildCommand: loggedBuildCommand)
        }

        // Suggested commands are made from the typed arguments. Those of a stranger's log could
        // name another program than the one that has run.
        if let typedArgumentsEntry, !CommandHistory.contains(typedArgumentsEntry) {
            typedArguments = nil
        }
        isProgramTrusted = true
    }
}
