import Drawing
import Engine
import Formats
import Text

/// One node: its state, values, neighbours and messages in flight. For a real node, the pane also
/// shows its mistakes and standard error.
///
/// ```
///  running  knows 58 of the newest 60, lacks {1238-1239}
///  sends to n7, n11, n13, n17
///
///  • n11→n12  {1240}             ▰▰▰▰▰▰▰▱▱▱   31 ms
///  • n12→n13  {1236 1238}        ▰▰▱▱▱▱▱▱▱▱   82 ms
/// ```
struct NodePane: Pane {
    @Indirect var snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    let node: NodeID
    /// The mistakes, standard error and verdict of real nodes; nil for a simulated cluster.
    @Indirect var realNodes: RealNodes?
    /// The node's membership list; nil if the protocol has no failure detector.
    var memberView: MemberView?
    /// The fields and chosen links that the node reports; nil if it is down or real.
    var report: NodeReport?

    private var name: String { snapshot.names[node] }

    var title: String { "node ── \(name) and its messages" }

    func summary(within columns: Int) -> StyledText {
        .joining([.metric(name), state, holdings(within: max(8, columns - 14))], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rest = area
        let first = state + .label("  ") + holdings(within: area.columns - state.columns - 2)
        let links = meshLines(within: area.columns) ?? [neighborLine(within: area.columns)]
        canvas.append([first] + links, to: &rest)
        canvas.append(fields(within: area.columns), to: &rest)
        canvas.append(
            beliefs(within: area.columns) + notes(within: area.columns) + [.empty], to: &rest)
        var own = snapshot
        own.messages.removeAll { $0.source != node && $0.destination != node }
        InFlightPane(snapshot: own, glyphs: glyphs).draw(on: &canvas, in: rest)
    }

    /// Returns the protocol's fields, as many in each line as fit.
    private func fields(within columns: Int) -> [StyledText] {
        var lines: [StyledText] = []
        for field in report?.fields ?? [] {
            // The line of the neighbours already lists them.
            if snapshot.hasChosenLinks, case .nodes = field.value { continue }
            let name = StyledText.label("\(field.name) ")
            let room = max(0, columns - name.columns)
            let text = name + .metric(field.text(names: snapshot.names).shortened(to: room))
            if let last = lines.last, last.columns + 2 + text.columns <= columns {
                lines[lines.count - 1] = .joining([last, text])
            } else {
                lines.append(text)
            }
        }
        return lines
    }

    /// Returns the members that the node suspects or has declared dead, its Lifeguard local health,
    /// and its probe target.
    private func beliefs(within columns: Int) -> [StyledText] {
        guard let memberView else { return [] }
        let others = [
            (MemberStatus.suspect, "suspects ", Style.warning), (.dead, "declared dead ", .crashed),
        ].compactMap { status, words, style -> StyledText? in
            let names = memberView.entries.filter { $0.status == status }
                .map { snapshot.names[$0.node] + ($0.isForgotten ? " (forgotten)" : "") }
            return names.isEmpty
                ? nil : .label(words) + StyledText(names.joined(separator: " "), style)
        }
        let list =
            others.isEmpty ? StyledText("considers all others alive", .pass) : .joining(others)
        let health =
            memberView.healthScore == 0
            ? StyledText.label("good local health")
            : StyledText("poor local health", .warning)
                + .label(": time-outs x\(memberView.healthScore + 1)")
        let probe = memberView.probed.map {
            StyledText.label("probes ") + .metric(snapshot.names[$0])
        }
        return [list, .joining([health, probe].compactMap(\.self), by: ", ", within: columns)]
    }

    /// Returns a real node's mistakes and its last lines on standard error.
    private func notes(within columns: Int) -> [StyledText] {
        guard let realNodes else { return [] }
        var mistakes: [StyledText] = []
        for mistake in realNodes.mistakes where mistake.node == snapshot.names[node] {
            mistakes += mistake.brief.wrapped(to: columns, style: .fail)
            if !mistake.evidenceLine.isEmpty { mistakes.append(.metric(mistake.evidenceLine)) }
            mistakes += mistake.adviceLine.wrapped(to: columns, style: .label)
        }
        let errors = realNodes.errors.map { StyledText.label("stderr: ") + .metric($0) }
        return mistakes + errors
    }

    private var state: StyledText {
        switch snapshot.nodeStates[node.index] {
        case .running where realNodes?.verdict != nil: .label("ran to the end")
        case .running: StyledText("running", .pass)
        case .paused: StyledText("paused", .paused)
        case .down: StyledText("down", .crashed)
        }
    }

    /// Returns how many of the newest values the node holds, and which values it lacks.
    private func holdings(within columns: Int) -> StyledText {
        if let answers = snapshot.answers {
            return .label(answers.counts[node.index].grouped("reply", plural: "replies"))
        }
        guard snapshot.protocolState.hasValues else { return .empty }
        guard snapshot.valueCount > 0 else { return .faint("no values yet") }
        let count = snapshot.valueStates.acceptedCount
        let isDown = snapshot.nodeStates[node.index] == .down
        let lacked = isDown ? [] : snapshot.valueStates.values(missingAt: node)
        let known = isDown ? 0 : count - lacked.count
        let values = count.grouped("value")
        let start: StyledText =
            .label("has ") + .metric(known == count ? "all" : known.grouped)
            + .label(known < count ? " of \(values)" : count > 1 ? " \(values)" : " values")
        let room = columns - start.columns - 8
        guard !lacked.isEmpty, room >= 5 else { return start }
        // Values that are still on their way are no fault.
        let style: Style = snapshot.outdatedNodes.contains(node) ? .missing : .label
        return start + .label(", lacks ")
            + StyledText(lacked.setNotation(within: room), style)
    }

    /// Returns the whole mesh, and the other peers in one line; nil if the node has no mesh.
    private func meshLines(within columns: Int) -> [StyledText]? {
        guard snapshot.hasMesh, let mesh = report?.links else { return nil }
        let list = { (nodes: [NodeID]) in nodes.map { snapshot.names[$0] }.joined(separator: " ") }
        let start = StyledText.label(mesh.isEmpty ? "empty mesh" : "mesh of \(mesh.count): ")
        let rows = list(mesh).wrapped(to: max(8, columns - start.columns), style: .metric)
        var lines = rows.abridged(toRows: 3).enumerated().map { row, line in
            (row == 0 ? start : .empty).padded(to: start.columns) + line
        }
        if mesh.isEmpty { lines = [start] }
        let others = snapshot.neighbors(of: node, outside: mesh)
        guard !others.isEmpty else { return lines }
        return lines + [.label("\(others.count.grouped("other peer")): ") + .metric(list(others))]
    }

    private func neighborLine(within columns: Int) -> StyledText {
        let isRandom = snapshot.scenario.broadcastProtocol.routing == .random
        if isRandom || snapshot.hasImplicitLinks, report?.links == nil {
            return .label("sends to random nodes")
        }
        let neighbors = report?.links ?? snapshot.neighbors[node.index]
        guard !neighbors.isEmpty else { return .faint("has no links") }
        let names = neighbors.map { snapshot.names[$0] }.joined(separator: ", ")
        let isRunning = snapshot.nodeStates[node.index] == .running
        var start = StyledText.label(isRunning ? "sends to " : "would send to ")
        // A protocol file may send to only some of them, or to other nodes.
        if snapshot.runsProtocolFile {
            start = .label(snapshot.hasChosenLinks ? "links " : "neighbours ")
        }
        return start + .metric(names.shortened(to: max(0, columns - start.columns)))
    }
}

extension NodePane {
    init(_ cluster: ClusterState, _ selection: Selection, glyphs: GlyphSet) {
        self.init(
            snapshot: cluster.snapshot, glyphs: glyphs, node: selection.node,
            realNodes: cluster.realNodes, memberView: cluster.details.memberView,
            report: cluster.details.nodeReport)
    }
}
