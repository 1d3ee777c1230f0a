import Engine
import Text

/// The facts about the path on which a value reached the last node.
///
/// The path is shown in the first of three forms that applies:
///
/// 1. A table (`Explanation+HopParts`), if there is a bandwidth limit or a validation time.
/// 2. One line, if the hops are alike:
///
///        last         n3, via n1 n2: 3 hops of 100 ms
///
/// 3. A line for each hop, or for each slow hop if there are many:
///
///        last         n2, in 2 hops of 270 ms in all:
///        n0>n1        100 ms
///        n1>n2        170 ms; the link was clogged by 70 ms
extension Explanation {
    /// The most hops that all get a line. Of a longer path, half as many are listed.
    private static let maxPathLines = 8

    /// The words that the first line has in each form.
    private struct PathHeading {
        /// The name of the fact: `last`, `last live` or `last reached`.
        let name: String
        /// The end of the path: `n3`, or `n3, which had forgotten it`.
        let lastNode: String
        /// A clause such as `, 2 more than the shortest path`; empty if there is no detour.
        let detour: String
    }

    var pathFacts: [Fact] {
        guard let lastIndex = lastLearningIndex else { return [] }
        let path = journey.path(to: lastIndex)
        let hops = hops(along: path)
        guard let origin = path.first?.node, let lastNode = path.last?.node, !hops.isEmpty else {
            return []
        }

        let hadForgotten = journey.learnings[..<lastIndex].contains { $0.node == lastNode }
        let heading = PathHeading(
            name: nameOfPath(toLearningAt: lastIndex),
            lastNode: hadForgotten ? "\(lastNode), which had forgotten it" : "\(lastNode)",
            detour: detourText(from: origin, to: lastNode, by: hops))

        let hasBandwidthLimitOrValidation = hops.contains(where: \.carrier.hasTimeBreakdown)
        if hasBandwidthLimitOrValidation { return tableFacts(of: hops, heading) }
        if let fact = singleLineFact(of: hops, along: path, heading) { return [fact] }
        return hopByHopFacts(of: hops, heading)
    }

    // MARK: The three forms

    private func tableFacts(of hops: [Hop], _ heading: PathHeading) -> [Fact] {
        let sum = HopTimes(sumOf: hops.map(\.times))
        let listed = Self.hopsToList(of: hops)

        var text = "\(heading.lastNode), in \(hops.count.withNoun("hop"))\(heading.detour): "
        text += Self.summary(of: sum)
        if listed.count < hops.count { text += Self.introduction(toSlowest: listed) }
        return [Fact(heading.name, text)] + hopTableFacts(of: listed, sum: sum)
    }

    /// Returns nil unless the hops take about equally long, and there is nothing to say on any.
    private func singleLineFact(
        of hops: [Hop], along path: [ValueJourney.Learning], _ heading: PathHeading
    ) -> Fact? {
        // The hops may differ by the few milliseconds that the network adds to any delivery.
        let tolerance = scenario.network.delivery.longestUsualDelay
        let times = hops.map(\.totalTime)
        guard let shortest = times.min(), let longest = times.max(), longest - shortest <= tolerance
        else { return nil }

        let areAllPlain = hops.allSatisfy { hop in
            hop.waitAtSender == .zero && !hop.isRepair && delayNotes(on: hop).isEmpty
        }
        guard areAllPlain else { return nil }

        let nodesBetween = path.dropFirst().dropLast().map(\.node)
        let route = nodesBetween.isEmpty ? "from \(path[0].node)" : "via \(nodesBetween.names())"
        let hopsText = "\(hops.count.withNoun("hop")) of \(shortest.rangeText(to: longest))"
        return Fact(heading.name, "\(heading.lastNode), \(route): \(hopsText)\(heading.detour)")
    }

    private func hopByHopFacts(of hops: [Hop], _ heading: PathHeading) -> [Fact] {
        let listed = Self.hopsToList(of: hops)
        let ending = listed.count < hops.count ? Self.introduction(toSlowest: listed) : ":"
        let text = "\(heading.lastNode), in \(Self.summary(of: hops))\(heading.detour)\(ending)"

        let rows = listed.map { hop in
            let clauses = [timesText(of: hop)] + delayNotes(on: hop)
            return Fact(hop.carrier.linkText, clauses.joined(separator: "; "))
        }
        return [Fact(heading.name, text)] + rows
    }

    /// Returns `3 hops of 370 ms in all`, or `3 hops: 300 ms in flight, 71 ms waiting to be sent`.
    private static func summary(of hops: [Hop]) -> String {
        let count = hops.count.withNoun("hop")
        let inFlight = hops.reduce(TimeSpan.zero) { $0 + $1.transitTime }
        let waiting = hops.reduce(TimeSpan.zero) { $0 + $1.waitAtSender }

        guard waiting > .zero else { return "\(count) of \(inFlight.adaptiveUnitText) in all" }
        return "\(count): \(inFlight.adaptiveUnitText) in flight, "
            + "\(waiting.adaptiveUnitText) waiting to be sent"
    }

    /// Returns the hops that get a line, in the order of the path: all, or the slowest if there are
    /// many. Of equally slow hops, the earlier is taken.
    private static func hopsToList(of hops: [Hop]) -> [Hop] {
        if hops.count <= maxPathLines { return hops }

        let times = hops.map(\.totalTime)
        let slowestFirst = hops.indices.sorted { one, other in
            times[one] == times[other] ? one < other : times[one] > times[other]
        }
        return slowestFirst.prefix(maxPathLines / 2).sorted().map { hops[$0] }
    }

    private static func introduction(toSlowest hops: [Hop]) -> String {
        ". The \(hops.count) that took longest:"
    }

    // MARK: The heading

    /// The end of the path, as an index in `journey.learnings`; nil if no path is shown.
    ///
    /// Usually it is the *completing* learning, with which every live node first had the value.
    /// With a bandwidth limit or a validation time, two cases differ:
    ///
    /// - No learning completed the value, as when it never reached all nodes. The path then ends
    ///   at the last node to get the value for the first time (`lastFirstArrival`).
    /// - A node first got the value after the completing learning, as when it had been down until
    ///   then. The path then ends at `lastFirstArrival` too.
    private var lastLearningIndex: Int? {
        let completing = journey.completion?.learning
        guard let lastFirstArrival = firstArrivalIndices.last,
            let message = journey.learnings[lastFirstArrival].carrier, message.hasTimeBreakdown
        else { return completing }

        guard let completing else { return lastFirstArrival }
        return max(lastFirstArrival, completing)
    }

    private func nameOfPath(toLearningAt index: Int) -> String {
        guard let completion = journey.completion, completion.learning == index else {
            return "last reached"
        }
        // Nodes that were down may have learned the value later.
        return completion.downNodes.isEmpty ? "last" : "last live"
    }

    /// Returns a clause with the number of hops that a flood took beyond the shortest path; empty
    /// if there are none. Other protocols, and repairs, need not follow the topology's links.
    private func detourText(from origin: NodeID, to last: NodeID, by hops: [Hop]) -> String {
        guard scenario.broadcastProtocol.rule.floods, !hops.contains(where: \.isRepair) else {
            return ""
        }

        var search = BreadthFirstSearch(scenario.topology.neighbors(nodeCount: scenario.nodeCount))
        search.run(from: origin)
        guard let distance = search.hopCount(to: last), distance < hops.count else { return "" }
        return ", \(hops.count - distance) more than the shortest path"
    }
}
