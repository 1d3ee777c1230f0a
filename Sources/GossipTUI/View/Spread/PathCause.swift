import Charts
import Drawing
import Engine
import Text

/// The largest part of a path's time and its cause, in words.
///
/// `Queues took 287 of 572 ms. At worst, n7 first sent the value to 6 other peers.`
struct PathCause {
    let path: ValuePath
    let snapshot: ClusterSnapshot

    private var spreading: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    /// The sentence. If flight is the largest part, but not most of the time, it is about the
    /// largest delay at the senders too.
    var text: String {
        let (part, times) = (path.largestPart, path.times)
        let share = "\(subject(of: part)) took \(number(times[part])) of \(number(times.total)) ms"
        guard !isMostlyFlight, let next = nextPart else { return share + reason(for: part) }
        return "\(share), and \(subject(of: next).lowercased()) \(number(times[next]))"
            + reason(for: next)
    }

    /// A sentence about a repair on the path, or about a delay that `text` leaves out; nil if there
    /// is nothing to add.
    var remark: String? {
        if path.largestPart != .waiting, nextPart != .waiting, !spreading.rule.sendsNothing,
            let hop = path.hops.last(where: { !$0.isPushed })
        {
            return "\(wait(before: hop))."
        }
        guard isMostlyFlight, let next = nextPart else { return nil }
        return "\(subject(of: next)) added \(number(path.times[next])) ms" + reason(for: next)
    }

    /// The index of the hop with the longest queue, wait or pause, if one of these is a cause.
    var slowHop: Int? {
        let part = nextPart ?? path.largestPart
        return [.queue, .waiting, .pause].contains(part) ? path.worstHop(for: part) : nil
    }

    private var isMostlyFlight: Bool { path.times[.flight] * 2 >= path.times.total }

    /// The second largest part if flight is the largest; nil otherwise, or if it hardly matters.
    private var nextPart: HopTimes.Part? {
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
        case .waiting: return "\(start) \(wait(before: hop))."
        case .queue: return "\(start) \(queue(before: hop))."
        case .pause: return "\(start) the message waited for \(name(hop.destination)) to resume."
        case .upload:
            let load = spreading.batching == .eager ? "value" : "batch"
            return ": each sender must transmit the whole \(load)."
        case .flight where spans.allSatisfy({ $0 * 10 >= hop.times[.flight] * 9 }):
            return ": \(path.hops.count.grouped("link")) of \(number(mean)) ms."
        case .flight:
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

    private func queue(before hop: ValuePath.Hop) -> String {
        let (source, count) = (name(hop.source), hop.earlierCopyCount)
        guard snapshot.scenario.network.nodeBandwidth != nil else {
            return "the link from \(source) to \(name(hop.destination)) was busy"
        }
        let copies = hop.times[.upload] * Int64(count)
        // Copies explain the queue only if they fill most of it.
        return copies * 4 > hop.times[.queue] * 3
            ? "\(source) first sent the value to \(count.grouped("other peer"))"
            : "\(source) was still sending earlier messages"
    }

    private func wait(before hop: ValuePath.Hop) -> String {
        let (source, destination) = (name(hop.source), name(hop.destination))
        if let fault = hop.fault, fault.end != .distantFuture {
            guard hop.faultyNode != nil else {
                return "\(source) could not reach \(destination) until \(fault.end.timestamp) s"
            }
            let state = "was \(fault.obstacle.adjective) until \(fault.end.timestamp) s"
            guard hop.faultyNode == hop.destination else { return "\(source) \(state)" }
            let loss = hop.isRecovery ? " lost the value in a crash," : ""
            return "\(destination)\(loss) \(state), and then got it from \(source)"
        }
        if !hop.isPushed, !spreading.rule.sendsNothing {
            return
                "\(destination) got no push in time, and \(source) supplied the value (\(spreading.repair?.name ?? "repair"))"
        }
        let wait = "\(source) kept the value for \(number(hop.times[.waiting])) ms"
        if spreading.roundInterval != nil || spreading.rule.sendsNothing {
            return "\(wait), until a round of gossip"
        }
        return spreading.batching == .eager ? wait : "\(wait), until its next batch"
    }
}
