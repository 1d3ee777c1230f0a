import Drawing
import Engine
import Text

/// Shows the failure detector on the map: the status of each node, a probe that is failing, and a
/// sentence about the latest rumour.
///
/// A *rumour* is the news about one node as it spreads. It begins when that node crashes or pauses,
/// even before anyone notices, or else when the node is wrongly suspected.
///
/// Each node has its own list, which gives every other node a status: alive, suspect or dead.
/// `matrix` has those lists as its rows. The map usually shows their union: the worst status that
/// any node gives to a node. If the nodes disagree widely, it shows the list of one `observer`.
struct SuspicionView {
    let matrix: MembershipMatrix
    @Indirect var snapshot: ClusterSnapshot
    /// The latest rumour; nil if none is recent.
    let rumor: RumorView?
    let selectedNode: NodeID

    private var isSplitBrain: Bool { !matrix.splitBrainSides.isEmpty }
    private var hasCut: Bool { !snapshot.blockedLinks.isEmpty }

    /// True if more than half of all nodes are running, and yet suspected or declared dead.
    private var isMajorityWronglyDoubted: Bool {
        let states = snapshot.nodeStates
        let doubted = matrix.unionOfRows.suspects.union(matrix.unionOfRows.dead)
        let wronglyDoubtedCount = doubted.count { states[$0.index] == .running }
        return 2 * wronglyDoubtedCount > states.count
    }

    /// The node whose list the map shows if a link is cut or the nodes disagree widely; nil
    /// otherwise. The worst statuses may then say little: in a split brain, for example, every node
    /// is dead to some other node, so all nodes would be red.
    private var observer: NodeID? {
        guard isSplitBrain || hasCut || isMajorityWronglyDoubted else { return nil }

        // Prefer the selected node. It may not exist here, because clusters that are shown side by
        // side share one selection, and may differ in size.
        let states = snapshot.nodeStates
        let isSelectionLive =
            selectedNode.index < states.count && states[selectedNode.index] != .down
        if isSelectionLive { return selectedNode }
        return states.firstIndex { $0 != .down }.map(NodeID.init)
    }

    /// The probe to draw. In such a probe, a ping has gone unanswered, and its source has asked
    /// other nodes, the helpers, to ping the target.
    ///
    /// With an observer, it is the observer's own probe. Otherwise it is a probe of the node that
    /// the rumour is about or, failing that, the probe with the earliest deadline.
    private var probe: MembershipMatrix.IndirectProbe? {
        if let observer { return matrix.probes.first { $0.source == observer } }
        return matrix.probes.first { $0.target == rumor?.subject } ?? matrix.probes.first
    }

    /// Makes the map in `pane` show the statuses in place of a value. Pass false for `givesResult`
    /// if another pane states the time to detection, so that the caption leaves it out.
    func show(in pane: inout ClusterPane, givesResult: Bool = true) {
        let observer = observer
        let list = observer.flatMap { matrix.rows[$0.index] } ?? matrix.unionOfRows
        pane.membership = MembershipOverlay(
            statuses: matrix.rows.indices.map { list.status(of: NodeID($0)) }, observer: observer,
            probe: probe)

        pane.snapshot.valueCount = 0
        pane.snapshot.recentValues = []
        pane.snapshot.outdatedNodes = NodeSet()
        pane.snapshot.queuedValueCounts = []
        pane.focus = nil
        pane.arrivalMap = nil
        pane.arrivals = nil
        pane.followedValue = nil
        pane.arrivalAcrossCut = nil

        // Replace the caption, but do not add one to a pane that has none.
        if pane.caption != nil { pane.caption = caption(givesResult: givesResult) }
    }

    private func caption(givesResult: Bool) -> StyledText {
        // A probe is failing, but no node suspects its target yet.
        if let probe, matrix.unionOfRows.status(of: probe.target) == .alive {
            let names = snapshot.names
            let noAck =
                StyledText.metric(names[probe.source]) + .label(" has no ack from ")
                + .metric(names[probe.target])
            let helpers = probe.helpers.map { names[$0] }.listed(atMost: 3)
            let request: StyledText =
                helpers.isEmpty ? .empty : .label(", asks ") + .metric(helpers)
            return noAck + request + .label(".")
        }

        if let rumor, !isSplitBrain { return rumor.caption(hasTime: givesResult) }

        // A split brain can outlast the cut: nodes do not probe those that they think dead.
        if isSplitBrain, !hasCut {
            return StyledText("No cut, but nobody probes the dead.", .fail)
        }
        let (text, style) = matrix.finding(in: snapshot)
        return StyledText(text, style)
    }
}

extension SuspicionView {
    /// The time for which a value that the user has asked for takes precedence over membership.
    private static let demonstrationTime = TimeSpan.seconds(4)

    /// Creates the view; nil while it has nothing to show, or if the user has since asked for a
    /// value.
    init?(_ cluster: ClusterState, _ selection: Selection, in mode: Mode) {
        let snapshot = cluster.snapshot
        let hasSelectedValue = selection.followedValue != nil
        guard let matrix = cluster.details.membership,
            matrix.rows.count == snapshot.nodeStates.count, !hasSelectedValue
        else { return nil }

        // Show the detector while it has something to report. A lesson that broadcasts no values is
        // about the detector, and shows it even while it is quiet.
        let rumor = cluster.details.failureRumor
        let hasNews = rumor != nil || !matrix.isAllAlive || !matrix.probes.isEmpty
        let isLessonOnDetector = mode.traits.isNarrated && snapshot.valueCount == 0
        guard hasNews || isLessonOnDetector else { return nil }

        if Self.demonstrationTakesPrecedence(over: rumor, in: cluster) { return nil }

        self.init(
            matrix: matrix, snapshot: snapshot, rumor: rumor.map { RumorView($0, in: snapshot) },
            selectedNode: selection.node)
    }

    /// Returns true if the map should show the cluster's `demonstration` instead. That value takes
    /// precedence for a while, unless the rumour is newer.
    private static func demonstrationTakesPrecedence(
        over rumor: FailureRumor?, in cluster: ClusterState
    ) -> Bool {
        guard let valueStart = cluster.demonstration?.start else { return false }

        // Date the rumour by the first suspicion or, until there is one, by the crash or pause.
        let rumorTime = rumor?.firstSuspectedAt ?? rumor?.start ?? .zero
        let isRecent = cluster.snapshot.now < valueStart + demonstrationTime
        return isRecent && valueStart > rumorTime
    }
}
