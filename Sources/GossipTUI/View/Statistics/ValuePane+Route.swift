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
        let steps = arrivals.path(to: lastNode, validationTime: validationTime)

        // Each step is one hop: an `arrival`, and the `times` that the parts of the hop took.
        guard let last = steps.last, let origin = steps[0].arrival.source,
            let slowest = steps.max(by: { $0.times.total < $1.times.total })
        else { return [] }

        let names = snapshot.names
        let route = ([origin] + steps.map(\.arrival.node)).map { names[$0] }.joined(
            separator: arrow)
        let start = StyledText.label("last \(names[last.arrival.node]): ")
        let routeLine = start + .metric(route.shortened(to: max(0, columns - start.columns)))

        // Compare the nominal times, which are without jitter where that is possible, so that a hop
        // does not count as slower by its jitter alone.
        let time = snapshot.nominalTime(slowest.times.total)
        let hasFasterHop = steps.contains { snapshot.nominalTime($0.times.total) < time }
        guard hasFasterHop else { return [routeLine] }

        let link = names[slowest.arrival.source ?? origin] + arrow + names[slowest.arrival.node]
        let hop: StyledText =
            .label("slowest hop: ") + .metric(link) + .label(", \(time.wholeMilliseconds) ms")
        let timed: StyledText =
            hop + .label(", until ") + .metric(slowest.arrival.at.preciseClockText)
        let sending = sendingLine(of: slowest.arrival, slowest.times, within: columns)
        return [routeLine, timed.columns <= columns ? timed : hop, sending]
    }

    /// Returns when the value left its sender, and how long the sender had held it: `gossiped at
    /// 0:05.63, after 2,102 ms`.
    private func sendingLine(
        of arrival: ValueArrivals.Arrival, _ times: HopTimes, within columns: Int
    ) -> StyledText {
        guard let sentAt = arrival.sentAt, let kind = arrival.kind else { return .empty }

        // Any message that is not ordinary dissemination belongs to a repair. A repair of all
        // values, as by anti-entropy, "gossips". A repair of only some values, such as GossipSub's
        // IHAVE and IWANT, "serves".
        let repairScope = snapshot.scenario.broadcastProtocol.repair?.scope ?? .allValues
        let verb =
            if kind == .dissemination {
                "forwarded"
            } else if repairScope == .allValues {
                "gossiped"
            } else {
                "served"
            }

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

    private var arrow: String { glyphs == .ascii ? ">" : "→" }
}
