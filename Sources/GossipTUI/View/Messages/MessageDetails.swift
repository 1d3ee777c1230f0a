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
///
/// This file writes the first line. The *facts* of the second line are in
/// `MessageDetails+Facts.swift`, and the JSON is in `MessageDetails+JSON.swift`.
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

    var isBetweenNodes: Bool { record.number != nil }

    var receiverName: String { record.receiver.name(in: snapshot.names) }

    /// The forecast for a message in flight: its arrival time, and whether a fault will stop it.
    /// Nil if the snapshot does not list the message.
    var forecast: InFlightMessage? {
        snapshot.messages.first { $0.number == record.number }
    }

    /// The time at which the journey has ended; the present while it lasts.
    var endOrNow: Instant { record.endedAt ?? snapshot.now }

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

    static func inMilliseconds(_ span: TimeSpan) -> String {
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
