import Drawing
import Engine
import Text

/// The figures of a `TopologyTable` as aligned text.
///
/// ```
///   topology  links  diameter   worst  messages
///   grid         40    8 hops  800 ms        56
/// › heap         48    5 hops  500 ms     49-50
/// ```
struct TopologyTableText {
    let table: TopologyTable
    /// The indices in `table.rows` of the topologies to list.
    let shown: [Int]
    let sendsEmptyBatches: Bool

    private static let currentMarker = "› "
    private static let minNameColumns = 4

    /// The unaligned texts of one line, which is the heading or a topology.
    private struct Entry {
        var name: String
        /// The links, the diameter, the worst latency and the messages.
        let figures: [String]
    }

    /// A way to write the table.
    private struct Form {
        let heading: Entry
        /// The number of blanks before each figure.
        let gap: Int
        /// False if the diameter goes without the word "hops".
        var hasUnits = true
    }

    private static let widestForm = Form(
        heading: Entry(
            name: "topology", figures: ["links", "diameter", "worst latency", "flood messages"]),
        gap: 2)

    /// The other forms, widest first.
    private static let narrowerForms = [
        Form(
            heading: Entry(name: "topology", figures: ["links", "diameter", "worst", "messages"]),
            gap: 2),
        Form(heading: Entry(name: "", figures: ["links", "diameter", "worst", "msgs"]), gap: 1),
        Form(
            heading: Entry(name: "", figures: ["links", "hops", "worst", "msgs"]), gap: 1,
            hasUnits: false),
    ]

    /// The entries of the table in one form, and the widths that they need.
    private struct Draft {
        let heading: Entry
        let topologies: [Entry]
        let nameWidth: Int
        /// The width of each figure, with the gap before it.
        let figureWidths: [Int]

        init(heading: Entry, topologies: [Entry], gap: Int) {
            self.heading = heading
            self.topologies = topologies
            let entries = [heading] + topologies
            nameWidth = entries.map(\.name.displayWidth).reduce(0, max)
            figureWidths = heading.figures.indices.map { index in
                gap + entries.map { $0.figures[index].displayWidth }.reduce(0, max)
            }
        }

        var widthOfAllFigures: Int { figureWidths.reduce(0, +) }
    }

    /// Returns the table in the widest form that fits, or else in the narrowest form.
    func lines(within columns: Int) -> (heading: StyledText, rows: [StyledText]) {
        let room = columns - Self.currentMarker.displayWidth
        var draft = makeDraft(in: Self.widestForm)
        for form in Self.narrowerForms {
            if draft.nameWidth + draft.widthOfAllFigures <= room { break }
            draft = makeDraft(in: form)
        }

        let roomForNames = room - draft.widthOfAllFigures
        let nameColumns = max(Self.minNameColumns, min(draft.nameWidth, roomForNames))
        func text(of entry: Entry) -> String {
            let name = entry.name.shortened(to: nameColumns).padded(to: nameColumns)
            let figures = zip(entry.figures, draft.figureWidths).map { figure, width in
                figure.rightAligned(to: width)
            }
            return name + figures.joined()
        }

        let heading = StyledText("  " + text(of: draft.heading), .label)
        let rows = zip(shown, draft.topologies).map { index, entry in
            index == table.currentRowIndex
                ? StyledText(Self.currentMarker + text(of: entry), .metric)
                : StyledText("  " + text(of: entry), .plain)
        }
        return (heading, rows)
    }

    private func makeDraft(in form: Form) -> Draft {
        // If topologies are left out, the heading says so: `2 of 5`.
        var heading = form.heading
        if shown.count < table.rows.count { heading.name = "\(shown.count) of \(table.rows.count)" }
        let topologies = shown.map { entry(of: table.rows[$0], hasUnits: form.hasUnits) }
        return Draft(heading: heading, topologies: topologies, gap: form.gap)
    }

    private func entry(of row: TopologyTable.Row, hasUnits: Bool) -> Entry {
        let profile = row.profile
        // In a large graph, floods are computed from only a few nodes, so `+` marks the diameter
        // and the time as lower bounds.
        let bound = profile.isExact ? "" : "+"
        let hops = profile.diameter.map { count -> String in
            // The blank after `hop` keeps the numbers aligned.
            let unit = count == 1 ? " hop " : " hops"
            return count.grouped + bound + (hasUnits ? unit : "")
        }
        let time = profile.worstLatency.map { time in
            time < .seconds(10)
                ? "\(time.wholeMilliseconds)\(bound) ms"
                : "\(time.inSeconds.withNoDecimals)\(bound) s"
        }

        // The messages per value may depend on where it starts, so they are a range. Nodes that
        // send empty batches send messages even without a value, so they get no such count.
        let messages = sendsEmptyBatches ? nil : profile.hops?.floodMessageCounts.grouped
        return Entry(
            name: row.topology.title,
            figures: [profile.linkCount.grouped, hops ?? "–", time ?? "–", messages ?? "–"])
    }
}

extension ClosedRange<Int> {
    /// The range as `49-50`, or its only number.
    var grouped: String { lowerBound.grouped + (count > 1 ? "-\(upperBound.grouped)" : "") }
}
