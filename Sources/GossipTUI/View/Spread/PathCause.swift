import Charts
import Drawing
import Engine
import Text

/// The sentences of `PathPane` that say why a value took so long to reach a node:
///
/// `Queues took 287 of 572 ms. At worst, n7 first sent the value to 6 other peers.`
///
/// The time of each hop consists of *parts* (`HopTimes.Part`): validation, waiting, queue, upload,
/// flight and pause. A sentence names the part with the largest sum over the path, and then its
/// cause. *Flight* is the time on the links; the other parts are delays at the nodes or in queues.
///
/// A value is *pushed* if the protocol's usual forwarding brings it. Otherwise a *repair* does,
/// such as anti-entropy, the periodic gossip between nodes.
struct PathCause {
    let path: ValuePath
    let snapshot: ClusterSnapshot

    private var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    /// True if the nodes forward nothing, so that anti-entropy spreads all values.
    private var spreadsByGossipAlone: Bool { broadcastProtocol.rule.sendsNothing }

    private var sendsBatches: Bool { broadcastProtocol.batching != .eager }

    /// The main sentence, about the largest part. If that is flight, but less than half of the
    /// time, it adds any `delayBesideFlight`: `Flight took 120 of 320 ms, and queues 100: …`.
    var text: String {
        let part = path.largestPart
        let times = path.times
        let share = "\(subject(of: part)) took \(number(times[part])) of \(number(times.total)) ms"
        if !isMostlyFlight, let delay = delayBesideFlight {
            return "\(share), and \(subject(of: delay).lowercased()) \(number(times[delay]))"
                + reason(for: delay)
        }
        return share + reason(for: part)
    }

    /// A sentence about a repair on the path, or about a delay that `text` leaves out; nil if there
    /// is nothing to add.
    var remark: String? {
        // A sentence about waiting already uses `causeOfWait`, so a repair needs no remark. And if
        // gossip spreads all values, a hop without a push is nothing special.
        let isWaitingExplained = path.largestPart == .waiting || delayBesideFlight == .waiting
        if !isWaitingExplained, !spreadsByGossipAlone,
            let repairedHop = path.hops.last(where: { !$0.isPushed })
        {
            return "\(causeOfWait(before: repairedHop))."
        }

        // If flight is most of the time, `text` names no other part, so the remark does.
        guard isMostlyFlight, let delay = delayBesideFlight else { return nil }
        return "\(subject(of: delay)) added \(number(path.times[delay])) ms" + reason(for: delay)
    }

    /// The index of the hop that the pane highlights: the hop with the longest queue, wait or
    /// pause, if the sentences blame that part; otherwise nil.
    var slowHop: Int? {
        let part = delayBesideFlight ?? path.largestPart
        return [.queue, .waiting, .pause].contains(part) ? path.worstHop(for: part) : nil
    }

    /// True if flight takes at least half of the time.
    private var isMostlyFlight: Bool { path.times[.flight] * 2 >= path.times.total }

    /// The second largest part, if flight is the largest and the second takes more than a tenth of
    /// the time; otherwise nil.
    private var delayBesideFlight: HopTimes.Part? {
        guard path.largestPart == .flight else { return nil }
        let times = path.times
        let others = times.parts.filter { $0.part != .flight && $0.span * 10 > times.total }
        return others.max { $0.span < $1.span }?.part
    }

    private func subject(of part: HopTimes.Part) -> String {
        switch part {
        case .validation: "Validation"
        case .waiting: "Waiting"
        case .queue: "Queues"
        case .upload: "Uploads"
        case .flight: "Flight"
        case .pause: "Pauses"
        }
    }

    /// Returns the rest of a sentence about `part`, from its punctuation on.
    private func reason(for part: HopTimes.Part) -> String {
        let hop = path.hops[path.worstHop(for: part)]
        // The times of the hops that have this part at all.
        let spans = path.hops.map { $0.times[part] }.filter { $0 > .zero }
        let mean = TimeSpan.microseconds(path.times[part].microseconds / Int64(max(1, spans.count)))
        // If several hops have the part, the reason is that of the worst hop.
        let start = spans.count > 1 ? ". At worst," : ":"

        switch part {
        case .validation:
            return ": \(spans.count.grouped("node")) checked the value for \(number(mean)) ms"
                + (spans.count > 1 ? " each." : ".")
        case .waiting: return "\(start) \(causeOfWait(before: hop))."
        case .queue: return "\(start) \(causeOfQueue(before: hop))."
        case .pause: return "\(start) the message waited for \(name(hop.destination)) to resume."
        case .upload:
            let load = sendsBatches ? "batch" : "value"
            return ": each sender must transmit the whole \(load)."
        case .flight:
            // No link is singled out if each takes at least 90 % of the slowest link's time.
            let areLinksAlike = spans.allSatisfy { $0 * 10 >= hop.times[.flight] * 9 }
            if areLinksAlike {
                return ": \(path.hops.count.grouped("link")) of \(number(mean)) ms."
            }
            return "\(start) the message from \(name(hop.source)) to \(name(hop.destination)) took "
                + "\(number(hop.times[.flight])) ms."
        }
    }

    /// Returns milliseconds, with a decimal if the whole path takes less than 20 ms.
    func number(_ span: TimeSpan) -> String {
        path.times.total < .milliseconds(20)
            ? span.inMilliseconds.withOneDecimal : span.wholeMilliseconds
    }

    private func name(_ node: NodeID) -> String { snapshot.label(of: node) }

    /// Returns a clause that says why the message of `hop` stood in a queue.
    private func causeOfQueue(before hop: ValuePath.Hop) -> String {
        let source = name(hop.source)
        // With a bandwidth per node, all messages of a sender share a queue. Otherwise each link
        // has its own.
        let hasQueuePerNode = snapshot.scenario.network.nodeBandwidth != nil
        guard hasQueuePerNode else {
            return "the link from \(source) to \(name(hop.destination)) was busy"
        }

        // The sender may have queued copies of the value for other peers just before this message.
        // They explain the wait only if their uploads take over three quarters of it.
        let copyCount = hop.earlierCopyCount
        let timeOfCopies = hop.times[.upload] * Int64(copyCount)
        let copiesExplainQueue = timeOfCopies * 4 > hop.times[.queue] * 3
        return copiesExplainQueue
            ? "\(source) first sent the value to \(copyCount.grouped("other peer"))"
            : "\(source) was still sending earlier messages"
    }

    /// Returns a clause that says why the value waited before `hop`: because of a fault, for a
    /// repair, or for the next round or batch. The first cause that applies is named.
    private func causeOfWait(before hop: ValuePath.Hop) -> String {
        let source = name(hop.source)
        let destination = name(hop.destination)

        // A fault that is still in effect ends in the `distantFuture`, and has no time to name.
        if let fault = hop.fault, fault.end != .distantFuture {
            let until = "until \(fault.end.timestamp) s"
            // Without a faulty node, the fault is a cut of the link.
            guard let faultyNode = hop.faultyNode else {
                return "\(source) could not reach \(destination) \(until)"
            }
            let state = "was \(fault.obstacle.adjective) \(until)"
            guard faultyNode == hop.destination else { return "\(source) \(state)" }
            let loss = hop.isRecovery ? " lost the value in a crash," : ""
            return "\(destination)\(loss) \(state), and then got it from \(source)"
        }

        if !hop.isPushed, !spreadsByGossipAlone {
            let repair = broadcastProtocol.repair?.name ?? "repair"
            return
                "\(destination) got no push in time, and \(source) supplied the value (\(repair))"
        }

        let wait = "\(source) kept the value for \(number(hop.times[.waiting])) ms"
        let sendsInRounds = broadcastProtocol.roundInterval != nil || spreadsByGossipAlone
        if sendsInRounds { return "\(wait), until a round of gossip" }
        return sendsBatches ? "\(wait), until its next batch" : wait
    }
}
