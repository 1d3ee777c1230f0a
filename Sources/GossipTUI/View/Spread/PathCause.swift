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
/// cause.
struct PathCause {
    let path: ValuePath
    let snapshot: ClusterSnapshot

    private var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    /// The sentence. If flight is the largest part, but not most of the time, it is about the
    /// largest delay at the senders too.
    var text: String {
        let part = path.largestPart
        let times = path.times
        let share = "\(subject(of: part)) took \(number(times[part])) of \(number(times.total)) ms"
        guard !isMostlyFlight, let next = largestAfterFlight else {
            return share + reason(for: part)
        }
        return "\(share), and \(subject(of: next).lowercased()) \(number(times[next]))"
            + reason(for: next)
    }

    /// A sentence about a repair on the path, or about a delay that `text` leaves out; nil if there
    /// is nothing to add.
    var remark: String? {
        // A repair is worth a remark unless a sentence on waiting covers it, or the nodes spread
        // all values that way.
        let isWaitingExplained = path.largestPart == .waiting || largestAfterFlight == .waiting
        if !isWaitingExplained, !broadcastProtocol.rule.sendsNothing,
            let repairedHop = path.hops.last(where: { !$0.isPushed })
        {
            return "\(causeOfWait(before: repairedHop))."
        }

        guard isMostlyFlight, let next = largestAfterFlight else { return nil }
        return "\(subject(of: next)) added \(number(path.times[next])) ms" + reason(for: next)
    }

    /// The index of the hop with the longest queue, wait or pause, if one of these is a cause.
    var slowHop: Int? {
        let part = largestAfterFlight ?? path.largestPart
        return [.queue, .waiting, .pause].contains(part) ? path.worstHop(for: part) : nil
    }

    private var isMostlyFlight: Bool { path.times[.flight] * 2 >= path.times.total }

    /// The second largest part if flight is the largest; nil otherwise, or if it takes at
    /// most a tenth of the time.
    private var largestAfterFlight: HopTimes.Part? {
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
        let spans = path.hops.map { $0.times[part] }.filter { $0 > .zero }
        let mean = TimeSpan.microseconds(path.times[part].microseconds / Int64(max(1, spans.count)))
        let start = spans.count > 1 ? ". At worst," : ":"

        switch part {
        case .validation:
            return ": \(spans.count.grouped("node")) checked the value for \(number(mean)) ms"
                + (spans.count > 1 ? " each." : ".")
        case .waiting: return "\(start) \(causeOfWait(before: hop))."
        case .queue: return "\(start) \(causeOfQueue(before: hop))."
        case .pause: return "\(start) the message waited for \(name(hop.destination)) to resume."
        case .upload:
            let load = broadcastProtocol.batching == .eager ? "value" : "batch"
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

    /// Returns milliseconds, with a decimal if the whole path is short.
    func number(_ span: TimeSpan) -> String {
        path.times.total < .milliseconds(20)
            ? span.inMilliseconds.withOneDecimal : span.wholeMilliseconds
    }

    private func name(_ node: NodeID) -> String { snapshot.label(of: node) }

    /// Returns a clause that says why the message of `hop` stood in a queue.
    private func causeOfQueue(before hop: ValuePath.Hop) -> String {
        let source = name(hop.source)
        guard snapshot.scenario.network.nodeBandwidth != nil else {
            return "the link from \(source) to \(name(hop.destination)) was busy"
        }

        // Copies for other peers explain the queue only if they fill over three quarters of it.
        let copyCount = hop.earlierCopyCount
        let timeOfCopies = hop.times[.upload] * Int64(copyCount)
        return timeOfCopies * 4 > hop.times[.queue] * 3
            ? "\(source) first sent the value to \(copyCount.grouped("other peer"))"
            : "\(source) was still sending earlier messages"
    }

    /// Returns a clause that says why the value waited before `hop`: because of a fault, for a
    /// repair, or for the next round or batch. The first cause that applies is named.
    private func causeOfWait(before hop: ValuePath.Hop) -> String {
        let source = name(hop.source)
        let destination = name(hop.destination)

        if let fault = hop.fault, fault.end != .distantFuture {
            guard hop.faultyNode != nil else {
                return "\(source) could not reach \(destination) until \(fault.end.timestamp) s"
            }
            let state = "was \(fault.obstacle.adjective) until \(fault.end.timestamp) s"
            guard hop.faultyNode == hop.destination else { return "\(source) \(state)" }
            let loss = hop.isRecovery ? " lost the value in a crash," : ""
            return "\(destination)\(loss) \(state), and then got it from \(source)"
        }

        if !hop.isPushed, !broadcastProtocol.rule.sendsNothing {
            let repair = broadcastProtocol.repair?.name ?? "repair"
            return
                "\(destination) got no push in time, and \(source) supplied the value (\(repair))"
        }

        let wait = "\(source) kept the value for \(number(hop.times[.waiting])) ms"
        if broadcastProtocol.roundInterval != nil || broadcastProtocol.rule.sendsNothing {
            return "\(wait), until a round of gossip"
        }
        return broadcastProtocol.batching == .eager ? wait : "\(wait), until its next batch"
    }
}
