import Drawing
import Engine
import Formats
import Text

/// The commands and notices for partitioning the cluster, and for healing it.
///
/// The user can heal a cut unless it is *scheduled*: given a fixed time by the option `--fault`.
///
/// Two commands heal. `.healLinks` ends the faults of the links that it names, and `.heal` ends all
/// the user's link faults, including lossy links.
extension ClusterCommands {
    /// Starts a partition with random sides, such as one from the partition menu.
    func partition(_ kind: PartitionKind) -> ActionResult {
        guard snapshot.scenario.nodeCount <= kind.largestNodeCount else {
            return .notice("this partition works with at most \(kind.largestNodeCount) nodes")
        }
        return request([.partition(kind)], notice: kind.notice)
    }

    /// Partitions the cluster in halves. That replaces the user's other partitions, whereas a
    /// scheduled partition stays. The notice ends with `hint`, or else names the key that heals.
    func cutInHalves(hint: String? = nil) -> ActionResult {
        let (one, other) = snapshot.halves
        guard !other.isEmpty else { return .notice("a single node has no links to cut") }

        let words = "partitioned: " + (hint ?? "\(toggleKey) heals")
        let links = LinkGroup(from: .nodes(one), to: .nodes(other), isMutual: true)
        let isCutAlready = snapshot.faults.contains(.cut(links))
        if isCutAlready { return .notice(words) }
        return request(commandsToHealPartitions + [.strike(.cut(links))], notice: words)
    }

    // MARK: The current partitions

    private var isPartitioned: Bool { hasRandomPartition || !explicitPartitions.isEmpty }

    /// True if a partition with random sides is active. Its fault does not list its links.
    private var hasRandomPartition: Bool {
        snapshot.faults.contains { fault in
            if case .partition = fault { true } else { false }
        }
    }

    /// The links of each active partition that lists them, such as that of `cutInHalves`.
    private var explicitPartitions: [LinkGroup] {
        snapshot.faults.compactMap { fault in
            guard case .cut(let links) = fault, snapshot.isPartition(links) else { return nil }
            return links
        }
    }

    /// The commands that heal the partitions. They have no effect on a scheduled one.
    private var commandsToHealPartitions: [ClusterCommand] {
        // A random partition lists no links that `.healLinks` could name.
        if hasRandomPartition { return [.heal] }
        return explicitPartitions.map { .healLinks($0) }
    }

    // MARK: The key that cuts and heals

    private var toggleKey: String { context.keys.label(for: .cluster(.togglePartition)) }
    private static let digitsHint = "1-5 pick another partition"

    private var scheduledCutNote: String {
        "the scheduled cut stays"
            + (snapshot.endlessCuts.isEmpty ? ", and ends by itself" : " for good")
    }

    /// The meanings of the key, each with the cuts for which it applies.
    private enum ToggleMeaning {
        /// There is no cut, or there are just scheduled cuts that leave the cluster in one piece.
        case cutInHalves
        /// The cluster is partitioned, and all cuts are scheduled. The key just shows a notice.
        case refuseToHeal
        /// There are both healable and scheduled cuts. The key ends all the user's link faults.
        case healBesideScheduledCut
        /// No cut is scheduled, and the cluster is partitioned. The key heals the partitions.
        case healPartitions
        /// No cut is scheduled, and none is a partition. The key ends all the user's link faults.
        case healAllLinks
    }

    private var toggleMeaning: ToggleMeaning {
        if snapshot.blockedLinks.isEmpty { return .cutInHalves }

        let areAllCutsScheduled = !snapshot.hasHealableCut
        if areAllCutsScheduled { return isPartitioned ? .refuseToHeal : .cutInHalves }

        if !snapshot.scheduledCuts.isEmpty { return .healBesideScheduledCut }
        return isPartitioned ? .healPartitions : .healAllLinks
    }

    /// True if `togglePartition` would heal.
    var toggleHeals: Bool { toggleMeaning != .cutInHalves && !toggleRefuses }

    /// True if `togglePartition` would only explain that it cannot heal.
    var toggleRefuses: Bool { toggleMeaning == .refuseToHeal }

    /// Partitions the cluster in halves, or heals it, according to `toggleMeaning`.
    ///
    /// While the notice is shown, the digits of the partition menu work without opening the menu:
    /// 1 to 5 choose a partition, and 0 heals.
    func togglePartition() -> ActionResult {
        switch toggleMeaning {
        case .cutInHalves:
            let result = cutInHalves(hint: "\(toggleKey) or 0 heals, \(Self.digitsHint)")
            return offeringDigits(with: result, includingHeal: true)
        case .refuseToHeal:
            // This is nil if `.heal` could still end a fault other than a cut, such as packet loss.
            let nothingToHealNote = noOpReason(of: [.heal])
            return .notice(nothingToHealNote ?? scheduledCutNote)
        case .healBesideScheduledCut:
            return request([.heal], notice: "your links are healed; \(scheduledCutNote)")
        case .healPartitions:
            return requestHealing(
                by: commandsToHealPartitions, leavesFaults: healingPartitionsLeavesFaults)
        case .healAllLinks:
            return requestHealing(by: [.heal], leavesFaults: false)
        }
    }

    /// True if `commandsToHealPartitions` leave another link fault, such as a lossy link, in place.
    private var healingPartitionsLeavesFaults: Bool {
        // A random partition is healed by `.heal`, which ends the other link faults too.
        if hasRandomPartition { return false }
        return snapshot.faults.count(where: \.isOfLinks) > explicitPartitions.count
    }

    /// Requests the healing `commands`, with a notice that says whether other faults remain.
    private func requestHealing(by commands: [ClusterCommand], leavesFaults: Bool) -> ActionResult {
        let words =
            leavesFaults
            ? "partition healed: 0 heals the other links" : "healed: \(toggleKey) partitions again"
        let result = request(commands, notice: "\(words), \(Self.digitsHint)")
        return offeringDigits(with: result, includingHeal: leavesFaults)
    }

    /// Returns `result` with the keys 1 to 5 of the partition menu, and with 0 if `includingHeal`
    /// is true. A result without an effect, such as a refusal, offers no keys.
    private func offeringDigits(with result: ActionResult, includingHeal: Bool) -> ActionResult {
        guard result.effect != nil else { return result }

        var result = result
        result.offeredKeys = context.keys.partitionMenu.filter { binding in
            if binding.action == .cluster(.heal) { return includingHeal }
            let isDigit = binding.action != .close  // The menu's only other key closes it.
            return isDigit
        }
        return result
    }

    // MARK: Advice after a cut

    // A cut blocks only the links that it names, so messages between other pairs of nodes still get
    // through. The user may have meant a partition, so the advice suggests its command: "to cut 2
    // nodes off from the rest, type :partition n3,n4".

    /// Returns the advice after `commands`, which the model has just applied. Nil unless their
    /// first cut blocks both directions, and the network is not partitioned.
    func adviceOnPartialCut(by commands: [ClusterCommand]) -> String? {
        var cuts: [LinkGroup] = []
        for case .strike(.cut(let links)) in commands { cuts.append(links) }
        guard let cut = cuts.first, cut.isMutual else { return nil }

        // With real nodes, the cut may not have taken effect yet.
        let isInForce = snapshot.faults.contains(.cut(cut))
        // There is a second side, 1, only in a partition.
        let isPartitioned = snapshot.sides.contains(1)
        guard isInForce, !isPartitioned else { return nil }

        guard let nodes = nodesMeant(by: cuts), nodes.count < snapshot.scenario.nodeCount else {
            return nil
        }
        let line = context.typedPartitionCommand(of: nodes)
        guard line.count <= Self.maxAdviceLength else { return nil }
        return "to cut \(nodes.count.groupedWithNoun("node")) off from the rest, type \(line)"
    }

    /// Guesses the nodes that the user wanted to cut off: those that the topology no longer
    /// connects to the rest, or else the nodes at both ends of a single cut.
    private func nodesMeant(by cuts: [LinkGroup]) -> NodeSet? {
        if let disconnected = snapshot.nodesBehindCutLinks { return disconnected }
        guard cuts.count == 1, let cut = cuts.first else { return nil }

        let nodeCount = snapshot.scenario.nodeCount
        let sources = cut.sources.nodes(nodeCount: nodeCount)
        return sources.union(cut.destinations.nodes(nodeCount: nodeCount))
    }

    /// The length of the longest command that a user would copy from a notice.
    private static let maxAdviceLength = 60
}

extension ClusterSnapshot {
    /// True if a command can heal some cut.
    var hasHealableCut: Bool {
        // `isHealable` is also true if the user's one fault is a lossy link, so look for a cut too.
        let hasUnscheduledCut = faults.count(where: \.isCut) > scheduledCuts.count
        return isHealable && hasUnscheduledCut
    }

    var areAllCutsHealable: Bool { hasHealableCut && scheduledCuts.isEmpty }

    /// True if a healing cannot reconnect the nodes, because of `endlessCuts`.
    var isCutEndless: Bool {
        let endless = endlessCuts
        let hasPartition = endless.contains { fault in
            if case .partition(let kind) = fault { return kind != .majoritiesRing }
            return fault.links.map(isPartition) ?? false
        }
        return hasPartition || (!endless.isEmpty && endless.count == faults.count(where: \.isCut))
    }

    /// Returns true if cutting `links` separates some nodes from all others, in both directions.
    fileprivate func isPartition(_ links: LinkGroup) -> Bool {
        guard links.isMutual, case .nodes(let one) = links.sources,
            case .nodes(let other) = links.destinations
        else { return false }
        return one.complement(nodeCount: scenario.nodeCount) == other
    }

    /// The `scheduledCuts` without an end, in a run without a time limit.
    fileprivate var endlessCuts: [Fault] {
        guard scenario.workload.timeLimit == nil else { return [] }
        return scheduledCuts.filter { $0.end == nil }.map(\.fault)
    }

    /// The active cuts that the scenario has scheduled.
    fileprivate var scheduledCuts: [ScheduledFault] {
        let elapsed = now - Instant.zero
        return scenario.faults.filter { scheduled in
            let hasEnded = scheduled.end.map { $0 <= elapsed } ?? false
            let isDue = scheduled.start <= elapsed && !hasEnded
            return isDue && scheduled.fault.isCut && faults.contains(scheduled.fault)
        }
    }
}

extension PartitionKind {
    fileprivate var notice: String {
        switch self {
        case .one: "one random node is cut off"
        case .minorityThird: "fewer than a third of the nodes are cut off"
        case .majority: "the cluster is split into random halves"
        case .majoritiesRing: "each node reaches a different majority"
        }
    }
}

extension ClusterSnapshot {
    /// Entry i holds the nodes to which node i has a link that is not cut.
    var openNeighbors: [[NodeID]] {
        neighbors.indices.map { index in
            neighbors[index].filter { !blockedLinks.contains(from: NodeID(index), to: $0) }
        }
    }

    /// The smaller of two groups: the nodes that n0 reaches over links that are not cut, and the
    /// others. Nil if n0 reaches all nodes, or if `neighbors` does not list the links in use.
    fileprivate var nodesBehindCutLinks: NodeSet? {
        // Some protocols ignore the links, and a very large complete graph does not list them.
        guard !valuesIgnoreTopology, !hasImplicitLinks else { return nil }

        var search = BreadthFirstSearch(openNeighbors)
        let reachesAllNodes = search.run(from: NodeID(0)).isComplete
        if reachesAllNodes { return nil }

        let nodes: [NodeID] = neighbors.indices.map { NodeID($0) }
        let isReachedPartSmaller = 2 * search.reachedCount <= nodes.count
        if isReachedPartSmaller { return NodeSet(nodes.filter { search.hasReached($0) }) }
        return NodeSet(nodes.filter { !search.hasReached($0) })
    }
}
