import Engine
import Text

/// A single hop on the path of the value, and the words for what delayed it:
///
///     n1>n2        170 ms; the link was clogged by 70 ms; one of its two copies
extension Explanation {
    /// One message of the path, from the time when its sender learned the value until its receiver
    /// learned it.
    ///
    ///     senderLearnedAt     carrier.sentAt       end.at
    ///            ├── waitAtSender ──┼── transitTime ──┤
    struct Hop {
        let carrier: Carrier
        /// The sender's learning.
        let start: ValueJourney.Learning
        /// The receiver's learning.
        let end: ValueJourney.Learning
        /// The part of the transit that counts as flight, if the message had to wait for its paused
        /// receiver to resume; otherwise nil. It is the link's mean latency: with 100 ms, a transit
        /// of 900 ms counts as 100 ms of flight and 800 ms of pause.
        var flightTimeBeforePause: TimeSpan?

        var senderLearnedAt: Instant { start.at }
        var waitAtSender: TimeSpan { carrier.sentAt - senderLearnedAt }
        var transitTime: TimeSpan { end.at - carrier.sentAt }
        var totalTime: TimeSpan { end.at - senderLearnedAt }
        var isRepair: Bool { carrier.isRepair }

        var times: HopTimes {
            // A node does not validate a value that it has from a client.
            let isFromOrigin = start.carrier == nil
            var times = HopTimes(
                knownAt: senderLearnedAt, sentAt: carrier.sentAt, arrivedAt: end.at,
                transmission: carrier.departure.transmission,
                validationTime: isFromOrigin ? .zero : carrier.departure.validationTime)
            if let flightTimeBeforePause { times.countPause(beyond: flightTimeBeforePause) }
            return times
        }
    }

    func hops(along path: [ValueJourney.Learning]) -> [Hop] {
        zip(path, path.dropFirst()).compactMap { start, end in
            guard let carrier = end.carrier else { return nil }

            var hop = Hop(carrier: carrier, start: start, end: end)
            if isEndOfPause(of: end.node, at: end.at) {
                let latency = scenario.network.latency(from: start.node, to: end.node)
                hop.flightTimeBeforePause = latency.mean
            }
            return hop
        }
    }

    private func isEndOfPause(of node: NodeID, at instant: Instant) -> Bool {
        endOfPauseText(of: node, at: instant) != nil
    }

    // MARK: The wait at the sender

    /// The default name of an exchange: `anti-entropy`, or the protocol's name if the protocol has
    /// a `goal`. A goal is a result that the exchanges compute, such as push-sum's average.
    var exchangeName: String {
        let traits = scenario.broadcastProtocol.traits
        return traits.goal == nil ? "anti-entropy" : traits.name
    }

    /// Returns the name of the exchange to which a message belongs, such as `IHAVE and IWANT`; nil
    /// if it disseminates.
    func exchangeName(of carrier: Carrier) -> String? {
        guard carrier.isRepair else { return nil }
        return carrier.departure.protocolExchangeName ?? exchangeName
    }

    /// The event that a node waits for before it sends a new value on: `round` or `batch`. It is
    /// nil if nodes send at once.
    var awaitedEventName: String? {
        let broadcastProtocol = scenario.broadcastProtocol
        if broadcastProtocol.rule.roundInterval != nil { return "round" }
        let sendsAtOnce = broadcastProtocol.batching == .eager
        return sendsAtOnce ? nil : "batch"
    }

    /// Returns the wait and the transit time of `hop`, in one of these forms:
    ///
    ///     100 ms
    ///     21 ms until n0's next batch, then 100 ms
    ///     anti-entropy from n1 to n2, 1500 ms after n1 had it, then 100 ms
    func timesText(of hop: Hop) -> String {
        let sender = hop.carrier.source
        let wait = hop.waitAtSender.adaptiveUnitText
        let transit = hop.transitTime.adaptiveUnitText

        if let exchange = exchangeName(of: hop.carrier) {
            return "\(exchange) from \(sender) to \(hop.carrier.destination), "
                + "\(wait) after \(sender) had it, then \(transit)"
        }

        guard hop.waitAtSender > .zero else { return transit }
        guard let awaitedEventName else {
            return "\(wait) until \(sender) sent it, then \(transit)"
        }
        return "\(wait) until \(sender)'s next \(awaitedEventName), then \(transit)"
    }

    // MARK: Faults and queues

    func delayNotes(on hop: Hop) -> [String] {
        let carrier = hop.carrier
        var notes: [String] = []

        // Before the sending: the sender was paused or down, or the link was cut.
        if hop.waitAtSender > .zero,
            let outages = outagesText(
                of: carrier.source, from: hop.senderLearnedAt, to: carrier.sentAt)
        {
            notes.append(outages)
        }
        if let cut = cutText(before: hop) { notes.append(cut) }

        // On the link.
        let clog = journey.delay(of: carrier)
        if clog > .zero { notes.append("the link was clogged by \(clog.adaptiveUnitText)") }

        // At the receiver: it was paused, or the message waited in its queue.
        let pause = endOfPauseText(of: carrier.destination, at: hop.end.at)
        if let wait = pause ?? queueText(of: hop, clog: clog) { notes.append(wait) }

        if journey.duplicates.contains(carrier.number) { notes.append("one of its two copies") }
        return notes
    }

    /// Returns a clause about the cut that is to blame for the wait at the sender; nil if there is
    /// none. The clause names an end of the link only if that node was cut off from all others:
    ///
    ///     n3 was cut off from 0.000 s to 1.000 s
    ///     the link was cut from 0.000 s to 1.000 s
    private func cutText(before hop: Hop) -> String? {
        let carrier = hop.carrier
        // A range traps if it ends before it starts, which `min` rules out.
        let wait = min(hop.senderLearnedAt, carrier.sentAt)...carrier.sentAt

        // A blockage may also be a crash or a pause, which is not reported here.
        let fault = journey.faults.blockage(
            from: carrier.source, to: carrier.destination, during: wait, isolation: .fromAll)

        guard let fault, fault.period.obstacle == .cut else { return nil }
        return fault.period.clause(about: fault.node, or: "the link")
    }

    /// Returns the time that the message waited in its receiver's queue: `150 ms of it in n1's
    /// queue behind a message from n0`. Such queues exist only in the network that imitates
    /// Maelstrom, where a slow message holds up all later ones to the same node.
    ///
    /// The wait is the flight minus the link's longest latency and its `clog`: 150 ms for a flight
    /// of 250 ms with a latency of 100 ms. The result is nil for a wait of up to 5 ms, since
    /// delivery may take that long even without a queue (`longestUsualDelay`).
    private func queueText(of hop: Hop, clog: TimeSpan) -> String? {
        let network = scenario.network
        let latency = network.latency(from: hop.carrier.source, to: hop.carrier.destination)
        guard network.delivery == .maelstrom, let longestLatency = latency.longest else {
            return nil
        }

        let flight = hop.times[.flight]
        guard flight > longestLatency + clog + network.delivery.longestUsualDelay else {
            return nil
        }

        let leastWait = (flight - longestLatency - clog).adaptiveUnitText
        let wait = latency.distribution == .constant ? leastWait : "at least \(leastWait)"

        // With a bandwidth limit or a validation time, the hop's time is shown in several parts, so
        // "it" would not say which is meant.
        let flightName = hop.carrier.hasTimeBreakdown ? "the flight" : "it"
        var text = "\(wait) of \(flightName) in \(hop.end.node)'s queue"
        if let forerunner = hop.end.behind { text += " \(Self.text(of: forerunner))" }
        return text
    }

    /// Returns a text about the message that blocked the receiver's queue (head-of-line blocking):
    /// `behind a message from n0 over a link clogged by 700 ms`.
    static func text(of forerunner: ValueJourney.Forerunner) -> String {
        let text = "behind a message from \(forerunner.source)"
        guard forerunner.delay > .zero else { return text }
        return "\(text) over a link clogged by \(forerunner.delay.adaptiveUnitText)"
    }
}

extension Carrier {
    /// The link of the message, such as `n3>n8`.
    var linkText: String { "\(source)>\(destination)" }

    var isRepair: Bool { kind != .dissemination }

    var hasTimeBreakdown: Bool {
        departure.transmission.total > .zero || departure.validationTime > .zero
    }
}

extension ValueJourney.Learning {
    /// The time and the sender: `at 8.176 s from n3`.
    var text: String {
        guard let carrier else { return "at \(at.text)" }
        return "at \(at.text) from \(carrier.source)"
    }
}
