import Charts
import Drawing
import Engine
import JSON
import Text

/// An opened message: its times, its fate, its new values and its JSON.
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
    var batchWait: TimeSpan?
    /// True for real nodes, whose messages have no wire form of ours.
    var isReal = false

    /// The number of values in a list of the JSON; more fit on no screen.
    private static let maxListed = 500

    /// Returns at most `rows` lines. Words are wrapped, and the JSON gets the remaining rows.
    func lines(columns: Int, rows: Int) -> [StyledText] {
        guard columns > 0, rows > 0 else { return [] }
        let heading = StyledText("\(name)  \(route)  ", .title)
        var lines = [heading + .label(times)]
        var facts = facts(within: columns / 3)
        if lines[0].columns > columns { (lines, facts) = ([heading], [times] + facts) }
        lines += facts.joined(separator: "; ").wrapped(to: columns, style: .label)
        lines = lines.abridged(toRows: max(1, rows - 1))
        let json = Self.pieces(of: json, columns: columns, rows: rows - lines.count)
        return lines + json.map { StyledText($0, .plain) }
    }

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

    private var receiver: String { record.receiver.name(in: snapshot.names) }

    private var inFlight: InFlightMessage? {
        snapshot.messages.first { $0.number == record.number }
    }

    private var times: String {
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

    private func facts(within columns: Int) -> [String] {
        let rule = snapshot.scenario.broadcastProtocol.rule
        var facts = record.content.controlMessage?.words?.details.map { [$0] } ?? []
        // Values that only ride along do not make a message redundant.
        if record.wasUseful || record.content.purpose(under: rule) != .computation {
            facts += values(within: columns)
        }
        let mayRepeat = isReal || rule.roundInterval != nil || snapshot.runsProtocolFile
        if mayRepeat, let batchWait, batchWait >= .milliseconds(1) {
            // The message may be an acknowledgement or a repetition, which has not waited at all.
            let value = record.content.valueCount > 1 ? "the first value" : "the value"
            facts.append(
                "\(snapshot.names[record.source]) got \(value) \(Self.text(batchWait)) before sending"
            )
        } else if let batchWait, batchWait >= .milliseconds(1) {
            let hasBatches = snapshot.scenario.broadcastProtocol.batching != .eager
            let place = hasBatches ? "for its batch" : "at \(snapshot.names[record.source])"
            let subject = record.content.valueCount > 1 ? "its first value waited" : "waited"
            facts.append("\(subject) \(Self.text(batchWait)) \(place)")
        }
        facts += transmission
        if let since = record.waitingSince {
            let span = Self.text((record.endedAt ?? snapshot.now) - since)
            facts.append("waited \(span) while \(receiver) was paused")
        }
        if record.delay > .zero { facts.append("delayed by \(Self.text(record.delay))") }
        if record.duplicateCount > 0 {
            let isOnItsWay = record.fate == .delivered && record.copiesInFlight > 0
            facts.append(
                "duplicated \(Int(record.duplicateCount).times)"
                    + (isOnItsWay ? ", a copy is in flight" : ""))
        }
        return facts
    }

    /// The times in the sender's uplink and on the link; empty if they are too short to matter.
    private var transmission: [String] {
        let (queue, upload) = (record.transmission.queue, record.transmission.upload)
        guard queue + upload >= .microseconds(500) else { return [] }
        var parts = ["queue \(Self.text(queue))", "upload \(Self.text(upload))"]
        if record.fate == .delivered, let end = record.waitingSince ?? record.endedAt {
            parts.append("flight \(Self.text(max(.zero, end - record.sentAt - queue - upload)))")
        }
        let isQueued = record.fate == .inFlight && snapshot.now < record.sentAt + queue
        return (isQueued ? ["waits in the uplink of \(snapshot.names[record.source])"] : [])
            + [parts.joined(separator: ", ")]
    }

    private func values(within columns: Int) -> [String] {
        guard record.number != nil, record.content.valueCount > 0 else { return [] }
        let values = record.content.values
        guard record.fate == .delivered else {
            let role = record.fate == .inFlight ? inFlight?.role : nil
            let outlook = role.map {
                $0 == .redundant ? "\(receiver) has them all" : "\(receiver) lacks some"
            }
            let single = role.map { "\(receiver) \($0 == .redundant ? "has" : "lacks") it" }
            return ["carries \(values.setNotation(within: columns))"]
                + [values.count == 1 ? single : outlook].compactMap(\.self)
        }
        let new = record.newValues
        let isNew = Set(new)
        let known = values.filter { !isNew.contains($0) }
        if record.outcome == .redundant {
            return ["redundant: \(receiver) had \(known.setNotation(within: columns))"]
        }
        return ["new to \(receiver): \(new.setNotation(within: columns))"]
            + (known.isEmpty ? [] : ["it had \(known.setNotation(within: columns))"])
    }

    private static func text(_ span: TimeSpan) -> String { "\(span.wholeMilliseconds) ms" }

    // MARK: JSON

    /// The message as a line of Maelstrom's protocol. The trace does not have the names of clients,
    /// so their messages lack that end.
    var json: String {
        guard record.fate != .timedOut else { return "" }
        let ends = [("src", record.sender), ("dest", record.receiver)].filter { $1 != .clients }
            .map { "\"\($0)\":\(JSONValue.string($1.name(in: snapshot.names)))" }
        let start = "{\(ends.joined(separator: ",")),\"body\":"
        if let body = record.body { return start + body.text + (body.isTruncated ? "…" : "}") }
        return isReal ? "" : start + simulatedBody + "}"
    }

    private var simulatedBody: String {
        let type = record.label(within: 0)
        switch record.kind {
        case .request:
            let value = record.content.values.first.map { #","message":\#($0)"# } ?? ""
            return #"{"type":"\#(type)"\#(value)}"#
        case .reply(let operation, let failure):
            let hasList = operation.action == .read && failure == nil
            return #"{"type":"\#(type)"\#(hasList ? #","messages":[…]"# : "")}"#
        case .message:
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

    private static func list(_ numbers: some Sequence<Int>) -> String {
        "[\(Array(numbers.prefix(maxListed + 1)).listed(atMost: maxListed, separator: ","))]"
    }

    /// Returns `json` in at most `rows` lines, broken after commas where possible. The last line
    /// ends in an ellipsis if there is more.
    private static func pieces(of json: String, columns: Int, rows: Int) -> [String] {
        var rest = json.visible[...]
        var lines: [String] = []
        while !rest.isEmpty, lines.count < rows {
            var width = 0
            var line = rest.prefix { character in
                width += String(character).columns
                return width <= columns
            }
            let isLast = lines.count == rows - 1
            let isCut = line.endIndex < rest.endIndex
            if isCut && isLast { line = line.dropLast() }
            if isCut, let comma = line.lastIndex(of: ",") { line = line[...comma] }
            lines.append(line + (isCut && isLast ? "…" : ""))
            rest = rest[line.endIndex...]
        }
        return lines
    }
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
