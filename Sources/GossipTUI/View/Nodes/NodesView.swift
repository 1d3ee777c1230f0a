import Drawing
import Engine

/// The view `nodes`: the value sets, member lists and load of all nodes, and the selected node.
///
/// The pane in the place of `PaneKind.values` depends on the workload:
///
/// - Values are broadcast: `ValuesPane`, or `MembershipPane` beside a map that shows the failure
///   detector.
/// - Clients operate on registers or lists under keys: `RegistersPane`.
/// - Clients append to logs under keys: `LogsPane`.
/// - There are neither values nor keys: `NodePane`.
///
/// Only real nodes (programs under test) run the last three. For these workloads, and no others,
/// the snapshot has `answers`: a summary of the nodes' replies to clients.
enum NodesView: DashboardView {
    static let kind = ViewKind.nodes

    static let panes = [
        PaneSource(.values, name: valuesName) { valuesPane(of: $0, in: $1) },
        PaneSource(.node) { state, _ in nodePane(of: state) },
        PaneSource(.membership) { state, _ in membershipPane(of: state) ?? nodePane(of: state) },
        PaneSource(.load) { state, _ in
            LoadPane(snapshot: state.run.cluster.snapshot, loads: state.run.cluster.details.loads)
        },
    ]

    static func layOut(_ layout: inout ScreenLayout) {
        let content = layout.content
        let broadcastsValues = content.answerRows == nil
        let hasValuesOrKeys = broadcastsValues || content.hasKeys

        // Each pane claims its least number of rows, and gets spare rows by its weight. A claim of
        // 0 rows leaves the pane out. Without values or keys, the pane of values is left out,
        // because it would be a second `NodePane`.
        let values = PaneClaim(.values, rows: hasValuesOrKeys ? 7 : 0, weight: 4)
        let node = PaneClaim(.node, rows: 5, weight: 1)
        let load = PaneClaim(.load, rows: 5, weight: 2)
        let matrix = PaneClaim(.membership, rows: content.hasMembership ? 9 : 0, weight: 4)
        let uplink = PaneClaim(
            .uplink, rows: content.hasUplinks ? UplinkPane.rows.usual : 0, weight: 2)

        // The left column starts with the most important pane. The small map gets a third column
        // on a wide screen.
        let first =
            if content.hasMembership {
                matrix
            } else if hasValuesOrKeys {
                values
            } else {
                node
            }
        let leftColumn = [first, uplink]
        let others = [node, values, load].filter { $0.pane != first.pane }
        layout.layOutColumns(
            layout.isWide ? [leftColumn, others, [.map]] : [leftColumn, others + [.map]])
    }

    static func footer(in state: DashboardState) -> FooterKeys {
        let last: [Action] = [
            .cluster(.broadcast(at: nil)), .cluster(.toggleCut), .view(.zoom(nil)),
        ]
        return FooterKeys(actions: [.view(.next)] + FooterKeys.faults + last)
    }

    /// Returns the name of the pane that replaces the value sets; nil if none does.
    private static func valuesName(in cluster: ClusterState) -> String? {
        guard let answers = cluster.snapshot.answers else { return nil }
        guard answers.haveKeys else { return "node" }
        return hasRegisters(answers) ? "registers" : "logs"
    }

    /// Returns true if the keys hold registers or lists, and false if they hold logs. Only the
    /// former record `operations`, so the result is also false before the first operation.
    private static func hasRegisters(_ answers: NodeAnswers) -> Bool {
        answers.operations.count > 0
    }

    /// Returns the value sets, or the membership matrix while the map shows the failure detector.
    /// Workloads that broadcast no values have logs, registers, or only the selected node.
    private static func valuesPane(of state: DashboardState, in layout: ScreenLayout) -> any Pane {
        guard let answers = state.run.cluster.snapshot.answers else {
            let isBesideDetectorMap =
                state.run.views.current == .map && state.run.suspicionView != nil
            if isBesideDetectorMap, let pane = membershipPane(of: state) { return pane }
            return valueSets(of: state, in: layout)
        }

        guard answers.haveKeys else { return nodePane(of: state) }
        guard hasRegisters(answers) else {
            return LogsPane(
                snapshot: state.run.cluster.snapshot, logs: answers.logs.logs, glyphs: state.glyphs)
        }
        return RegistersPane(
            operations: answers.operations, names: state.run.cluster.snapshot.names,
            isMoving: state.run.clock.playback == .playing && !state.run.cluster.isOver)
    }

    /// Returns the pane of the value sets. `ScreenGeometry` also uses it, to find a clicked value.
    static func valueSets(of state: DashboardState, in layout: ScreenLayout) -> ValuesPane {
        let selection = state.run.selection
        let snapshot = state.run.cluster.snapshot
        // Some node is always selected, but the map marks it only once the user has chosen it or
        // acted on it. Beside the map, the pane agrees with the map.
        let node = state.run.views.current == .map ? selection.markedNode : selection.node

        var pane = ValuesPane(
            snapshot: snapshot, glyphs: state.glyphs, ranges: state.run.cluster.details.heldRanges,
            scrollEnd: state.run.views.values.end, selected: selection.followedValue, node: node,
            focus: selection.focus, area: layout.frame(of: .values).map(PaneFrame.inside))
        if !snapshot.blockedLinks.isEmpty {
            // The pane groups nodes only in a partition with two sides, so any origin will do.
            pane.sides = PartitionSides(snapshot, map: layout.mapFrame, origin: NodeID(0))
        }
        return pane
    }

    private static func nodePane(of state: DashboardState) -> NodePane {
        NodePane(state.run.cluster, state.run.selection, glyphs: state.glyphs)
    }

    private static func membershipPane(of state: DashboardState) -> (any Pane)? {
        MembershipPane(state.run.cluster, state.run.selection, glyphs: state.glyphs)
    }
}

extension ViewKind {
    static let nodes = ViewKind(named: "nodes")
}

extension PaneKind {
    /// The values that each node holds, or the pane that replaces them in other workloads.
    static let values = PaneKind("values", in: .nodes)
    /// The selected node.
    static let node = PaneKind("node", in: .nodes)
    /// The matrix of who considers whom alive.
    static let membership = PaneKind("members", in: .nodes)
    /// Messages per node.
    static let load = PaneKind("load", in: .nodes)
}
