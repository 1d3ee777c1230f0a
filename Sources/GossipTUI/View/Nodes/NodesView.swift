import Drawing
import Engine

/// The value sets, member lists and load of all nodes, and the selected node.
enum NodesView: DashboardView {
    static let kind = ViewKind.nodes

    static let panes = [
        PaneSource(.values, name: valuesName) { valuesPane(of: $0, in: $1) },
        PaneSource(.node) { state, _ in NodePane(state) },
        PaneSource(.membership) { state, _ in
            if let pane = MembershipPane(state) { pane } else { NodePane(state) }
        },
        PaneSource(.load) { state, _ in
            LoadPane(snapshot: state.run.cluster.snapshot, loads: state.run.cluster.details.loads)
        },
    ]

    static func layOut(_ layout: inout ScreenLayout) {
        let content = layout.content
        // Without values or keys, the pane of values would repeat the selected node.
        let hasSets = content.answerRows == nil || content.hasKeys
        let values = PaneClaim(.values, rows: hasSets ? 7 : 0, weight: 4)
        let node = PaneClaim(.node, rows: 5, weight: 1)
        let load = PaneClaim(.load, rows: 5, weight: 2)
        let matrix = PaneClaim(.membership, rows: content.hasMembership ? 9 : 0, weight: 4)
        let first = content.hasMembership ? matrix : hasSets ? values : node
        let others = [node, values, load].filter { $0.pane != first.pane }
        let uplink = PaneClaim(
            .uplink, rows: content.hasUplinks ? UplinkPane.rows.usual : 0, weight: 2)
        layout.layOutColumns(
            layout.isWide
                ? [[first, uplink], others, [.map]] : [[first, uplink], others + [.map]])
    }

    static func footer(in state: DashboardState) -> FooterKeys {
        let last: [Action] = [
            .cluster(.broadcast(at: nil)), .cluster(.toggleCut), .view(.zoom(nil)),
        ]
        return FooterKeys(actions: [.view(.next)] + FooterKeys.faults + last)
    }

    private static func valuesName(in state: DashboardState) -> String? {
        state.run.cluster.snapshot.answers.map {
            !$0.haveKeys ? "node" : $0.operations.count > 0 ? "registers" : "logs"
        }
    }

    /// Returns the value sets, or the membership matrix while the map shows the failure detector.
    /// Workloads that broadcast no values have logs, registers, or only the selected node.
    private static func valuesPane(of state: DashboardState, in layout: ScreenLayout) -> any Pane {
        guard let answers = state.run.cluster.snapshot.answers else {
            if state.run.views.current == .map, state.run.suspicionView != nil,
                let pane = MembershipPane(state)
            {
                return pane
            }
            return ValuesPane(state, in: layout)
        }
        guard answers.haveKeys else { return NodePane(state) }
        if answers.operations.count == 0 {
            return LogsPane(
                snapshot: state.run.cluster.snapshot, logs: answers.logs.logs, glyphs: state.glyphs)
        }
        return RegistersPane(
            operations: answers.operations, names: state.run.cluster.snapshot.names,
            isMoving: state.run.clock.playback == .playing && !state.run.cluster.isOver)
    }
}

extension ViewKind {
    static let nodes = ViewKind(named: "nodes")
}

extension PaneKind {
    static let values = PaneKind("values", in: .nodes)
    /// The selected node.
    static let node = PaneKind("node", in: .nodes)
    /// The matrix of who considers whom alive.
    static let membership = PaneKind("members", in: .nodes)
    /// Messages per node.
    static let load = PaneKind("load", in: .nodes)
}

extension NodePane {
    fileprivate init(_ state: DashboardState) {
        self.init(
            snapshot: state.run.cluster.snapshot, glyphs: state.glyphs,
            node: state.run.selection.node,
            realNodes: state.run.cluster.realNodes,
            memberView: state.run.cluster.details.memberView,
            report: state.run.cluster.details.nodeReport)
    }
}
