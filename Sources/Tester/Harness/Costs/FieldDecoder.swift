import Checkers
import Engine
import Maelstrom

/// Rewrites the events of a run as they would be if it had known the fields of the values.
///
/// For example, a log lists no values for `{"seen": 3}`, so its receiver seems to learn 3 only when
/// a client reads it. With the field `gossip.seen`, it learns 3 when that message arrives.
struct FieldDecoder: Sendable {
    private let fields: Set<String>
    private let finder: NumberFinder
    /// The values that each node holds. Services hold none.
    private var holdings: [ValueSet]
    private var valueCount = 0
    /// The messages in flight, with their values, by their numbers.
    private var inFlight: [Int: (message: Message, copyCount: Int)] = [:]

    init(_ fields: [String], nodeNames names: [String]) {
        self.fields = Set(fields)
        finder = NumberFinder(nodeNames: Set(names))
        holdings = Array(repeating: ValueSet(), count: names.count)
    }

    /// Returns the notifications that take the place of `news`.
    mutating func decode(_ news: ProcessRun.Notification) -> [ProcessRun.Notification] {
        guard case .event(let entry, let text, let message) = news else { return [news] }
        return decode(entry.event, text: text ?? []).map {
            .event(TimedEvent(instant: entry.instant, event: $0), text: text, message)
        }
    }

    private mutating func decode(_ event: RunEvent, text: [UInt8]) -> [RunEvent] {
        switch event {
        case .sent(let logged):
            let message = logged.carrying(values(in: text))
            inFlight[message.number] = (message, 1)
            return learn(message.content.values, at: message.source, from: nil) + [.sent(message)]

        case .delivered(let logged):
            let message = takeCopy(of: logged)
            return [.delivered(message)]
                + learn(message.content.values, at: message.destination, from: message.source)

        case .dropped(let logged, let reason):
            return [.dropped(takeCopy(of: logged), reason)]

        case .duplicated(let logged):
            inFlight[logged.number]?.copyCount += 1
            return [.duplicated(inFlight[logged.number]?.message ?? logged)]

        case .learned(let node, let value, let source):
            return learn([value], at: node, from: source)

        case .nodes(let nodes, .killed):
            for node in nodes where node.index < holdings.count {
                holdings[node.index] = ValueSet()
            }
            return [event]

        case .invoked(let operation):
            if case .broadcast = operation.action { valueCount += 1 }
            return [event]

        default: return [event]
        }
    }

    private func values(in text: [UInt8]) -> [ValueID] {
        let body = (try? JSONValue(parsing: text[...]))?.object ?? [:]
        let numbers = finder.places(in: body).filter { fields.contains($0.field) }.flatMap(
            \.numbers)
        return numbers.compactMap(\.self).filter((0..<valueCount).contains).map { ValueID($0) }
    }

    private mutating func takeCopy(of logged: Message) -> Message {
        guard let (message, copyCount) = inFlight[logged.number] else { return logged }
        inFlight[logged.number] = copyCount > 1 ? (message, copyCount - 1) : nil
        return message
    }

    /// Returns an event for each of `values` that is new to `node`.
    private mutating func learn(_ values: [ValueID], at node: NodeID, from source: NodeID?)
        -> [RunEvent]
    {
        guard node.index < holdings.count else { return [] }
        return values.filter { holdings[node.index].insert($0) }
            .map { .learned(node, $0, from: source) }
    }
}

extension Message {
    fileprivate func carrying(_ values: [ValueID]) -> Message {
        let payload: Payload = values.count == 1 ? .one(values[0]) : .batch(values)
        return Message(
            number: number, source: source, destination: destination,
            content: Content(kind: content.kind, payload: payload), sentAt: sentAt)
    }
}
