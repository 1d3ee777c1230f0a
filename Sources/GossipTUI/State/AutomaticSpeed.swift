import Drawing
import Engine

/// The speed for values at a fixed interval, until the user chooses one: slow motion while a value
/// spreads, and real time in between. No single speed suits half a second in every six.
///
/// `PlaygroundMode` asks it for the speed. Recordings made with `--print` play such values at a
/// single speed.
struct AutomaticSpeed {
    /// The time by which slow motion begins before a value, and outlasts its latest arrival.
    private static let margin = TimeSpan.milliseconds(20)

    private let cluster: ClusterState
    private var snapshot: ClusterSnapshot { cluster.snapshot }

    /// Nil if the speed is not automatic.
    init?(_ cluster: ClusterState, _ preferences: Preferences) {
        guard preferences.hasAutomaticSpeed, cluster.realNodes == nil,
            cluster.snapshot.scenario.workload.hasSeparateValues
        else { return nil }
        self.cluster = cluster
    }

    var speed: Speed {
        guard isValueStarting || isValueSpreading else { return .real }
        let slow = Speed.slowMotion(of: snapshot.scenario.expectedTime())
        return slow.isReal ? .real : slow
    }

    /// The moment at which slow motion begins; nil if there is none ahead.
    var slowMotionStop: PlaybackStop? {
        guard let next = cluster.details.nextValueTime, !isValueStarting else { return nil }
        return PlaybackStop(instant: next - Self.margin)
    }

    /// True just before a client's request, and until a node has accepted it.
    private var isValueStarting: Bool {
        if let next = cluster.details.nextValueTime, next - cluster.now <= Self.margin {
            return true
        }
        if cluster.awaitedValue != nil { return true }

        let acceptedCount = snapshot.recentValues.last.map { $0.value.index + 1 } ?? 0
        return snapshot.valueCount > acceptedCount
    }

    private var isValueSpreading: Bool {
        guard let newest = snapshot.recentValues.last else { return false }
        return snapshot.valueStates.state(of: newest.value).isMoving
    }
}
