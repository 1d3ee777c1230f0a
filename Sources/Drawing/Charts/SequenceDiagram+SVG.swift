import Engine
import Text

/// The diagram as an SVG picture: the title and the legend, the times in the left margin, a
/// vertical lifeline for each participant, and a labelled arrow for each message.
///
/// `Timeline` decides the vertical positions, and `SVGArrowLook` the look of an arrow. All lengths
/// are in pixels, and y grows downwards.
extension SequenceDiagram {
    /// The text with which `svg` begins in every version; `%` stands for any number. Before a
    /// program overwrites a file with a diagram, it checks that the file begins like this.
    package static let svgStart = """
        <svg class="messages" xmlns="http://www.w3.org/2000/svg" width="%" height="%" \
        viewBox="0 0 % %" role="img" aria-label="
        """

    private typealias Position = (x: Double, y: Double)

    /// The x coordinate at which the title, the note about omitted messages and the legend begin.
    private static let headingX = 20.0
    /// The x coordinate at which the times in the left margin end.
    private static let timesEndX = 70.0
    /// The least x coordinate of a label, which keeps the label clear of the times.
    private static let minLabelX = 84.0
    private static let firstLifelineX = 230.0
    /// The room for the labels to the right of the last lifeline.
    private static let rightMargin = 290.0
    /// The room for the names below the lifelines.
    private static let bottomMargin = 34.0
    /// The least width of the picture, which has room for the legend.
    private static let minWidth = 860.0
    /// The distance from the middle of a line of text down to the baseline, by which SVG places it.
    private static let halfTextHeight = 4.0

    /// The numbers of characters to which names, labels and tooltips are shortened.
    private static let maxNameLength = 24
    private static let maxLabelLength = 32
    private static let maxTooltipLength = 300

    /// The estimated width of a character in each kind of text.
    private enum CharacterWidth {
        static let title = 11.0
        static let name = 8.5
        static let note = 7.0
        static let label = 6.8
    }

    package var svg: String {
        let spacing = lifelineSpacing
        let lifelineXs = participants.indices.map { Self.firstLifelineX + spacing * Double($0) }
        let timeline = Timeline(records)

        var elements = [Self.text(title, x: Self.headingX, y: 30, style: "title")] + Self.legend
        if let omissionNote {
            elements.append(Self.text(omissionNote, x: Self.headingX, y: 52, style: "note"))
        }
        elements += lifelineElements(at: lifelineXs, in: timeline)
        elements += Self.timeLabels(of: timeline)
        elements += messageElements(between: lifelineXs, in: timeline)

        let lastLifelineX = Self.firstLifelineX + spacing * Double(lifelineXs.count - 1)
        let width = max(Self.minWidth, headingWidth, lastLifelineX + Self.rightMargin)
        let height = timeline.bottom + Self.bottomMargin
        return """
            <svg class="messages" xmlns="http://www.w3.org/2000/svg" width="\(width)" \
            height="\(height)" viewBox="0 0 \(width) \(height)" role="img" \
            aria-label="\(title.escapedForXML)">
            \(Self.styleSheet)
            <defs>\(SVGArrowLook.headDefinitions)</defs>
            <rect width="100%" height="100%" fill="#fff"/>
            \(elements.joined(separator: "\n"))
            </svg>
            """
    }

    /// The width that the title and the note below it need, with a margin on both sides.
    private var headingWidth: Double {
        let titleWidth = Double(title.displayWidth) * CharacterWidth.title
        let noteWidth = Double(omissionNote?.displayWidth ?? 0) * CharacterWidth.note
        return 2 * Self.headingX + max(titleWidth, noteWidth)
    }

    // MARK: Lifelines and times

    private var lifelineSpacing: Double {
        // The lifelines share a preferred total width, within limits on their distance.
        let preferredTotalWidth = 1_100.0
        let minSpacing = 64.0
        let maxSpacing = 220.0
        let evenSpacing = min(maxSpacing, preferredTotalWidth / Double(max(1, participants.count)))

        // Long names push the lifelines further apart.
        let longestName = participants.map { name(of: $0).displayWidth }.max() ?? 0
        let gapBetweenNames = 12.0
        let nameWidth = Double(min(longestName, Self.maxNameLength)) * CharacterWidth.name
        return max(minSpacing, evenSpacing, nameWidth + gapBetweenNames).rounded()
    }

    /// Returns the lifelines, with their names at both ends. In a long diagram, the names are
    /// repeated in grey every `Timeline.sectionRows` rows.
    private func lifelineElements(at lifelineXs: [Double], in timeline: Timeline) -> [String] {
        let top = Timeline.top
        let bottom = timeline.bottom
        let sectionStarts = stride(
            from: Timeline.sectionRows, to: timeline.rowYs.count, by: Timeline.sectionRows)
        return zip(participants, lifelineXs).flatMap { participant, x -> [String] in
            let name = name(of: participant).shortened(to: Self.maxNameLength)
            let repeatedNames = sectionStarts.map { row in
                Self.text(name, x: x, y: timeline.rowYs[row] - 18, style: "name again")
            }
            let line = #"<path class="lifeline" d="M\#(x) \#(top - 16)V\#(bottom)"/>"#
            let nameAbove = Self.text(name, x: x, y: top - 24, style: "name")
            let nameBelow = Self.text(name, x: x, y: bottom + 18, style: "name")
            return repeatedNames + [line, nameAbove, nameBelow]
        }
    }

    /// Returns the time of each row for the left margin, unless it repeats that of the row above.
    private static func timeLabels(of timeline: Timeline) -> [String] {
        let times = timeline.rowTimes
        var labels: [String] = []
        for (row, time) in times.enumerated() {
            if row > 0, time.timestamp == times[row - 1].timestamp { continue }
            let baseline = timeline.rowYs[row] + halfTextHeight
            labels.append(text("\(time.timestamp) s", x: timesEndX, y: baseline, style: "time"))
        }
        return labels
    }

    // MARK: Messages

    /// Returns the arrows of all messages, followed by their labels, which are thus drawn on top.
    private func messageElements(between lifelineXs: [Double], in timeline: Timeline) -> [String] {
        let lifelineIndices = lifelineIndices
        let latencies = MessageLatencies(records)
        var arrows: [String] = []
        var labels: [String] = []
        for (index, record) in records.enumerated() {
            // Every sender and receiver has a lifeline, so the default 0 is never used.
            let senderX = lifelineXs[lifelineIndices[record.sender] ?? 0]
            let receiverX = lifelineXs[lifelineIndices[record.receiver] ?? 0]
            let from = (x: senderX, y: timeline.startYs[index])
            let to = (x: receiverX, y: timeline.endYs[index])
            arrows.append(arrow(record, from: from, to: to))

            let slowLatency = latencies.isSlow[index] ? latencies.values[index] : nil
            labels.append(Self.label(of: record, slowLatency: slowLatency, from: from, toX: to.x))
        }
        return arrows + labels
    }

    /// Returns the arrow of a message, with a tooltip. Only the arrow of a delivered message
    /// reaches the receiver.
    private func arrow(_ record: MessageRecord, from: Position, to: Position) -> String {
        let isDelivered = record.fate == .delivered
        let path = Self.path(from: from, to: to, stopsShort: !isDelivered)

        let number = record.number.map { "message \($0), " } ?? ""
        let route = "\(name(of: record.sender)) → \(name(of: record.receiver))"
        let content =
            record.body?.text.shortened(to: Self.maxTooltipLength)
            ?? record.label(within: Self.maxTooltipLength)

        let look = SVGArrowLook.of(record)
        let isDuplicated = isDelivered && record.duplicateCount > 0
        let headID = isDuplicated ? SVGArrowLook.doubleHead : look.name
        return look.arrow(along: path, head: headID, tooltip: "\(number)\(route): \(content)")
    }

    /// Returns the SVG path of an arrow: a straight line (`L`) or, if the arrow returns to its own
    /// lifeline, a curve (`C`) that bulges to the right. With `stopsShort`, the path does not reach
    /// the receiver's lifeline.
    private static func path(from: Position, to: Position, stopsShort: Bool) -> String {
        let start = "M\(from.x) \(from.y)"
        let isLoop = from.x == to.x
        if isLoop {
            let bulgeX = from.x + 36
            let endX = stopsShort ? from.x + 12 : from.x
            return "\(start)C\(bulgeX) \(from.y) \(bulgeX) \(to.y) \(endX) \(to.y)"
        }

        let shareOfWay = stopsShort ? 0.7 : 1
        let endX = from.x + (to.x - from.x) * shareOfWay
        return "\(start)L\(endX.fixed(1)) \(to.y)"
    }

    /// Returns the label at the start of an arrow. `slowLatency`, which the label mentions, is
    /// given if the message was delayed on purpose or took much longer than the median.
    ///
    ///     label │──────▶      an arrow to the right
    ///     ◀─────│ label       an arrow to the left
    ///           │ label       a loop, or an arrow to the right whose label would
    ///           │──────▶      run into the times in the left margin
    private static func label(
        of record: MessageRecord, slowLatency: TimeSpan?, from: Position, toX: Double
    ) -> String {
        var caption = record.caption(within: maxLabelLength)
        if let slowLatency { caption += ", took \((slowLatency.inSeconds * 1_000).fixed(0)) ms" }

        let style = "label \(SVGArrowLook.of(record).name)"
        let gap = 6.0
        let besideArrow = from.y + halfTextHeight
        let aboveArrow = from.y - 3

        let pointsRight = toX > from.x
        let hasRoomOnLeft = from.x - Double(caption.displayWidth) * CharacterWidth.label > minLabelX
        if pointsRight && hasRoomOnLeft {
            // The class `end` makes the text end at x.
            return text(caption, x: from.x - gap, y: besideArrow, style: "\(style) end")
        }
        let pointsLeft = toX < from.x
        let y = pointsLeft ? besideArrow : aboveArrow
        return text(caption, x: from.x + gap, y: y, style: style)
    }

    // MARK: Text, legend and styles

    /// Returns a text element. `style` is a list of the classes in `styleSheet`.
    private static func text(_ text: String, x: Double, y: Double, style: String) -> String {
        #"<text class="\#(style)" x="\#(x)" y="\#(y)">\#(text.escapedForXML)</text>"#
    }

    /// A short arrow and its meaning for each look, and for a duplicated message.
    private static var legend: [String] {
        var entries = SVGArrowLook.all.map { (look: $0, head: $0.name, words: $0.legendText) }
        entries.append((look: .other, head: SVGArrowLook.doubleHead, words: "duplicated"))

        let entryWidth = 118.0
        return entries.enumerated().flatMap { index, entry -> [String] in
            let x = headingX + entryWidth * Double(index)
            // The arrow is 30 pixels long, and the words follow on the same line.
            return [
                entry.look.arrow(along: "M\(x) 74h30", head: entry.head, tooltip: entry.words),
                text(entry.words, x: x + 38, y: 78, style: "note"),
            ]
        }
    }

    private static var styleSheet: String {
        """
        <style>
        text { font-family: system-ui, 'Segoe UI', Roboto, 'DejaVu Sans', sans-serif; \
        font-size: 11px; fill: #333 }
        .title { font-size: 19px; font-weight: 600 } .note { font-size: 12px }
        .name { font-size: 13px; font-weight: 600; text-anchor: middle } .again { fill: #999 }
        .time { fill: #787878 } .time, .end { text-anchor: end } .lifeline { stroke: #ccc }
        \(SVGArrowLook.all.map { ".\($0.name) { fill: \($0.color) }" }.joined(separator: " "))
        </style>
        """
    }
}
