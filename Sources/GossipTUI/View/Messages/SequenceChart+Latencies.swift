import Charts
import Drawing
import Engine
import Text

/// The two ways in which a sequence diagram shows latencies.
///
/// If there is room, each known latency is a bar at the right. A message is *slow* if a command has
/// delayed it, or if it takes much longer than the median. It then also has a *descent*: its arrow
/// runs down its receiver's lifeline, past the messages that were sent before it arrived.
///
/// ```
///  ├━━━━━━━╮       │     ▰▰▰▰▰▰▰
///  │       ║       │
///  │       ▼       │
/// ```
extension SequenceChart {
    private static let minBarColumns = 7
    private static let maxBarColumns = 16
    /// The width that the notes keep if there are bars.
    private static let reservedNoteColumns = 24

    // MARK: Bars

    /// Returns the area of the bars, at the right edge of `canvas`. It has no columns if the notes,
    /// which start at `noteColumn`, leave too little room.
    func barArea(on canvas: Canvas, after noteColumn: Int) -> Rect {
        let gap = 1
        let spare = canvas.columns - noteColumn - Self.reservedNoteColumns - gap
        let columns = spare >= Self.minBarColumns ? min(spare, Self.maxBarColumns) : 0
        return canvas.bounds.droppingColumns(canvas.columns - columns)
    }

    /// Draws a bar for each latency, hollow for the time that is left, and the scale above `area`.
    func drawBars(of latencies: MessageLatencies, in area: Rect, on canvas: inout Canvas) {
        guard area.columns > 0,
            let cellMicroseconds = Self.microsecondsPerCell(of: latencies, in: area.columns)
        else { return }
        drawScale(cellTime: .microseconds(cellMicroseconds), above: area, on: &canvas)

        func cellCount(_ span: TimeSpan) -> Int {
            // To hide small jitter, a time within about 5 % of the median is drawn as the median.
            let isNearMedian = RaceCourse.areTied(span, latencies.median)
            let drawnSpan = isNearMedian ? latencies.median : span
            return Int((drawnSpan.microseconds + cellMicroseconds / 2) / cellMicroseconds)
        }
        for (offset, record) in diagram.records.enumerated() {
            guard let latency = latencies.values[offset], latency > .zero else { continue }
            let length = max(1, cellCount(latency))
            let elapsed = snapshot.now - record.sentAt
            let filled = elapsed < latency ? cellCount(elapsed) : length
            let style = latencies.isSlow[offset] ? ArrowLook.slowStyle : .label
            canvas.writeLine(.bar(filled, of: length, style, isThin: true), in: area.line(offset))
        }
    }

    /// Returns the least round number (1, 2, 5, 10, 20, …) at which `columns` cells hold both the
    /// longest latency and twice the median; nil if there is no latency to draw.
    private static func microsecondsPerCell(of latencies: MessageLatencies, in columns: Int)
        -> Int64?
    {
        let longest = latencies.values.compactMap(\.self).max() ?? .zero
        let fullScale = max(longest, latencies.median * 2)
        guard fullScale > .zero else { return nil }
        return Int64.roundNumbers.first { $0 * Int64(columns) >= fullScale.microseconds }
    }

    /// Writes `latency`, and below it the time for which a cell stands, such as `▰ 20 ms`.
    private func drawScale(cellTime: TimeSpan, above area: Rect, on canvas: inout Canvas) {
        let cell = StyledText.bar(1, of: 1, .label, isThin: true)
        let scale = cell + .label(" \(cellTime.spaced)")
        for (row, line) in [(area.row - 2, StyledText.label("latency")), (area.row - 1, scale)] {
            let column = min(area.column, area.endColumn - line.columns)
            canvas.write(line, column: column, row: row, width: line.columns)
        }
    }

    // MARK: Descents

    /// Draws the descents of the slow messages, except for duplicated messages and those from a
    /// node to itself. `firstRow` is the row of the first message.
    func drawDescents(
        of latencies: MessageLatencies, lifelineIndices: [SequenceDiagram.Participant: Int],
        firstRow: Int, on canvas: inout Canvas
    ) {
        for (offset, record) in diagram.records.enumerated() {
            guard latencies.isSlow[offset], record.duplicateCount == 0,
                let latency = latencies.values[offset], record.sender != record.receiver
            else { continue }

            let receiverColumn = column(ofLifeline: lifelineIndices[record.receiver] ?? 0)
            let arrowHead = Point(column: receiverColumn, row: firstRow + offset)
            let passedCount = diagram.records[(offset + 1)...].count {
                $0.sentAt < record.sentAt + latency
            }
            drawDescent(of: record, from: arrowHead, past: passedCount, on: &canvas)
        }
    }

    /// Continues the arrow that ends at `start` downward, past `count` other messages and into the
    /// row after them. Where another arrow has its tail, head or label, that cell is skipped.
    private func drawDescent(
        of record: MessageRecord, from start: Point, past count: Int, on canvas: inout Canvas
    ) {
        let isInFlight = record.fate == .inFlight
        let (line, head): (Unicode.Scalar, Unicode.Scalar) =
            switch (isInFlight: isInFlight, glyphs) {
            case (isInFlight: false, .ascii): ("!", "v")
            case (isInFlight: false, .blocks), (isInFlight: false, .braille): ("║", "▼")
            case (isInFlight: true, .ascii), (isInFlight: true, .blocks): (":", "v")
            case (isInFlight: true, .braille): ("┊", "▽")
            }

        // A descent may cover lifelines, the shafts of arrows, and the lines of other descents.
        let coverable = (glyphs == .ascii ? "│─━.!:" : "│─━·║┊:").unicodeScalars
        let arrivalRow = start.row + count + 1
        let rows = (start.row + 1...arrivalRow).filter {
            $0 < canvas.rows && coverable.contains(canvas[start.column, $0].glyph)
        }
        guard let lastRow = rows.last else { return }

        // A corner replaces the arrow's head. The lifelines are in the order of their participants.
        let pointsRight = record.receiver > record.sender
        canvas[start].glyph = pointsRight ? "╮" : "╭"
        for row in rows {
            canvas[start.column, row] = Cell(
                glyph: row == lastRow ? head : line, style: ArrowLook.slowStyle)
        }
    }
}
