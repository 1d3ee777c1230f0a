import Charts
import Drawing
import Engine
import Text

/// Draws the sequence diagram of `MessagesPane`: a vertical *lifeline* for each participant, and a
/// row with an arrow for each message.
///
/// ```
///       client  n0      n1      n2                            latency
/// 0.000   ├─────────────▶       │   client→n1 broadcast {1}
///         │     ◀━━{1}━━┥       │   n1→n0 {1}                ▰▰▰
/// 0.100   │     ├······{1}······▷   n0→n2 {1} in 31 ms       ▰▰▱
/// times   lifelines and arrows      notes                    bars
/// ```
struct SequenceChart {
    /// The messages and the participants: the clients, the nodes and any services.
    let diagram: SequenceDiagram
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// The distance between two lifelines, in columns.
    let spacing: Int
    /// The abbreviations of the names that are too long for their lifelines, by the full name.
    let abbreviations: [String: String]
    /// The value by which the messages were filtered, if any. The notes need not repeat it.
    let filterValue: ValueID?
    private let timeColumns: Int
    private let firstLifelineColumn: Int

    /// The columns from the times to the first lifeline, and from the last lifeline to the notes.
    private static let margin = 2
    /// The least width of the notes, which suffices for `n12→n13 {0} lost`.
    private static let minNoteColumns = 16
    /// The least width of *wide* notes, which take a third of the chart if that is more.
    private static let minWideNoteColumns = 36

    /// The least `spacing` of a chart that also shows participants without messages.
    private static let minSpacingWithIdle = 2
    /// The least `spacing` beside wide notes. To reach it, the notes become narrower.
    private static let preferredSpacing = 4
    private static let maxSpacing = 24
    private static let maxLabelColumns = 40

    /// Creates the chart of `records`. The `idleCandidates` get lifelines even if they are *idle*
    /// (they send and receive none of the records), provided that there is room for all of them.
    init(
        _ records: [MessageRecord], idleCandidates: [SequenceDiagram.Participant],
        filterValue: ValueID?, snapshot: ClusterSnapshot, glyphs: GlyphSet, columns: Int
    ) {
        self.filterValue = filterValue
        self.snapshot = snapshot
        self.glyphs = glyphs
        timeColumns = records.last?.sentAt.timestamp.displayWidth ?? 0
        firstLifelineColumn = timeColumns + Self.margin

        // The lifelines share the columns between the times and the notes.
        let wideNoteColumns = max(Self.minWideNoteColumns, columns / 3)
        let roomWithWideNotes = columns - firstLifelineColumn - wideNoteColumns
        let roomWithNarrowNotes = columns - firstLifelineColumn - Self.minNoteColumns - Self.margin

        let withIdle = SequenceDiagram(
            title: "", records, names: snapshot.names, including: idleCandidates)
        let hasRoomForIdle =
            Self.minSpacingWithIdle * (withIdle.participants.count - 1) <= roomWithNarrowNotes
        diagram =
            hasRoomForIdle ? withIdle : SequenceDiagram(title: "", records, names: snapshot.names)

        spacing = Self.spacing(
            lifelineCount: diagram.participants.count, roomWithWideNotes: roomWithWideNotes,
            roomWithNarrowNotes: roomWithNarrowNotes)

        // Long names are staggered in two rows, so the next name in the same row is two lifelines
        // away. One blank must remain before it. Default names such as `n12` are not abbreviated.
        let maxNameColumns = 2 * spacing - 1
        let hasDefaultNames = snapshot.names.list.isEmpty
        let named = hasDefaultNames ? [] : diagram.participants.filter { $0 != .clients }
        abbreviations = Self.abbreviations(of: named.map(diagram.name), to: maxNameColumns)
    }

    /// Returns the distance between lifelines. The notes are wide, unless that would put the
    /// lifelines closer than `preferredSpacing`.
    private static func spacing(
        lifelineCount: Int, roomWithWideNotes: Int, roomWithNarrowNotes: Int
    ) -> Int {
        let gapCount = max(1, lifelineCount - 1)
        let withWideNotes = roomWithWideNotes / gapCount
        if withWideNotes >= preferredSpacing { return min(maxSpacing, withWideNotes) }
        return max(1, min(preferredSpacing, roomWithNarrowNotes / gapCount))
    }

    func column(ofLifeline index: Int) -> Int { firstLifelineColumn + spacing * index }

    // MARK: Drawing

    /// Draws the chart on a canvas of its own, whose first `nameRows` rows are for the names.
    /// `selection` is the event number of the selected message.
    func draw(on canvas: inout Canvas, nameRows: Int, selection: Int?) {
        drawLifelines(on: &canvas, firstRow: nameRows)
        let selected = diagram.records.first { $0.eventNumber == selection }
        drawNames(on: &canvas, rows: nameRows, selected: selected)

        let forecasts = Forecasts(for: diagram.records, in: snapshot)
        let latencies = latencies(with: forecasts)
        let noteColumn = column(ofLifeline: diagram.participants.count - 1) + Self.margin
        let barArea = barArea(on: canvas, after: noteColumn).droppingRows(nameRows)
        drawBars(of: latencies, in: barArea, on: &canvas)
        drawTimes(on: &canvas, firstRow: nameRows)

        // Every sender and receiver has a lifeline.
        let lifelineIndices = diagram.lifelineIndices
        for (offset, record) in diagram.records.enumerated() {
            let row = nameRows + offset
            let forecast = forecasts[record]
            var look = ArrowLook(record, role: forecast?.role, glyphs: glyphs)
            if record.eventNumber == selection {
                look.style = .selected
                canvas[timeColumns, row] = Cell(glyph: "›", style: .key)
            }
            let from = column(ofLifeline: lifelineIndices[record.sender] ?? 0)
            let to = column(ofLifeline: lifelineIndices[record.receiver] ?? 0)
            drawArrow(of: record, look, from: from, to: to, row: row, on: &canvas)

            // In a row without a latency, the note may also take the columns of the bars.
            let latency = latencies.values[offset]
            let keepsBarColumns = barArea.columns > 0 && latency != nil
            let noteEnd = keepsBarColumns ? barArea.column - 1 : canvas.columns
            let slowLatency = latencies.isSlow[offset] ? latency : nil
            let note = note(
                on: record, forecast, slowLatency: slowLatency, within: noteEnd - noteColumn)
            canvas.write(note, column: noteColumn, row: row, style: look.style)
        }

        // The arrow of a slow message may continue down its receiver's lifeline. These *descents*
        // come last, because they leave out the cells that hold the tails, heads and labels of
        // arrows.
        drawDescents(
            of: latencies, lifelineIndices: lifelineIndices, firstRow: nameRows, on: &canvas)
    }

    private func drawLifelines(on canvas: inout Canvas, firstRow: Int) {
        for index in diagram.participants.indices {
            let line = Rect(
                column: column(ofLifeline: index), row: firstRow, columns: 1, rows: canvas.rows)
            canvas.fill(line, with: Cell(glyph: "│", style: .frame))
        }
    }

    /// Returns the latency of each message. That of a message in flight counts until its expected
    /// arrival, or until now if the message is overdue or has no forecast.
    private func latencies(with forecasts: Forecasts) -> MessageLatencies {
        MessageLatencies(
            diagram.records,
            arrival: { max(snapshot.now, forecasts[$0]?.arrivesAt ?? snapshot.now) })
    }

    /// Writes the time of sending in each row in which it differs from the row above.
    private func drawTimes(on canvas: inout Canvas, firstRow: Int) {
        var previousTime = ""
        for (offset, record) in diagram.records.enumerated() {
            let time = record.sentAt.timestamp
            guard time != previousTime else { continue }
            canvas.write(
                time.rightAligned(to: timeColumns), column: 0, row: firstRow + offset,
                style: .label)
            previousTime = time
        }
    }

    private func drawArrow(
        of record: MessageRecord, _ look: ArrowLook, from: Int, to: Int, row: Int,
        on canvas: inout Canvas
    ) {
        guard from != to else {
            canvas[from, row] = Cell(glyph: look.loop, style: look.style)
            return
        }

        let shaftColumn = min(from, to) + 1
        let length = abs(to - from) - 1
        let pointsRight = to > from
        let shaft = Rect(column: shaftColumn, row: row, columns: length, rows: 1)
        canvas.fill(shaft, with: Cell(glyph: look.line, style: look.style))
        canvas[from, row] = Cell(glyph: pointsRight ? "├" : "┤", style: look.style)
        canvas[to, row] = Cell(
            glyph: pointsRight ? look.rightHead : look.leftHead, style: look.style)

        // A cell of the shaft stays visible on each side of the label.
        let labelRoom = length - 2
        let label = record.label(within: min(Self.maxLabelColumns, labelRoom))
        guard label.displayWidth <= labelRoom else { return }
        canvas.write(
            label, column: shaftColumn + (length - label.displayWidth) / 2, row: row,
            style: look.style)
    }

    // MARK: Forecasts

    /// The snapshot's entries for those of the chart's messages that are in flight.
    private struct Forecasts {
        private var byNumber: [Int: InFlightMessage] = [:]

        init(for records: [MessageRecord], in snapshot: ClusterSnapshot) {
            // The snapshot may list many more messages than the chart has rows. Keep those from the
            // first to the last record that is in flight, itself or as a duplicate.
            let numbers = records.filter { $0.copiesInFlight > 0 }.compactMap(\.number)
            guard let first = numbers.first, let last = numbers.last else { return }
            let kept = snapshot.messages.filter { first <= $0.number && $0.number <= last }

            // If several copies of a message are in flight, the first in the snapshot counts.
            byNumber = Dictionary(kept.map { ($0.number, $0) }) { earlier, _ in earlier }
        }

        subscript(record: MessageRecord) -> InFlightMessage? {
            record.number.flatMap { byNumber[$0] }
        }
    }
}
