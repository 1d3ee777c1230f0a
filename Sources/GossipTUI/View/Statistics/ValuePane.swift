import Drawing
import Engine
import Text

/// The path of one value: the nodes reached at each hop, the nodes that lack it, and the route to
/// the last node. If there is room, a chart shows its coverage over time.
///
/// The value is the one that the user follows. A node's *hop* is the number of messages that
/// brought the value there.
///
/// ```
///  18 of 25 nodes after 312 ms, from n7
///  hop 0  ▇          1    0 ms  n7
///  hop 1  ▇▇▇▇       4  100 ms  n2 n6 n8 n12
///  hop 2  ▇▇▇▇▇▇▇▇   8  200 ms  n1 n3 n5 n9 n11 n13 …
///  lacks  ░░░░░░░    7          n0 n4 n15 n19 n20 …
///  last n16: n7→n12→n17→n16
///  slowest hop: n12→n17, 140 ms, until 0:09.29
///  gossiped at 0:09.19, after 40 ms
/// ```
struct ValuePane: Pane {
    let snapshot: ClusterSnapshot
    /// The followed value; nil for none.
    let value: ValueID?
    /// The path; nil if it is unknown, or no longer known.
    let arrivals: ValueArrivals?
    let glyphs: GlyphSet
    var keys = KeyMap.standard
    /// The value's path in the run before the user changed it; nil if there is none.
    var earlierRun: ValueArrivals?

    /// The minimum number of rows for showing the slowest hop.
    private static let fullRows = 8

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
        let path = pathLines(of: arrivals, within: area.columns)
            .prefix(area.rows >= Self.fullRows ? 3 : 1)

        // The hops get the rows that the other lines leave. Rows are reserved for the chart only if
        // there is an earlier run, because nothing else shows that.
        let smallest = CoverageChart.smallest
        let showsEarlierRun =
            earlierRun?.arrivals != nil && area.rows > Self.fullRows + smallest.rows
        let chartRows = showsEarlierRun ? smallest.rows + 1 : 0
        let lackingRows = lacking.isEmpty ? 0 : 1
        let hopRows = area.rows - lines.count - lackingRows - path.count - chartRows
        lines += hopLines(hops(of: arrivals), columns: area.columns, rows: hopRows)
        if !lacking.isEmpty { lines.append(line("lacks", lacking, nil, columns: area.columns)) }
        lines += path

        // The chart takes what is left, below a free line.
        let rest = area.droppingRows(lines.count + 1)
        if rest.rows >= smallest.rows && rest.columns >= smallest.columns {
            CoverageChart(arrivals: arrivals, snapshot: snapshot, comparison: earlierRun)
                .draw(on: &canvas, in: rest)
        }
        canvas.write(lines, in: area)
    }

    private var placeholder: String {
        let key = keys.label(for: .selection(.toggleValue))
        guard let value else {
            return "Press \(key) to follow the newest value, or click on another one. This tab "
                + "then shows its path: the nodes of each hop, and those that lack it."
        }
        return value.index < snapshot.valueCount
            ? "The path of value \(value) is unknown: it is too old, or no node accepted it."
            : "No node has value \(value) yet."
    }

    /// `18 of 25 nodes after 312 ms, from n7`.
    private func headline(of arrivals: ValueArrivals, lackingCount: Int, within columns: Int)
        -> StyledText
    {
        let live = snapshot.liveCount
        let holders = live - lackingCount
        let isComplete = lackingCount == 0
        let latency =
            isComplete
            ? snapshot.nominalDuration(of: arrivals) : snapshot.now - arrivals.acceptedAt
        let progress =
            StyledText(
                "\(holders.grouped) of \(live.grouped)", isComplete ? .informed : .metric)
            + .label(" nodes after ") + .metric("\(latency.wholeMilliseconds) ms")

        let roundCount = isComplete ? snapshot.roundCount(of: arrivals) : nil
        let rounds = StyledText.label(roundCount?.grouped("round") ?? "")
        let origin = StyledText.label("from \(snapshot.label(of: arrivals.origin))")
        return .joining(
            [progress, rounds, origin], by: ", ", within: max(columns, progress.columns))
    }

    /// Returns the live nodes that lack the value.
    private func lackingNodes(of arrivals: ValueArrivals) -> [NodeID] {
        let held = arrivals.held(by: snapshot.nodeStates)
        return held.indices.filter { held[$0] == nil && snapshot.nodeStates[$0] != .down }.map(
            NodeID.init)
    }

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
            let part = index == rows - 1 ? hops[index...] : hops[index...index]
            let name = "hop \(hops[index].number)\(part.count > 1 ? "+" : "")"
            return line(name, part.flatMap(\.nodes), part.map(\.latency).max(), columns: columns)
        }
    }

    /// `hop 1  ▇▇▇▇     4  100 ms  n2 n6 n8 n12`; `latency` is nil for nodes that lack the value.
    private func line(_ name: String, _ nodes: [NodeID], _ latency: TimeSpan?, columns: Int)
        -> StyledText
    {
        let barColumns = columns >= 44 ? 10 : 0
        let share = Double(nodes.count) / Double(max(1, snapshot.neighbors.count))
        let filled = min(barColumns, Int((share * Double(barColumns)).rounded(.up)))
        let bar = String(repeating: latency == nil ? "░" : "■", count: filled).padded(
            to: barColumns)

        let time = latency.map { "\($0.wholeMilliseconds) ms" } ?? ""
        let start =
            .label(name.padded(to: 7)) + StyledText(bar, latency == nil ? .faint : .bar)
            + .metric(nodes.count.grouped.rightAligned(to: 4))
            + .label(time.rightAligned(to: 9) + "  ")
        let names = nodes.prefix(40).map { snapshot.names[$0] }.joined(separator: " ")
        return start + .label(names.shortened(to: max(0, columns - start.columns)))
    }

    /// Returns the route to the last node, `last n16: n7→n12→n17→n16`, and the slowest hop unless
    /// all hops took equally long: `slowest hop: n17→n16, 1,240 ms, until 0:09.29`.
    private func pathLines(of arrivals: ValueArrivals, within columns: Int) -> [StyledText] {
        guard let lastNode = arrivals.arrivals.last?.node else { return [] }
        let validationTime = snapshot.scenario.broadcastProtocol.validationTime
        let steps = arrivals.path(to: lastNode, validationTime: validationTime)
        guard let last = steps.last, let origin = steps[0].arrival.source,
            let slowest = steps.max(by: { $0.times.total < $1.times.total })
        else { return [] }

        let names = snapshot.names
        let route = ([origin] + steps.map(\.arrival.node)).map { names[$0] }.joined(
            separator: arrow)
        let start = StyledText.label("last \(names[last.arrival.node]): ")
        let routeLine = start + .metric(route.shortened(to: max(0, columns - start.columns)))

        // Times are compared without their jitter.
        let time = snapshot.nominalTime(slowest.times.total)
        let hasFasterHop = steps.contains { snapshot.nominalTime($0.times.total) < time }
        guard hasFasterHop else { return [routeLine] }

        let link = names[slowest.arrival.source ?? origin] + arrow + names[slowest.arrival.node]
        let hop: StyledText =
            .label("slowest hop: ") + .metric(link) + .label(", \(time.wholeMilliseconds) ms")
        let timed: StyledText = hop + .label(", until ") + .metric(slowest.arrival.at.fineClock)
        let sending = sendingLine(of: slowest.arrival, slowest.times, within: columns)
        return [routeLine, timed.columns <= columns ? timed : hop, sending]
    }

    /// Returns when the value left its sender, and how long the sender had held it: `gossiped at
    /// 0:05.63, after 2,102 ms`.
    private func sendingLine(
        of arrival: ValueArrivals.Arrival, _ times: HopTimes, within columns: Int
    ) -> StyledText {
        guard let sentAt = arrival.sentAt, let kind = arrival.kind else { return .empty }

        // "Served" is the word for a repair that covers only some values, such as IHAVE and IWANT.
        let repairScope = snapshot.scenario.broadcastProtocol.repair?.scope ?? .allValues
        let verb =
            if kind == .dissemination {
                "forwarded"
            } else if repairScope == .allValues {
                "gossiped"
            } else {
                "served"
            }

        let wait = times[.validation] + times[.waiting] + times[.queue]
        let start = StyledText.label("\(verb) at ") + .metric((sentAt + times[.queue]).fineClock)
        guard wait >= .milliseconds(1) else { return start + .label(", at once") }
        let end = StyledText.label(" after ") + .metric("\(wait.wholeMilliseconds) ms")
        let whole = start + .label(",") + end
        return whole.columns <= columns ? whole : .label(verb) + end
    }

    private var arrow: String { glyphs == .ascii ? ">" : "→" }
}
