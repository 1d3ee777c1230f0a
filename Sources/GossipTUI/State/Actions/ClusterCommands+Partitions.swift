import Drawing
import Engine
import Formats

/// The commands and notices for partitioning the cluster, and for healing it.
///
/// There are two sorts of partitions. `cutInHalves` chooses the sides itself, and cuts the links
/// between them (`Fault.cut`). A `PartitionKind` has random sides (`Fault.partition`). In the
/// partition menu, the digits 1 to 5 choose a partition, and 0 heals.
extension ClusterCommands {
    func partition(_ kind: PartitionKind) -> ActionResult {
        guard snapshot.scenario.nodeCount <= kind.largestNodeCount else {
            return .notice("this partition works with at most \(kind.largestNodeCount) nodes")
        }
        return request([.partition(kind)], notice: kind.notice)
    }

    /// True if `toggleCut` would heal.
    var toggleHeals: Bool {
        !snapshot.blockedLinks.isEmpty && (snapshot.isHealable || !healCommands.isEmpty)
    }

    /// Heals all partitions, or partitions the cluster in halves if there are none. The notice
    /// offers the digits of the partition menu, which released manuals promise after this key.
    func toggleCut() -> ActionResult {
        let key = context.keys.label(for: .cluster(.toggleCut))
        let otherPartitions = "1-5 pick another partition"

        var result: ActionResult
        let offersHealing: Bool
        if toggleHeals {
            let commands = healCommands.isEmpty ? [.heal] : healCommands
            let leavesFaults =
                commands != [.heal] && snapshot.faults.count(where: \.isOfLinks) > commands.count
            let healed =
                leavesFaults
                ? "partition healed: 0 heals the other links" : "healed: \(key) partitions again"
            result = request(commands, notice: "\(healed), \(otherPartitions)")
            offersHealing = leavesFaults
        } else {
            result = cutInHalves(offering: "\(key) or 0 heals, \(otherPartitions)")
            offersHealing = true
        }
        guard result.effect != nil else { return result }

        result.offeredKeys = context.keys.partitionMenu.filter { binding in
            binding.action == .cluster(.heal) ? offersHealing : binding.action != .close
        }
        return result
    }

    /// Partitions the cluster in halves, replacing any other partition. The notice has the
    /// `offer`, or else the key that heals.
    func cutInHalves(offering offer: String? = nil) -> ActionResult {
        let (one, other) = snapshot.halves
        guard !other.isEmpty else { return .notice("a single node has no links to cut") }

        let key = context.keys.label(for: .cluster(.toggleCut))
        let words = "partitioned: " + (offer ?? "\(key) heals")
        let links = LinkGroup(from: .nodes(one), to: .nodes(other), isMutual: true)
        if snapshot.faults.contains(.cut(links)) { return .notice(words) }
        return request(healCommands + [.strike(.cut(links))], notice: words)
    }

    /// The commands that heal the current partitions. Unless a partition is random, they leave
    /// other faults of links in place.
    private var healCommands: [LiveCommand] {
        // A random partition cannot be identified by its links.
        let isRandom = snapshot.faults.contains { if case .partition = $0 { true } else { false } }
        if isRandom { return [.heal] }

        // A cut is a partition if it separates some nodes from all others, in both directions.
        return snapshot.faults.compactMap { fault in
            guard case .cut(let links) = fault, links.isMutual,
                case (.nodes(let one), .nodes(let other)) = (links.sources, links.destinations),
                one.complement(nodeCount: snapshot.scenario.nodeCount) == other
            else { return nil }
            return .healLinks(links)
        }
    }
}

extension PartitionKind {
    /// The effect of the partition, for the notice.
    fileprivate var notice: String {
        switch self {
        case .one: "one random node is cut off"
        case .minorityThird: "fewer than a third of the nodes are cut off"
        case .majority: "the cluster is split into random halves"
        case .majoritiesRing: "each node reaches a different majority"
        }
    }
}
