import Drawing
import Engine

/// The speed for values at a fixed interval, until the user chooses one: slow motion while a value
/// spreads, and real time in between. No single speed suits half a second in every six.
extension DashboardState {
    /// The time by which slow motion begins before a value, and outlasts its latest arrival.
    private static let margin = TimeSpan.milliseconds(20)

    private var hasAutomaticSpeed: Bool {
        preferences.hasAutomaticSpeed && run.cluster.realNodes == nil
            && run.cluster.snapshot.scenario.workload.valueInterval != nil
    }

    /// The speed for this moment; nil if it is not automatic.
    var automaticSpeed: Speed? {
        guard hasAutomaticSpeed else { return nil }
        guard isValueStarting || isValueSpreading else { return .real }
        let slow = Speed.slowMotion(of: ArrivalMap.expectedTime(in: run.cluster.snapshot.scenario))
        return slow.isReal ? .real : slow
    }

    /// The moment at which slow motion begins; nil if there is none ahead.
    var slowMotionStop: PlaybackStop? {
        guard hasAutomaticSpeed, let next = run.cluster.details.nextValueTime, !isValueStarting
        else {
            return nil
        }
        return PlaybackStop(instant: next - Self.margin)
    }

    /// True just before a client's request, and until a node has accepted it.
    private var isValueStarting: Bool {
        run.cluster.details.nextValueTime.map { $0 - run.cluster.now <= Self.margin } == true
            || run.cluster.awaitedValue != nil
            || run.cluster.snapshot.valueCount > run.cluster.snapshot.recentValues.last.map {
                $0.value.index + 1
            } ?? 0
    }

    private var isValueSpreading: Bool {
        guard let newest = run.cluster.snapshot.recentValues.last else { return false }
        return run.cluster.snapshot.valueStates.state(of: newest.value).isMoving
    }
}
