import Engine
import Formats

/// A command of the `:` command line, with its arguments and its parser.
///
/// Completion, the help and the parser all use the table `all`, which has three parts:
///
///     verbs      kill n3       acts on the cluster; taken from `CommandSyntax`
///     commands   view nodes    exists only on the dashboard; in TypedCommand+Dashboard.swift
///     settings   latency 200   changes the scenario; taken from `Setting`
///
/// `action(in:over:nodes:base:)` turns a whole line into an `Action`.
struct TypedCommand: Sendable {
    /// The kind of a command, which decides what may follow its name on the line.
    enum Kind {
        /// A setting of a scenario with its value. Other settings may follow.
        case option
        /// A setting that is either on or off.
        case flag
        /// A verb or a command of the dashboard. The rest of the line is its arguments.
        case command
    }

    /// The arguments of a command, and the run that it is for.
    struct Arguments {
        /// The whole line, including the name of the command.
        let line: String
        /// The words after the name, without quotes. A number and its unit are one word.
        let words: [String]
        let scenario: Scenario
        /// The lookup of the cluster's nodes by their names.
        let nodes: NodeResolver

        /// The words after the name, read as a list of nodes: `n1 n4` or `n1,n4`.
        var references: [NodeReference] {
            CommandWord.split(line, signs: ",").dropFirst().map(\.text).filter { $0 != "," }
                .map(NodeReference.init)
        }
    }

    let name: String
    var kind = Kind.command
    /// The words that may follow; empty if there is no fixed choice.
    let choices: [String]
    /// An example of the words that may follow; nil if there is none.
    var example: String?
    /// Parses the arguments of a line that only the dashboard understands. Returns nil for the
    /// other lines, which are settings and most verbs; `CommandEffect` parses those.
    let parse: @Sendable (Arguments) throws -> Action?

    static let all = verbs + commands + settings
}
