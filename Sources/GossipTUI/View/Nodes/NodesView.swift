import Drawing
import Engine

/// The view `nodes`: the value sets, member lists and load of all nodes, and the selected node.
enum NodesView: DashboardView {
    /// The data that the nodes store, which decides the pane in the place of `PaneKind.values`.
    /// Only real nodes (programs under test) run workloads other than `values`.
    private enum StoredData {
        /// Values that clients broadcast.
        case values
        /// Registers or lists under keys, shown by the operations on them.
        case registers(NewestOperations)
        /// Logs under keys.
        case logs([KeyLogs.Log])
        /// Neither values nor keys.
        case nothing

        init(in snapshot: ClusterSnapshot) {
            // `answers` sums up the nodes' replies to clients. The snapshot has it only for the
            // workloads that broadcast no values.
            guard let answers = snapshot.answers else {
                self = .values
                return
            }

            // The snapshot says that the nodes have keys, but not what they keep under them. The
            // first successful operation on a register or a list settles that. Until then, even a
            // workload of registers shows the pane of logs, which is empty.
            if !answers.haveKeys {
                self = .nothing
            } else if answers.operations.count > 0 {
                self = .registers(answers.operations)
            } else {
                self = .logs(answers.logs.logs)
            }
        }
    }

    static let kind = ViewKind.nodes

    /// The recipe for each pane. If there is no membership matrix, the selected node replaces it.
    static let panes = [
        PaneFactory(.values, name: valuesName) { valuesPane(of: $0, in: $1) },
        PaneFactory(.node) { state, _ in nodePane(of: state) },
        PaneFactory(.membership) { state, _ in membershipPane(of: state) ?? nodePane(of: state) },
        PaneFactory(.load) { state, _ in
            LoadPane(snapshot: state.run.cluster.snapshot, loads: state.run.cluster.details.loads)
        },
    ]

    static func layOut(_ layout: inout ScreenLayout) {
        let content = layout.content
        // In a workload that broadcasts no values, the screen counts the nodes' replies to clients
        // instead. `replyPaneRows` is the room for those counts, and is nil in a broadcast workload.
        let broadcastsValues = content.replyPaneRows == nil
        // Without values or keys, the pane of values would repeat the selected node.
        let hasValuesOrKeys = broadcastsValues || content.hasKeyedData

        // Each pane claims its least number of rows, and gets spare rows by its weight. A pane that
        // the run does not have claims 0 rows, and `layOutColumns` leaves it out.
        let values = PaneClaim(.values, rows: hasValuesOrKeys ? 7 : 0, weight: 4)
        let node = PaneClaim(.node, rows: 5, weight: 1)
        let load = PaneClaim(.load, rows: 5, weight: 2)
        let matrix = PaneClaim(.membership, rows: content.hasMembership ? 9 : 0, weight: 4)
        let uplink = PaneClaim(
            .uplink, rows: content.hasUplinks ? UplinkPane.rows.usual : 0, weight: 2)
        let smallMap = PaneClaim.map

        // The left column has the most important pane, and the next column has the others. The
        // small map gets a third column on a wide screen.
        let leftColumn: [PaneClaim]
        let others: [PaneClaim]
        if content.hasMembership {
            leftColumn = [matrix, uplink]
            others = [node, values, load]
        } else if hasValuesOrKeys {
            leftColumn = [values, uplink]
            others = [node, load]
        } else {
            leftColumn = [node, uplink]
            others = [load]
        }
        layout.layOutColumns(
            layout.isWide ? [leftColumn, others, [smallMap]] : [leftColumn, others + [smallMap]])
    }

    static func footer(in state: DashboardState) -> FooterKeys {
        let last: [Action] = [
            .cluster(.broadcast(at: nil)), .cluster(.togglePartition), .view(.zoom(nil)),
        ]
        return FooterKeys(actions: [.view(.next)] + FooterKeys.faults + last)
    }

    /// Returns the name of the pane that replaces the value sets; nil if none does.
    private static func valuesName(in cluster: ClusterState) -> String? {
        switch StoredData(in: cluster.snapshot) {
        case .values: nil
        case .registers: "registers"
        case .logs: "logs"
        case .nothing: "node"
        }
    }

    /// Returns the pane in the place of `PaneKind.values`. The map view borrows this pane, and
    /// shows it beside the map.
    private static func valuesPane(of state: DashboardState, in layout: ScreenLayout) -> any Pane {
        switch StoredData(in: state.run.cluster.snapshot) {
        case .values:
            // While the map shows the failure detector instead of a value (`suspicionView`), the
            // membership matrix takes priority beside it.
            let isBesideDetectorMap =
                state.run.views.current == .map && state.run.suspicionView != nil
            if isBesideDetectorMap, let pane = membershipPane(of: state) { return pane }
            return valueSetsPane(of: state, in: layout)
        case .registers(let operations):
            return RegistersPane(
                operations: operations, names: state.run.cluster.snapshot.names,
                isMoving: state.run.clock.playback == .playing && !state.run.cluster.isOver)
        case .logs(let logs):
            return LogsPane(snapshot: state.run.cluster.snapshot, logs: logs, glyphs: state.glyphs)
        // A fallback to complete the switch: in this case, neither `layOut` nor the map view gives
        // the pane any rows.
        case .nothing: return nodePane(of: state)
        }
    }

    /// Returns the pane of the value sets. `ScreenGeometry` also uses it, to find a clicked value.
    static func valueSetsPane(of state: DashboardState, in layout: ScreenLayout) -> ValuesPane {
        let selection = state.run.selection
        let snapshot = state.run.cluster.snapshot
        // Some node is always selected, but the map marks it only once the user has chosen it or
        // acted on it. Beside the map, the pane agrees with the map.
        let node = state.run.views.current == .map ? selection.highlightedNode : selection.node

        // The pane highlights one value: the user's choice (`followedValue`) or, without one, the
        // dashboard's choice (`focus`).
        var pane = ValuesPane(
            snapshot: snapshot, glyphs: state.glyphs, ranges: state.run.cluster.details.heldRanges,
            scrollEnd: state.run.views.values.end, selected: selection.followedValue, node: node,
            automaticValue: selection.focus,
            area: layout.frame(of: .values).map(PaneFrame.contentArea))
        if !snapshot.blockedLinks.isEmpty {
            // Cut links may split the cluster into *sides*. With three or more sides,
            // `PartitionSides` sets the side of `origin` against all the others. But `ValuesPane`
            // ignores a partition unless it has exactly two sides, and then any `origin` gives the
            // same two groups.
            let anyNode = NodeID(0)
            pane.sides = PartitionSides(snapshot, map: layout.mapFrame, origin: anyNode)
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
