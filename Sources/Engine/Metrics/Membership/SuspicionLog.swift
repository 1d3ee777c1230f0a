/// The latest suspicions of a failure detector and their spread. Its size does not depend on the
/// length of the run.
///
/// An *alarm* begins when a node is first suspected or declared dead, and ends when another node
/// accepts its *refutation*, the node's announcement that it is alive. An actual outage may or may
/// not be the cause of an alarm.
struct SuspicionLog: Sendable {
    /// The state of the latest alarm about a node.
    private enum AlarmState: Sendable {
        case neverRaised
        case active
        /// `at` is the latest time at which some node accepted the refutation.
        case refuted(at: Instant)
    }

    /// The latest outage and alarm of one node.
    private struct Record: Sendable {
        /// The start of its latest crash or pause, and whether that is over.
        var outage: (start: Instant, isOver: Bool)?
        var alarm = AlarmState.neverRaised
    }

    private static let capacity = 8
    /// The time that a refutation is assumed to take to reach every node. Until then, some nodes
    /// may still pass on the old suspicion, which must not count as a new alarm.
    private static let refutationTime = TimeSpan.seconds(1)
    /// The time after the start of an outage within which a new alarm is attributed to that outage,
    /// even if the outage is already over.
    private static let causeWindow = TimeSpan.seconds(30)

    /// The latest alarms, oldest first, each with the belief of every observer.
    private(set) var alarms: [FailureRumor] = []
    /// The latest node that crashed or paused, and when. It becomes nil when an observer changes
    /// its belief about that node, or when that node restarts or resumes.
    private(set) var unnoticedOutage: (node: NodeID, start: Instant)?
    private let nodeCount: Int
    private var records: [NodeID: Record] = [:]

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    // MARK: Beliefs

    mutating func add(_ change: StatusChange) {
        let node = change.node
        let record = records[node] ?? Record()
        if Self.beginsAlarm(change, after: record) {
            let start = Self.startOfOutage(causing: change, in: record) ?? change.at
            if alarms.count == Self.capacity { alarms.removeFirst() }
            alarms.append(FailureRumor(node, since: start, suspicion: change, nodeCount: nodeCount))
        }
        let isRefutation = change.status == .alive
        records[node, default: record].alarm = isRefutation ? .refuted(at: change.at) : .active

        // Each kept alarm about the node, even an earlier one, gets the observer's new belief.
        for index in alarms.indices where alarms[index].node == node {
            alarms[index].beliefs[change.by.index] = FailureRumor.Belief(
                status: change.status, at: change.at)
        }
        if unnoticedOutage?.node == node { unnoticedOutage = nil }
    }

    /// Returns true if `change` is a suspicion or a declaration of death that belongs to no earlier
    /// alarm.
    private static func beginsAlarm(_ change: StatusChange, after record: Record) -> Bool {
        guard change.status != .alive else { return false }
        return switch record.alarm {
        case .neverRaised: true
        case .active: false
        case .refuted(let refutedAt): change.at - refutedAt > refutationTime
        }
    }

    /// Returns the start of the outage that explains a suspicion; nil if there is none.
    private static func startOfOutage(causing change: StatusChange, in record: Record) -> Instant? {
        guard let outage = record.outage else { return nil }
        // A pause may end before any node raises a suspicion.
        let isCause = !outage.isOver || change.at - outage.start < causeWindow
        return isCause ? outage.start : nil
    }

    // MARK: Outages

    mutating func add(_ change: OutageChange) {
        let isStart = change.change == .killed || change.change == .paused
        if isStart {
            beginOutage(of: change.nodes, at: change.at)
        } else {
            endOutage(of: change.nodes)
        }
    }

    private mutating func beginOutage(of nodes: NodeSet, at start: Instant) {
        for node in nodes {
            records[node, default: Record()].outage = (start: start, isOver: false)
        }

        // If several nodes stop at once, the lowest one stands for them.
        unnoticedOutage = nodes.min().map { (node: $0, start: start) }
    }

    private mutating func endOutage(of nodes: NodeSet) {
        for node in nodes { records[node]?.outage?.isOver = true }
        if let unnoticed = unnoticedOutage, nodes.contains(unnoticed.node) { unnoticedOutage = nil }
    }
}
