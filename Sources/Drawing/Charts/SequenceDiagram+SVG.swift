import Engine
import Text

/// The diagram as a picture. Every sending and every arrival has a row of its own, in order of
/// time, so that arrows slope downward, and cross where messages overtake each other. While a
/// message is in flight, the space between two rows grows with the time between them.
extension SequenceDiagram {
    /// The start of `svg` in any version, with `%` for each number.
    package static let svgStart = """
        <svg class="messages" xmlns="http://www.w3.org/2000/svg" width="%" height="%" \
        viewBox="0 0 % %" role="img" aria-label="
        """

    private static let (top, rowHeight, margin) = (132.0, 15.0, 230.0)
    /// The number of rows after which the names are repeated.
    private static let sectionRows = 50
    /// The most space that time adds between all rows, which keeps the picture below the 32,767
    /// pixels that librsvg draws, and the most that the delay of a message in flight adds below.
    private static let maxStretch = (rows: 12_000.0, delay: 300.0)
    /// The width of a character of a label, generously.
    private static let characterWidth = 6.8

    package var svg: String {
        let longest = participants.map { name(of: $0).columns }.max() ?? 0
        let roomy = min(220, 1_100 / Double(max(1, participants.count)))
        let spacing = max(64, roomy, Double(min(longest, 24)) * 8.5 + 12).rounded()
        let lifelines = participants.indices.map { Self.margin + spacing * Double($0) }
        let (rows, times) = self.rows
        let (heights, ends) = heights(of: rows, at: times)
        let bottom = max(ends.max() ?? 0, (heights.last ?? Self.top) + Self.rowHeight) + 6
        let heading = 40 + Double(max(title.columns * 11, (omission?.columns ?? 0) * 7))
        let width = max(860, heading, Self.margin + spacing * Double(lifelines.count - 1) + 290)
        var elements = [Self.text(title, 20, 30, "title")] + Self.legend
        if let omission { elements.append(Self.text(omission, 20, 52, "note")) }
        elements += lifelineElements(at: lifelines, heights: heights, bottom: bottom)
        for (row, time) in times.enumerated()
        where row == 0 || time.timestamp != times[row - 1].timestamp {
            elements.append(Self.text("\(time.timestamp) s", 70, heights[row] + 4, "time"))
        }
        let columns = columns
        var labels: [String] = []
        let latencies = MessageLatencies(records)
        for (index, record) in records.enumerated() {
            let from = lifelines[columns[record.sender] ?? 0]
            let to = lifelines[columns[record.receiver] ?? 0]
            let start = heights[rows[index].start]
            elements.append(arrow(record, from: (from, start), to: (to, ends[index])))
            // A label is on the side that its arrow does not take, unless there is no room.
            let latency = latencies.isSlow[index] ? latencies.values[index] : nil
            let caption =
                record.caption(within: 32)
                + (latency.map { ", took \(($0.inSeconds * 1_000).fixed(0)) ms" } ?? "")
            let isLeft = to > from && from - Double(caption.columns) * Self.characterWidth > 84
            let y = start + (isLeft || to < from ? 4 : -3)
            let style = "label \(Self.style(of: record))\(isLeft ? " end" : "")"
            labels.append(Self.text(caption, from + (isLeft ? -6 : 6), y, style))
        }
        let height = bottom + 34
        return """
            <svg class="messages" xmlns="http://www.w3.org/2000/svg" width="\(width)" \
            height="\(height)" viewBox="0 0 \(width) \(height)" role="img" \
            aria-label="\(title.escapedForXML)">
            \(Self.definitions)
            <rect width="100%" height="100%" fill="#fff"/>
            \((elements + labels).joined(separator: "\n"))
            </svg>
            """
    }

    /// Returns the vertical positions of the rows at `times`, and of the end of each message.
    private func heights(of rows: [(start: Int, end: Int?)], at times: [Instant])
        -> (rows: [Double], ends: [Double])
    {
        // Entry i is the time from row i - 1 to row i if a message is in flight in between.
        var seconds = [Double](repeating: 0, count: times.count)
        for (start, end) in rows {
            for row in (start...(end ?? times.count - 1)).dropFirst() {
                seconds[row] = (times[row] - times[row - 1]).inSeconds
            }
        }
        let stretch = min(Self.maxStretch.rows, Self.rowHeight * Double(times.count + 8))
        let scale = stretch / max(1e-6, seconds.reduce(0, +))
        var elapsed = 0.0
        let heights = seconds.enumerated().map { row, gap in
            elapsed += gap
            let rowCount = row + 2 * (row / Self.sectionRows)
            return Self.top + Self.rowHeight * Double(rowCount) + (scale * elapsed).rounded()
        }
        let ends = zip(records, rows).map { record, rows -> Double in
            if let end = rows.end { return heights[end] }
            let delay = min(Self.maxStretch.delay, scale * record.delay.inSeconds).rounded()
            return heights[heights.count - 1] + Self.rowHeight + delay
        }
        return (heights, ends)
    }

    /// The rows at which each message starts and ends, and the time of each row. A client's message
    /// takes no time, and has one row.
    private var rows: (ofRecords: [(start: Int, end: Int?)], times: [Instant]) {
        // An arrival precedes the sendings of its instant, which it may have caused.
        var steps: [(time: Instant, rank: Int, index: Int, isEnd: Bool)] = []
        for (index, record) in records.enumerated() {
            steps.append((record.sentAt, 2 * index, index, false))
            guard record.number != nil, let end = record.endedAt else { continue }
            steps.append((end, end > record.sentAt ? -1 : 2 * index + 1, index, true))
        }
        steps.sort { ($0.time, $0.rank, $0.index) < ($1.time, $1.rank, $1.index) }
        var rows = [(start: Int, end: Int?)](repeating: (0, nil), count: records.count)
        var times: [Instant] = []
        var sharesRow = false
        for step in steps {
            // Arrivals have no labels, so those of one instant share a row.
            let isArrival = step.rank < 0
            if !(isArrival && sharesRow && times.last == step.time) { times.append(step.time) }
            sharesRow = isArrival
            if !step.isEnd { rows[step.index].start = times.count - 1 }
            if step.isEnd || records[step.index].number == nil {
                rows[step.index].end = times.count - 1
            }
        }
        return (rows, times)
    }

    /// Returns the lifelines, with their names at both ends and at regular distances.
    private func lifelineElements(at places: [Double], heights: [Double], bottom: Double)
        -> [String]
    {
        zip(participants, places).flatMap { participant, x -> [String] in
            let name = name(of: participant).shortened(to: 24)
            let between = stride(from: Self.sectionRows, to: heights.count, by: Self.sectionRows)
                .map {
                    Self.text(name, x, heights[$0] - 18, "name again")
                }
            return between + [
                #"<path class="lifeline" d="M\#(x) \#(Self.top - 16)V\#(bottom)"/>"#,
                Self.text(name, x, Self.top - 24, "name"), Self.text(name, x, bottom + 18, "name"),
            ]
        }
    }

    private func arrow(
        _ record: MessageRecord, from: (x: Double, y: Double), to: (x: Double, y: Double)
    ) -> String {
        // A message that has not arrived stops short of its receiver.
        let share = record.fate == .delivered ? 1 : 0.7
        let x = from.x + (to.x - from.x) * share
        let way =
            from.x == to.x
            ? "C\(x + 36) \(from.y) \(x + 36) \(to.y) \(x + (share < 1 ? 12 : 0)) \(to.y)"
            : "L\(x.fixed(1)) \(to.y)"
        let route = "\(name(of: record.sender)) → \(name(of: record.receiver))"
        let content = record.body?.text.shortened(to: 300) ?? record.label(within: 300)
        let tip = (record.number.map { "message \($0), " } ?? "") + "\(route): \(content)"
        let style = Self.style(of: record)
        let head = record.duplicateCount > 0 && record.fate == .delivered ? "twice" : style
        return Self.arrow("M\(from.x) \(from.y)\(way)", style, head: head, tip: tip)
    }

    private static func style(of record: MessageRecord) -> String {
        switch record.fate {
        case .inFlight: "flight"
        case .dropped, .timedOut: "lost"
        case .delivered:
            switch record.outcome {
            case nil: "client"
            case .useful: "useful"
            case .redundant: "redundant"
            case .empty, .control, .undelivered: "other"
            }
        }
    }

    private static func arrow(_ path: String, _ style: String, head: String, tip: String) -> String
    {
        let look = looks.first { $0.name == style } ?? looks[0]
        return #"<path d="\#(path)" fill="none" stroke="\#(look.color)" \#(look.stroke) "#
            + #"marker-end="url(#\#(head))"><title>\#(tip.escapedForXML)</title></path>"#
    }

    private static func text(_ text: String, _ x: Double, _ y: Double, _ style: String) -> String {
        #"<text class="\#(style)" x="\#(x)" y="\#(y)">\#(text.escapedForXML)</text>"#
    }

    // MARK: Styles

    private static let looks: [(name: String, words: String, color: String, stroke: String)] = [
        ("useful", "new values", "#048b3f", #"stroke-width="2""#),
        ("redundant", "redundant", "#8a8a8a", #"stroke-width="0.8" stroke-dasharray="6 3""#),
        ("other", "no values", "#333333", #"stroke-width="1""#),
        ("client", "client", "#1577e0", #"stroke-width="1""#),
        ("flight", "in flight", "#ba5f02", #"stroke-width="1.2" stroke-dasharray="2 3""#),
        ("lost", "lost or cut", "#dd3b33", #"stroke-width="1.2""#),
    ]

    private static var legend: [String] {
        let entries =
            looks.map { ($0.name, $0.name, $0.words) } + [("other", "twice", "duplicated")]
        return entries.enumerated().flatMap { index, entry -> [String] in
            let x = 20 + 118 * Double(index)
            return [
                arrow("M\(x) 74h30", entry.0, head: entry.1, tip: entry.2),
                text(entry.2, x + 38, 78, "note"),
            ]
        }
    }

    private static var definitions: String {
        let heads = looks.map { ($0.name, $0.color) } + [("twice", "#8a5ce6")]
        let markers = heads.map { name, color -> String in
            let shape =
                switch name {
                case "lost": #"d="M12 1l8 8m0-8l-8 8" stroke-width="2" fill="none""#
                case "flight": #"d="M9 2l7 3l-7 3z" fill="white""#
                case "twice": #"d="M9 2l7 3l-7 3zM1 2l7 3l-7 3z" fill="\#(color)""#
                default: #"d="M9 2l7 3l-7 3z" fill="\#(color)""#
                }
            return #"<marker id="\#(name)" markerUnits="userSpaceOnUse" markerWidth="22" "#
                + #"markerHeight="10" refX="16" refY="5" orient="auto">"#
                + #"<path \#(shape) stroke="\#(color)"/></marker>"#
        }
        return """
            <style>
            text { font-family: system-ui, 'Segoe UI', Roboto, 'DejaVu Sans', sans-serif; \
            font-size: 11px; fill: #333 }
            .title { font-size: 19px; font-weight: 600 } .note { font-size: 12px }
            .name { font-size: 13px; font-weight: 600; text-anchor: middle } .again { fill: #999 }
            .time { fill: #787878 } .time, .end { text-anchor: end } .lifeline { stroke: #ccc }
            \(looks.map { ".\($0.name) { fill: \($0.color) }" }.joined(separator: " "))
            </style>
            <defs>\(markers.joined())</defs>
            """
    }
}
