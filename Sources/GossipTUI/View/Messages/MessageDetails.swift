import Charts
import Drawing
import Engine
import Text

/// The text about the selected message: its times, its fate, its new values and its JSON.
/// `MessagesPane` shows it below the sequence diagram, and `MessageBox` beside the map.
///
/// ```
/// message 17  n1 → n4  sent at 0.100 s, arrived after 100 ms
/// new to n4: {3}; it had {1 2}; waited 50 ms for its batch
/// {"src":"n1","dest":"n4","body":{"type":"gossip","messages":[1,2,3]}}
/// ```
struct MessageDetails {
    let record: MessageRecord
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// The time for which the sender had the message's oldest value before it sent the message; nil
    /// if that is unknown, or if the message does not disseminate values.
    var batchWait: TimeSpan?
    /// True if the nodes are real programs. Their JSON is shown only as it was recorded, whereas
    /// that of simulated nodes is made up from the message's content.
    var isReal = false

    /// Returns at most `rows` lines. Words are wrapped, and the JSON gets the remaining rows.
    func lines(columns: Int, rows: Int) -> [StyledText] {
        guard columns > 0, rows > 0 else { return [] }

        let heading = StyledText("\(name)  \(route)  ", .title)
        var firstLine = heading + .label(timesAndFate)
        var facts = facts(setColumns: columns / 3)
        if firstLine.columns > columns {
            firstLine = heading
            facts = [timesAndFate] + facts
        }
        let factLines = facts.joined(separator: "; ").wrapped(to: columns, style: .label)

        // The words leave at least one row to the JSON, unless there is only one.
        let words = ([firstLine] + factLines).abridged(toRows: max(1, rows - 1))
        let jsonLines = jsonLines(columns: columns, rows: rows - words.count)
        return words + jsonLines.map { StyledText($0, .plain) }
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

    private var sourceName: String { snapshot.names[record.source] }

    private var receiver: String { record.receiver.name(in: snapshot.names) }

    /// The state of the message in flight; nil if the snapshot does not list it.
    private var inFlight: InFlightMessage? {
        snapshot.messages.first { $0.number == record.number }
    }

    private var timesAndFate: String {
        let sent = "sent at \(record.sentAt.timestamp) s"
        let took = Self.text((record.endedAt ?? snapshot.now) - record.sentAt)
        switch record.fate {
        case .timedOut: return "the client timed out at \(record.sentAt.timestamp) s"
        case .delivered: return record.number == nil ? sent : "\(sent), arrived after \(took)"
        case .dropped(.cut): return "\(sent), lost: the link is cut"
        case .dropped(.down): return "\(sent), lost: \(receiver) was down"
        case .dropped(.lost):
            return
                "\(sent), \(record.isDroppedByCommand ? "dropped by you" : "lost by the network")"
        case .inFlight:
            guard let message = inFlight else { return "\(sent), in flight" }
            return switch message.fate {
            case .cut: "\(sent), in flight to a cut"
            case .lost: "\(sent), in flight, but \(receiver) is down"
            case .waits where message.arrivesAt <= snapshot.now: "\(sent), blocked"
            case .waits, .arrives:
                "\(sent), due in \(Self.text(max(.zero, message.arrivesAt - snapshot.now)))"
            }
        }
    }

    // MARK: The facts

    /// Returns the clauses that follow the heading. A set of values in them is shortened to
    /// `setColumns`.
    private func facts(setColumns: Int) -> [String] {
        var facts: [String] = []
        if let details = record.content.controlMessage?.words?.details { facts.append(details) }

        // The values in a message of a computation only ride along, so they do not make the
        // message redundant. They are mentioned only if one of them was new.
        let rule = snapshot.scenario.broadcastProtocol.rule
        if record.wasUseful || record.content.purpose(under: rule) != .computation {
            facts += valueFacts(setColumns: setColumns)
        }

        if let batchWaitFact { facts.append(batchWaitFact) }
        facts += transmissionFacts
        if let since = record.waitingSince {
            let span = Self.text((record.endedAt ?? snapshot.now) - since)
            facts.append("waited \(span) while \(receiver) was paused")
        }

        if record.delay > .zero { facts.append("delayed by \(Self.text(record.delay))") }
        if record.duplicateCount > 0 {
            let isCopyOnItsWay = record.fate == .delivered && record.copiesInFlight > 0
            facts.append(
                "duplicated \(Int(record.duplicateCount).times)"
                    + (isCopyOnItsWay ? ", a copy is in flight" : ""))
        }
        return facts
    }

    /// Returns the values of the message and their use to the receiver; empty for a client's
    /// message, and for a message without values.
    private func valueFacts(setColumns: Int) -> [String] {
        guard record.number != nil, record.content.valueCount > 0 else { return [] }
        let values = record.content.values

        guard record.fate == .delivered else {
            let carried = "carries \(values.setNotation(within: setColumns))"
            guard record.fate == .inFlight, let role = inFlight?.role else { return [carried] }
            let use =
                if role == .redundant {
                    values.count == 1 ? "has it" : "has them all"
                } else {
                    values.count == 1 ? "lacks it" : "lacks some"
                }
            return [carried, "\(receiver) \(use)"]
        }

        let new = record.newValues
        let newSet = Set(new)
        let known = values.filter { !newSet.contains($0) }
        if record.outcome == .redundant {
            return ["redundant: \(receiver) had \(known.setNotation(within: setColumns))"]
        }
        return ["new to \(receiver): \(new.setNotation(within: setColumns))"]
            + (known.isEmpty ? [] : ["it had \(known.setNotation(within: setColumns))"])
    }

    /// The clause about `batchWait`; nil if there is none, or if it is less than a millisecond.
    private var batchWaitFact: String? {
        guard let batchWait, batchWait >= .milliseconds(1) else { return nil }
        let broadcastProtocol = snapshot.scenario.broadcastProtocol
        let hasSeveralValues = record.content.valueCount > 1

        // With these nodes, the message may be an acknowledgement or a repetition, which has not
        // waited at all. So the clause only says when the sender got the value.
        let mayRepeat =
            isReal || broadcastProtocol.rule.roundInterval != nil || snapshot.runsProtocolFile
        if mayRepeat {
            let value = hasSeveralValues ? "the first value" : "the value"
            return "\(sourceName) got \(value) \(Self.text(batchWait)) before sending"
        }

        let subject = hasSeveralValues ? "its first value waited" : "waited"
        let place = broadcastProtocol.batching != .eager ? "for its batch" : "at \(sourceName)"
        return "\(subject) \(Self.text(batchWait)) \(place)"
    }

    /// The times in the sender's uplink, where messages queue under a bandwidth limit, and on the
    /// link; empty if they are too short to matter.
    private var transmissionFacts: [String] {
        let queue = record.transmission.queue
        let upload = record.transmission.upload
        guard queue + upload >= .microseconds(500) else { return [] }

        var parts = ["queue \(Self.text(queue))", "upload \(Self.text(upload))"]
        // The flight ends at the receiver, even if the message then waits there during a pause.
        if record.fate == .delivered, let end = record.waitingSince ?? record.endedAt {
            parts.append("flight \(Self.text(max(.zero, end - record.sentAt - queue - upload)))")
        }
        let times = parts.joined(separator: ", ")

        let isQueued = record.fate == .inFlight && snapshot.now < record.sentAt + queue
        return isQueued ? ["waits in the uplink of \(sourceName)", times] : [times]
    }

    private static func text(_ span: TimeSpan) -> String { "\(span.wholeMilliseconds) ms" }
}

extension MessageDetails {
    /// Creates the details of the selected message; nil if there is none.
    init?(of record: MessageRecord?, in cluster: ClusterState, glyphs: GlyphSet) {
        guard let record else { return nil }
        self.init(
            record: record, snapshot: cluster.snapshot, glyphs: glyphs,
            batchWait: cluster.details.messageWindow.batchWait, isReal: cluster.realNodes != nil)
    }
}
