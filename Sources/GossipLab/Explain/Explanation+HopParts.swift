import Engine
import Text

/// The table that splits each hop of a path into its `HopTimes`, for a run with a bandwidth limit
/// or a validation time. The parts `waiting` and `pause` get a column only if the path has spent
/// time in them.
///
///     in ms        validation  queue  upload  flight  total
///     n1>n0               0.0    0.0   100.1   100.0  200.1
///     n0>n3               0.0  100.1   100.1   100.0  300.1  behind 1 copy
///     sum                 0.0  100.1   200.1   200.0  500.2
extension Explanation {
    /// Returns the time of a path with its largest part: `705 ms, 49 % of it in uploads`.
    static func summary(of sum: HopTimes) -> String {
        guard sum.total > .zero, let largest = sum.parts.max(by: { $0.span < $1.span }) else {
            return sum.total.adaptiveUnitText
        }

        let place =
            switch largest.part {
            case .validation: "in validation"
            case .waiting: "waiting to be sent"
            case .queue: "in the senders' queues"
            case .upload: "in uploads"
            case .flight: "in flight"
            case .pause: "waiting for paused nodes"
            }
        let percent = (100 * largest.span.inSeconds / sum.total.inSeconds).fixed(0)
        return "\(sum.total.adaptiveUnitText), \(percent)\(Fact.nonBreakingSpace)% of it \(place)"
    }

    func hopTableFacts(of hops: [Hop], sum: HopTimes) -> [Fact] {
        // If the topology names its nodes, `n1>n0` is printed as, say, `Paris>Rome`. The names are
        // put in after this layout, so measure the links as they will be printed.
        let nodeNames = scenario.topology.nodeNames
        let linkWidths = hops.map { nodeNames.naming($0.carrier.linkText).displayWidth }
        let table = HopTable(times: hops.map(\.times), sum: sum, nameWidths: linkWidths)

        var facts = [Fact("in ms", table.heading)]
        for (hop, linkWidth) in zip(hops, linkWidths) {
            let row = table.row(of: hop.times, afterNameOfWidth: linkWidth)
            facts += rowFacts(of: hop, row: row, linkWidth: linkWidth)
        }
        facts.append(Fact("sum", table.row(of: sum)))

        // Explain the column `waiting`. A hop by an exchange does not count here.
        let hasScheduledWait = hops.contains { !$0.isRepair && $0.times[.waiting] > .zero }
        if hasScheduledWait, let awaitedEventName {
            facts.append(Fact("waiting", "for the sender's next \(awaitedEventName)"))
        }
        return facts
    }

    /// Returns the `row` of a hop with the causes of its delays: beside the row if they fit, or
    /// else below it.
    private func rowFacts(of hop: Hop, row: String, linkWidth: Int) -> [Fact] {
        let link = hop.carrier.linkText
        let causes = causes(of: hop).joined(separator: "; ")
        if causes.isEmpty { return [Fact(link, row)] }

        // One space follows the link, and two follow the row.
        let paddedLinkWidth = max(Fact.nameWidth, linkWidth)
        let lineWidth = paddedLinkWidth + 1 + row.count + 2 + causes.count
        guard lineWidth <= 80 else { return [Fact(link, row), Fact("", causes)] }

        // One of the two spaces is non-breaking, so that wrapping does not merge them.
        return [Fact(link, "\(row)\(Fact.nonBreakingSpace) \(causes)")]
    }

    /// Returns the notes on why a hop took its time, such as `by IHAVE and IWANT`.
    private func causes(of hop: Hop) -> [String] {
        var causes: [String] = []
        if let repairName = exchangeName(of: hop.carrier) { causes.append("by \(repairName)") }
        if let outages = receiverOutagesText(of: hop) { causes.append(outages) }
        if let queue = queueCause(of: hop) { causes.append(queue) }

        return causes + delayNotes(on: hop)
    }

    /// Returns the times at which the receiver was down or paused while the value waited at the
    /// sender: `n0 was down from 0.010 s to 0.510 s`. It is nil if there are none to report.
    private func receiverOutagesText(of hop: Hop) -> String? {
        guard hop.times[.waiting] > .zero else { return nil }

        // If the message had to wait for its receiver to resume, `delayNotes` reports the pause.
        let hasWaitedForReceiver = hop.flightTimeBeforePause != nil
        if hasWaitedForReceiver { return nil }

        let receiver = hop.end.node
        return outagesText(of: receiver, from: hop.senderLearnedAt, to: hop.carrier.sentAt)
    }

    /// Returns the messages that were ahead in the sender's queue: `behind 3 copies and 2 other
    /// messages`, where a copy is a message with the same value. It is nil if the queue took at
    /// most 1 % of the hop.
    private func queueCause(of hop: Hop) -> String? {
        guard hop.times[.queue] * 100 > hop.totalTime else { return nil }
        let ahead = hop.carrier.departure.queueAhead

        var counts: [String] = []
        if ahead.copyCount > 0 {
            counts.append(ahead.copyCount.groupedWithNoun("copy", plural: "copies"))
        }
        // Other messages matter only if they have more than a tenth of the bytes of the copies.
        if 10 * ahead.otherBytes > ahead.copyBytes {
            counts.append(ahead.otherCount.groupedWithNoun("other message"))
        }
        return counts.isEmpty ? nil : "behind \(counts.joined(separator: " and "))"
    }
}

/// The layout of the numbers in the table: a column for each part of a hop, and one for the total.
private struct HopTable {
    private let parts: [HopTimes.Part]
    private let fractionDigits: Int
    /// The width of the names left of the table. It is at least `Fact.nameWidth`.
    private let nameColumnWidth: Int
    private var columnWidths: [Int] = []

    init(times: [HopTimes], sum: HopTimes, nameWidths: [Int]) {
        parts = HopTimes.Part.allCases.filter { part in
            let isAlwaysShown = part != .waiting && part != .pause
            return isAlwaysShown || sum[part] > .zero
        }
        fractionDigits = sum.total < .seconds(10) ? 1 : 0
        nameColumnWidth = nameWidths.reduce(Fact.nameWidth, max)

        columnWidths = titles.map(\.count)
        for row in times + [sum] {
            for (column, cell) in cells(of: row).enumerated() {
                columnWidths[column] = max(columnWidths[column], cell.count)
            }
        }
    }

    var heading: String { line(of: titles, afterNameOfWidth: 0) }

    func row(of times: HopTimes, afterNameOfWidth nameWidth: Int = 0) -> String {
        line(of: cells(of: times), afterNameOfWidth: nameWidth)
    }

    private var titles: [String] { parts.map(\.rawValue) + ["total"] }

    private func cells(of times: HopTimes) -> [String] {
        let spans = parts.map { times[$0] } + [times.total]
        return spans.map { $0.inMilliseconds.fixed(fractionDigits) }
    }

    /// Returns the aligned `cells` as one word, so that the line is never wrapped.
    private func line(of cells: [String], afterNameOfWidth nameWidth: Int) -> String {
        // A `Fact` pads its name only to `Fact.nameWidth`. If another row has a longer name, indent
        // this row's cells by the difference.
        let paddedNameWidth = max(Fact.nameWidth, nameWidth)
        let indent = "".padded(to: nameColumnWidth - paddedNameWidth)
        let aligned = zip(cells, columnWidths).map { cell, width in cell.rightAligned(to: width) }
        return (indent + aligned.joined(separator: "  ")).nonBreaking
    }
}
