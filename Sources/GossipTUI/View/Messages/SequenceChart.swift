import Charts
import Drawing
import Engine
import Text

/// A sequence diagram in cells: times at the left, a row for each arrow, and words at the right.
/// If there is room, a bar shows the latency of each message. The arrow of a slow message also runs
/// down its receiver's lifeline, past the messages that were sent before it arrived.
struct SequenceChart {
    /// The value of the filter, which need not be repeated in every row; nil for other filters.
    var followedValue: ValueID?

    private let diagram: SequenceDiagram
    private let snapshot: ClusterSnapshot
    private let glyphs: GlyphSet
    /// The width of the times, the column of the first lifeline, and the distance between two.
    private let timeColumns: Int
    private let left: Int
    private let spacing: Int
    /// The abbreviations of the names that are too long for their lifelines.
    private var abbreviations: [String: String] = [:]

    /// The least width of the words at the right, which suffices for `n12→n13 {0} lost`.
    private static let minNoteColumns = 16

    /// The range of the width of the bars, and the width that they leave to the words.
    private static let barColumns = 7...16
    private static let usualNoteColumns = 24

    /// Creates the chart of `records`. Idle participants in `lifelines` are drawn if there is room.
    init(
        _ records: [MessageRecord], lifelines: [SequenceDiagram.Participant],
        snapshot: ClusterSnapshot, glyphs: GlyphSet, columns: Int
    ) {
        (self.snapshot, self.glyphs) = (snapshot, glyphs)
        timeColumns = records.last?.sentAt.timestamp.columns ?? 0
        left = timeColumns + 2
        let room = columns - left - Self.minNoteColumns - 2
        let whole = SequenceDiagram(title: "", records, names: snapshot.names, including: lifelines)
        diagram =
            2 * (whole.participants.count - 1) <= room
            ? whole : SequenceDiagram(title: "", records, names: snapshot.names)
        let gaps = max(1, diagram.participants.count - 1)
        let roomy = (columns - left - max(36, columns / 3)) / gaps
        spacing = max(1, min(24, max(roomy, min(4, room / gaps))))
        // Names alternate between two rows, so each has the width of two lifelines.
        let given =
            snapshot.names.list.isEmpty ? [] : diagram.participants.filter { $0 != .clients }
        abbreviations = Self.abbreviations(of: given.map(diagram.name), to: 2 * spacing - 1)
    }

    /// Returns unambiguous abbreviations of the names that are wider than `columns`: their
    /// initials, their start or their end.
    static func abbreviations(of names: [String], to columns: Int) -> [String: String] {
        let options: [[String]] = names.map { name in
            guard name.columns > columns else { return [name] }
            let words = name.split(separator: " ")
            let initials = words.count > 1 ? [String(words.compactMap(\.first))] : []
            let parts = [
                name.prefix(3), name.prefix(columns), name.suffix(3), name.suffix(columns),
            ]
            return (initials + parts.map { String($0) }).filter { $0.columns <= columns }
        }
        var counts: [String: Int] = [:]
        for option in options.flatMap({ Set($0) }) { counts[option, default: 0] += 1 }
        var found: [String: String] = [:]
        for (name, choices) in zip(names, options) where name.columns > columns {
            found[name] = choices.first { counts[$0] == 1 }
        }
        return found
    }

    private func shortName(of participant: SequenceDiagram.Participant) -> String {
        let name = diagram.name(of: participant)
        return abbreviations[name] ?? name
    }

    private func column(_ index: Int) -> Int { left + spacing * index }

    func draw(on canvas: inout Canvas, nameRows: Int, selection: Int?) {
        let indices = diagram.columns
        for index in diagram.participants.indices {
            let line = Rect(column: column(index), row: nameRows, columns: 1, rows: canvas.rows)
            canvas.fill(line, with: Cell(glyph: "│", style: .frame))
        }
        let selected = diagram.records.first { $0.event == selection }
        drawNames(on: &canvas, rows: nameRows, of: selected)
        let flights = flights
        let noteColumn = column(diagram.participants.count - 1) + 2
        let latencies = MessageLatencies(diagram.records) { record in
            max(snapshot.now, record.number.flatMap { flights[$0]?.arrivesAt } ?? .zero)
        }
        let bars = barArea(on: canvas, after: noteColumn).droppingRows(nameRows)
        drawBars(of: latencies, in: bars, on: &canvas)
        var previousTime = ""
        for (offset, record) in diagram.records.enumerated() {
            let (row, time) = (nameRows + offset, record.sentAt.timestamp)
            if time != previousTime {
                canvas.write(time.rightAligned(to: timeColumns), column: 0, row: row, style: .label)
            }
            previousTime = time
            let flight = record.number.flatMap { flights[$0] }
            var look = ArrowLook(record, role: flight?.role, glyphs: glyphs)
            if record.event == selection {
                look.style = .selected
                canvas[timeColumns, row] = Cell(glyph: "›", style: .key)
            }
            let ends = (column(indices[record.sender] ?? 0), column(indices[record.receiver] ?? 0))
            draw(record, look, from: ends.0, to: ends.1, row: row, on: &canvas)
            let latency = latencies.values[offset]
            let end = bars.columns > 0 && latency != nil ? bars.column - 1 : canvas.columns
            let slow = latencies.isSlow[offset] ? latency : nil
            let note = note(on: record, flight, slowLatency: slow, within: end - noteColumn)
            canvas.write(note, column: noteColumn, row: row, style: look.style)
        }
        for (offset, record) in diagram.records.enumerated()
        where latencies.isSlow[offset] && record.duplicateCount == 0 {
            guard let latency = latencies.values[offset], record.sender != record.receiver
            else { continue }
            let start = Point(column: column(indices[record.receiver] ?? 0), row: nameRows + offset)
            let passed = diagram.records[(offset + 1)...].count {
                $0.sentAt < record.sentAt + latency
            }
            drawDescent(of: record, from: start, past: passed, on: &canvas)
        }
    }

    // MARK: Latencies

    /// Returns the columns of the bars; none if the words at `noteColumn` leave no room.
    private func barArea(on canvas: Canvas, after noteColumn: Int) -> Rect {
        let room = canvas.columns - noteColumn - 1
        let spare = min(room - Self.usualNoteColumns, Self.barColumns.upperBound)
        let columns = Self.barColumns.contains(spare) ? spare : 0
        return canvas.bounds.droppingColumns(canvas.columns - columns)
    }

    /// Draws a bar for each latency, hollow for the time that is left.
    private func drawBars(of latencies: MessageLatencies, in area: Rect, on canvas: inout Canvas) {
        guard area.columns > 0 else { return }
        let longest = latencies.values.compactMap(\.self).reduce(latencies.median * 2, max)
        guard longest > .zero,
            let unit = Int64.roundNumbers.first(where: {
                $0 * Int64(area.columns) >= longest.microseconds
            })
        else { return }

        let cell = StyledText.bar(1, of: 1, .label, isThin: true)
        let scale = cell + .label(" \(TimeSpan.microseconds(unit).spaced)")
        for (row, line) in [(area.row - 2, StyledText.label("latency")), (area.row - 1, scale)] {
            let column = min(area.column, area.endColumn - line.columns)
            canvas.write(line, column: column, row: row, width: line.columns)
        }

        let cells = { (span: TimeSpan) in
            // Jitter must not make equal latencies look different.
            let steady = RaceCourse.areTied(span, latencies.median) ? latencies.median : span
            return Int((steady.microseconds + unit / 2) / unit)
        }
        for (offset, record) in diagram.records.enumerated() {
            guard let latency = latencies.values[offset], latency > .zero else { continue }
            let (length, elapsed) = (max(1, cells(latency)), snapshot.now - record.sentAt)
            let bar = StyledText.bar(
                elapsed < latency ? cells(elapsed) : length, of: length,
                latencies.isSlow[offset] ? ArrowLook.slowStyle : .label, isThin: true)
            canvas.writeLine(bar, in: area.line(offset))
        }
    }

    /// Continues the arrow that ends at `start` downward, past `count` other messages. It passes
    /// behind their ends and labels.
    private func drawDescent(
        of record: MessageRecord, from start: Point, past count: Int, on canvas: inout Canvas
    ) {
        let isInFlight = record.fate == .inFlight
        let (line, head): (Unicode.Scalar, Unicode.Scalar) =
            switch (isInFlight, glyphs) {
            case (false, .ascii): ("!", "v")
            case (true, .ascii): (":", "v")
            case (false, _): ("║", "▼")
            case (true, .blocks): (":", "v")
            case (true, .braille): ("┊", "▽")
            }
        let passable = (glyphs == .ascii ? "│─━.!:" : "│─━·║┊:").unicodeScalars
        let rows = (start.row + 1..<start.row + count + 2).filter {
            $0 < canvas.rows && passable.contains(canvas[start.column, $0].glyph)
        }
        guard let last = rows.last else { return }
        canvas[start].glyph = record.receiver > record.sender ? "╮" : "╭"
        for row in rows {
            canvas[start.column, row] = Cell(
                glyph: row == last ? head : line, style: ArrowLook.slowStyle)
        }
    }

    // MARK: Names, arrows and words

    /// The entries of the snapshot for the messages of the chart that are in flight.
    private var flights: [Int: InFlightMessage] {
        let numbers = diagram.records.filter { $0.copiesInFlight > 0 }.compactMap(\.number)
        guard let first = numbers.first, let last = numbers.last, first <= last else { return [:] }
        let found = snapshot.messages.filter { (first...last).contains($0.number) }
        return Dictionary(found.map { ($0.number, $0) }) { earlier, _ in earlier }
    }

    /// Writes the names in one row or, if they would touch, alternately in two. The ends of the
    /// selected message come first, and a name that has no room is left out.
    private func drawNames(on canvas: inout Canvas, rows: Int, of selected: MessageRecord?) {
        guard rows > 0 else { return }
        let names = diagram.participants.map(shortName)
        let nodeNames = zip(diagram.participants, names).filter { $0.0 != .clients }
        let isStaggered = rows > 1 && nodeNames.contains { $0.1.columns >= spacing }
        let isEnd = diagram.participants.map { $0 == selected?.sender || $0 == selected?.receiver }
        var taken = [[Range<Int>]](repeating: [], count: rows)
        for index in names.indices.filter({ isEnd[$0] }) + names.indices.filter({ !isEnd[$0] }) {
            let width = names[index].columns
            // The times have no heading, so the first name can extend to the left.
            let overhang = index == 0 ? max((width - 1) / 2, width - spacing + 1) : (width - 1) / 2
            let start = max(0, column(index) - min(width - 1, overhang))
            let cells = start..<start + width + 1
            let choices = isStaggered && index % 2 == 1 ? [0, rows - 1] : [rows - 1, 0]
            guard let row = choices.first(where: { !taken[$0].contains(where: cells.overlaps) })
            else { continue }
            taken[row].append(cells)
            canvas.write(
                names[index], column: start, row: row,
                style: isEnd[index] ? .selected : style(of: diagram.participants[index]))
        }
    }

    private func style(of participant: SequenceDiagram.Participant) -> Style {
        guard case .node(let node) = participant, node.index < snapshot.nodeStates.count else {
            return .label
        }
        return switch snapshot.nodeStates[node.index] {
        case .running: .title
        case .paused: .paused
        case .down: .crashed
        }
    }

    private func draw(
        _ record: MessageRecord, _ look: ArrowLook, from: Int, to: Int, row: Int,
        on canvas: inout Canvas
    ) {
        guard from != to else {
            canvas[from, row] = Cell(glyph: look.loop, style: look.style)
            return
        }
        let (start, length) = (min(from, to) + 1, abs(to - from) - 1)
        let line = Rect(column: start, row: row, columns: length, rows: 1)
        canvas.fill(line, with: Cell(glyph: look.line, style: look.style))
        canvas[from, row] = Cell(glyph: to > from ? "├" : "┤", style: look.style)
        canvas[to, row] = Cell(glyph: to > from ? look.right : look.left, style: look.style)
        let label = record.label(within: min(40, length - 2))
        guard label.columns <= length - 2 else { return }
        canvas.write(
            label, column: start + (length - label.columns) / 2, row: row, style: look.style)
    }

    /// Returns the route, the label and the fate, or as many of them as fit. `slowLatency` is nil
    /// unless the message is slow.
    private func note(
        on record: MessageRecord, _ flight: InFlightMessage?, slowLatency: TimeSpan?,
        within columns: Int
    ) -> String {
        var words = record.remarks
        if record.fate == .inFlight {
            let left = flight.map {
                "\(max(.zero, $0.arrivesAt - snapshot.now).wholeMilliseconds) ms"
            }
            let isWaiting = record.waitingSince != nil || flight?.fate == .waits
            let isDoomed = flight?.fate == .cut || flight?.fate == .lost
            let outlook = isDoomed ? "will be lost" : left.map { "in \($0)" } ?? "in flight"
            words.append(isWaiting ? "blocked" : outlook)
        } else if let slowLatency {
            words.append("\(slowLatency.wholeMilliseconds) ms")
        }
        let route =
            diagram.name(of: record.sender) + glyphs.arrow + diagram.name(of: record.receiver)
        let fate = words.joined(separator: ", ")
        let room = columns - (fate.isEmpty ? 0 : fate.columns + 1)
        let label = record.label(within: max(min(room, 12), room - route.columns - 1))
        // The messages of a computation are all alike.
        let rule = snapshot.scenario.broadcastProtocol.rule
        let isComputing = record.content.purpose(under: rule) == .computation
        let isObvious = isComputing || followedValue.map { label == "{\($0)}" } ?? false
        let short = shortName(of: record.sender) + glyphs.arrow + shortName(of: record.receiver)
        // An abbreviated name is hard to find, so its route matters more than the time of arrival.
        let isRouteFirst = !abbreviations.isEmpty && record.remarks.isEmpty
        let choices: [[String]] = [
            [route, label, fate], isObvious ? [route, fate] : [route, label, fate],
            [short, label, fate], isObvious ? [short, fate] : [short, label, fate],
            isRouteFirst ? [short, label] : [label, fate], [label, fate],
            [short, words.first ?? label], [words.first ?? label], [route],
        ]
        return choices.lazy.map { $0.filter { !$0.isEmpty }.joined(separator: " ") }
            .first { $0.columns <= columns } ?? ""
    }
}
