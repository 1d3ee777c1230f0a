import ArgumentParser
package import Engine

/// A verb of the command grammar, with its arguments and their parser.
///
/// The parser, its errors, the help and completion all use the table `all`. A line that begins with
/// no verb changes settings, whose table is `Setting.all`.
package struct CommandSyntax: Sendable {
    package let name: String
    /// The arguments of a fault or its end in the help, such as `SHARE LINKS`; nil for a verb that
    /// `--fault` does not take.
    let faultArguments: String?
    /// Examples of the arguments, separated by a comma and a space. Errors show the first.
    package let examples: String
    /// The words that may follow; empty if there is no fixed choice.
    package let choices: [String]
    private let read: @Sendable (inout CommandReader) throws -> Command

    package static let all: [CommandSyntax] = [
        CommandSyntax("cut", fault: "LINKS", "n3|n7, n0-n4|n5-n24, n1>n2") {
            .fault(.cut(try $0.readLinks()))
        },
        CommandSyntax("partition", fault: "NODES|KIND", "n3,n4", choices: partitionKinds) {
            for kind in PartitionKind.allCases where $0.skip(kind.rawValue) {
                return .fault(.partition(kind))
            }
            guard !$0.isAtEnd else { throw ValidationError("expected \(partitionArguments)") }
            return .fault(.partitionNodes(try $0.readNodes()))
        },
        CommandSyntax("loss", fault: "SHARE LINKS", "0.3 n0>n1") {
            let (share, links) = try $0.readValueAndLinks(.share)
            return .fault(.loss(links, share: share))
        },
        CommandSyntax("duplicate", fault: "SHARE LINKS", "0.3 n0>n1, message 17, or next n1>n4") {
            if $0.isAtMessageReference {
                return .message(.duplicate, try $0.readMessageReference())
            }
            let (share, links) = try $0.readValueAndLinks(.share)
            return .fault(.duplicate(links, share: share))
        },
        CommandSyntax("clog", fault: "DURATION LINKS", "500ms n0|*") {
            let (delay, links) = try $0.readValueAndLinks(.duration(in: .milliseconds))
            return .fault(.clog(links, by: delay))
        },
        CommandSyntax("kill", fault: "NODES", "n3, n0-n4, 20%, one, minority") {
            .fault(.kill(try $0.readNodes()))
        },
        CommandSyntax("pause", fault: "NODES", "n3") { .fault(.pause(try $0.readNodes())) },
        CommandSyntax("heal", fault: "[LINKS]", "n3|n7") {
            do {
                return .fault(.heal($0.isAtEnd ? nil : try $0.readLinks()))
            } catch {
                throw ValidationError(
                    "expected the links of a fault, or nothing: write 'heal' without nodes to end "
                        + "a partition, 'restart' to end a kill, or 'resume' to end a pause")
            }
        },
        CommandSyntax("restart", fault: "[NODES]", "n3") {
            .fault(.restart($0.isAtEnd ? nil : try $0.readNodes()))
        },
        CommandSyntax("resume", fault: "[NODES]", "n3") {
            .fault(.resume($0.isAtEnd ? nil : try $0.readNodes()))
        },
        CommandSyntax("drop", "message 17, next n1>n4") {
            .message(.drop, try $0.readMessageReference())
        },
        CommandSyntax("delay", "message 17 500ms, next n1>n4 1s") {
            let message = try $0.readMessageReference()
            let delay =
                try $0.isAtEnd
                ? MessageCommand.defaultDelay : MessageCommand.parseDelay($0.readRemainingText())
            return .message(.delay(delay), message)
        },
        CommandSyntax("broadcast", "n3") { .broadcast(try $0.readNode()) },
        CommandSyntax("link", "n0 n24, or n0>n24 for one direction") {
            link(isPresent: true, &$0)
        },
        CommandSyntax("unlink", "n0 n1, or n0>n1 for one direction") {
            link(isPresent: false, &$0)
        },
        CommandSyntax("add-node", "n3 n4, the nodes to link it to") {
            .addNode(linkedTo: $0.readRemainingNodes(separatedBy: ","))
        },
        CommandSyntax("remove-node", "n7") {
            let nodes = $0.readRemainingNodes(separatedBy: ",")
            guard nodes.count == 1 else { throw ValidationError("'remove-node' needs one node") }
            return .removeNode(nodes[0])
        },
    ]

    private static let partitionKinds = PartitionKind.allCases.map(\.rawValue)
    /// The arguments of `partition`, for errors.
    static let partitionArguments = "nodes or a kind (\(partitionKinds.joined(separator: ", ")))"

    private static func link(isPresent: Bool, _ reader: inout CommandReader) -> Command {
        let isOneWay = reader.contains(">")
        return .link(
            reader.readRemainingNodes(separatedBy: ",", "|", ">"), isPresent: isPresent,
            isOneWay: isOneWay)
    }

    private init(
        _ name: String, fault faultArguments: String? = nil, _ examples: String,
        choices: [String] = [], read: @escaping @Sendable (inout CommandReader) throws -> Command
    ) {
        self.name = name
        self.faultArguments = faultArguments
        self.examples = examples
        self.choices = choices
        self.read = read
    }

    /// Returns the verb called `name`; nil if there is none.
    package static func named(_ name: String) -> CommandSyntax? { all.first { $0.name == name } }

    /// A whole command with this verb, such as `cut n3|n7`.
    package var example: String {
        // With any other links than those of the user's fault, 'heal' would end nothing.
        name == "heal" ? name : "\(name) \(examples.split(separator: ", ")[0])"
    }

    /// Returns the end of an error that shows `example`.
    package static func errorSuffix(showing example: String) -> String {
        "; an example is \(example)"
    }

    /// Parses the words after the verb.
    ///
    /// Throws a `ValidationError` that says what is expected, and ends with `example` unless that
    /// is only the verb.
    func parseCommand(from arguments: CommandReader, example: String) throws -> Command {
        var reader = arguments
        do {
            let command = try read(&reader)
            try reader.expectEnd()
            return command
        } catch {
            let ending = example == name ? "" : Self.errorSuffix(showing: example)
            throw ValidationError("\(error)\(ending)")
        }
    }
}

extension MessageCommand {
    /// The delay of a command that names none.
    package static let defaultDelay = TimeSpan.milliseconds(500)

    /// Returns the delay that `text` describes, or throws a `ValidationError`.
    package static func parseDelay(_ text: String) throws -> TimeSpan {
        guard text.last?.isLetter == true, let span = OptionText.timeSpan(text[...]), span > .zero,
            span <= .seconds(3_600)
        else {
            throw ValidationError(
                "'\(text)' is not a delay: give a time of up to an hour with its unit, such as 500ms"
            )
        }
        return span
    }
}
