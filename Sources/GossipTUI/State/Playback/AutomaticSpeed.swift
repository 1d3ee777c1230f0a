import Drawing
import Engine

/// The playback speed when clients broadcast values at a fixed interval, until the user chooses a
/// speed: slow motion while a value spreads, and real time in between.
///
/// A value may spread for half a second, with six seconds until the next value. At any single
/// speed, either the spreading would be too fast to follow, or the wait would be too long.
///
/// Recordings made with `--print` play such values at a single speed.
struct AutomaticSpeed {
    /// The simulated time before a value at which slow motion begins.
    private static let leadTime = TimeSpan.milliseconds(20)

    private let cluster: ClusterState
    private var snapshot: ClusterSnapshot { cluster.snapshot }

    /// Returns nil if the speed is not automatic: the user has chosen a speed, the nodes are real
    /// programs, or the values do not come at an interval that is long enough to watch each.
    init?(_ cluster: ClusterState, _ preferences: Preferences) {
        let isSimulated = cluster.realNodes == nil
        guard preferences.hasAutomaticSpeed, isSimulated,
            cluster.snapshot.scenario.workload.hasSlowFixedInterval
        else { return nil }
        self.cluster = cluster
    }

    var speed: Speed {
        guard isValueStarting || isValueSpreading else { return .realTime }

        // Stretch the time that a value should need to reach every node, but never speed it up.
        let slow = Speed.slowMotion(of: snapshot.scenario.expectedPropagationTime())
        return slow.thousandths < Speed.realTime.thousandths ? slow : .realTime
    }

    /// The moment at which slow motion begins next, which playback must not step over. Nil if no
    /// value is scheduled, or if a value is already starting.
    var slowMotionStop: PlaybackStop? {
        guard let next = cluster.details.nextValueTime, !isValueStarting else { return nil }
        return PlaybackStop(instant: next - Self.leadTime)
    }

    /// True from just before a value is sent until a node has accepted it.
    private var isValueStarting: Bool {
        isClientAboutToSend || isUserValueUnaccepted || isClientValueUnaccepted
    }

    private var isClientAboutToSend: Bool {
        guard let next = cluster.details.nextValueTime else { return false }
        return next - cluster.now <= Self.leadTime
    }

    private var isUserValueUnaccepted: Bool { cluster.awaitedValue != nil }

    private var isClientValueUnaccepted: Bool {
        // `valueCount` counts a value as soon as a client sends it. `recentValues` has it only once
        // a node has accepted it, and values are numbered from 0.
        let acceptedCount = snapshot.recentValues.last.map { $0.value.index + 1 } ?? 0
        return snapshot.valueCount > acceptedCount
    }

    private var isValueSpreading: Bool {
        guard let newest = snapshot.recentValues.last else { return false }
        return snapshot.valueStates.state(of: newest.value).isMoving
    }
}
