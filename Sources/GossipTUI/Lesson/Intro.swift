import Engine
import Lessons
import Text

/// The opening animation: a value floods 1,024 nodes, a partition stops the next value, and
/// anti-entropy repairs the loss.
///
/// It is an ordinary simulation with cues. `IntroScreen` draws it with a caption that follows the
/// same times.
enum Intro {
    static let end = Instant.zero + .seconds(16)

    // The times of the cues, from the start.
    private static let firstValueTime = TimeSpan.milliseconds(800)
    private static let partitionTime = TimeSpan.milliseconds(4_500)
    private static let secondValueTime = TimeSpan.milliseconds(5_000)
    private static let healingTime = TimeSpan.milliseconds(8_000)
    private static let antiEntropyTime = TimeSpan.milliseconds(9_800)

    static let scene: Chapter.Scene = {
        // Only the cues broadcast values, and anti-entropy is off until the last cue.
        var scenario = Scenario.wave  // The grid, defined at the end of this file.
        scenario.workload.rate = 0
        scenario.broadcastProtocol.antiEntropy = nil

        var withAntiEntropy = scenario.broadcastProtocol
        // Each node's timer has a random phase, so about 25 of the 1,024 nodes push in any second:
        // few enough to see each exchange. With `relays`, a repaired node floods the value onward.
        withAntiEntropy.antiEntropy = .push(every: .seconds(40), fanout: 1, relays: true)

        return Chapter.Scene(
            name: "opening", scenario: scenario,
            cues: [
                .broadcast(at: middleNode, after: firstValueTime),
                partition(after: partitionTime),
                .broadcast(at: nodeLeftOfPartition, after: secondValueTime),
                Chapter.Cue(time: healingTime, command: .heal),
                Chapter.Cue(
                    time: antiEntropyTime, command: .change(.broadcastProtocol(withAntiEntropy))),
            ])
    }()

    /// The scene of `gossip-tui wave`: the same grid, but under the user's control. Clients keep
    /// sending values, and there is a temporary partition.
    static let wave = Chapter.Scene(
        name: "wave", scenario: .wave,
        cues: [
            .broadcast(at: middleNode, after: .milliseconds(300)),
            partition(after: .seconds(6)),
            Chapter.Cue(time: .seconds(14), command: .heal),
        ])

    // MARK: The grid

    /// The number of nodes in a row of the square grid, which is numbered row by row.
    private static let sideLength = 32
    /// The number of columns to the left of the partition.
    private static let leftColumnCount = 19

    private static let middleNode = node(row: sideLength / 2, column: sideLength / 2)
    private static let nodeLeftOfPartition = node(row: 13, column: 6)

    private static func node(row: Int, column: Int) -> NodeID { NodeID(row * sideLength + column) }

    /// Returns a cue that cuts all links between the left and the right part of the grid.
    private static func partition(after time: TimeSpan) -> Chapter.Cue {
        let leftIndices = (0..<sideLength * sideLength).filter { $0 % sideLength < leftColumnCount }
        let left = NodeSet(leftIndices.map(NodeID.init))
        let right = left.complement(nodeCount: sideLength * sideLength)
        let links = LinkGroup(from: .nodes(left), to: .nodes(right), isMutual: true)
        return Chapter.Cue(time: time, command: .strike(.cut(links)))
    }

    // MARK: The caption

    static func caption(for snapshot: ClusterSnapshot) -> String {
        let now = snapshot.now.sinceStart
        let nodeCount = snapshot.neighbors.count
        let holderCount = snapshot.recentValues.last?.holderCount ?? 0
        let progress = "\(holderCount.grouped) \(holderCount == 1 ? "has" : "have") it."
        // The longest time that a value took to reach every node; empty until one has.
        let latency =
            snapshot.statistics.propagation.maximum.map { $0.inSeconds.withOneDecimal } ?? ""

        switch now {
        case ..<firstValueTime:
            return "\(nodeCount.grouped) nodes. Each talks only to its neighbours."
        case ..<partitionTime:
            return holderCount < nodeCount
                ? "One node gets a value, which floods the cluster. \(progress)"
                : "After \(latency) seconds, every node has it."
        case ..<secondValueTime: return "Now a partition splits the network."
        case ..<healingTime: return "The next value spreads on one side only. \(progress)"
        case ..<antiEntropyTime:
            let missedCount = nodeCount - holderCount
            return "The partition has healed, but \(missedCount.grouped) missed the value."
        default:
            return holderCount < nodeCount
                ? "Anti-entropy: nodes also gossip with random peers. \(progress)"
                : "\(nodeCount.grouped) nodes, and nobody in charge. That is gossip."
        }
    }
}

extension Chapter.Cue {
    fileprivate static func broadcast(at node: NodeID, after time: TimeSpan) -> Self {
        Self(time: time, command: .broadcast(at: node))
    }
}

extension Scenario {
    /// A grid of 1,024 nodes, across which each value spreads as a wave. Anti-entropy later
    /// delivers the values that a partition stopped.
    static var wave: Scenario {
        var scenario = Scenario()
        scenario.nodeCount = 1_024
        scenario.network.delivery = .ideal
        scenario.network.latency.meanMilliseconds = 80
        scenario.workload.rate = 0.5
        scenario.workload.timeLimit = nil
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(8), fanout: 1, relays: true)
        return scenario
    }
}
