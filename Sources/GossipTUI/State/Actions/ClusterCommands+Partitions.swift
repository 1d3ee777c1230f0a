import Drawing
import Engine
import Formats

/// The commands and notices for partitioning the cluster, and for healing it.
///
/// `cutInHalves` chooses the sides itself, and cuts the links between them (`Fault.cut`). A
/// `PartitionKind` has random sides (`Fault.partition`). In the partition menu, the digits 1 to 5
/// choose a partition, and 0 heals.
///
/// Two commands heal. `.healLinks` ends the user's fault on the given links. `.heal` ends all the
/// user's faults of links, and also a partition that the run has started at a random time. Neither
/// ends a *scheduled* fault, to which the option `--fault` has given a fixed time.
extension ClusterCommands {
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

    /// The commands that heal the current partitions; empty if there is none. A scheduled partition
    /// gets a command too, which has no effect on it.
    private var commandsToHealPartitions: [LiveCommand] {
        // The fault of a random partition does not list its links, which `.healLinks` would need.
        let hasRandomPartition = snapshot.faults.contains { fault in
            if case .partition = fault { true } else { false }
        }
        if hasRandomPartition { return [.heal] }

        return snapshot.faults.compactMap { fault in
            guard case .cut(let links) = fault, isPartition(links) else { return nil }
            return .healLinks(links)
        }
    }

    /// Returns true if cutting `links` separates some nodes from all others, in both directions.
    private func isPartition(_ links: LinkGroup) -> Bool {
        guard links.isMutual, case .nodes(let one) = links.sources,
            case .nodes(let other) = links.destinations
        else { return false }
        return one.complement(nodeCount: snapshot.scenario.nodeCount) == other
    }

    // MARK: The key that cuts and heals

    private var toggleKey: String { context.keys.label(for: .cluster(.togglePartition)) }
    private static let digitsHint = "1-5 pick another partition"
    private static let scheduledCutNote = "the scheduled cut stays, and ends by itself"

    /// The meanings of the key, which depend on the links that are cut now.
    private enum ToggleMeaning {
        /// There is no partition, and no cut that can be healed.
        case cutInHalves
        /// There is a partition, and no cut is scheduled.
        case healPartitions
        /// The cuts form no partition, and none is scheduled.
        case healAllLinks
        /// Some cuts can be healed, and others are scheduled.
        case healBesideScheduledCut
        /// There is a partition, but no cut can be healed. The key only says so.
        case refuseToHeal
    }

    private var toggleMeaning: ToggleMeaning {
        let hasCutLinks = !snapshot.blockedLinks.isEmpty
        guard hasCutLinks else { return .cutInHalves }

        let isPartitioned = !commandsToHealPartitions.isEmpty
        guard snapshot.hasHealableCut else { return isPartitioned ? .refuseToHeal : .cutInHalves }

        if snapshot.scheduledCutCount > 0 { return .healBesideScheduledCut }
        return isPartitioned ? .healPartitions : .healAllLinks
    }

    /// True if `togglePartition` would try to heal, and false if it would partition the cluster.
    var toggleHeals: Bool { toggleMeaning != .cutInHalves }

    /// Partitions the cluster in halves, or heals it, according to `toggleMeaning`.
    ///
    /// While the notice is shown, the digits of the partition menu work without opening the menu.
    func togglePartition() -> ActionResult {
        switch toggleMeaning {
        case .cutInHalves:
            let result = cutInHalves(hint: "\(toggleKey) or 0 heals, \(Self.digitsHint)")
            return offeringDigits(with: result, includingHeal: true)
        case .healPartitions:
            return requestHealing(by: commandsToHealPartitions)
        case .healAllLinks:
            return requestHealing(by: [.heal])
        case .healBesideScheduledCut:
            return request([.heal], notice: "your faults are healed; \(Self.scheduledCutNote)")
        case .refuseToHeal:
            return .notice(noOpReason(of: [.heal]) ?? Self.scheduledCutNote)
        }
    }

    /// Requests the healing `commands`, with a notice that says whether other faults remain.
    private func requestHealing(by commands: [LiveCommand]) -> ActionResult {
        // No cut is scheduled here, so each `.healLinks` ends one fault.
        let linkFaultCount = snapshot.faults.count(where: \.isOfLinks)
        let leavesFaults = commands != [.heal] && linkFaultCount > commands.count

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
}

extension ClusterSnapshot {
    /// True if a command can heal some cut or partition.
    var hasHealableCut: Bool { isHealable && faults.count(where: \.isCut) > scheduledCutCount }

    /// The number of active cuts and partitions that the scenario has scheduled.
    fileprivate var scheduledCutCount: Int {
        let elapsed = now - Instant.zero
        return scenario.faults.count { scheduled in
            let hasEnded = scheduled.end.map { $0 <= elapsed } ?? false
            let isDue = scheduled.start <= elapsed && !hasEnded
            return isDue && scheduled.fault.isCut && faults.contains(scheduled.fault)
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
