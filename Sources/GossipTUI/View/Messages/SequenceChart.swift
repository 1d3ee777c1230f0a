import Charts
import Drawing
import Engine
import Text

/// A sequence diagram in cells: times at the left, a row for each arrow, and words at the right.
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
        let roomy = (columns - left - max(28, columns / 3)) / gaps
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
            let note = note(on: record, flight, within: canvas.columns - noteColumn)
            canvas.write(note, column: noteColumn, row: row, style: look.style)
        }
    }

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

    /// Returns the route, the label and the fate, or as many of them as fit.
    private func note(on record: MessageRecord, _ flight: InFlightMessage?, within columns: Int)
        -> String
    {
        var words = record.remarks
        if record.fate == .inFlight {
            let left = flight.map {
                "\(max(.zero, $0.arrivesAt - snapshot.now).wholeMilliseconds) ms"
            }
            let isWaiting = record.waitingSince != nil || flight?.fate == .waits
            words.append(isWaiting ? "waits" : left.map { "in \($0)" } ?? "in flight")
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
            [words.first ?? label], [route],
        ]
        return choices.lazy.map { $0.filter { !$0.isEmpty }.joined(separator: " ") }
            .first { $0.columns <= columns } ?? ""
    }
}

/// The glyphs of an arrow, which tell its fate without colour.
struct ArrowLook {
    var line: Unicode.Scalar = "─"
    var left: Unicode.Scalar = "◀"
    var right: Unicode.Scalar = "▶"
    /// The sign for a message from a node to itself.
    var loop: Unicode.Scalar
    var style: Style

    private enum Kind: String, CaseIterable {
        case useful = "new values"
        case plain = "nothing new"
        case inFlight = "in flight"
        case lost
        case cut
        case duplicated
    }

    private init(_ kind: Kind, glyphs: GlyphSet) {
        let isASCII = glyphs == .ascii
        (loop, style) = (glyphs == .braille ? "↺" : "@", .redundant)
        switch kind {
        case .plain: break
        case .useful: (line, style) = ("━", .useful)
        case .inFlight:
            line = isASCII ? "." : "·"
            (left, right) = glyphs == .braille ? ("◁", "▷") : ("(", ")")
        case .lost: (left, right, loop, style) = ("✗", "✗", "✗", .cut)
        case .cut: (left, right, loop, style) = ("#", "#", "#", .cut)
        case .duplicated:
            (left, right) = isASCII ? ("2", "2") : ("«", "»")
            style = .warning
        }
    }

    /// Creates the look of `record`. `role` is its usefulness while it is in flight, if known.
    init(_ record: MessageRecord, role: InFlightMessage.Role?, glyphs: GlyphSet) {
        switch record.fate {
        case .dropped(.cut): self.init(.cut, glyphs: glyphs)
        case .dropped, .timedOut: self.init(.lost, glyphs: glyphs)
        case .inFlight:
            self.init(.inFlight, glyphs: glyphs)
            style = role == .useful ? .useful : role == .repair ? .repair : .label
        case .delivered:
            self.init(record.wasUseful ? .useful : .plain, glyphs: glyphs)
            if !record.wasUseful && !record.isRedundant { style = .plain }
            if record.wasUseful && record.content.purpose() == .repair { style = .repair }
        }
        guard record.duplicateCount > 0, style != .cut else { return }
        let twice = ArrowLook(.duplicated, glyphs: glyphs)
        (left, right, style) = (twice.left, twice.right, twice.style)
    }

    /// Returns an example of each kind of arrow, with its meaning.
    static func legend(in glyphs: GlyphSet) -> [StyledText] {
        Kind.allCases.map { kind in
            let look = ArrowLook(kind, glyphs: glyphs)
            return .sign(look.line, look.style, count: 2) + .sign(look.right, look.style)
                + .label(" \(kind.rawValue)")
        }
    }
}
