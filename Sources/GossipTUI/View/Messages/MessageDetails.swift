import Charts
import Drawing
import Engine
import Text

/// The text about the selected message: its times, its *fate* (in flight, delivered or lost), its
/// new values and its JSON. It is shown below the sequence diagram, or in a box beside the map.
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
    /// The time for which the sender had the message's oldest value before it sent the message; nil
    /// if that is unknown, or if the message does not disseminate values. The usual cause is that
    /// the sender collects values, to send them together as a *batch*.
    var batchWait: TimeSpan?
    /// True if the nodes are real programs, and not simulated.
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
        let jsonLines = jsonLines(columns: columns, rows: rows - prose.count)
        return prose + jsonLines.map { StyledText($0, .plain) }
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

    /// The name of the sending node. It is meaningful only if `isBetweenNodes`.
    private var senderName: String { snapshot.names[record.source] }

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
        case .lost: "in flight, but \(receiverName) is down"
        // The message has reached its receiver, which is paused.
        case .waits where forecast.arrivesAt <= snapshot.now: "blocked"
        case .waits, .arrives:
            "due in \(Self.inMilliseconds(max(.zero, forecast.arrivesAt - snapshot.now)))"
        }
    }

    // MARK: The facts

    /// Returns the clauses that follow the heading. A set of values in them is shortened to
    /// `setColumns`.
    private func facts(setColumns: Int) -> [String] {
        var facts: [String] = []
        if let controlDetails = record.content.controlMessage?.words?.details {
            facts.append(controlDetails)
        }

        // In a protocol that computes a result, such as an average, broadcast values only ride
        // along. They do not make the message redundant, so they are mentioned only if one was new.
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

    /// The clauses that say whether the message was delayed or duplicated.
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

    /// Returns the carried values and, if there is a forecast, whether the receiver has them now.
    private func factsOfUndeliveredValues(setColumns: Int) -> [String] {
        let values = record.content.values
        let carried = "carries \(values.setNotation(within: setColumns))"
        guard record.fate == .inFlight, let forecast else { return [carried] }

        let use =
            if forecast.role == .redundant {
                values.count == 1 ? "has it" : "has them all"
            } else {
                values.count == 1 ? "lacks it" : "lacks some"
            }
        return [carried, "\(receiverName) \(use)"]
    }

    /// Returns the values that were new to the receiver, and those that it already had.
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
    /// sender's uplink (its outgoing connection); `upload`, the time to send the bytes; and
    /// `flight`, the rest. Empty if the first two together took less than half a millisecond.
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

    private static func inMilliseconds(_ span: TimeSpan) -> String {
        "\(span.wholeMilliseconds) ms"
    }
}

extension MessageDetails {
    /// Creates the details of the selected message; nil if there is none.
    init?(of record: MessageRecord?, in cluster: ClusterState, glyphs: GlyphSet) {
        guard let record else { return nil }
        self.init(
            record: record, snapshot: cluster.snapshot, glyphs: glyphs,
            batchWait: cluster.details.messageWindow.batchWait,
            hasRealNodes: cluster.realNodes != nil)
    }
}
