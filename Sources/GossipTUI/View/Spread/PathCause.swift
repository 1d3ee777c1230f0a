import Charts
import Drawing
import Engine
import Text

/// The sentences of `PathPane` that say why a value took so long to reach a node:
///
/// `Queues took 287 of 572 ms. At worst, n7 first sent the value to 6 other peers.`
///
/// The main sentence names the `HopTimes.Part` with the largest sum over the path, and then its
/// cause. A second sentence may add another part, or a *repair*: a hop on which the value came not
/// by the protocol's usual forwarding (a *push*), but for example by periodic gossip. Gossip that
/// spreads all values by itself does not count as a repair.
struct PathCause {
    let path: ValuePath
    let snapshot: ClusterSnapshot

    private var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    private var spreadsByGossipAlone: Bool { broadcastProtocol.rule.sendsNothing }

    private var sendsBatches: Bool { broadcastProtocol.batching != .eager }

    // MARK: The parts to name

    /// The parts that are to blame for the time. Flight is unavoidable, so if it is the largest
    /// part, the next largest (the *runner-up*) shares the blame if it is over a tenth of the time.
    private enum Blame {
        /// The largest part, without a runner-up: `Queues took 287 of 572 ms…`
        case only(HopTimes.Part)
        /// Flight is under half of the time: `Flight took 120 of 320 ms, and queues 100…`
        case flightAnd(runnerUp: HopTimes.Part)
        /// Flight is at least half of the time: `Flight took 220 of 320 ms… Queues added 100 ms…`
        case mostlyFlight(runnerUp: HopTimes.Part)
    }

    private var blame: Blame {
        guard path.largestPart == .flight else { return .only(path.largestPart) }
        let times = path.times
        let notableParts = times.parts.filter { $0.part != .flight && $0.span * 10 > times.total }
        guard let runnerUp = notableParts.max(by: { $0.span < $1.span })?.part else {
            return .only(.flight)
        }

        let isMostlyFlight = times[.flight] * 2 >= times.total
        return isMostlyFlight ? .mostlyFlight(runnerUp: runnerUp) : .flightAnd(runnerUp: runnerUp)
    }

    /// The index of the hop that the pane highlights: the one with the longest queue, wait or
    /// pause, if that part is to blame. The highlight does not depend on the sentences.
    var blamedHopIndex: Int? {
        switch blame {
        case .only(let part), .flightAnd(runnerUp: let part), .mostlyFlight(runnerUp: let part):
            [.queue, .waiting, .pause].contains(part) ? path.worstHop(for: part) : nil
        }
    }

    // MARK: Sentences

    /// The sentence on the largest part, and for `flightAnd` on the runner-up too.
    var mainSentence: String {
        let part = path.largestPart
        let total = millisecondsText(path.times.total)
        let share = "\(subject(of: part)) took \(millisecondsText(path.times[part])) of \(total) ms"
        guard case .flightAnd(let runnerUp) = blame else { return share + reason(for: part) }

        let runnerUpTime = millisecondsText(path.times[runnerUp])
        return "\(share), and \(subject(of: runnerUp).lowercased()) \(runnerUpTime)"
            + reason(for: runnerUp)
    }

    /// The sentence that follows `mainSentence`; nil if there is nothing to add.
    var secondSentence: String? {
        switch blame {
        case .only(.waiting), .flightAnd(runnerUp: .waiting):
            // The main sentence has explained a wait, so the wait for a repair is left out.
            return nil
        case .only, .flightAnd:
            return sentenceOnRepair
        case .mostlyFlight(runnerUp: .waiting):
            // Here too, the wait that is to blame is the only one to be explained.
            return sentence(onRunnerUp: .waiting)
        case .mostlyFlight(let runnerUp):
            // If there is a repair, it takes the runner-up's place, and the runner-up goes unnamed.
            return sentenceOnRepair ?? sentence(onRunnerUp: runnerUp)
        }
    }

    /// The cause of the wait before the last repair on the path; nil if there was no repair.
    private var sentenceOnRepair: String? {
        // If gossip spreads all values, a hop without a push is normal, and is no repair.
        if spreadsByGossipAlone { return nil }
        guard let repairHop = path.hops.last(where: { !$0.isPushed }) else { return nil }
        return "\(causeOfWait(before: repairHop))."
    }

    private func sentence(onRunnerUp part: HopTimes.Part) -> String {
        "\(subject(of: part)) added \(millisecondsText(path.times[part])) ms" + reason(for: part)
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

    /// Returns the text that follows the time of `part`, with the punctuation before it:
    /// `: 3 links of 100 ms.` or `. At worst, n7 was still sending earlier messages.`
    private func reason(for part: HopTimes.Part) -> String {
        let hop = path.hops[path.worstHop(for: part)]
        let spans = path.hops.map { $0.times[part] }.filter { $0 > .zero }
        let mean = TimeSpan.microseconds(path.times[part].microseconds / Int64(max(1, spans.count)))
        let opening = spans.count > 1 ? ". At worst," : ":"

        switch part {
        case .validation:
            let nodes = spans.count.groupedWithNoun("node")
            let ending = spans.count > 1 ? " each." : "."
            return ": \(nodes) checked the value for \(millisecondsText(mean)) ms\(ending)"
        case .waiting: return "\(opening) \(causeOfWait(before: hop))."
        case .queue: return "\(opening) \(causeOfQueue(before: hop))."
        case .pause: return "\(opening) the message waited for \(name(hop.destination)) to resume."
        case .upload:
            let load = sendsBatches ? "batch" : "value"
            return ": each sender must transmit the whole \(load)."
        case .flight:
            // No link is singled out if each takes at least 90 % of the slowest link's time.
            let areLinksAlike = spans.allSatisfy { $0 * 10 >= hop.times[.flight] * 9 }
            if areLinksAlike {
                return
                    ": \(path.hops.count.groupedWithNoun("link")) of \(millisecondsText(mean)) ms."
            }
            return
                "\(opening) the message from \(name(hop.source)) to \(name(hop.destination)) took "
                + "\(millisecondsText(hop.times[.flight])) ms."
        }
    }

    /// Returns a time without its unit, with a decimal if the whole path takes less than 20 ms.
    func millisecondsText(_ span: TimeSpan) -> String {
        path.times.total < .milliseconds(20)
            ? span.inMilliseconds.withOneDecimal : span.wholeMilliseconds
    }

    private func name(_ node: NodeID) -> String { snapshot.label(of: node) }

    // MARK: The causes of delays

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
            ? "\(source) first sent the value to \(copyCount.groupedWithNoun("other peer"))"
            : "\(source) was still sending earlier messages"
    }

    /// Returns a clause that says why the value waited before `hop`: because of a fault, for a
    /// repair, or for the next round or batch. The first cause that applies is named.
    private func causeOfWait(before hop: ValuePath.Hop) -> String {
        let source = name(hop.source)
        let destination = name(hop.destination)

        if let cause = endedFault(before: hop) { return cause }

        if !hop.isPushed, !spreadsByGossipAlone {
            let repair = broadcastProtocol.repair?.name ?? "repair"
            return
                "\(destination) got no push in time, and \(source) supplied the value (\(repair))"
        }

        let wait = "\(source) kept the value for \(millisecondsText(hop.times[.waiting])) ms"
        let sendsInRounds = broadcastProtocol.intervalIfOnlyRounds != nil || spreadsByGossipAlone
        if sendsInRounds { return "\(wait), until a round of gossip" }
        return sendsBatches ? "\(wait), until its next batch" : wait
    }

    /// Returns a clause about the fault that held up `hop`; nil if there was none, or if it is
    /// still in effect, and so has no end to name.
    private func endedFault(before hop: ValuePath.Hop) -> String? {
        guard let fault = hop.fault, fault.period.end != .distantFuture else { return nil }
        let source = name(hop.source)
        let destination = name(hop.destination)
        let until = "until \(fault.period.end.timestamp) s"

        let wasOnlyLinkCut = fault.node == nil
        if wasOnlyLinkCut { return "\(source) could not reach \(destination) \(until)" }

        // One of the two nodes was crashed, paused or cut off.
        let state = "was \(fault.period.obstacle.adjective) \(until)"
        guard fault.node == hop.destination else { return "\(source) \(state)" }

        // In a recovery, the receiver gets a value again that it had before its crash.
        let loss = fault.isRecovery ? " lost the value in a crash," : ""
        return "\(destination)\(loss) \(state), and then got it from \(source)"
    }
}
