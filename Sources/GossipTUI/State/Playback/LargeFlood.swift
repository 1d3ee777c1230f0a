import Drawing
import Engine

/// The playback of single values that flood a large cluster, or the large clusters of a race.
///
/// With 100,000 nodes, a value needs 1.6 s in the heap and 63 s in the grid. No single speed suits
/// both. So until the user chooses a speed, it is fitted to the value that is under way. In a race,
/// it is fitted to the fastest cluster that has not finished: the heap plays slowly, and then the
/// rest of the grid plays fast.
struct LargeFlood {
    /// The longest wall time for which a value should spread.
    private static let maxWallTime = TimeSpan.seconds(7)
    /// The eye can follow a value up to this multiple of its fitted speed.
    private static let maxWatchableFactor = 4

    private let cluster: ClusterState

    /// Returns nil unless all clusters are large and simulated, and flood one value at a time.
    init?(_ cluster: ClusterState) {
        let areAllLargeFloods = cluster.snapshots.allSatisfy { snapshot in
            let scenario = snapshot.scenario
            return scenario.nodeCount > ClusterLayout.maxNodeCountWithPartialLinks
                && scenario.workload.pauseAfterSpread != nil
                && scenario.broadcastProtocol.rule.floods && snapshot.followsTopology
        }
        guard cluster.realNodes == nil, areAllLargeFloods else { return nil }
        self.cluster = cluster
    }

    /// The speed that fits the newest value; nil if it is under way in no cluster.
    var speed: Speed? {
        let spreading = cluster.snapshots.filter { snapshot in
            guard let newest = snapshot.recentValues.last else { return false }
            let state = snapshot.valueStates.state(of: newest.value)
            return state.isUnderWay && !state.isStranded
        }
        return spreading.map(Self.fittedSpeed).min { $0.thousandths < $1.thousandths }
    }

    func isWatchable(at speed: Speed) -> Bool {
        let fitted = Self.fittedSpeed(in: cluster.snapshot)
        return speed.thousandths <= Self.maxWatchableFactor * fitted.thousandths
    }

    /// Returns the slowest speed, from the opening speed on, at which the newest value reaches all
    /// nodes within `maxWallTime`.
    private static func fittedSpeed(in snapshot: ClusterSnapshot) -> Speed {
        let time = snapshot.expectedTimeToLastNode(from: snapshot.recentValues.last?.origin)
        let fitting = Speed.slowest(playing: time, within: maxWallTime)
        return fitting.thousandths > Speed.opening.thousandths ? fitting : .opening
    }
}
