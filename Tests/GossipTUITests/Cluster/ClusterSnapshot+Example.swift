import Drawing

@testable import Engine
@testable import GossipTUI

extension ClusterSnapshot {
    /// A rate of requests at which the pictures are about single values.
    static let lightRate = 6.0

    /// Returns the same cluster under the article's load.
    var underLoad: ClusterSnapshot {
        var snapshot = self
        snapshot.scenario.workload.rate = 100
        return snapshot
    }

    /// Returns a cluster without faults at 1 s, before the first broadcast.
    static func example(_ topology: ClusterTopology, nodeCount: Int) -> ClusterSnapshot {
        var scenario = Scenario()
        scenario.nodeCount = nodeCount
        scenario.topology = topology
        scenario.workload.rate = lightRate
        return ClusterSnapshot(
            now: Instant(microseconds: 1_000_000), phase: .operating, scenario: scenario,
            neighbors: topology.neighbors(nodeCount: nodeCount),
            sides: [Int](repeating: 0, count: nodeCount), valueCount: 0)
    }

    /// Returns the same cluster with these nodes cut off from the others.
    func cut(off nodes: [Int]) -> ClusterSnapshot {
        let count = neighbors.count
        let others = (0..<count).filter { !nodes.contains($0) }
        var snapshot = self
        snapshot.blockedLinks = .between(
            nodes.map(NodeID.init), others.map(NodeID.init), nodeCount: count)
        snapshot.sides = snapshot.blockedLinks.sides(nodeCount: count)
        return snapshot
    }

    /// Returns the same cluster with these nodes in another state.
    func with(_ nodes: [Int], _ state: NodeState) -> ClusterSnapshot {
        var snapshot = self
        for node in nodes { snapshot.nodeStates[node] = state }
        return snapshot
    }

    /// Returns the same cluster with one more value, held by these nodes.
    func knowing(_ holders: [Int]) -> ClusterSnapshot {
        var snapshot = self
        snapshot.recentValues.append(
            ValueSpread(
                value: ValueID(valueCount), origin: NodeID(0), acceptedAt: .zero,
                holders: NodeSet(holders.map(NodeID.init))))
        snapshot.valueCount += 1
        snapshot.setIncompleteValues(to: .unknown)
        return snapshot
    }

    /// Gives a state to the recent values that some node lacks.
    mutating func setIncompleteValues(to state: ValueState) {
        let incomplete = recentValues.filter { $0.holderCount < liveCount }
        setValueStates(
            ValueStates(
                incomplete.map { .init($0.value, holders: $0.holders, state: state) },
                acceptedCount: valueCount))
    }

    /// Makes the oldest values lost, at all nodes but n0.
    mutating func loseValues(_ count: Int) {
        let entries = (0..<count).map {
            ValueStates.Entry(ValueID($0), holders: NodeSet([NodeID(0)]), state: .lost(.cut))
        }
        setValueStates(ValueStates(entries, acceptedCount: valueCount))
        statistics.incompleteCount = count
    }

    /// Returns the same cluster with one more message under way; `hundredths` is the part of its
    /// latency that is over.
    func sending(
        _ role: InFlightMessage.Role, from source: Int, to destination: Int, hundredths: Int,
        values: [Int] = [0], fate: InFlightMessage.Fate = .arrives
    ) -> ClusterSnapshot {
        let sentAt = now - .milliseconds(Int64(hundredths))
        var snapshot = self
        let message = Message(
            number: messages.count, source: NodeID(source), destination: NodeID(destination),
            content: Message.Content(
                kind: role == .repair ? .repair : .dissemination,
                payload: .batch(values.map(ValueID.init))),
            sentAt: sentAt)
        snapshot.messages.append(
            InFlightMessage(
                message, role: role, arrivesAt: sentAt + .milliseconds(100), fate: fate))
        return snapshot
    }

    /// Returns the picture of the cluster, `columns` by `rows` cells in size, about the value with
    /// this number or about all values.
    func picture(
        _ columns: Int, _ rows: Int, _ glyphs: GlyphSet = .braille, selecting node: Int? = nil,
        selectingMessage number: Int? = nil, about value: Int? = nil
    ) -> Canvas {
        var pane = ClusterPane(
            snapshot: self, glyphs: glyphs, selectedNode: node.map(NodeID.init),
            focus: spread(of: value.map(ValueID.init)))
        pane.selectedMessageNumber = number
        var canvas = Canvas(columns: columns, rows: rows)
        // The pane keeps a row or two for its caption, if there is room.
        let area =
            (rows...rows + 2).map { Rect(column: 0, row: 0, columns: columns, rows: $0) }
            .first { ClusterPane.pictureArea(in: $0).rows == rows } ?? canvas.bounds
        pane.draw(on: &canvas, in: area)
        return canvas
    }

    /// The layout of that picture.
    func layout(_ columns: Int, _ rows: Int) -> ClusterLayout {
        ClusterLayout(
            topology: scenario.topology, nodeCount: neighbors.count, columns: columns, rows: rows)
    }
}

extension BlockedLinks {
    /// Returns the blocked links of a cluster of two, in which only the link from `source` is
    /// blocked.
    static func oneWay(from source: Int) -> BlockedLinks {
        let both = NodeSet([NodeID(0), NodeID(1)])
        return .allBut((0..<2).map { $0 == source ? both : NodeSet([NodeID($0)]) })
    }
}

extension Canvas {
    /// The words of letters and digits on the canvas, row by row, without the note that some links
    /// are hidden.
    var words: [String] {
        let note = ["some", "links", "are", "hidden"]
        return text.split { !$0.isASCII || !($0.isLetter || $0.isNumber) }.map(String.init)
            .filter { !note.contains($0) }
    }

    /// Returns the places of the cells with one of these styles.
    func cells(styled styles: Style...) -> [Point] {
        (0..<rows).flatMap { row in
            (0..<columns).filter { styles.contains(self[$0, row].style) }
                .map { Point(column: $0, row: row) }
        }
    }

    /// Returns the cells of an area, row by row.
    func cells(in area: Rect) -> [Cell] {
        (area.row..<area.row + area.rows).flatMap { row in
            (area.column..<area.column + area.columns).map { self[$0, row] }
        }
    }
}
