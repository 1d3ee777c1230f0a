import Drawing
import Engine

/// Times the animation that moves the nodes on the map to their places in a new topology.
struct LayoutAnimation: Sendable {
    /// The facts about a map that decide where its nodes are.
    struct Layout {
        fileprivate let topology: ClusterTopology
        fileprivate let nodeCount: Int

        init(of snapshot: ClusterSnapshot) {
            topology = snapshot.drawnTopology
            nodeCount = snapshot.scenario.nodeCount
        }
    }

    private static let duration = Duration.milliseconds(700)

    /// Nil unless an animation is under way.
    private var start: ContinuousClock.Instant?

    var isRunning: Bool { start != nil }

    /// Starts the animation if the nodes of `run` have left their `previous` places. Otherwise
    /// continues or ends the animation that is under way.
    mutating func update(_ run: inout RunState, after previous: Layout, on clock: WallClock) {
        let present = Layout(of: run.cluster.snapshot)
        // Only a new base moves nodes, and not an edit. Building a base takes time, so the bases
        // are compared only if the topology has changed.
        let hasChanged = present.topology != previous.topology
        let movesNodes =
            hasChanged && present.topology.base != previous.topology.base
            && present.nodeCount == previous.nodeCount

        if movesNodes {
            start = clock.now
            run.views.transition = LayoutTransition(from: previous.topology, progress: 0)
        } else if let start {
            let progress = (clock.now - start) / Self.duration
            run.views.transition?.progress = progress
            if progress >= 1 {
                self.start = nil
                run.views.transition = nil
            }
        }
    }
}
