import ArgumentParser
package import Engine
package import JSON

/// Reads the events of a trace back from their lines.
package struct TraceReader {
    /// The scenario with the changes so far.
    private var scenario: Scenario
    private let numbers: [String: NodeID]
    /// The number of values that clients have broadcast.
    private var valueCount = 0
    /// The messages in flight by number, with the number of copies of each.
    private var messages: [Int: (message: Message, copyCount: Int)] = [:]

    /// Creates a reader for a run of `scenario`. `names` are those of all nodes and services.
    package init(nodeNames names: [String], scenario: Scenario) {
        self.scenario = scenario
        numbers = Dictionary(
            zip(names, names.indices.map(NodeID.init)), uniquingKeysWith: { first, _ in first })
    }

    /// Returns the event that `line` describes; nil if it is of a kind that is not known here.
    ///
    /// Throws a `ValidationError` if a member is missing or wrong.
    package mutating func readEvent(_ line: JSONValue) throws -> TimedEvent? {
        let members = Members(line: line, numbers: numbers, valueCount: valueCount)
        guard case .string(let name) = line.value(at: "event") else {
            throw ValidationError("'event' is missing")
        }
        guard let event = try event(name, members) else { return nil }
        return TimedEvent(instant: try members.instant, event: event)
    }

    private mutating func event(_ name: String, _ members: Members) throws -> RunEvent? {
        switch name {
        case "sent": return .sent(try sentMessage(members))
        case "delivered": return .delivered(try arrivedMessage(members))
        case "dropped":
            let reason = DropReason(rawValue: try members.text("reason")) ?? .lost
            return .dropped(try arrivedMessage(members), reason)
        case "duplicated":
            let number = try members.number("message")
            messages[number]?.copyCount += 1
            return messages[number].map { .duplicated($0.message) }
        case "learned":
            let source = members.isNull("from") ? nil : try members.node("from")
            return .learned(
                try members.node("node"), try members.valueID, from: source)
        case "believed":
            let name = try members.text("claim")
            guard let status = MemberStatus.allCases.first(where: { "\($0)" == name }) else {
                return nil
            }
            return .believed(try members.node("node"), status, of: try members.node("about"))
        case "invoked":
            let operation = try members.operation()
            if case .broadcast = operation.action { valueCount += 1 }
            return .invoked(operation)
        case "completed": return .completed(try members.operation())
        case "timed-out": return .timedOut(try members.operation())
        case "failed":
            let failure = OperationFailure(rawValue: try members.text("outcome")) ?? .unclear
            return .failed(try members.operation(), failure)
        case "changed":
            guard case .object(let settings) = members.line.value(at: "settings"),
                let change = LiveChange(settings, in: scenario)
            else { return nil }
            change.apply(to: &scenario)
            return .changed(change)
        case "partitioned": return .cut(try members.blockedLinks(nodeCount: scenario.nodeCount))
        case "healed": return .cut(.none)
        case "impaired": return .impaired(try members.faults(nodeCount: scenario.nodeCount))
        case "entered":
            return RunPhase(rawValue: try members.text("phase")).map { .entered($0) }
        default:
            return try NodeChange(rawValue: name).map { .nodes(try members.nodes("nodes"), $0) }
        }
    }

    private mutating func sentMessage(_ members: Members) throws -> Message {
        let number = try members.number("message")
        let values = try members.values()
        let payload: Message.Payload = values.count == 1 ? .one(values[0]) : .batch(values)
        let kind = Message.Kind(rawValue: try members.text("kind")) ?? .dissemination

        var content = Message.Content(kind: kind, payload: payload)
        // The verb of a built-in protocol tells its own repairs from anti-entropy.
        if scenario.protocolFile == nil, case .string(let verb) = members.line.value(at: "says") {
            content = Message.Content(kind, carrying: values, ControlMessage(verb))
        }

        let message = Message(
            number: number, source: try members.node("from"), destination: try members.node("to"),
            content: content, sentAt: try members.instant)
        messages[number] = (message, 1)
        return message
    }

    /// Returns the message of which a copy was delivered or dropped.
    private mutating func arrivedMessage(_ members: Members) throws -> Message {
        let number = try members.number("message")
        guard let (message, copyCount) = messages[number] else {
            throw ValidationError("message \(number) was not sent before")
        }
        messages[number] = copyCount > 1 ? (message, copyCount - 1) : nil
        return message
    }
}

/// Typed access to the members of a line.
private struct Members {
    let line: JSONValue
    let numbers: [String: NodeID]
    /// The number of values broadcast before.
    let valueCount: Int

    func isNull(_ key: String) -> Bool { line.value(at: key) == .null }

    func number(_ key: String) throws -> Int {
        guard let number = line.value(at: key)?.integer else {
            throw ValidationError("'\(key)' must be a whole number")
        }
        return number
    }

    /// The time of the event, at most a year after the start.
    var instant: Instant {
        get throws {
            let microseconds = Int64(try number("at-us"))
            guard (0...31_536_000_000_000).contains(microseconds) else {
                throw ValidationError("'at-us' is not a time within a run")
            }
            return Instant(microseconds: microseconds)
        }
    }

    func text(_ key: String) throws -> String {
        guard case .string(let text) = line.value(at: key) else {
            throw ValidationError("'\(key)' must be a string")
        }
        return text
    }

    private func list(_ key: String) throws -> [JSONValue] {
        guard case .array(let elements) = line.value(at: key) else {
            throw ValidationError("'\(key)' must be a list")
        }
        return elements
    }

    private func node(_ value: JSONValue?) throws -> NodeID {
        guard case .string(let name) = value, let node = numbers[name] else {
            throw ValidationError("\((value ?? .null).summary) is not a node of this run")
        }
        return node
    }

    func node(_ key: String) throws -> NodeID { try node(line.value(at: key)) }

    func nodes(_ key: String) throws -> NodeSet { NodeSet(try list(key).map { try node($0) }) }

    func values() throws -> [ValueID] {
        guard line.value(at: "values") != nil else { return [] }
        return try list("values").map(valueID)
    }

    var valueID: ValueID { get throws { try valueID(line.value(at: "value") ?? .null) } }

    private func valueID(_ value: JSONValue) throws -> ValueID {
        // The value that is broadcast now is the next one.
        let isNew = line.value(at: "event") == "invoked"
        let known = isNew ? valueCount..<valueCount + 1 : 0..<valueCount
        guard let number = value.integer, known.contains(number) else {
            throw ValidationError("value \(value.summary) was not broadcast before")
        }
        return ValueID(number)
    }

    func operation() throws -> ClientOperation {
        let action: ClientOperation.Action =
            switch try text("action") {
            case "broadcast": .broadcast(try valueID)
            case "call": .call(Int32(truncatingIfNeeded: try number("value")))
            default: .read
            }
        return ClientOperation(
            number: try number("operation"), node: try node("node"), action: action)
    }

    func blockedLinks(nodeCount: Int) throws -> BlockedLinks {
        let links = try list("links").map { line in
            let pair = Members(line: line, numbers: numbers, valueCount: valueCount)
            return LinkGroup(
                from: .nodes(try pair.nodes("from")), to: .nodes(try pair.nodes("to")),
                isMutual: false)
        }
        return .union(of: links.map { BlockedLinks($0, nodeCount: nodeCount) })
    }

    func faults(nodeCount: Int) throws -> [Fault] {
        try list("faults").compactMap { element in
            guard case .string(let text) = element else { return nil }
            guard case .fault(let command) = try Command(text) else {
                throw ValidationError("'\(text)' is not a fault, such as 'loss 0.3 n0>n1'")
            }
            let change = try command.resolvedChange(NodeResolver(nodeCount: nodeCount))
            return if case .begin(let fault) = change { fault } else { nil }
        }
    }
}
