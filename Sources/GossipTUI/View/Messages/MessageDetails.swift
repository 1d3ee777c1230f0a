import Charts
import Drawing
import Engine
import JSON
import Text

/// The text about the selected message: its times, its fate, its new values and its JSON. It is
/// shown below the sequence diagram, or in a box beside the map.
///
/// ```
/// message 17  n1 → n4  sent at 0.100 s, arrived after 100 ms
/// new to n4: {3}; it had {1 2}; waited 50 ms for its batch
/// {"src":"n1","dest":"n4","body":{"type":"gossip","messages":[1,2,3]}}
/// ```
///
/// The message travels between two nodes, or is a client's request or the reply to it.
struct MessageDetails {
    let record: MessageRecord
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// The time for which the sender had the message's oldest value before it sent the message,
    /// usually for a batch; nil if that is unknown, or if the message does not disseminate values.
    var batchWait: TimeSpan?
    var hasRealNodes = false

    /// Returns at most `rows` lines: the heading, the facts in prose, and the JSON in the rest.
    func lines(columns: Int, rows: Int) -> [StyledText] {
        guard columns > 0, rows > 0 else { return [] }

        let heading = StyledText("\(name)  \(route)  ", .title)
        var firstLine = heading + .label(timesAndFate)
        var clauses = facts(setColumns: columns / 3)
        if firstLine.columns > columns {
            // The times do not fit beside the heading, so they are wrapped with the facts.
            firstLine = heading
            clauses = [timesAndFate] + clauses
        }
        let factLines = clauses.joined(separator: "; ").wrapped(to: columns, style: .label)

        // The prose leaves at least one row to the JSON, unless there is only one row in all.
        let prose = ([firstLine] + factLines).abridged(toRows: max(1, rows - 1))
        let json = jsonLines(columns: columns, rows: rows - prose.count)
        return prose + json.map { StyledText($0, .plain) }
    }

    // MARK: The heading

    private var name: String {
        switch record.kind {
        case .message(let number): "message \(number)"
        case .request: "request"
        case .reply: "reply"
        }
    }

    private var route: String {
        [record.sender, record.receiver].map { $0.name(in: snapshot.names) }
            .joined(separator: " \(glyphs.arrow) ")
    }

    private var isBetweenNodes: Bool { record.number != nil }

    private var receiverName: String { record.receiver.name(in: snapshot.names) }

    /// The forecast for a message in flight: its arrival time, and whether a fault will stop it.
    /// Nil if the snapshot does not list the message.
    private var forecast: InFlightMessage? {
        snapshot.messages.first { $0.number == record.number }
    }

    /// The time at which the journey has ended; the present while it lasts.
    private var endOrNow: Instant { record.endedAt ?? snapshot.now }

    private var timesAndFate: String {
        let sent = "sent at \(record.sentAt.timestamp) s"
        let took = Self.inMilliseconds(endOrNow - record.sentAt)
        switch record.fate {
        // This record stands for a reply that never came, and is dated at the time-out.
        case .timedOut: return "the client timed out at \(record.sentAt.timestamp) s"
        case .delivered: return isBetweenNodes ? "\(sent), arrived after \(took)" : sent
        case .dropped(.cut): return "\(sent), lost: the link is cut"
        case .dropped(.down): return "\(sent), lost: \(receiverName) was down"
        case .dropped(.lost) where record.isDroppedByCommand: return "\(sent), dropped by you"
        case .dropped(.lost): return "\(sent), lost by the network"
        case .inFlight: return "\(sent), \(outlook)"
        }
    }

    /// The words for what will become of a message in flight, if the present faults last.
    private var outlook: String {
        guard let forecast else { return "in flight" }
        return switch forecast.fate {
        case .cut: "in flight to a cut"
        // A forecast, unlike a record, calls a message `.lost` only if its receiver is down.
        case .lost: "in flight, but \(receiverName) is down"
        case .waits where forecast.arrivesAt <= snapshot.now:
            "arrived, but \(receiverName) is paused"
        case .waits, .arrives:
            "due in \(Self.inMilliseconds(max(.zero, forecast.arrivesAt - snapshot.now)))"
        }
    }

    private static func inMilliseconds(_ span: TimeSpan) -> String {
        "\(span.wholeMilliseconds) ms"
    }

    // MARK: The facts

    /// The name of the sending node. It is meaningful only if `isBetweenNodes`.
    private var senderName: String { snapshot.names[record.source] }

    /// Returns the clauses that follow the heading, which say what the message carried, and what
    /// held it up. A set of values in them is shortened to `setColumns`.
    private func facts(setColumns: Int) -> [String] {
        var facts: [String] = []
        if let controlDetails = record.content.controlMessage?.words?.details {
            facts.append(controlDetails)
        }

        // In a protocol that computes a result, such as an average, broadcast values only ride
        // along. They are not why the message was sent, so they are mentioned only if one was new.
        let rule = snapshot.scenario.broadcastProtocol.rule
        let isForComputation = record.content.purpose(under: rule) == .computation
        if record.wasUseful || !isForComputation { facts += valueFacts(setColumns: setColumns) }

        if let batchWaitFact { facts.append(batchWaitFact) }
        facts += transmissionFacts
        if let since = record.waitingSince {
            let span = Self.inMilliseconds(endOrNow - since)
            facts.append("waited \(span) while \(receiverName) was paused")
        }
        return facts + alterationFacts
    }

    private var alterationFacts: [String] {
        var facts: [String] = []
        if record.commandedDelay > .zero {
            facts.append("delayed by \(Self.inMilliseconds(record.commandedDelay))")
        }
        if record.duplicateCount > 0 {
            let isCopyInFlight = record.fate == .delivered && record.copiesInFlight > 0
            facts.append(
                "duplicated \(Int(record.duplicateCount).times)"
                    + (isCopyInFlight ? ", a copy is in flight" : ""))
        }
        return facts
    }

    /// Returns the values of the message and their use to the receiver; empty for a client's
    /// message, and for a message without values.
    private func valueFacts(setColumns: Int) -> [String] {
        guard isBetweenNodes, record.content.valueCount > 0 else { return [] }
        return record.fate == .delivered
            ? factsOfDeliveredValues(setColumns: setColumns)
            : factsOfUndeliveredValues(setColumns: setColumns)
    }

    private func factsOfUndeliveredValues(setColumns: Int) -> [String] {
        let values = record.content.values
        let count = values.count > 1 ? "\(values.count.grouped) values, " : ""
        let carried = "carries \(count)\(values.setNotation(within: setColumns))"
        guard record.fate == .inFlight, let forecast else { return [carried] }

        let use =
            if forecast.role == .redundant {
                values.count == 1 ? "has it" : "has them all"
            } else {
                values.count == 1 ? "lacks it" : "lacks some"
            }
        return [carried, "\(receiverName) \(use)"]
    }

    private func factsOfDeliveredValues(setColumns: Int) -> [String] {
        let new = record.newValues
        let newSet = Set(new)
        let known = record.content.values.filter { !newSet.contains($0) }
        if record.outcome == .redundant {
            return ["redundant: \(receiverName) had \(known.setNotation(within: setColumns))"]
        }
        return ["new to \(receiverName): \(new.setNotation(within: setColumns))"]
            + (known.isEmpty ? [] : ["it had \(known.setNotation(within: setColumns))"])
    }

    /// The clause about `batchWait`; nil if there is none, or if it is less than a millisecond.
    private var batchWaitFact: String? {
        guard let batchWait, batchWait >= .milliseconds(1) else { return nil }
        let broadcastProtocol = snapshot.scenario.broadcastProtocol
        let hasSeveralValues = record.content.valueCount > 1

        // A message that may repeat or acknowledge a value need not have waited at all, so its
        // clause only says when the sender got the value.
        let gossipsInRounds = broadcastProtocol.rule.roundInterval != nil
        let mayRepeatValues = hasRealNodes || gossipsInRounds || snapshot.runsProtocolFile
        if mayRepeatValues {
            let value = hasSeveralValues ? "the first value" : "the value"
            return "\(senderName) got \(value) \(Self.inMilliseconds(batchWait)) before sending"
        }

        let subject = hasSeveralValues ? "its first value waited" : "waited"
        let place = snapshot.sendsBatches ? "for its batch" : "at \(senderName)"
        return "\(subject) \(Self.inMilliseconds(batchWait)) \(place)"
    }

    /// The parts of the message's journey under a bandwidth limit: `queue`, the wait in the
    /// sender's uplink; `upload`, the time to send the bytes; and `flight`, the rest. Empty if the
    /// first two together took less than half a millisecond.
    private var transmissionFacts: [String] {
        let queue = record.transmission.queue
        let upload = record.transmission.upload
        guard queue + upload >= .microseconds(500) else { return [] }

        var parts = [
            "queue \(Self.inMilliseconds(queue))", "upload \(Self.inMilliseconds(upload))",
        ]
        // The flight ends at the receiver, even if the message then waits there during a pause.
        if record.fate == .delivered, let end = record.waitingSince ?? record.endedAt {
            parts.append(
                "flight \(Self.inMilliseconds(max(.zero, end - record.sentAt - queue - upload)))")
        }
        let times = parts.joined(separator: ", ")

        let isQueued = record.fate == .inFlight && snapshot.now < record.sentAt + queue
        return isQueued ? ["waits in the uplink of \(senderName)", times] : [times]
    }

    // MARK: The JSON

    /// The most numbers that a list in the JSON shows; more fit on no screen.
    private static let maxListed = 500

    /// The message as one line in Maelstrom's protocol; empty for a reply that never came, and for
    /// a real node's message whose body was not recorded.
    var json: String {
        guard record.fate != .timedOut else { return "" }

        // Clients have no names here, so a request has no "src", and a reply has no "dest".
        let addresses = [(key: "src", party: record.sender), (key: "dest", party: record.receiver)]
            .filter { $0.party != .clients }
            .map { key, party in "\"\(key)\":\(JSONValue.string(party.name(in: snapshot.names)))" }
        let start = "{\(addresses.joined(separator: ",")),\"body\":"

        if let body = record.body { return start + body.text + (body.isTruncated ? "…" : "}") }
        return hasRealNodes ? "" : start + simulatedBody + "}"
    }

    /// Returns `json` in at most `rows` lines, broken after commas where possible. The last line
    /// ends in an ellipsis if there is more.
    private func jsonLines(columns: Int, rows: Int) -> [String] {
        // A real node may have written control characters.
        var rest = json.terminalEscaped[...]
        var lines: [String] = []
        while !rest.isEmpty, lines.count < rows {
            var line = Self.prefix(of: rest, within: columns)
            let hasMore = line.endIndex < rest.endIndex
            let needsEllipsis = hasMore && lines.count == rows - 1

            // Make room for the ellipsis first, and then go back to the last comma.
            if needsEllipsis { line = line.dropLast() }
            if hasMore, let comma = line.lastIndex(of: ",") { line = line[...comma] }

            lines.append(line + (needsEllipsis ? "…" : ""))
            rest = rest[line.endIndex...]
        }
        return lines
    }

    /// Returns as many characters of `text` as fit. Some characters are two columns wide.
    private static func prefix(of text: Substring, within columns: Int) -> Substring {
        var width = 0
        return text.prefix { character in
            width += String(character).displayWidth
            return width <= columns
        }
    }

    /// A body that is made up from the message's content, since simulated nodes exchange no JSON.
    private var simulatedBody: String {
        // With a width of 0, the label of a client's message is only its type.
        let type = record.label(within: 0)
        switch record.kind {
        case .request:
            // {"type":"broadcast","message":3}
            let valueMember = record.content.values.first.map { #","message":\#($0)"# } ?? ""
            return #"{"type":"\#(type)"\#(valueMember)}"#
        case .reply(let operation, let failure):
            // {"type":"read_ok","messages":[…]}
            let isSuccessfulRead = operation.action == .read && failure == nil
            let listMember = isSuccessfulRead ? #","messages":[…]"# : ""
            return #"{"type":"\#(type)"\#(listMember)}"#
        case .message:
            // {"type":"gossip","messages":[1,2,3]}, with any further members of the content.
            let members = record.content.members.map { key, member -> String in
                let text =
                    switch member {
                    case .flag: "true"
                    case .text(let text): JSONValue.string(text).description
                    case .values(let values): Self.list(values.lazy.map(\.index))
                    case .list(let values): Self.list(values.map(\.index))
                    case .numbers(let numbers): Self.list(numbers)
                    }
                return ",\"\(key)\":\(text)"
            }
            let values = Self.list(record.content.values.lazy.map(\.index))
            return #"{"type":"gossip","messages":\#(values)\#(members.joined())}"#
        }
    }

    /// Returns `numbers` as a JSON array, cut short after `maxListed`.
    private static func list(_ numbers: some Sequence<Int>) -> String {
        // One number more than the limit lets `listed` see that the list is incomplete.
        let firstNumbers = Array(numbers.prefix(maxListed + 1))
        return "[\(firstNumbers.listed(atMost: maxListed, separator: ","))]"
    }
}

extension MessageDetails {
    init?(of record: MessageRecord?, in cluster: ClusterState, glyphs: GlyphSet) {
        guard let record else { return nil }
        self.init(
            record: record, snapshot: cluster.snapshot, glyphs: glyphs,
            batchWait: cluster.details.messageWindow.batchWait,
            hasRealNodes: cluster.realNodes != nil)
    }
}
