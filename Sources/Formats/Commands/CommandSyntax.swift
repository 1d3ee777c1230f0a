import ArgumentParser
package import Engine

/// A verb of the command grammar, with its arguments and their parser. For example, the verb `loss`
/// takes `SHARE LINKS`, as in `loss 0.3 n0>n1`.
///
/// The parser, its errors, the help and completion all use the table `all`. A line that begins with
/// no verb changes settings, whose table is `Setting.all`.
package struct CommandSyntax: Sendable {
    package let name: String
    /// The arguments as the help of `--fault` shows them, such as `SHARE LINKS`; nil for a verb
    /// that neither begins nor ends a fault.
    let faultArguments: String?
    /// Examples of the arguments, separated by a comma and a space. Errors show the first.
    package let examples: String
    /// The words that may follow; empty if there is no fixed choice.
    package let choices: [String]
    private let read: @Sendable (inout CommandReader) throws -> Command

    private init(
        _ name: String, fault faultArguments: String? = nil, examples: String,
        choices: [String] = [], read: @escaping @Sendable (inout CommandReader) throws -> Command
    ) {
        self.name = name
        self.faultArguments = faultArguments
        self.examples = examples
        self.choices = choices
        self.read = read
    }

    package static func named(_ name: String) -> CommandSyntax? { all.first { $0.name == name } }

    /// A whole command with this verb, such as `cut n3|n7`.
    package var example: String {
        // `heal n3|n7` works only while these links have a fault, so show a bare `heal`.
        if name == "heal" { return name }

        let firstArguments = examples.split(separator: ", ")[0]
        return "\(name) \(firstArguments)"
    }

    /// Returns the end of an error that shows `example`: `; an example is cut n3|n7`.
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
            let isBareVerb = example == name
            let ending = isBareVerb ? "" : Self.errorSuffix(showing: example)
            throw ValidationError("\(error)\(ending)")
        }
    }
}

// MARK: - The grammar

extension CommandSyntax {
    package static let all: [CommandSyntax] = [
        // Beginning a fault.
        CommandSyntax("cut", fault: "LINKS", examples: "n3|n7, n0-n4|n5-n24, n1>n2") { reader in
            .fault(.cut(try reader.readLinks()))
        },
        CommandSyntax(
            "partition", fault: "NODES|KIND", examples: "n3,n4", choices: partitionKinds,
            read: readPartition),
        CommandSyntax("loss", fault: "SHARE LINKS", examples: "0.3 n0>n1") { reader in
            let (share, links) = try reader.readValueAndLinks(.share)
            return .fault(.loss(links, share: share))
        },
        CommandSyntax(
            "duplicate", fault: "SHARE LINKS", examples: "0.3 n0>n1, message 17, or next n1>n4",
            read: readDuplicate),
        CommandSyntax("clog", fault: "DURATION LINKS", examples: "500ms n0|*") { reader in
            let (delay, links) = try reader.readValueAndLinks(.duration(in: .milliseconds))
            return .fault(.clog(links, by: delay))
        },
        CommandSyntax("kill", fault: "NODES", examples: "n3, n0-n4, 20%, one, minority") { reader in
            .fault(.kill(try reader.readNodes()))
        },
        CommandSyntax("pause", fault: "NODES", examples: "n3") { reader in
            .fault(.pause(try reader.readNodes()))
        },

        // Ending faults.
        CommandSyntax("heal", fault: "[LINKS]", examples: "n3|n7", read: readHeal),
        CommandSyntax("restart", fault: "[NODES]", examples: "n3") { reader in
            .fault(.restart(reader.isAtEnd ? nil : try reader.readNodes()))
        },
        CommandSyntax("resume", fault: "[NODES]", examples: "n3") { reader in
            .fault(.resume(reader.isAtEnd ? nil : try reader.readNodes()))
        },

        // Single messages and values.
        CommandSyntax("drop", examples: "message 17, next n1>n4") { reader in
            .message(.drop, try reader.readMessageReference())
        },
        CommandSyntax("delay", examples: "message 17 500ms, next n1>n4 1s", read: readDelay),
        CommandSyntax("broadcast", examples: "n3") { reader in .broadcast(try reader.readNode()) },

        // Editing the topology.
        CommandSyntax("link", examples: "n0 n24, or n0>n24 for one direction") { reader in
            readLink(&reader, isPresent: true)
        },
        CommandSyntax("unlink", examples: "n0 n1, or n0>n1 for one direction") { reader in
            readLink(&reader, isPresent: false)
        },
        CommandSyntax("add-node", examples: "n3 n4, the nodes to link it to") { reader in
            .addNode(linkedTo: reader.readRemainingNodes(separatedBy: ","))
        },
        CommandSyntax("remove-node", examples: "n7") { reader in
            let nodes = reader.readRemainingNodes(separatedBy: ",")
            guard nodes.count == 1 else { throw ValidationError("'remove-node' needs one node") }
            return .removeNode(nodes[0])
        },
    ]

    private static let partitionKinds = PartitionKind.allCases.map(\.rawValue)
    /// The arguments of `partition`, for errors.
    static let partitionArguments = "nodes or a kind (\(partitionKinds.joined(separator: ", ")))"

    /// Reads the arguments of `partition majority` or `partition n3,n4`.
    private static func readPartition(_ reader: inout CommandReader) throws -> Command {
        guard !reader.isAtEnd else { throw ValidationError("expected \(partitionArguments)") }
        for kind in PartitionKind.allCases {
            if reader.skip(kind.rawValue) { return .fault(.partition(kind)) }
        }
        return .fault(.partitionNodes(try reader.readNodes()))
    }

    /// Reads the arguments of `duplicate message 17`, or of the fault `duplicate 0.3 n0>n1`.
    private static func readDuplicate(_ reader: inout CommandReader) throws -> Command {
        if reader.isAtMessageReference {
            return .message(.duplicate, try reader.readMessageReference())
        }
        let (share, links) = try reader.readValueAndLinks(.share)
        return .fault(.duplicate(links, share: share))
    }

    /// Reads the arguments of `heal n3|n7`, or none.
    private static func readHeal(_ reader: inout CommandReader) throws -> Command {
        if reader.isAtEnd { return .fault(.heal(nil)) }
        guard let links = try? reader.readLinks() else {
            throw ValidationError(
                "expected the links of a fault, or nothing: write 'heal' without nodes to end "
                    + "a partition, 'restart' to end a kill, or 'resume' to end a pause")
        }
        return .fault(.heal(links))
    }

    /// Reads the arguments of `delay message 17 500ms`. The time may be left out.
    private static func readDelay(_ reader: inout CommandReader) throws -> Command {
        let message = try reader.readMessageReference()
        if reader.isAtEnd { return .message(.delay(MessageCommand.defaultDelay), message) }

        let delay = try MessageCommand.parseDelay(reader.readRemainingText())
        return .message(.delay(delay), message)
    }

    /// Reads the arguments of `link n0 n24` or `unlink n0>n1`. `isPresent` is true for `link`.
    private static func readLink(_ reader: inout CommandReader, isPresent: Bool) -> Command {
        let isOneWay = reader.contains(">")
        let ends = reader.readRemainingNodes(separatedBy: ",", "|", ">")
        return .link(ends, isPresent: isPresent, isOneWay: isOneWay)
    }
}

extension MessageCommand {
    /// The delay of a command that names none.
    package static let defaultDelay = TimeSpan.milliseconds(500)

    private static var maxDelay: TimeSpan { .seconds(3_600) }

    /// Parses a delay with its unit, such as `500ms`, or throws a `ValidationError`.
    package static func parseDelay(_ text: String) throws -> TimeSpan {
        let hasUnit = text.last?.isLetter ?? false
        guard hasUnit, let delay = OptionText.timeSpan(text[...]), delay > .zero, delay <= maxDelay
        else {
            throw ValidationError(
                "'\(text)' is not a delay: give a time of up to an hour with its unit, such as 500ms"
            )
        }
        return delay
    }
}
