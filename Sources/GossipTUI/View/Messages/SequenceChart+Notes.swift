import Charts
import Drawing
import Engine
import Text

/// The note to the right of each arrow. In `n0→n2 {1} in 31 ms`, the *route* is `n0→n2`, the
/// *label* is `{1}`, and the *status* is `in 31 ms`.
extension SequenceChart {
    /// The width that a label may take even if the route then no longer fits.
    private static let guaranteedLabelColumns = 12

    /// Returns the route, the label and the status, or as many of them as fit.
    ///
    /// `forecast` says when and whether a message in flight will arrive. `slowLatency` is the
    /// latency of a slow message, and nil for any other.
    func note(
        on record: MessageRecord, _ forecast: InFlightMessage?, slowLatency: TimeSpan?,
        within columns: Int
    ) -> String {
        // The remarks name anything unusual, such as `lost` or `delayed`.
        var statusParts = record.remarks
        if record.fate == .inFlight {
            statusParts.append(outlook(of: record, forecast))
        } else if let slowLatency {
            statusParts.append("\(slowLatency.wholeMilliseconds) ms")
        }
        let status = statusParts.joined(separator: ", ")

        let route =
            diagram.name(of: record.sender) + glyphs.arrow + diagram.name(of: record.receiver)
        let shortRoute =
            shortName(of: record.sender) + glyphs.arrow + shortName(of: record.receiver)
        let label = record.label(within: labelColumns(between: route, and: status, within: columns))
        let labelIfNeeded = isObvious(label, of: record) ? "" : label

        // The note takes the first form that fits. The best forms have both route and status.
        var forms: [[String]] = [
            [route, label, status],
            [route, labelIfNeeded, status],
            [shortRoute, label, status],
            [shortRoute, labelIfNeeded, status],
        ]

        // The next forms have either the route or the status. The route comes first if it is needed
        // to identify the lifelines, and the status has nothing unusual to report.
        let areLifelinesAbbreviated = !abbreviations.isEmpty
        let isStatusUnusual = !record.remarks.isEmpty
        if areLifelinesAbbreviated && !isStatusUnusual { forms.append([shortRoute, label]) }
        forms.append([label, status])

        // The last resorts have at most one fact besides the route.
        let mainFact = statusParts.first ?? label
        forms += [[shortRoute, mainFact], [mainFact], [route]]

        for parts in forms {
            let note = parts.filter { !$0.isEmpty }.joined(separator: " ")
            if note.displayWidth <= columns { return note }
        }
        return ""
    }

    /// Returns the room for the label in a note of `columns`. To get `guaranteedLabelColumns`, the
    /// label may take the columns of the route, but not those of the status.
    private func labelColumns(between route: String, and status: String, within columns: Int) -> Int
    {
        let roomWithoutRoute = columns - (status.isEmpty ? 0 : status.displayWidth + 1)
        let roomWithRoute = roomWithoutRoute - (route.displayWidth + 1)
        if roomWithRoute >= Self.guaranteedLabelColumns { return roomWithRoute }
        return min(roomWithoutRoute, Self.guaranteedLabelColumns)
    }

    /// Returns what will become of a message in flight, such as `in 31 ms` or `will be lost`.
    private func outlook(of record: MessageRecord, _ forecast: InFlightMessage?) -> String {
        let waitsAtPausedReceiver = record.waitingSince != nil
        if waitsAtPausedReceiver { return "receiver paused" }
        guard let forecast else { return "in flight" }
        return switch forecast.fate {
        case .waits: "receiver paused"
        case .cut, .lost: "will be lost"
        case .arrives: "in \(max(.zero, forecast.arrivesAt - snapshot.now).wholeMilliseconds) ms"
        }
    }

    private func isObvious(_ label: String, of record: MessageRecord) -> Bool {
        let rule = snapshot.scenario.broadcastProtocol.rule
        // The messages of a computation, such as that of an average, are all alike.
        if record.content.purpose(under: rule) == .computation { return true }

        // In a diagram that is filtered to value 3, the label `{3}` goes without saying.
        guard let filterValue else { return false }
        return label == "{\(filterValue)}"
    }
}
