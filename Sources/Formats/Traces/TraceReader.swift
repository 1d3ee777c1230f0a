import ArgumentParser
package import Engine
package import JSON

/// A reader that turns the lines of a trace back into events.
///
/// Each line is a JSON object. Here, n1 learns the value 0 from its client, 105,000 microseconds
/// into the run:
///
///     {"at-us":105000,"event":"learned","node":"n1","value":0,"from":null}
///
/// The lines must come in order, because they refer to earlier ones: a delivery to the message that
/// was sent, a value to its broadcast, and a change of settings to the settings so far.
package struct TraceReader {
    /// A message on its way. The network may duplicate it; `copyCount` counts the copies that have
    /// been neither delivered nor dropped.
    private struct MessageInFlight {
        let message: Message
        var copyCount = 1
    }

    /// The settings of the run, with the changes so far.
    private var scenario: Scenario
    private let nodesByName: [String: NodeID]
    private var valueCount = 0
    /// The messages in flight, by their numbers.
    private var inFlight: [Int: MessageInFlight] = [:]

    /// Creates a reader for a run of `scenario`. `names` are the names that lines may have as
    /// nodes, in the order of their IDs; they include services such as a key-value store.
    package init(nodeNames names: [String], scenario: Scenario) {
        self.scenario = scenario
        nodesByName = Dictionary(
            zip(names, names.indices.map(NodeID.init)), uniquingKeysWith: { first, _ in first })
    }

    /// Returns the event that `line` describes; nil for a line to skip, such as an unknown event.
    ///
    /// Throws a `ValidationError` if a member is missing or wrong.
    package mutating func readEvent(_ line: JSONValue) throws -> TimedEvent? {
        let members = Members(line: line, nodesByName: nodesByName, valueCount: valueCount)
        guard case .string(let name) = line.value(at: "event") else {
            throw ValidationError("'event' is missing")
        }
        guard let event = try event(named: name, members) else { return nil }
        return TimedEvent(instant: try members.instant, event: event)
    }

    /// Returns nil for a line to skip, such as one with an unknown name. An unknown reason for a
    /// drop or a failure gets a default instead.
    private mutating func event(named name: String, _ members: Members) throws -> TraceEvent? {
        switch name {
        // Messages.
        case "sent": return .sent(try sentMessage(members))
        case "delivered": return .delivered(try takeCopyInFlight(members))
        case "dropped":
            let reason = DropReason(rawValue: try members.text("reason")) ?? .lost
            return .dropped(try takeCopyInFlight(members), reason)
        case "duplicated": return try duplicatedMessage(members).map { .duplicated($0) }

        // The knowledge of nodes.
        case "learned":
            // Without a source, the node has the value from its client.
            let source = members.isNull("from") ? nil : try members.node("from")
            return .learned(try members.node("node"), try members.value(), from: source)
        case "believed": return try belief(members)

        // The operations of clients.
        case "invoked":
            let operation = try members.operation()
            if case .broadcast = operation.action { valueCount += 1 }
            return .invoked(operation)
        case "completed": return .completed(try members.operation())
        case "timed-out": return .timedOut(try members.operation())
        case "failed":
            let failure = OperationFailure(rawValue: try members.text("outcome")) ?? .unclear
            return .failed(try members.operation(), failure)

        // Settings, faults and phases.
        case "changed": return applyChange(members)
        // `.cut` has all the links that are now blocked, and `.impaired` all other link faults.
        case "partitioned": return .cut(try members.blockedLinks(nodeCount: scenario.nodeCount))
        case "healed": return .cut(.none)
        case "impaired": return .impaired(try members.faults(nodeCount: scenario.nodeCount))
        case "entered":
            return RunPhase(rawValue: try members.text("phase")).map { .entered($0) }
        default:
            // The remaining names are `killed`, `restarted`, `paused` and `resumed`.
            guard let change = NodeChange(rawValue: name) else { return nil }
            return .nodes(try members.nodes("nodes"), change)
        }
    }

    /// Reads `"node":"n0","claim":"dead","about":"n1"`: n0 now believes that n1 is dead.
    /// Returns nil for an unknown claim.
    private func belief(_ members: Members) throws -> TraceEvent? {
        let claim = try members.text("claim")
        guard let status = MemberStatus.allCases.first(where: { "\($0)" == claim }) else {
            return nil
        }
        return .believed(try members.node("node"), status, of: try members.node("about"))
    }

    /// Applies a change of settings to the scenario, and returns its event; nil if the change
    /// cannot be read.
    private mutating func applyChange(_ members: Members) -> TraceEvent? {
        guard case .object(let settings) = members.line.value(at: "settings"),
            let change = ScenarioChange(settings, in: scenario)
        else { return nil }

        change.apply(to: &scenario)
        return .changed(change)
    }

    // MARK: Messages

    private mutating func sentMessage(_ members: Members) throws -> Message {
        let number = try members.number("message")
        let content = try sentContent(members)
        let message = Message(
            number: number, source: try members.node("from"), destination: try members.node("to"),
            content: content, sentAt: try members.instant)
        inFlight[number] = MessageInFlight(message: message)
        return message
    }

    /// Reads what a message carries: `"kind":"repair","values":[0],"says":"retry"`.
    ///
    /// Every member counts towards the size of the message, from which a `ValueJourney` computes
    /// its time in the sender's queue.
    private func sentContent(_ members: Members) throws -> Message.Content {
        let kind = Message.Kind(rawValue: try members.text("kind")) ?? .dissemination
        let payload = try members.payload()
        guard members.has("says") else { return Message.Content(kind: kind, payload: payload) }

        var control = try members.controlMessage()
        control.isFromProtocolFile = scenario.protocolFile != nil
        return Message.Content(kind: kind, payload: payload, control)
    }

    /// Counts one more copy of a message, and returns the message; nil if it is not in flight.
    private mutating func duplicatedMessage(_ members: Members) throws -> Message? {
        let number = try members.number("message")
        inFlight[number]?.copyCount += 1
        return inFlight[number]?.message
    }

    /// Returns the message of which a copy was delivered or dropped, and forgets that copy.
    private mutating func takeCopyInFlight(_ members: Members) throws -> Message {
        let number = try members.number("message")
        guard var entry = inFlight[number] else {
            throw ValidationError("message \(number) was not sent before")
        }

        entry.copyCount -= 1
        inFlight[number] = entry.copyCount > 0 ? entry : nil
        return entry.message
    }
}

/// Typed access to the members of a line. A member that is missing or wrong is a `ValidationError`.
private struct Members {
    private static var microsecondsPerYear: Int64 { 365 * 24 * 3_600 * 1_000_000 }

    let line: JSONValue
    let nodesByName: [String: NodeID]
    /// The number of values that were broadcast before this line.
    let valueCount: Int

    func has(_ key: String) -> Bool { line.value(at: key) != nil }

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
            guard (0...Self.microsecondsPerYear).contains(microseconds) else {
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
        guard case .string(let name) = value, let node = nodesByName[name] else {
            throw ValidationError("\((value ?? .null).summary) is not a node of this run")
        }
        return node
    }

    func node(_ key: String) throws -> NodeID { try node(line.value(at: key)) }

    func nodes(_ key: String) throws -> NodeSet { NodeSet(try list(key).map { try node($0) }) }

    /// Reads `"values":[17]`; none if the member is missing.
    private func values(_ key: String) throws -> [ValueID] {
        has(key) ? try list(key).map(valueID) : []
    }

    /// Reads the `values` of a message, with its `wanted` values, or else its `digest`.
    func payload() throws -> Message.Payload {
        if has("digest") { return .digest(ValueSet(try values("digest"))) }

        let carried = try values("values")
        if has("wanted") { return .difference(carried, wanted: ValueSet(try values("wanted"))) }
        return carried.count == 1 && !has("says") ? .one(carried[0]) : .batch(carried)
    }

    /// Reads `"says":"graft","about":[7],"numbers":"0 12"`, and any `data` of a protocol file.
    func controlMessage() throws -> ControlMessage {
        let words = has("numbers") ? try text("numbers").split(separator: " ") : []
        let numbers = words.compactMap { Int($0) }
        guard numbers.count == words.count else {
            throw ValidationError("'numbers' must be whole numbers with spaces between them")
        }
        return ControlMessage(
            try text("says"), naming: try values("about"), numbers: numbers,
            data: has("data") ? Array(try text("data").utf8) : [])
    }

    /// Reads `"value":17`.
    func value() throws -> ValueID { try valueID(line.value(at: "value") ?? .null) }

    /// Checks the number of a value. After three broadcasts, a line that invokes the next broadcast
    /// must have the value 3, and any other line 0, 1 or 2.
    private func valueID(_ value: JSONValue) throws -> ValueID {
        let isInvocation = line.value(at: "event") == "invoked"
        let allowed = isInvocation ? valueCount..<valueCount + 1 : 0..<valueCount
        guard let number = value.integer, allowed.contains(number) else {
            throw ValidationError("value \(value.summary) was not broadcast before")
        }
        return ValueID(number)
    }

    /// Reads `"operation":0,"node":"n1","action":"broadcast","value":0`.
    ///
    /// A `call` is a request other than a broadcast or a read. Its `value` is its argument, such as
    /// the amount to add to a counter.
    func operation() throws -> ClientOperation {
        let action: ClientOperation.Action =
            switch try text("action") {
            case "broadcast": .broadcast(try value())
            case "call": .call(Int32(truncatingIfNeeded: try number("value")))
            default: .read
            }
        return ClientOperation(
            number: try number("operation"), node: try node("node"), action: action)
    }

    /// Reads `"links":[{"from":["n0"],"to":["n1","n2"]}]`: n0 cannot send to n1 or n2.
    func blockedLinks(nodeCount: Int) throws -> BlockedLinks {
        let links = try list("links").map { element in
            let pair = Members(line: element, nodesByName: nodesByName, valueCount: valueCount)
            return LinkGroup(
                from: .nodes(try pair.nodes("from")), to: .nodes(try pair.nodes("to")),
                isMutual: false)
        }
        return .union(of: links.map { BlockedLinks($0, nodeCount: nodeCount) })
    }

    /// Reads `"faults":["loss 0.3 n0>n1"]`, where 30 % of the messages from n0 to n1 are lost.
    ///
    /// Each element is a command as a user types it. An element is skipped if it is not a string,
    /// or if it ends a fault instead of beginning one.
    func faults(nodeCount: Int) throws -> [Fault] {
        try list("faults").compactMap { element in
            guard case .string(let text) = element else { return nil }
            guard case .fault(let command) = try Command(text) else {
                throw ValidationError("'\(text)' is not a fault, such as 'loss 0.3 n0>n1'")
            }
            let change = try command.resolvedChange(NodeResolver(nodeCount: nodeCount))
            guard case .begin(let fault) = change else { return nil }
            return fault
        }
    }
}
