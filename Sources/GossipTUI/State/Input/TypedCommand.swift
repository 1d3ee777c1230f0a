import Engine
import Formats

/// A word with which a line of the `:` command line can begin, and the parser for the rest of it.
///
/// Completion, the help and the parser all use the table `all`, which joins three lists:
///
///     list                  example       purpose
///     `verbs`               kill n3       acts on the cluster
///     `dashboardCommands`   view nodes    controls the dashboard itself
///     `settings`            latency 200   changes the scenario
///
/// `TypedCommand.action`, in TypedCommand+Parsing.swift, turns a whole line into an `Action`.
struct TypedCommand: Sendable {
    /// The grammar of the words that follow the name.
    enum Kind {
        /// A setting with one value, which other settings may follow: `latency 200 seed 5`.
        case option
        /// A setting without a value, which other settings may follow: `durable seed 5`.
        case flag
        /// Not a setting. The rest of the line is its arguments: `kill n3`, `view nodes`.
        case command
    }

    /// The input of `parse`: a typed line, and the run that it is for.
    struct Arguments {
        /// The whole line, including the name.
        let line: String
        /// The words after the name, without quotes. A number and its unit are one word.
        let words: [String]
        let scenario: Scenario
        /// The lookup of the cluster's nodes by their names.
        let nodes: NodeResolver

        /// The words after the name, read as a list of nodes: `n1 n4` or `n1,n4`.
        var nodeReferences: [NodeReference] {
            CommandWord.split(line, punctuation: ",").dropFirst().map(\.text).filter { $0 != "," }
                .map(NodeReference.init)
        }
    }

    let name: String
    var kind = Kind.command
    /// The words that may follow; empty if there is no fixed choice.
    let choices: [String]
    /// An example of the words that may follow; nil if there is none.
    var example: String?
    /// The parser of a line that begins with `name`. It returns the action of a line that only the
    /// dashboard understands, such as `view nodes`. For a line such as `kill n3` or `latency 200`
    /// it returns nil, which leaves the line to `CommandEffect`, the parser of verbs and settings.
    let parse: @Sendable (Arguments) throws -> Action?

    static let all = verbs + dashboardCommands + settings
}
