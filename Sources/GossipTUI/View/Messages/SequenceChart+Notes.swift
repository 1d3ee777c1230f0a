import Charts
import Drawing
import Engine
import Text

/// The note to the right of each arrow in a sequence diagram. In `n0→n2 {1} in 31 ms`, the *route*
/// is `n0→n2`, the *label* is `{1}`, and the *fate* is `in 31 ms`.
extension SequenceChart {
    /// Returns the route, the label and the fate, or as many of them as fit. `flight` is the state
    /// of the message if it is in flight. `slowLatency` is nil unless the message is slow.
    func note(
        on record: MessageRecord, _ flight: InFlightMessage?, slowLatency: TimeSpan?,
        within columns: Int
    ) -> String {
        var fateWords = record.remarks
        if record.fate == .inFlight {
            fateWords.append(outlook(of: record, flight))
        } else if let slowLatency {
            fateWords.append("\(slowLatency.wholeMilliseconds) ms")
        }
        let fate = fateWords.joined(separator: ", ")

        let route =
            diagram.name(of: record.sender) + glyphs.arrow + diagram.name(of: record.receiver)
        let shortRoute =
            shortName(of: record.sender) + glyphs.arrow + shortName(of: record.receiver)

        // The label gets what the route leaves, but it may claim 12 columns at the route's expense.
        let room = columns - (fate.isEmpty ? 0 : fate.columns + 1)
        let label = record.label(within: max(min(room, 12), room - route.columns - 1))
        let labelIfNeeded = isObvious(label, of: record) ? "" : label

        // An abbreviated name is hard to find, so its route matters more than the time of arrival.
        let prefersRouteToFate = !abbreviations.isEmpty && record.remarks.isEmpty
        let essence = fateWords.first ?? label
        let formsFromBest: [[String]] = [
            [route, label, fate],
            [route, labelIfNeeded, fate],
            [shortRoute, label, fate],
            [shortRoute, labelIfNeeded, fate],
            prefersRouteToFate ? [shortRoute, label] : [label, fate],
            [label, fate],
            [shortRoute, essence],
            [essence],
            [route],
        ]
        for parts in formsFromBest {
            let note = parts.filter { !$0.isEmpty }.joined(separator: " ")
            if note.columns <= columns { return note }
        }
        return ""
    }

    /// Returns what will become of a message in flight, such as `in 31 ms` or `will be lost`.
    private func outlook(of record: MessageRecord, _ flight: InFlightMessage?) -> String {
        if record.waitingSince != nil { return "blocked" }
        guard let flight else { return "in flight" }
        return switch flight.fate {
        case .waits: "blocked"
        case .cut, .lost: "will be lost"
        case .arrives: "in \(max(.zero, flight.arrivesAt - snapshot.now).wholeMilliseconds) ms"
        }
    }

    /// Returns true if the label tells nothing new: it is only the followed value, or the message
    /// belongs to a computation, whose messages are all alike.
    private func isObvious(_ label: String, of record: MessageRecord) -> Bool {
        let rule = snapshot.scenario.broadcastProtocol.rule
        if record.content.purpose(under: rule) == .computation { return true }
        guard let followedValue else { return false }
        return label == "{\(followedValue)}"
    }
}
