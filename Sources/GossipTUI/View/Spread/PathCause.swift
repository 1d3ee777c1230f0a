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

    var text: String {
        let (part, times) = (path.largestPart, path.times)
        let subject =
            switch part {
            case .validation: "Validation"
            case .waiting: "Waiting"
            case .queue: "Queues"
            case .upload: "Uploads"
            case .flight: "Flight"
            }
        let share = "\(subject) took \(number(times[part])) of \(number(times.total)) ms"
        let hop = path.hops[path.worstHop(for: part)]
        let spans = path.hops.map { $0.times[part] }.filter { $0 > .zero }
        let count = spans.count
        let isEven = spans.allSatisfy { $0 * 10 >= hop.times[part] * 9 }
        let each = "\(number(.microseconds(times[part].microseconds / Int64(max(1, count))))) ms"
        let link = count > 1 ? ". At worst," : ":"
        return switch part {
        case .validation:
            "\(share): \(count.grouped("node")) checked the value for \(each)"
                + (count > 1 ? " each." : ".")
        case .waiting: "\(share)\(link) \(wait(before: hop))."
        case .queue: "\(share)\(link) \(queue(before: hop))."
        case .upload: "\(share): each sender must transmit the whole value."
        case .flight where isEven:
            "\(share): the value crossed \(path.hops.count.grouped("link")) of \(each)."
        case .flight:
            "\(share). At worst, the message from \(name(hop.source)) to "
                + "\(name(hop.destination)) took \(number(hop.times[part])) ms."
        }
    }

    /// A sentence about a repair on the path that `text` does not name; nil if there is none.
    var repairText: String? {
        guard path.largestPart != .waiting, !spreading.rule.sendsNothing,
            let hop = path.hops.last(where: { !$0.isPushed })
        else { return nil }
        return "\(wait(before: hop))."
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
        if !hop.isPushed, !spreading.rule.sendsNothing {
            guard spreading.antiEntropy == nil, let exchange = spreading.traits.lazyRepair else {
                return "\(destination) got no push in time, and a repair brought the value from "
                    + source
            }
            return "\(destination) got no push in time, and asked \(source) for the value "
                + "(\(exchange))"
        }
        let wait = "\(source) kept the value for \(number(hop.times[.waiting])) ms"
        if spreading.roundInterval != nil || spreading.rule.sendsNothing {
            return "\(wait), until a round of gossip"
        }
        return spreading.batching == .eager ? wait : "\(wait), until its next batch"
    }
}
