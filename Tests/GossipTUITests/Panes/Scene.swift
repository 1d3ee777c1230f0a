import Engine

@testable import GossipTUI

/// Hand-built states for tests of the screen.
enum Scene {
    /// Returns a cluster of `nodeCount` at 12.34 s, before the first broadcast. It is under load.
    static func quiet(nodeCount: Int = 25) -> ClusterSnapshot {
        var scenario = Scenario()
        scenario.nodeCount = nodeCount
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(5), fanout: 5, relays: true)
        return ClusterSnapshot(
            now: Instant(microseconds: 12_345_678), phase: .operating, scenario: scenario,
            neighbors: scenario.topology.neighbors(nodeCount: nodeCount),
            sides: [Int](repeating: 0, count: nodeCount), valueCount: 0)
    }

    /// Returns the same cluster with clients whose values seldom overlap.
    static func calm(nodeCount: Int = 25) -> ClusterSnapshot {
        var snapshot = quiet(nodeCount: nodeCount)
        snapshot.scenario.workload.rate = 1
        return snapshot
    }

    /// Returns a busy cluster with 1,240 values, the newest of which are still spreading, and with
    /// messages of all roles under way.
    static func busy(nodeCount: Int = 25) -> ClusterSnapshot {
        var snapshot = quiet(nodeCount: nodeCount)
        snapshot.valueCount = 1_240
        snapshot.recentValues = (0..<90).map { index in
            spread(of: 1_150 + index, to: index < 80 ? nodeCount : (90 - index) * nodeCount / 12)
        }
        snapshot.messages = messages.filter {
            max($0.source.index, $0.destination.index) < nodeCount
        }
        snapshot.setIncompleteValues(to: .inFlight)
        snapshot.statistics.traffic.serverSendCount = 27_810
        snapshot.statistics.traffic.sentCopies = 28_000
        snapshot.statistics.traffic.sentBytes = 1_893_600
        snapshot.statistics.traffic.broadcastCount = 500
        snapshot.statistics.valueCost = ValueCost(messageCount: 55.62, usefulCount: 24)
        snapshot.statistics.traffic.readCount = 500
        snapshot.statistics.traffic.deliveredCopies = 1_000
        snapshot.statistics.traffic.usefulCopies = 429
        snapshot.statistics.traffic.cutCount = 1_012
        snapshot.statistics.traffic.lostCount = 3
        snapshot.statistics.traffic.outcomes.add(11_495, to: .useful)
        snapshot.statistics.traffic.outcomes.add(15_300, to: .redundant)
        snapshot.statistics.traffic.outcomes.add(1_015, to: .undelivered)
        for (hops, count) in [(4, 10), (5, 40), (6, 80), (7, 60), (8, 15)] {
            for index in 0..<count {
                snapshot.statistics.propagation.record(.milliseconds(Int64(hops * 100)))
                snapshot.statistics.deliveryLatencies.record(.milliseconds(Int64(hops * 100 - 300)))
                snapshot.statistics.stable.record(.milliseconds(Int64(hops * 100 - 24 - index)))
            }
        }
        snapshot.statistics.sentPerQuarterSecond = (0..<60).map {
            600 + ($0 * 37) % 100 - $0 % 7 * 40
        }
        return snapshot
    }

    static func state(_ snapshot: ClusterSnapshot, columns: Int, rows: Int) -> DashboardState {
        DashboardState(snapshot: snapshot, columns: columns, rows: rows)
    }

    /// Returns the screen of a busy cluster, 320 ms after n0 got the value in focus. It is three
    /// hops from there by now, and two nodes lack older values.
    static func watched(columns: Int, rows: Int) -> DashboardState {
        var snapshot = busy()
        let value = ValueID(1_235)
        let start = snapshot.now - .milliseconds(320)
        let nodes = (0..<25).map { (index: $0, hop: $0 % 5 + $0 / 5) }
        let arrivals = nodes.filter { $0.hop <= 3 }.sorted { $0.hop < $1.hop }.map { node in
            let instant = start + .milliseconds(Int64(100 * node.hop))
            return node.hop == 0
                ? ValueArrivals.Arrival(node: NodeID(node.index), at: instant)
                : ValueArrivals.Arrival(
                    node: NodeID(node.index),
                    source: NodeID(node.index % 5 > 0 ? node.index - 1 : node.index - 5),
                    kind: .dissemination, sentAt: instant - .milliseconds(100), at: instant)
        }
        snapshot.recentValues[85] = ValueSpread(
            value: value, origin: NodeID(0), acceptedAt: start,
            holders: NodeSet(arrivals.map(\.node)))
        snapshot.messages += nodes.filter { $0.hop == 3 }.map { node in
            InFlightMessage(
                Message(
                    number: 10 + node.index, source: NodeID(node.index),
                    destination: NodeID(node.index + (node.index % 5 < 4 ? 1 : 5)),
                    content: Message.Content(kind: .dissemination, payload: .one(value)),
                    sentAt: snapshot.now - .milliseconds(20)),
                role: .useful, arrivesAt: snapshot.now + .milliseconds(80))
        }
        snapshot.outdatedNodes = NodeSet([NodeID(6), NodeID(24)])
        var state = state(snapshot, columns: columns, rows: rows)
        state.run.selection.focus = value
        state.run.cluster.details.shownValueArrivals = ValueArrivals(of: value, arrivals)
        return state
    }

    /// Returns a value that the first `count` nodes hold.
    static func spread(of value: Int, to count: Int) -> ValueSpread {
        ValueSpread(
            value: ValueID(value), origin: NodeID(0), acceptedAt: .zero,
            holders: NodeSet((0..<count).map(NodeID.init)))
    }

    static func message(
        _ number: Int, _ payload: Message.Payload, role: InFlightMessage.Role
    ) -> InFlightMessage {
        let now = Instant(microseconds: 12_345_678)
        let left = TimeSpan.milliseconds(Int64(2 + number * 7))
        let message = Message(
            number: number, source: NodeID(number % 5), destination: NodeID(number % 5 + 5),
            content: Message.Content(
                kind: role == .repair ? .repair : .dissemination, payload: payload),
            sentAt: now + left - .milliseconds(100))
        return InFlightMessage(message, role: role, arrivesAt: now + left)
    }

    private static let messages: [InFlightMessage] = [
        message(0, .one(ValueID(1_240)), role: .useful),
        message(1, .batch([ValueID(1_236), ValueID(1_238)]), role: .redundant),
        message(2, .all(ValueSet((0..<812).map(ValueID.init))), role: .repair),
        message(3, .batch([]), role: .redundant),
        message(4, .batch((1_200..<1_230).map(ValueID.init)), role: .useful),
    ]
}
