import Charts
import Drawing
import Engine
import Formats
import Text

/// The list of copies in `UplinkPane`. A line has the receiver, the share of the bytes that have
/// left, and the copy's use to the receiver. A copy stays listed after it has left, until a new
/// busy period begins.
///
/// ```
///  n1  ▰▰▰▰▰▰▰▰ in flight, new
///  n12 ▰▰▰▰▰▱▱▱ sending, new
///  n19 ▱▱▱▱▱▱▱▱ IDONTWANT came 14 ms late
///  n4  ▱▱▱▱▱▱▱▱ waiting, has it by now
/// ```
///
/// IDONTWANT is a *notice*: a control message in which the receiver says that it has the values.
struct UplinkCopyList {
    /// The place of a copy that has not arrived.
    private enum Phase: String {
        case waiting
        case sending
        case inFlight = "in flight"
    }

    /// The columns that the bars leave to the status after them, as far as `minBarCells` allows.
    private static let statusColumns = 27
    private static let minBarCells = 3
    private static let maxBarCells = 12

    let uplink: Uplink
    @Indirect var snapshot: ClusterSnapshot

    /// The number of listed copies, and of the later ones that a long queue only counts.
    private var copyCount: Int { uplink.copies.count + uplink.laterCount }

    /// Returns a line for each copy that fits, and a last line that counts the later copies.
    func lines(in area: Rect) -> [StyledText] {
        let first = firstShownIndex(rows: area.rows)

        let remainingCount = copyCount - first
        let needsCountRow = remainingCount > area.rows
        let copyRows = needsCountRow ? max(0, area.rows - 1) : area.rows

        let shown = uplink.copies[first...].prefix(copyRows)
        let hiddenCount = remainingCount - shown.count
        let countLine: [StyledText] =
            hiddenCount > 0 ? [.faint("and \(hiddenCount.grouped) more")] : []
        return lines(of: shown, in: area) + countLine
    }

    /// Returns the index of the copy in the first row; 0 if the uplink is idle.
    private func firstShownIndex(rows: Int) -> Int {
        guard let sendingIndex = uplink.copies.firstIndex(where: { $0.end > snapshot.now }) else {
            return 0
        }

        // Scroll down to the last copy that has left, but not past the end of the list.
        let lastSentIndex = sendingIndex - 1
        let lastPageIndex = copyCount - rows
        return max(0, min(lastSentIndex, lastPageIndex))
    }

    private func lines(of shown: ArraySlice<Uplink.Copy>, in area: Rect) -> [StyledText] {
        // The values follow the receiver's name only if they tell the copies apart.
        let copies = uplink.copies
        let haveSameContent = copies.allSatisfy { $0.message.content == copies[0].message.content }
        let names = shown.map { copy in
            let name = snapshot.names[copy.message.destination].shortened(to: area.columns / 4)
            let values = InFlightPane.payloadText(copy.message.content.payload, columns: 8)
            return haveSameContent ? name : "\(name) \(values)"
        }
        let nameColumns = (names.map(\.displayWidth).max() ?? 0) + 1
        let barRoom = area.columns - nameColumns - Self.statusColumns
        let cellCount = min(max(Self.minBarCells, barRoom), Self.maxBarCells)

        return zip(shown, names).map { copy, name in
            let start = .metric(name.padded(to: nameColumns)) + bar(of: copy, cellCount: cellCount)
            let forms = statusForms(of: copy)
            let fitting = forms.first { start.columns + 1 + $0.displayWidth <= area.columns }
            return start + StyledText(" \(fitting ?? forms[forms.count - 1])", style(of: copy))
        }
    }

    private func bar(of copy: Uplink.Copy, cellCount: Int) -> StyledText {
        let filled = filledCells(of: copy, cellCount: cellCount)
        let style = copy.isUseless ? UplinkPane.uselessStyle : .bar
        return .bar(filled, of: cellCount, style, isThin: true)
    }

    /// Returns the filled part of a bar. The first cell is filled as soon as sending starts, and
    /// the others in proportion to the time, so the last is filled once the last byte has left.
    private func filledCells(of copy: Uplink.Copy, cellCount: Int) -> Int {
        guard phase(of: copy) != .waiting else { return 0 }
        let uploadMicroseconds = max(1, copy.transmission.upload.microseconds)
        let elapsed = min(max(0, (snapshot.now - copy.start).microseconds), uploadMicroseconds)
        let otherCells = cellCount - 1
        return 1 + Int(elapsed) * otherCells / Int(uploadMicroseconds)
    }

    /// Returns the place of a copy, whose bytes leave from its `start` to its `end`.
    private func phase(of copy: Uplink.Copy) -> Phase {
        if copy.end <= snapshot.now { return .inFlight }
        // Rounding may leave a microsecond between one copy and the next.
        let hasStarted = copy.start <= snapshot.now + .microseconds(1)
        return hasStarted ? .sending : .waiting
    }

    // MARK: The status

    /// Returns the wordings of a copy's status.
    private func statusForms(of copy: Uplink.Copy) -> [String] {
        let phase = phase(of: copy).rawValue
        switch copy.status {
        case .stillNeeded: return ["\(phase), new", "new"]
        case .useful: return ["arrived, was new", "was new"]
        case .lost: return ["lost"]
        case .noLongerNeeded:
            let brief = "has it by now"
            let long = "\(phase), \(brief)"
            guard let notice = copy.notice else { return [long, "\(phase), has it", brief] }
            return lateNoticeForms(long: long, brief: brief, with: notice)
        case .redundant:
            let brief = "duplicate"
            let long = "arrived, \(brief)"
            guard let notice = copy.notice else { return [long, brief] }
            return lateNoticeForms(long: long, brief: brief, with: notice)
        }
    }

    /// Returns the forms for a copy that its receiver has tried to decline with a notice.
    ///
    /// A notice is in time only before the copy is queued. Its `delay` counts from then.
    private func lateNoticeForms(long: String, brief: String, with notice: Uplink.DeclineNotice)
        -> [String]
    {
        let delay = UplinkPane.durationText(notice.delay)
        let late = "\(notice.verb) came \(delay) late"
        return [
            "\(long): \(late)", "\(brief): \(late)", late, "\(notice.verb) \(delay) late",
            "\(delay) late",
        ]
    }

    /// A useful copy stands out only until it has arrived.
    private func style(of copy: Uplink.Copy) -> Style {
        switch copy.status {
        case .stillNeeded: .useful
        case .useful: .label
        case .noLongerNeeded, .redundant: UplinkPane.uselessStyle
        case .lost: .cut
        }
    }
}
