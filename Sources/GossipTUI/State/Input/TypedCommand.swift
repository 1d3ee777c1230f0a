import Engine
import Formats

/// A word with which a line of the `:` command line can begin, and the parser for the rest of it.
///
/// Completion, the help and the parser all use the table `all`, which joins three lists:
///
///     list         example       kind                 purpose
///     `verbs`      kill n3       .command             acts on the cluster
///     `dashboardCommands`   view nodes    .command             controls the dashboard itself
///     `settings`   latency 200   .option or .flag     changes the scenario
///
/// `action(in:over:nodes:base:)` turns a whole line into an `Action`.
struct TypedCommand: Sendable {
    /// The grammar of the words that follow the name.
    enum Kind {
        /// One value follows, and then perhaps other settings: `latency 200 seed 5`.
        case option
        /// No value follows, but other settings may: `durable seed 5`.
        case flag
        /// The whole rest of the line is arguments: `kill n3`, `view nodes`.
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
    /// Returns the action of a line that begins with `name`, or nil to hand that line on to
    /// `CommandEffect`, the general parser of verbs and settings. `kill n3` and `latency 200` are
    /// handed on. `delay 200ms` is not: it refers to the message that is selected on the screen.
    let parse: @Sendable (Arguments) throws -> Action?

    static let all = verbs + dashboardCommands + settings
}
