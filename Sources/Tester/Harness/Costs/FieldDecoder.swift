import Checkers
import Engine
import Maelstrom

/// Corrects the events of a logged run, once it is known where its messages carry their values.
///
/// A *field* is a message's type and the path to its values: in `{"type":"gossip","seen":3}`, the
/// field `gossip.seen` holds 3.
///
/// If the run did not know that field, its log lists no values for the message, and the receiver
/// seems to learn 3 only when a client reads it. After decoding, it learns 3 when the message
/// arrives.
struct FieldDecoder: Sendable {
    /// A message with its decoded values. The network may have duplicated it.
    private struct InFlight: Sendable {
        let message: Message
        var copyCount = 1
    }

    private let fields: Set<String>
    private let finder: NumberFinder
    /// The values that each node holds. Services such as `lin-kv` have IDs beyond the end.
    private var holdings: [ValueSet]
    /// The number of values that clients have broadcast. Higher numbers are not values.
    private var valueCount = 0
    private var inFlight: [Int: InFlight] = [:]

    init(_ fields: [String], nodeNames names: [String]) {
        self.fields = Set(fields)
        finder = NumberFinder(nodeNames: Set(names))
        holdings = Array(repeating: ValueSet(), count: names.count)
    }

    /// Returns the notifications that take the place of `logged`. Only events change.
    mutating func decode(_ logged: ProcessRun.Notification) -> [ProcessRun.Notification] {
        guard case .event(let entry, let text, let clientMessage) = logged else { return [logged] }

        return decode(entry.event, text: text ?? []).map { event in
            .event(TimedEvent(instant: entry.instant, event: event), text: text, clientMessage)
        }
    }

    /// Returns the event with the decoded values, and a `learned` event for each value that is new
    /// to a node. `text` is the JSON body of the event's message.
    private mutating func decode(_ event: TraceEvent, text: [UInt8]) -> [TraceEvent] {
        switch event {
        case .sent(let logged):
            let message = logged.carrying(values(in: text))
            inFlight[message.number] = InFlight(message: message)
            // A node holds the values that it sends.
            let learned = learn(message.content.values, at: message.source, from: nil)
            return learned + [.sent(message)]

        case .delivered(let logged):
            let message = takeCopy(of: logged)
            let values = message.content.values
            let learned = learn(values, at: message.destination, from: message.source)
            return [.delivered(message)] + learned

        case .dropped(let logged, let reason):
            return [.dropped(takeCopy(of: logged), reason)]

        case .duplicated(let logged):
            inFlight[logged.number]?.copyCount += 1
            return [.duplicated(inFlight[logged.number]?.message ?? logged)]

        case .learned(let node, let value, let source):
            // The event is dropped if a decoded message has brought the value earlier.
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

    /// Returns the values in the `fields` of a body such as `{"type":"gossip","seen":3}`.
    private func values(in text: [UInt8]) -> [ValueID] {
        let body = (try? JSONValue(parsing: text[...]))?.object ?? [:]

        var values: [ValueID] = []
        for place in finder.places(in: body) where fields.contains(place.field) {
            // A number is nil if it is not whole.
            for case .some(let number) in place.numbers where (0..<valueCount).contains(number) {
                values.append(ValueID(number))
            }
        }
        return values
    }

    /// Removes one copy of a message from those in flight, and returns it with its decoded values.
    private mutating func takeCopy(of logged: Message) -> Message {
        guard var entry = inFlight[logged.number] else { return logged }

        entry.copyCount -= 1
        inFlight[logged.number] = entry.copyCount > 0 ? entry : nil
        return entry.message
    }

    /// Gives `values` to `node`, and returns an event for each value that is new to it. `source`
    /// is nil if no message has brought the values.
    private mutating func learn(
        _ values: [ValueID], at node: NodeID, from source: NodeID?
    ) -> [TraceEvent] {
        let isService = node.index >= holdings.count
        if isService { return [] }

        var events: [TraceEvent] = []
        for value in values {
            let isNew = holdings[node.index].insert(value)
            if isNew { events.append(.learned(node, value, from: source)) }
        }
        return events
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
