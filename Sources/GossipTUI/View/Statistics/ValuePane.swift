import Drawing
import Engine
import Text

/// The spread of the value that the user follows: the nodes reached at each hop, the nodes that
/// lack it, and the route to the last node. If there is room, a chart shows its coverage over time.
///
/// ```
///  18 of 25 nodes after 312 ms, from n7
///  hop 0  ■          1    0 ms  n7
///  hop 1  ■■■■       4  100 ms  n2 n6 n8 n12
///  hop 2  ■■■■■■■■   8  200 ms  n1 n3 n5 n9 n11 n13 …
///  lacks  ░░░░░░░    7          n0 n4 n15 n19 n20 …
///  last n16: n7→n12→n17→n16
///  slowest hop: n12→n17, 140 ms, until 0:09.29
///  gossiped at 0:09.19, after 40 ms
/// ```
struct ValuePane: Pane {
    let snapshot: ClusterSnapshot
    /// The value that the user follows; nil for none.
    let value: ValueID?
    /// The arrivals of the value at nodes; nil if it has not started, or is too old.
    let arrivals: ValueArrivals?
    let glyphs: GlyphSet
    var keys = KeyMap.standard
    /// The value's arrivals in the run as it was before the user rewound and changed it; nil if
    /// there are none.
    var earlierArrivals: ValueArrivals?

    private static let minRowsForSlowestHop = 8
    private static let minColumnsForBars = 44
    /// The length of a bar for all nodes.
    private static let fullBarColumns = 10
    /// The most names of nodes in a line, however wide it is.
    private static let maxNamesPerLine = 40

    /// The live nodes that got the value at this hop.
    private struct Hop {
        let number: Int
        let nodes: [NodeID]
        /// The time until the last of them had it.
        let latency: TimeSpan
    }

    var title: String { value.map { "value \($0) ── how it spread" } ?? "value" }

    func summary(within columns: Int) -> StyledText {
        guard let arrivals else { return .label(placeholder.abridged(to: columns)) }
        let headline = headline(
            of: arrivals, lackingCount: lackingNodes(of: arrivals).count, within: .max)
        return .joining([.metric("\(arrivals.value)"), headline], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard let arrivals else { return canvas.write(placeholder, wrappedIn: area) }
        let lacking = lackingNodes(of: arrivals)
        var lines = [headline(of: arrivals, lackingCount: lacking.count, within: area.columns)]
        let allRouteLines = routeLines(of: arrivals, within: area.columns)
        let showsSlowestHop = area.rows >= Self.minRowsForSlowestHop
        let route = showsSlowestHop ? allRouteLines : Array(allRouteLines.prefix(1))

        let lackingRows = lacking.isEmpty ? 0 : 1
        let hopRows =
            area.rows - lines.count - lackingRows - route.count - reservedChartRows(in: area)
        lines += hopLines(hops(of: arrivals), columns: area.columns, rows: hopRows)
        if !lacking.isEmpty {
            lines.append(line("lacks", nodes: lacking, latency: nil, columns: area.columns))
        }
        lines += route

        // The chart takes what is left, below a free line.
        let rest = area.droppingRows(lines.count + 1)
        let smallestChart = CoverageChart.minSize
        if rest.rows >= smallestChart.rows && rest.columns >= smallestChart.columns {
            CoverageChart(arrivals: arrivals, snapshot: snapshot, comparison: earlierArrivals)
                .draw(on: &canvas, in: rest)
        }
        canvas.write(lines, in: area)
    }

    /// Returns the rows that the hops must leave for the chart and the free line above it. Rows are
    /// reserved only for the sake of an earlier run, which no other part of the pane shows, and
    /// only if the text keeps enough rows for the slowest hop.
    private func reservedChartRows(in area: Rect) -> Int {
        guard earlierArrivals != nil else { return 0 }
        let chartRows = CoverageChart.minSize.rows + 1
        return area.rows - chartRows >= Self.minRowsForSlowestHop ? chartRows : 0
    }

    private var placeholder: String {
        let key = keys.label(for: .selection(.toggleFollowing))
        guard let value else {
            return "Press \(key) to follow the newest value, or click on another one. This tab "
                + "then shows its path: the nodes of each hop, and those that lack it."
        }
        let hasStarted = value.index < snapshot.valueCount
        return hasStarted
            ? "The path of value \(value) is unknown: it is too old, or no node accepted it."
            : "No node has value \(value) yet."
    }

    /// `18 of 25 nodes after 312 ms, from n7`.
    private func headline(of arrivals: ValueArrivals, lackingCount: Int, within columns: Int)
        -> StyledText
    {
        let liveCount = snapshot.liveCount
        let holderCount = liveCount - lackingCount
        let isComplete = lackingCount == 0
        // A complete value shows the time that it took, without jitter where that is possible. Any
        // other value shows its age.
        let latency =
            isComplete
            ? snapshot.nominalDuration(of: arrivals) : snapshot.now - arrivals.acceptedAt
        let progress =
            StyledText(
                "\(holderCount.grouped) of \(liveCount.grouped)", isComplete ? .informed : .metric)
            + .label(" nodes after ") + .metric("\(latency.wholeMilliseconds) ms")

        let roundCount = isComplete ? snapshot.roundCount(of: arrivals) : nil
        let rounds = StyledText.label(roundCount?.groupedWithNoun("round") ?? "")
        let origin = StyledText.label("from \(snapshot.label(of: arrivals.origin))")
        // Later parts are dropped if they do not fit, but the progress always stays.
        return .joining(
            [progress, rounds, origin], by: ", ", within: max(columns, progress.columns))
    }

    private func lackingNodes(of arrivals: ValueArrivals) -> [NodeID] {
        let arrivalByNode = arrivals.latestAtLiveNodes(by: snapshot.nodeStates)
        return arrivalByNode.indices
            .filter { arrivalByNode[$0] == nil && snapshot.nodeStates[$0] != .down }
            .map(NodeID.init)
    }

    /// Returns the hops at which live nodes got the value, from the origin on.
    private func hops(of arrivals: ValueArrivals) -> [Hop] {
        SpreadTree(arrivals, in: snapshot).hops.enumerated().compactMap { number, hop in
            let live = hop.nodes.filter { snapshot.nodeStates[$0.index] != .down }
            return live.isEmpty
                ? nil : Hop(number: number, nodes: live.sorted(), latency: hop.latency)
        }
    }

    /// Returns a line for each hop; if there are too many, the last line sums up the rest.
    private func hopLines(_ hops: [Hop], columns: Int, rows: Int) -> [StyledText] {
        hops.indices.prefix(max(0, rows)).map { index in
            let isLastRow = index == rows - 1
            let group = isLastRow ? hops[index...] : hops[index...index]
            let name = "hop \(hops[index].number)\(group.count > 1 ? "+" : "")"
            return line(
                name, nodes: group.flatMap(\.nodes), latency: group.map(\.latency).max(),
                columns: columns)
        }
    }

    /// Returns a line such as `hop 1  ■■     4  100 ms  n2 n6 n8 n12`. `latency` is nil for the
    /// line of the nodes that lack the value.
    private func line(_ name: String, nodes: [NodeID], latency: TimeSpan?, columns: Int)
        -> StyledText
    {
        let haveValue = latency != nil
        let barColumns = columns >= Self.minColumnsForBars ? Self.fullBarColumns : 0
        let nodeCount = snapshot.neighbors.count
        let share = Double(nodes.count) / Double(max(1, nodeCount))
        let filled = min(barColumns, Int((share * Double(barColumns)).rounded(.up)))
        let bar = String(repeating: haveValue ? "■" : "░", count: filled).padded(to: barColumns)

        let time = latency.map { "\($0.wholeMilliseconds) ms" } ?? ""
        let start =
            .label(name.padded(to: 7)) + StyledText(bar, haveValue ? .bar : .faint)
            + .metric(nodes.count.grouped.rightAligned(to: 4))
            + .label(time.rightAligned(to: 9) + "  ")
        let names = nodes.prefix(Self.maxNamesPerLine).map { snapshot.names[$0] }.joined(
            separator: " ")
        return start + .label(names.shortened(to: max(0, columns - start.columns)))
    }

    // MARK: The route

    /// Returns the route to the last node, the slowest hop on it, and when that hop was sent; only
    /// the route if all hops would be shown with the same time. Returns no lines if the last node
    /// is the origin, so that there is no route.
    private func routeLines(of arrivals: ValueArrivals, within columns: Int) -> [StyledText] {
        guard let lastNode = arrivals.arrivals.last?.node else { return [] }
        let validationTime = snapshot.scenario.broadcastProtocol.validationTime
        let hops = arrivals.path(to: lastNode, validationTime: validationTime)
        guard let lastHop = hops.last, let origin = hops[0].arrival.source,
            let slowest = hops.max(by: { $0.times.total < $1.times.total })
        else { return [] }

        let names = snapshot.names
        let nodes = [origin] + hops.map(\.arrival.node)
        let route = nodes.map { names[$0] }.joined(separator: arrow)
        let label = StyledText.label("last \(names[lastHop.arrival.node]): ")
        let routeLine = label + .metric(route.shortened(to: max(0, columns - label.columns)))

        // The slowest hop is worth naming only if another hop would be shown with a shorter time.
        let slowestTime = shownDuration(of: slowest.times)
        let hasFasterHop = hops.contains { shownDuration(of: $0.times) < slowestTime }
        guard hasFasterHop else { return [routeLine] }

        let link = names[slowest.arrival.source ?? origin] + arrow + names[slowest.arrival.node]
        return [
            routeLine,
            slowestHopLine(link: link, time: slowestTime, end: slowest.arrival.at, within: columns),
            sendingLine(of: slowest.arrival, slowest.times, within: columns),
        ]
    }

    private func shownDuration(of times: HopTimes) -> TimeSpan {
        snapshot.roundedToWholeHops(times.total)
    }

    /// Returns `slowest hop: n12→n17, 140 ms`, followed by `, until 0:09.29` if there is room.
    private func slowestHopLine(
        link: String, time: TimeSpan, end: Instant, within columns: Int
    ) -> StyledText {
        let short: StyledText =
            .label("slowest hop: ") + .metric(link) + .label(", \(time.wholeMilliseconds) ms")
        let long: StyledText = short + .label(", until ") + .metric(end.preciseClockText)
        return long.columns <= columns ? long : short
    }

    /// Returns when the value left its sender, and how long the sender had held it: `gossiped at
    /// 0:05.63, after 2,102 ms`.
    private func sendingLine(
        of arrival: ValueArrivals.Arrival, _ times: HopTimes, within columns: Int
    ) -> StyledText {
        guard let queuedAt = arrival.sentAt, let kind = arrival.kind else { return .empty }
        let verb = kind == .dissemination ? "forwarded" : repairVerb

        // Sending puts a message into the sender's queue, and it departs when its turn comes.
        let departure = queuedAt + times[.queue]
        // From the value's arrival at the sender until `departure`, the sender checks the value,
        // keeps it (for example until its next batch), and has it in the queue.
        let timeHeld = times[.validation] + times[.waiting] + times[.queue]

        let departureText = StyledText.label("\(verb) at ") + .metric(departure.preciseClockText)
        guard timeHeld >= .milliseconds(1) else { return departureText + .label(", at once") }
        let heldText = StyledText.label(" after ") + .metric("\(timeHeld.wholeMilliseconds) ms")
        let whole = departureText + .label(",") + heldText
        return whole.columns <= columns ? whole : .label(verb) + heldText
    }

    /// The verb for a repair, which sends a value that forwarding has not delivered: "gossiped" if
    /// the repair covers all values, as anti-entropy does, and "served" if only some, as in
    /// GossipSub.
    private var repairVerb: String {
        let scope = snapshot.scenario.broadcastProtocol.repair?.scope ?? .allValues
        return scope == .allValues ? "gossiped" : "served"
    }

    private var arrow: String { glyphs == .ascii ? ">" : "→" }
}
