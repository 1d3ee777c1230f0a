import Drawing
import Engine
import Formats
import Text

/// The pane of `NodesView` about the selected node: its state, values, neighbours and messages in
/// flight. Where they apply, it also shows the protocol's fields, the node's opinion of other
/// members, and the mistakes and standard error of a real node.
///
/// ```
///  running  has 1,239 of 1,241 values, lacks {1238-1239}
///  sends to n7, n11, n13, n17
///
///  • n11→n12  {1240}             ▰▰▰▰▰▰▰▱▱▱   31 ms
///  • n12→n13  {1236 1238}        ▰▰▱▱▱▱▱▱▱▱   82 ms
/// ```
struct NodePane: Pane {
    @Indirect var snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    let node: NodeID
    /// The mistakes and the verdict of real nodes, and the standard error of the selected node; nil
    /// for a simulated cluster.
    @Indirect var realNodes: RealNodes?
    /// The node's membership list; nil if the protocol has no failure detector.
    var memberView: MemberView?
    /// The node's own account of its protocol state; nil if the node is down or real.
    var report: NodeReport?

    /// The width that the summary sets aside for the node's name and state.
    private static let nameAndStateColumns = 14
    /// The least width to which a text is shortened or wrapped.
    private static let minTextColumns = 8
    /// The least room in which the set of the missing values is written.
    private static let minSetColumns = 5

    private var name: String { snapshot.names[node] }

    var title: String { "node ── \(name) and its messages" }

    func summary(within columns: Int) -> StyledText {
        let holdingsColumns = max(Self.minTextColumns, columns - Self.nameAndStateColumns)
        return .joining([.metric(name), state, holdings(within: holdingsColumns)], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        let columns = area.columns
        let statusLine = state + .label("  ") + holdings(within: columns - state.columns - 2)
        let peerLines = meshLines(within: columns) ?? [neighborLine(within: columns)]

        var rest = area
        canvas.append([statusLine] + peerLines, to: &rest)
        canvas.append(fieldLines(within: columns), to: &rest)
        canvas.append(
            membershipLines(within: columns) + realNodeLines(within: columns) + [.empty], to: &rest)

        var withOwnMessages = snapshot
        withOwnMessages.messages.removeAll { $0.source != node && $0.destination != node }
        InFlightPane(snapshot: withOwnMessages, glyphs: glyphs).draw(on: &canvas, in: rest)
    }

    // MARK: The status line

    private var state: StyledText {
        let hasTestEnded = realNodes?.verdict != nil
        return switch snapshot.nodeStates[node.index] {
        case .running where hasTestEnded: .label("ran to the end")
        case .running: StyledText("running", .pass)
        case .paused: StyledText("paused", .paused)
        case .down: StyledText("down", .crashed)
        }
    }

    /// Returns how many values the node holds, and which values it lacks. For real nodes that
    /// broadcast no values, returns the number of the node's replies instead.
    private func holdings(within columns: Int) -> StyledText {
        if let answers = snapshot.answers {
            return .label(answers.counts[node.index].groupedWithNoun("reply", plural: "replies"))
        }

        // Some runs have no values at all, while others have none yet.
        guard snapshot.protocolState.hasValues else { return .empty }
        guard snapshot.valueCount > 0 else { return .faint("no values yet") }

        // Only values that some node has accepted count. A node that is down is shown with none.
        let total = snapshot.valueStates.acceptedCount
        let isDown = snapshot.nodeStates[node.index] == .down
        let missing = isDown ? [] : snapshot.valueStates.values(missingAt: node)
        let heldCount = isDown ? 0 : total - missing.count

        let held = heldText(heldCount, of: total)
        let lacks = StyledText.label(", lacks ")
        let room = columns - held.columns - lacks.columns
        guard !missing.isEmpty, room >= Self.minSetColumns else { return held }

        // It is normal to lack a value that is still on its way, but not one that is stranded.
        let lacksStrandedValue = snapshot.outdatedNodes.contains(node)
        let style: Style = lacksStrandedValue ? .missing : .label
        return held + lacks + StyledText(missing.setNotation(within: room), style)
    }

    /// Returns `has 58 of 60 values`, `has all 60 values` or, for a single value, `has all values`.
    private func heldText(_ heldCount: Int, of total: Int) -> StyledText {
        let has = StyledText.label("has ")
        if heldCount < total {
            return has + .metric(heldCount.grouped)
                + .label(" of \(total.groupedWithNoun("value"))")
        }
        return has + .metric("all")
            + .label(total > 1 ? " \(total.groupedWithNoun("value"))" : " values")
    }

    // MARK: Peers

    /// Returns the node's mesh, the neighbours to which it pushes values, in up to three lines, and
    /// its other peers in one more line. Returns nil if the node has no mesh.
    private func meshLines(within columns: Int) -> [StyledText]? {
        guard snapshot.hasMesh, let mesh = report?.links else { return nil }
        let list = { (nodes: [NodeID]) in nodes.map { snapshot.names[$0] }.joined(separator: " ") }

        var lines: [StyledText]
        if mesh.isEmpty {
            lines = [.label("empty mesh")]
        } else {
            let heading = StyledText.label("mesh of \(mesh.count): ")
            let listColumns = max(Self.minTextColumns, columns - heading.columns)
            let rows = list(mesh).wrapped(to: listColumns, style: .metric)
            lines = rows.abridged(toRows: 3).enumerated().map { row, line in
                (row == 0 ? heading : .empty).padded(to: heading.columns) + line
            }
        }

        let others = snapshot.neighbors(of: node, outside: mesh)
        if !others.isEmpty {
            lines.append(
                .label("\(others.count.groupedWithNoun("other peer")): ") + .metric(list(others)))
        }
        return lines
    }

    private func neighborLine(within columns: Int) -> StyledText {
        // Peers that the node has chosen itself take priority over the topology.
        let chosenPeers = report?.links
        if chosenPeers == nil {
            let isHugeCompleteGraph = snapshot.hasImplicitLinks
            let isRandom = snapshot.scenario.broadcastProtocol.routing == .random
            if isRandom || isHugeCompleteGraph { return .label("sends to random nodes") }
        }

        let neighbors = chosenPeers ?? snapshot.neighbors[node.index]
        guard !neighbors.isEmpty else { return .faint("has no links") }
        let names = neighbors.map { snapshot.names[$0] }.joined(separator: ", ")

        let heading = StyledText.label(neighborHeading)
        return heading + .metric(names.shortened(to: max(0, columns - heading.columns)))
    }

    private var neighborHeading: String {
        // A protocol file may send to any node, so "sends to" could be false.
        if snapshot.runsProtocolFile {
            return snapshot.protocolFileReportsLinks ? "links " : "neighbours "
        }
        let isRunning = snapshot.nodeStates[node.index] == .running
        return isRunning ? "sends to " : "would send to "
    }

    // MARK: The protocol's state

    private func fieldLines(within columns: Int) -> [StyledText] {
        // A list of nodes is left out if `neighborLine` already shows the node's chosen peers.
        let omitsNodeLists = snapshot.protocolFileReportsLinks

        var lines: [StyledText] = []
        for field in report?.fields ?? [] {
            if omitsNodeLists, case .nodes = field.value { continue }

            let label = StyledText.label("\(field.name) ")
            let room = max(0, columns - label.columns)
            let text = label + .metric(field.text(names: snapshot.names).shortened(to: room))
            if let last = lines.last, last.columns + 2 + text.columns <= columns {
                lines[lines.count - 1] = .joining([last, text])
            } else {
                lines.append(text)
            }
        }
        return lines
    }

    /// Returns the state of the node's failure detector: the members that it suspects or has
    /// declared dead, its local health, and the member that it probes. In Lifeguard, an extension
    /// of SWIM, a node with poor *local health* doubts itself, and lengthens its time-outs.
    private func membershipLines(within columns: Int) -> [StyledText] {
        guard let memberView else { return [] }

        let doubted = [
            members(.suspect, in: memberView, after: "suspects ", style: .warning),
            members(.dead, in: memberView, after: "declared dead ", style: .crashed),
        ].compactMap(\.self)
        let opinion =
            doubted.isEmpty ? StyledText("considers all others alive", .pass) : .joining(doubted)

        let isHealthy = memberView.healthScore == 0
        let timeoutFactor = memberView.healthScore + 1
        let health =
            isHealthy
            ? StyledText.label("good local health")
            : StyledText("poor local health", .warning)
                + .label(": time-outs x\(timeoutFactor)")
        let probe = memberView.probed.map {
            StyledText.label("probes ") + .metric(snapshot.names[$0])
        }
        return [opinion, .joining([health, probe].compactMap(\.self), by: ", ", within: columns)]
    }

    /// Returns `words` and the names of the members with this status; nil if there are none.
    /// A member is *forgotten* once it has been dead for long.
    private func members(
        _ status: MemberStatus, in memberView: MemberView, after words: String, style: Style
    ) -> StyledText? {
        let names = memberView.entries.filter { $0.status == status }
            .map { snapshot.names[$0.node] + ($0.isForgotten ? " (forgotten)" : "") }
        guard !names.isEmpty else { return nil }
        return .label(words) + StyledText(names.joined(separator: " "), style)
    }

    // MARK: A real node

    private func realNodeLines(within columns: Int) -> [StyledText] {
        guard let realNodes else { return [] }
        var mistakes: [StyledText] = []
        for mistake in realNodes.mistakes where mistake.node == name {
            mistakes += mistake.brief.wrapped(to: columns, style: .fail)
            if !mistake.evidenceLine.isEmpty { mistakes.append(.metric(mistake.evidenceLine)) }
            mistakes += mistake.adviceLine.wrapped(to: columns, style: .label)
        }
        let stderrLines = realNodes.errors.map { StyledText.label("stderr: ") + .metric($0) }
        return mistakes + stderrLines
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
