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
    /// Returns the three lines, or only the first if all hops would be shown with the same time.
    /// Returns none if the last node is the origin, so that there is no route.
    func routeLines(of arrivals: ValueArrivals, within columns: Int) -> [StyledText] {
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

    /// Returns the duration of a hop as the screen shows it. If all links have the same latency,
    /// such as 100 ms, the network's jitter may be rounded away: 101 ms is then shown as 100 ms.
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
