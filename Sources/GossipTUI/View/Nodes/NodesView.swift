import Drawing
import Engine

/// The view `nodes`: the value sets, member lists and load of all nodes, and the selected node.
enum NodesView: DashboardView {
    /// The data that the nodes store, which decides what the pane `.values` shows. Simulated nodes
    /// always store values; real nodes may run other workloads.
    private enum StoredData {
        case values
        /// Registers or lists under keys, shown by the operations on them.
        case registers(NewestOperations)
        case logs([KeyLogs.Log])
        /// Neither values nor keys, as in the workload of a counter.
        case nothing

        init(in snapshot: ClusterSnapshot) {
            // Only a workload without broadcast values has `answers`, the replies to clients.
            guard let answers = snapshot.answers else {
                self = .values
                return
            }

            // `answers` does not name the workload, so infer it from what the replies have shown.
            // `operations` counts only those on registers and lists.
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

    static let panes = [
        PaneFactory(.values, smallScreenLabel: valuesPaneLabel) { valuesPane(of: $0, in: $1) },
        PaneFactory(.node) { state, _ in nodePane(of: state) },
        PaneFactory(.membership) { state, _ in membershipPane(of: state) ?? nodePane(of: state) },
        PaneFactory(.load) { state, _ in
            LoadPane(snapshot: state.run.cluster.snapshot, loads: state.run.cluster.details.loads)
        },
    ]

    static func layOut(_ layout: inout ScreenLayout) {
        let content = layout.content

        let values = PaneClaim(.values, rows: content.hasValuesOrKeys ? 7 : 0, weight: 4)
        let node = PaneClaim(.node, rows: 5, weight: 1)
        let load = PaneClaim(.load, rows: 5, weight: 2)
        let matrix = PaneClaim(.membership, rows: content.hasMembership ? 9 : 0, weight: 4)
        let uplink = PaneClaim(
            .uplink, rows: content.hasUplinks ? UplinkPane.usualRows : 0, weight: 2)
        let smallMap = PaneClaim.map

        let leftColumn: [PaneClaim]
        let others: [PaneClaim]
        if content.hasMembership {
            leftColumn = [matrix, uplink]
            others = [node, values, load]
        } else if content.hasValuesOrKeys {
            leftColumn = [values, uplink]
            others = [node, load]
        } else {
            leftColumn = [node, uplink]
            others = [load]
        }
        layout.layOutStacks(
            layout.isWide ? [leftColumn, others, [smallMap]] : [leftColumn, others + [smallMap]])
    }

    static func footer(in state: DashboardState) -> FooterKeys {
        let last: [Action] = [
            .cluster(.broadcast(at: nil)), .cluster(.togglePartition), .view(.zoom(nil)),
        ]
        return FooterKeys(actions: [.view(.next)] + FooterKeys.faults + last)
    }

    /// Returns the label of the pane `.values`; nil if it shows values, as its name says.
    private static func valuesPaneLabel(in cluster: ClusterState) -> String? {
        switch StoredData(in: cluster.snapshot) {
        case .values: nil
        case .registers: "registers"
        case .logs: "logs"
        case .nothing: "node"
        }
    }

    /// Returns the pane `.values`, for this view or for the side of the map view.
    private static func valuesPane(of state: DashboardState, in layout: ScreenLayout) -> any Pane {
        switch StoredData(in: state.run.cluster.snapshot) {
        case .values:
            // If the map shows which nodes are suspected, the member lists replace the values.
            let mapShowsSuspects = state.run.views.current == .map && state.run.suspicionView != nil
            if mapShowsSuspects, let pane = membershipPane(of: state) { return pane }
            return valueSetsPane(of: state, in: layout)
        case .registers(let operations):
            return RegistersPane(
                operations: operations, names: state.run.cluster.snapshot.names,
                isMoving: state.run.clock.playback == .playing && !state.run.cluster.isOver)
        case .logs(let logs):
            return LogsPane(snapshot: state.run.cluster.snapshot, logs: logs, glyphs: state.glyphs)
        case .nothing:
            return nodePane(of: state)
        }
    }

    static func valueSetsPane(of state: DashboardState, in layout: ScreenLayout) -> ValuesPane {
        let selection = state.run.selection
        let snapshot = state.run.cluster.snapshot
        // Beside the map, the selected node is highlighted only if the map highlights it too.
        let node = state.run.views.current == .map ? selection.highlightedNode : selection.node

        var pane = ValuesPane(
            snapshot: snapshot, glyphs: state.glyphs, ranges: state.run.cluster.details.heldRanges,
            scrollEnd: state.run.views.values.end, selected: selection.followedValue, node: node,
            automaticValue: selection.valueOnMap,
            area: layout.frame(of: .values).map(PaneFrame.contentArea))
        if !snapshot.blockedLinks.isEmpty {
            pane.sides = PartitionSides(snapshot, map: layout.mapFrame)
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

extension ScreenLayout.Content {
    /// True if the nodes store values or keys. Otherwise the pane `.values` would only repeat the
    /// selected node.
    fileprivate var hasValuesOrKeys: Bool { broadcastsValues || hasKeyedData }
}

extension ViewKind {
    static let nodes = ViewKind(named: "nodes")
}

extension PaneKind {
    /// The values that each node holds, or the pane that replaces them in other workloads.
    static let values = PaneKind("values", in: .nodes)
    static let node = PaneKind("node", in: .nodes)
    static let membership = PaneKind("members", in: .nodes)
    static let load = PaneKind("load", in: .nodes)
}
