import Drawing
import Engine
import Text

/// The last lines of `ValuePane`: the route by which the value came to the last node that it
/// reached, the slowest hop on that route, and when that hop was sent.
///
/// ```
///  last n16: n7→n12→n17→n16
///  slowest hop: n12→n17, 140 ms, until 0:09.29
///  gossiped at 0:09.19, after 40 ms
/// ```
extension ValuePane {
    /// Returns the three lines, or only the first if all hops took equally long. Returns none if
    /// the last node is the origin, so that there is no route.
    func routeLines(of arrivals: ValueArrivals, within columns: Int) -> [StyledText] {
        guard let lastNode = arrivals.arrivals.last?.node else { return [] }
        let validationTime = snapshot.scenario.broadcastProtocol.validationTime
        let hops = arrivals.path(to: lastNode, validationTime: validationTime)
        guard let last = hops.last, let origin = hops[0].arrival.source,
            let slowest = hops.max(by: { $0.times.total < $1.times.total })
        else { return [] }

        let names = snapshot.names
        let nodes = [origin] + hops.map(\.arrival.node)
        let route = nodes.map { names[$0] }.joined(separator: arrow)
        let start = StyledText.label("last \(names[last.arrival.node]): ")
        let routeLine = start + .metric(route.shortened(to: max(0, columns - start.columns)))

        // Nominal times omit jitter where possible, so that jitter alone makes no hop the slowest.
        let time = snapshot.roundedToWholeHops(slowest.times.total)
        let hasFasterHop = hops.contains { snapshot.roundedToWholeHops($0.times.total) < time }
        guard hasFasterHop else { return [routeLine] }

        let link = names[slowest.arrival.source ?? origin] + arrow + names[slowest.arrival.node]
        let shortHopLine: StyledText =
            .label("slowest hop: ") + .metric(link) + .label(", \(time.wholeMilliseconds) ms")
        let longHopLine: StyledText =
            shortHopLine + .label(", until ") + .metric(slowest.arrival.at.preciseClockText)
        let hopLine = longHopLine.columns <= columns ? longHopLine : shortHopLine
        let sending = sendingLine(of: slowest.arrival, slowest.times, within: columns)
        return [routeLine, hopLine, sending]
    }

    /// Returns when the value left its sender, and how long the sender had held it: `gossiped at
    /// 0:05.63, after 2,102 ms`.
    private func sendingLine(
        of arrival: ValueArrivals.Arrival, _ times: HopTimes, within columns: Int
    ) -> StyledText {
        guard let sentAt = arrival.sentAt, let kind = arrival.kind else { return .empty }
        let verb = kind == .dissemination ? "forwarded" : repairVerb

        // The sender first checks the value, and may then keep it, for example until a batch.
        let wait = times[.validation] + times[.waiting] + times[.queue]
        // A message that has been sent still waits in the queue of its sender's uplink.
        let departure = sentAt + times[.queue]
        let start = StyledText.label("\(verb) at ") + .metric(departure.preciseClockText)
        guard wait >= .milliseconds(1) else { return start + .label(", at once") }
        let end = StyledText.label(" after ") + .metric("\(wait.wholeMilliseconds) ms")
        let whole = start + .label(",") + end
        return whole.columns <= columns ? whole : .label(verb) + end
    }

    /// The verb for sending a value in a repair: "gossiped" if the repair covers all values, as
    /// anti-entropy does, and "served" if it covers only some, as in GossipSub.
    private var repairVerb: String {
        let scope = snapshot.scenario.broadcastProtocol.repair?.scope ?? .allValues
        return scope == .allValues ? "gossiped" : "served"
    }

    private var arrow: String { glyphs == .ascii ? ">" : "→" }
}
