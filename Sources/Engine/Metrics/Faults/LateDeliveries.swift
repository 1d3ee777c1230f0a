/// The late deliveries of a `FaultEpisode`: who got which values late, and what brought them.
package struct LateDeliveries: Hashable, Sendable {
    /// The way in which a late value has come to a node.
    enum Means {
        /// By a message that makes up for a loss, as in anti-entropy.
        case repair
        /// By ordinary forwarding, which has waited or has gone around the fault.
        case forwarding
        /// By ordinary forwarding from a node that was late itself.
        case lateSender
    }

    struct Delivery {
        let value: ValueID
        let node: NodeID
        let instant: Instant
        let means: Means
    }

    /// The values that some node got late.
    package private(set) var values = ValueSet()
    /// The nodes that got some value late.
    package private(set) var nodes = NodeSet()
    /// Entry i is the number of late deliveries to node i. The array reaches only as far as needed.
    package private(set) var countsByNode: [Int] = []
    /// The numbers of deliveries by `Means.repair` and by `Means.forwarding`. The others only
    /// follow from these.
    private var repairCount = 0
    private var forwardingCount = 0
    /// The time of the latest late delivery; nil if there was none.
    package private(set) var latestAt: Instant?

    /// The share of the repairs in the deliveries that no late node has passed on.
    package var repairShare: Double {
        Double(repairCount) / Double(max(1, repairCount + forwardingCount))
    }

    mutating func add(_ delivery: Delivery) {
        _ = values.insert(delivery.value)
        nodes.insert(delivery.node)
        while countsByNode.count <= delivery.node.index { countsByNode.append(0) }
        countsByNode[delivery.node.index] += 1
        latestAt = delivery.instant

        switch delivery.means {
        case .repair: repairCount += 1
        case .forwarding: forwardingCount += 1
        case .lateSender: break
        }
    }
}
