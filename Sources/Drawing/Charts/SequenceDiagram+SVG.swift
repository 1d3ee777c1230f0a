import Engine
import Text

/// The diagram as an SVG picture: the title and the legend, the times in the left margin, a
/// vertical lifeline for each participant, and a labelled arrow for each message.
///
/// This file decides the horizontal positions and writes the elements. `Timeline` decides the
/// vertical positions. All lengths are in pixels.
extension SequenceDiagram {
    /// The start of `svg` in any version, with `%` for each number. By this start, a program
    /// recognizes a file as a diagram of ours, which it may replace.
    package static let svgStart = """
        <svg class="messages" xmlns="http://www.w3.org/2000/svg" width="%" height="%" \
        viewBox="0 0 % %" role="img" aria-label="
        """

    /// The x coordinate of the first lifeline.
    private static let margin = 230.0
    /// The width of a character of a label, generously.
    private static let characterWidth = 6.8

    package var svg: String {
        let spacing = lifelineSpacing
        let lifelines = participants.indices.map { Self.margin + spacing * Double($0) }
        let timeline = Timeline(records)

        var elements = [Self.text(title, 20, 30, "title")] + Self.legend
        if let omission { elements.append(Self.text(omission, 20, 52, "note")) }
        elements += lifelineElements(at: lifelines, in: timeline)
        elements += Self.timeLabels(of: timeline)

        // The labels follow all arrows in the document, so that they are drawn on top.
        var labels: [String] = []
        let columns = columns
        let latencies = MessageLatencies(records)
        for (index, record) in records.enumerated() {
            let from = (x: lifelines[columns[record.sender] ?? 0], y: timeline.startYs[index])
            let to = (x: lifelines[columns[record.receiver] ?? 0], y: timeline.endYs[index])
            elements.append(arrow(record, from: from, to: to))
            let slowLatency = latencies.isSlow[index] ? latencies.values[index] : nil
            labels.append(Self.label(of: record, slowLatency: slowLatency, from: from, toX: to.x))
        }

        let headingWidth = 40 + Double(max(title.columns * 11, (omission?.columns ?? 0) * 7))
        let lastLifeline = Self.margin + spacing * Double(lifelines.count - 1)
        let width = max(860, headingWidth, lastLifeline + 290)
        let height = timeline.bottom + 34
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

    /// The distance between two lifelines. A few lifelines spread out, and all have room for the
    /// longest name.
    private var lifelineSpacing: Double {
        let longestName = participants.map { name(of: $0).columns }.max() ?? 0
        let nameWidth = Double(min(longestName, 24)) * 8.5 + 12
        let spreadOut = min(220, 1_100 / Double(max(1, participants.count)))
        return max(64, spreadOut, nameWidth).rounded()
    }

    /// Returns the lifelines, with their names at both ends and above each further section.
    private func lifelineElements(at places: [Double], in timeline: Timeline) -> [String] {
        let top = Timeline.top
        let bottom = timeline.bottom
        let sectionStarts = stride(
            from: Timeline.sectionRows, to: timeline.rowYs.count, by: Timeline.sectionRows)
        return zip(participants, places).flatMap { participant, x -> [String] in
            let name = name(of: participant).shortened(to: 24)
            let repeatedNames = sectionStarts.map { row in
                Self.text(name, x, timeline.rowYs[row] - 18, "name again")
            }
            return repeatedNames + [
                #"<path class="lifeline" d="M\#(x) \#(top - 16)V\#(bottom)"/>"#,
                Self.text(name, x, top - 24, "name"), Self.text(name, x, bottom + 18, "name"),
            ]
        }
    }

    /// Returns the time of each row for the left margin, unless it repeats that of the row above.
    private static func timeLabels(of timeline: Timeline) -> [String] {
        let times = timeline.rowTimes
        var labels: [String] = []
        for (row, time) in times.enumerated() {
            if row > 0, time.timestamp == times[row - 1].timestamp { continue }
            labels.append(text("\(time.timestamp) s", 70, timeline.rowYs[row] + 4, "time"))
        }
        return labels
    }

    /// Returns the label at the start of an arrow. `slowLatency` is nil unless the message was
    /// slow.
    private static func label(
        of record: MessageRecord, slowLatency: TimeSpan?, from: (x: Double, y: Double), toX: Double
    ) -> String {
        var caption = record.caption(within: 32)
        if let slowLatency { caption += ", took \((slowLatency.inSeconds * 1_000).fixed(0)) ms" }

        // A label is on the side that its arrow does not take. If it would run into the times on
        // the left, it goes above the arrow instead.
        let hasRoomOnLeft = from.x - Double(caption.columns) * characterWidth > 84
        let isLeft = toX > from.x && hasRoomOnLeft
        let isOppositeArrow = isLeft || toX < from.x
        let classes = "label \(style(of: record))\(isLeft ? " end" : "")"
        return text(
            caption, from.x + (isLeft ? -6 : 6), from.y + (isOppositeArrow ? 4 : -3), classes)
    }

    /// Returns the arrow of a message, with a tooltip. A message to the sender's own lifeline is a
    /// loop.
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

    /// Returns the name of the message's `Look`.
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

    /// Returns an arrow along `path`. `style` names a `Look`, and `head` a marker in `definitions`.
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

    /// The appearance of one kind of arrow.
    private struct Look {
        /// The CSS class of the arrow's label, and the ID of its head.
        let name: String
        /// The text in the legend.
        let words: String
        let color: String
        /// The SVG attributes of the line.
        let stroke: String
    }

    private static let looks = [
        Look(name: "useful", words: "new values", color: "#048b3f", stroke: #"stroke-width="2""#),
        Look(
            name: "redundant", words: "redundant", color: "#8a8a8a",
            stroke: #"stroke-width="0.8" stroke-dasharray="6 3""#),
        Look(name: "other", words: "no values", color: "#333333", stroke: #"stroke-width="1""#),
        Look(name: "client", words: "client", color: "#1577e0", stroke: #"stroke-width="1""#),
        Look(
            name: "flight", words: "in flight", color: "#ba5f02",
            stroke: #"stroke-width="1.2" stroke-dasharray="2 3""#),
        Look(name: "lost", words: "lost or cut", color: "#dd3b33", stroke: #"stroke-width="1.2""#),
    ]

    /// A short arrow for each look, and one with the double head of a duplicated message.
    private static var legend: [String] {
        var entries = looks.map { (style: $0.name, head: $0.name, words: $0.words) }
        entries.append((style: "other", head: "twice", words: "duplicated"))
        return entries.enumerated().flatMap { index, entry -> [String] in
            let x = 20 + 118 * Double(index)
            return [
                arrow("M\(x) 74h30", entry.style, head: entry.head, tip: entry.words),
                text(entry.words, x + 38, 78, "note"),
            ]
        }
    }

    /// The style sheet, and the heads of the arrows: a cross for a lost message, a hollow triangle
    /// for a message in flight, two triangles for a duplicated message, and otherwise a triangle.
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
