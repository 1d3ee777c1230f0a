import Engine

/// The path of the value to the last node, and the delays on it.
extension Explanation {
    private static let mostLegLines = 8

    /// One message of the path, from the time when its sender learned the value until its receiver
    /// did.
    private struct Leg {
        let carrier: Carrier
        let knownAt: Instant
        let end: ValueJourney.Learning

        var wait: TimeSpan { carrier.sentAt - knownAt }
        var journey: TimeSpan { end.at - carrier.sentAt }
        var span: TimeSpan { end.at - knownAt }
        var isOfExchange: Bool { carrier.isOfExchange }
    }

    /// The path to the live node that learned the value last. It takes one line if its legs are
    /// alike, and otherwise a line for each leg, or for the slowest ones if there are many.
    var pathFacts: [Fact] {
        guard let completion = journey.completion, let place = completion.learning else {
            return []
        }
        let path = journey.path(to: place)
        let legs = zip(path, path.dropFirst()).compactMap { start, end in
            end.carrier.map { Leg(carrier: $0, knownAt: start.at, end: end) }
        }
        guard let last = path.last, let first = legs.first else { return [] }
        // Nodes that were down may have learned it later.
        let name = completion.downNodes.isEmpty ? "last" : "last live"
        let isBack = journey.learnings[..<place].contains { $0.node == last.node }
        let node = "\(last.node)\(isBack ? ", which had forgotten it" : "")"
        let remarks = legs.map { notes(on: $0) }
        let detour = detourText(from: path[0].node, to: last.node, by: legs)
        let spans = legs.map(\.span)
        let (shortest, longest) = (spans.min() ?? first.span, spans.max() ?? first.span)
        let isEven =
            longest - shortest <= scenario.network.delivery.longestUsualDelay
            && legs.allSatisfy { $0.wait == .zero && !$0.isOfExchange }
        if isEven && remarks.allSatisfy(\.isEmpty) {
            let between = path.dropFirst().dropLast().map(\.node)
            let route = between.isEmpty ? "from \(path[0].node)" : "by way of \(between.names())"
            let hops = "\(legs.count.of("hop")) of \(shortest.brief(to: longest))"
            return [Fact(name, "\(node), \(route): \(hops)\(detour)")]
        }
        let shown = Self.slowest(of: legs)
        let lead = shown.count < legs.count ? ". The \(shown.count) that took longest:" : ":"
        let rows = shown.map {
            Fact(
                legs[$0].carrier.link, ([text(of: legs[$0])] + remarks[$0]).joined(separator: "; "))
        }
        return [Fact(name, "\(node), in \(Self.summary(of: legs))\(detour)\(lead)")] + rows
    }

    /// Returns the indices of the legs that have a line each, in order: all, or the slowest if
    /// there are many.
    private static func slowest(of legs: [Leg]) -> [Int] {
        if legs.count <= mostLegLines { return Array(legs.indices) }
        return legs.indices.sorted { (legs[$1].span, $0) < (legs[$0].span, $1) }
            .prefix(mostLegLines / 2).sorted()
    }

    private static func summary(of legs: [Leg]) -> String {
        let underWay = legs.reduce(TimeSpan.zero) { $0 + $1.journey }
        let waiting = legs.reduce(TimeSpan.zero) { $0 + $1.wait }
        return legs.count.of("hop")
            + (waiting > .zero
                ? ": \(underWay.brief) under way, \(waiting.brief) waiting to be sent"
                : " of \(underWay.brief) in all")
    }

    /// Returns a text with the number of hops that a flood took beyond the shortest path; empty if
    /// there are none.
    private func detourText(from origin: NodeID, to last: NodeID, by legs: [Leg]) -> String {
        guard scenario.broadcastProtocol.rule.floods,
            !legs.contains(where: \.isOfExchange),
            let distance = distance(from: origin, to: last), distance < legs.count
        else { return "" }
        return ", \(legs.count - distance) more than the links need"
    }

    /// Returns the number of hops from `origin` to `destination` over the scenario's links; nil if
    /// no links connect the two.
    private func distance(from origin: NodeID, to destination: NodeID) -> Int? {
        var seen: Set = [origin]
        var frontier = [origin]
        var distance = 0
        while !frontier.isEmpty {
            if frontier.contains(destination) { return distance }
            distance += 1
            let next = frontier.flatMap {
                scenario.shape.neighbors(of: $0.index, nodeCount: scenario.nodeCount)
            }
            frontier = next.filter { seen.insert($0).inserted }
        }
        return nil
    }

    private func text(of leg: Leg) -> String {
        let (source, destination) = (leg.carrier.source, leg.carrier.destination)
        if leg.isOfExchange {
            return "random gossip of \(source) with \(destination), \(leg.wait.brief) after "
                + "\(source) had it, then \(leg.journey.brief)"
        }
        return leg.wait > .zero
            ? "\(leg.wait.brief) until \(source)'s next batch, then \(leg.journey.brief)"
            : leg.journey.brief
    }

    /// Returns the reasons for delays on the leg, and anything else remarkable about it.
    private func notes(on leg: Leg) -> [String] {
        let (source, destination) = (leg.carrier.source, leg.carrier.destination)
        let outages =
            leg.wait > .zero
            ? outagesText(of: source, from: leg.knownAt, to: leg.carrier.sentAt) : nil
        let delay = journey.delay(of: leg.carrier)
        return [
            outages,
            delay > .zero ? "the link was clogged by \(delay.brief)" : nil,
            endOfPause(of: destination, at: leg.end.at) ?? queueText(of: leg, delay: delay),
            journey.duplicates.contains(leg.carrier.number) ? "one of its two copies" : nil,
        ].compactMap { $0 }
    }

    /// Returns a text about the time that the message waited in its receiver's queue; nil if it is
    /// not certain that it did.
    private func queueText(of leg: Leg, delay: TimeSpan) -> String? {
        let latency = scenario.network.latency(
            from: leg.carrier.source, to: leg.carrier.destination)
        guard scenario.network.delivery == .maelstrom, let longest = latency.longest,
            leg.journey > longest + delay + scenario.network.delivery.longestUsualDelay
        else { return nil }
        let wait = (leg.journey - longest - delay).brief
        return (latency.distribution == .constant ? wait : "at least \(wait)")
            + " of it in \(leg.end.node)'s queue"
            + (leg.end.behind.map { " \(Self.text(of: $0))" } ?? "")
    }

    /// Returns a text about the message that delayed another one, or a request, in the receiver's
    /// queue.
    static func text(of forerunner: ValueJourney.Forerunner) -> String {
        let delay = forerunner.delay
        return "behind a message from \(forerunner.source)"
            + (delay > .zero ? " over a link clogged by \(delay.brief)" : "")
    }
}

extension Carrier {
    /// The link of the message, such as `n3>n8`.
    var link: String { "\(source)>\(destination)" }

    /// True if the message is one of random gossip.
    var isOfExchange: Bool { kind != .dissemination }
}

extension ValueJourney.Learning {
    /// The time and the sender: `at 8.176 s from n3`.
    var text: String { "at \(at.text)" + (carrier.map { " from \($0.source)" } ?? "") }
}
