import Charts
import Drawing
import Engine
import Text

/// The note to the right of each arrow in a sequence diagram. In `n0→n2 {1} in 31 ms`, the *route*
/// is `n0→n2`, the *label* is `{1}`, and the *fate* is `in 31 ms`.
extension SequenceChart {
    /// The width that a label may take even if the route then no longer fits.
    private static let guaranteedLabelColumns = 12

    /// Returns the route, the label and the fate, or as many of them as fit. `flight` is the state
    /// of the message if it is in flight. `slowLatency` is nil unless the message is slow.
    func note(
        on record: MessageRecord, _ flight: InFlightMessage?, slowLatency: TimeSpan?,
        within columns: Int
    ) -> String {
        // The remarks name anything unusual, such as `lost` or `delayed`.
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

        // The label gets the columns that the fate and the route leave, with a blank beside each.
        let roomBeforeFate = columns - (fate.isEmpty ? 0 : fate.columns + 1)
        let roomAfterRoute = roomBeforeFate - route.columns - 1
        let leastRoom = min(roomBeforeFate, Self.guaranteedLabelColumns)
        let label = record.label(within: max(leastRoom, roomAfterRoute))
        let labelIfNeeded = isObvious(label, of: record) ? "" : label

        // If the note cannot have both route and fate, it usually keeps the fate. But abbreviated
        // names make the lifelines hard to identify, so then the route stays, unless the fate is
        // unusual.
        let prefersRouteToFate = !abbreviations.isEmpty && record.remarks.isEmpty
        let mainFact = fateWords.first ?? label
        let formsFromBest: [[String]] = [
            [route, label, fate],
            [route, labelIfNeeded, fate],
            [shortRoute, label, fate],
            [shortRoute, labelIfNeeded, fate],
            prefersRouteToFate ? [shortRoute, label] : [label, fate],
            [label, fate],
            [shortRoute, mainFact],
            [mainFact],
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
        let waitsAtPausedReceiver = record.waitingSince != nil
        if waitsAtPausedReceiver { return "blocked" }
        guard let flight else { return "in flight" }
        return switch flight.fate {
        case .waits: "blocked"
        case .cut, .lost: "will be lost"
        case .arrives: "in \(max(.zero, flight.arrivesAt - snapshot.now).wholeMilliseconds) ms"
        }
    }

    /// Returns true if the label tells nothing new. That is so if it only names the value to which
    /// the diagram is limited. It is also so if the protocol computes a result, such as an average,
    /// and the message is part of that computation, whose messages are all alike.
    private func isObvious(_ label: String, of record: MessageRecord) -> Bool {
        let rule = snapshot.scenario.broadcastProtocol.rule
        if record.content.purpose(under: rule) == .computation { return true }
        guard let filterValue else { return false }
        return label == "{\(filterValue)}"
    }
}
