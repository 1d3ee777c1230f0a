import Engine
import Text

/// The path of the value to the last node, and the delays on it.
extension Explanation {
    private static let maxPathLines = 8

    /// One message of the path, from the time when its sender learned the value until its receiver
    /// learned it.
    struct Hop {
        let carrier: Carrier
        let start: ValueJourney.Learning
        let end: ValueJourney.Learning
        /// The link's mean latency if the message arrived when its receiver resumed; else nil.
        var latencyBeforePause: TimeSpan?

        var senderLearnedAt: Instant { start.at }
        var waitAtSender: TimeSpan { carrier.sentAt - senderLearnedAt }
        var transitTime: TimeSpan { end.at - carrier.sentAt }
        var totalTime: TimeSpan { end.at - senderLearnedAt }
        var isRepair: Bool { carrier.isRepair }

        var times: HopTimes {
            var times = HopTimes(
                knownAt: senderLearnedAt, sentAt: carrier.sentAt, arrivedAt: end.at,
                transmission: carrier.departure.transmission,
                validationTime: start.carrier == nil ? .zero : carrier.departure.validationTime)
            if let latencyBeforePause { times.countPause(beyond: latencyBeforePause) }
            return times
        }
    }

    /// The path to the node that learned the value last. It takes one line if its hops are alike,
    /// and otherwise a line per hop, or per slow hop if there are many. Hops that have parts make a
    /// table.
    var pathFacts: [Fact] {
        guard let index = lastLearning else { return [] }
        let path = journey.path(to: index)
        let hops = hops(along: path)
        guard let last = path.last, let first = hops.first else { return [] }
        // Nodes that were down may have learned it later.
        let completion = journey.completion?.learning == index ? journey.completion : nil
        let name = completion.map { $0.downNodes.isEmpty ? "last" : "last live" } ?? "last reached"
        let isBack = journey.learnings[..<index].contains { $0.node == last.node }
        let node = "\(last.node)\(isBack ? ", which had forgotten it" : "")"
        let detour = detourText(from: path[0].node, to: last.node, by: hops)
        let shown = Self.slowest(of: hops)
        let lead = shown.count < hops.count ? ". The \(shown.count) that took longest:" : ":"
        if hops.contains(where: \.carrier.hasTimeBreakdown) {
            let sum = HopTimes(sumOf: hops.map(\.times))
            let text =
                "\(node), in \(hops.count.withNoun("hop"))\(detour): \(Self.summary(of: sum))"
            return [Fact(name, text + (shown.count < hops.count ? lead : ""))]
                + hopTableFacts(of: shown.map { hops[$0] }, sum: sum)
        }
        let remarks = hops.map { delayNotes(on: $0) }
        let spans = hops.map(\.totalTime)
        let (shortest, longest) = (spans.min() ?? first.totalTime, spans.max() ?? first.totalTime)
        let isEven =
            longest - shortest <= scenario.network.delivery.longestUsualDelay
            && hops.allSatisfy { $0.waitAtSender == .zero && !$0.isRepair }
        if isEven && remarks.allSatisfy(\.isEmpty) {
            let between = path.dropFirst().dropLast().map(\.node)
            let route = between.isEmpty ? "from \(path[0].node)" : "via \(between.names())"
            let hopsText = "\(hops.count.withNoun("hop")) of \(shortest.rangeText(to: longest))"
            return [Fact(name, "\(node), \(route): \(hopsText)\(detour)")]
        }
        let rows = shown.map {
            Fact(
                hops[$0].carrier.linkText,
                ([text(of: hops[$0])] + remarks[$0]).joined(separator: "; "))
        }
        return [Fact(name, "\(node), in \(Self.summary(of: hops))\(detour)\(lead)")] + rows
    }

    /// The index of the event at the end of the path: the one that completed the value. A later
    /// first arrival takes its place if its hop has parts.
    private var lastLearning: Int? {
        let completing = journey.completion?.learning
        guard let last = firstArrivalIndices.last,
            journey.learnings[last].carrier?.hasTimeBreakdown == true
        else { return completing }
        return max(last, completing ?? last)
    }

    func hops(along path: [ValueJourney.Learning]) -> [Hop] {
        zip(path, path.dropFirst()).compactMap { start, end in
            end.carrier.map { hop(by: $0, from: start, to: end) }
        }
    }

    private func hop(
        by carrier: Carrier, from start: ValueJourney.Learning, to end: ValueJourney.Learning
    ) -> Hop {
        var hop = Hop(carrier: carrier, start: start, end: end)
        if endOfPauseText(of: end.node, at: end.at) != nil {
            hop.latencyBeforePause = scenario.network.latency(from: start.node, to: end.node).mean
        }
        return hop
    }

    /// Returns the indices of the hops that get a line, in order: all, or the slowest if there are
    /// many.
    private static func slowest(of hops: [Hop]) -> [Int] {
        if hops.count <= maxPathLines { return Array(hops.indices) }
        return hops.indices.sorted { (hops[$1].totalTime, $0) < (hops[$0].totalTime, $1) }
            .prefix(maxPathLines / 2).sorted()
    }

    private static func summary(of hops: [Hop]) -> String {
        let underWay = hops.reduce(TimeSpan.zero) { $0 + $1.transitTime }
        let waiting = hops.reduce(TimeSpan.zero) { $0 + $1.waitAtSender }
        return hops.count.withNoun("hop")
            + (waiting > .zero
                ? ": \(underWay.adaptiveUnitText) in flight, \(waiting.adaptiveUnitText) waiting to be sent"
                : " of \(underWay.adaptiveUnitText) in all")
    }

    /// Returns a text with the number of hops that a flood took beyond the shortest path; empty if
    /// there are none.
    private func detourText(from origin: NodeID, to last: NodeID, by hops: [Hop]) -> String {
        guard scenario.broadcastProtocol.rule.floods,
            !hops.contains(where: \.isRepair),
            let distance = distance(from: origin, to: last), distance < hops.count
        else { return "" }
        return ", \(hops.count - distance) more than the shortest path"
    }

    /// Returns the length of the shortest path from `origin` to `destination` in the topology, by
    /// breadth-first search; nil if there is no path.
    private func distance(from origin: NodeID, to destination: NodeID) -> Int? {
        var search = BreadthFirstSearch(scenario.overlay.neighbors(nodeCount: scenario.nodeCount))
        search.run(from: origin)
        return search.hopCount(to: destination)
    }

    /// The name of the messages that carry values without disseminating them. Those of a protocol
    /// with a goal serve its computation.
    var exchangeName: String {
        let traits = scenario.broadcastProtocol.traits
        return traits.goal == nil ? "anti-entropy" : traits.name
    }

    /// Returns the name of the exchange to which a message belongs; nil if it disseminates.
    func exchangeName(of carrier: Carrier) -> String? {
        carrier.isRepair ? carrier.departure.protocolExchangeName ?? exchangeName : nil
    }

    private func text(of hop: Hop) -> String {
        let (source, destination) = (hop.carrier.source, hop.carrier.destination)
        if let exchange = exchangeName(of: hop.carrier) {
            return
                "\(exchange) from \(source) to \(destination), \(hop.waitAtSender.adaptiveUnitText) after "
                + "\(source) had it, then \(hop.transitTime.adaptiveUnitText)"
        }
        let event = awaitedEventName.map { "'s next \($0)" } ?? " sent it"
        return hop.waitAtSender > .zero
            ? "\(hop.waitAtSender.adaptiveUnitText) until \(source)\(event), then \(hop.transitTime.adaptiveUnitText)"
            : hop.transitTime.adaptiveUnitText
    }

    /// Returns the causes of delays on the hop, and a note if its message was duplicated.
    func delayNotes(on hop: Hop) -> [String] {
        let (source, destination) = (hop.carrier.source, hop.carrier.destination)
        let outages =
            hop.waitAtSender > .zero
            ? outagesText(of: source, from: hop.senderLearnedAt, to: hop.carrier.sentAt) : nil
        let delay = journey.delay(of: hop.carrier)
        let fault = journey.faults.blockage(
            from: source, to: destination,
            during: min(hop.senderLearnedAt, hop.carrier.sentAt)...hop.carrier.sentAt,
            isolation: .fromAll)
        let cut = fault?.period.obstacle == .cut ? fault : nil
        return [
            outages, cut.map { $0.period.clause(about: $0.node, or: "the link") },
            delay > .zero ? "the link was clogged by \(delay.adaptiveUnitText)" : nil,
            endOfPauseText(of: destination, at: hop.end.at) ?? queueText(of: hop, delay: delay),
            journey.duplicates.contains(hop.carrier.number) ? "one of its two copies" : nil,
        ].compactMap { $0 }
    }

    /// Returns a text about the time that the message waited in its receiver's queue; nil if it is
    /// not certain that it did.
    private func queueText(of hop: Hop, delay: TimeSpan) -> String? {
        let latency = scenario.network.latency(
            from: hop.carrier.source, to: hop.carrier.destination)
        let flight = hop.times[.flight]
        guard scenario.network.delivery == .maelstrom, let longest = latency.longest,
            flight > longest + delay + scenario.network.delivery.longestUsualDelay
        else { return nil }
        let wait = (flight - longest - delay).adaptiveUnitText
        return (latency.distribution == .constant ? wait : "at least \(wait)")
            + " of \(hop.carrier.hasTimeBreakdown ? "the flight" : "it") in \(hop.end.node)'s queue"
            + (hop.end.behind.map { " \(Self.text(of: $0))" } ?? "")
    }

    /// Returns a text about the message that blocked the receiver's queue (head-of-line blocking).
    static func text(of forerunner: ValueJourney.Forerunner) -> String {
        let delay = forerunner.delay
        return "behind a message from \(forerunner.source)"
            + (delay > .zero ? " over a link clogged by \(delay.adaptiveUnitText)" : "")
    }
}

extension Carrier {
    /// The link of the message, such as `n3>n8`.
    var linkText: String { "\(source)>\(destination)" }

    /// True if the message belongs to anti-entropy, or to another exchange that repairs losses.
    var isRepair: Bool { kind != .dissemination }

    /// True if it was sent under a bandwidth limit or with a validation time.
    var hasTimeBreakdown: Bool {
        departure.transmission.total > .zero || departure.validationTime > .zero
    }
}

extension ValueJourney.Learning {
    /// The time and the sender: `at 8.176 s from n3`.
    var text: String { "at \(at.text)" + (carrier.map { " from \($0.source)" } ?? "") }
}
