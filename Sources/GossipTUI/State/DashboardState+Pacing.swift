import Drawing
import Engine

/// The exceptions to the speed that let each step finish: the clock waits at a result, and hurries
/// while nothing happens.
enum Pacing: Hashable {
    case usual
    case waiting
    case hurrying

    /// The speed at which the clock hurries.
    static let hurriedSpeed = Speed(thousandths: 2_000)
}

extension DashboardState {
    /// The moment at which the clock waits, so that the finished picture of a result can be read
    /// before the next value begins; nil if there is none ahead. A replay does not wait.
    var readingStop: PlaybackStop? {
        guard let shown = latestChange.demonstration, !isPast, sessionEnd == nil,
            let margin = snapshot.settlingTime
        else { return nil }
        if latestChange.comparesBatches { return stopAmongBatches(of: shown) }

        guard let time = shown.readingTime, let end = end(of: shown), snapshot.now < end + margin
        else { return nil }
        return PlaybackStop(instant: end + margin, readingTime: .microseconds(time.microseconds))
    }

    /// Returns the moment at which a quarter of the nodes have sent their first batches, since a
    /// finished picture has none. Nil if the interval is so long that few would be in flight
    /// together.
    private func stopAmongBatches(of shown: LatestChange.Demonstration) -> PlaybackStop? {
        let scenario = snapshot.scenario
        guard shown.start == latestChange.comparison?.id.start,
            let interval = scenario.broadcastProtocol.batching.interval,
            interval < scenario.network.meanLatencies.lowerBound,
            let path = details.arrivals, path.value == shown.value,
            let arrival = path.arrivals.dropFirst(scenario.nodeCount / 4).first
        else { return nil }

        // The last batch should have left its node, and the first not yet have arrived.
        let instant =
            arrival.at
            + .microseconds((interval + scenario.network.meanLatencies.lowerBound).microseconds / 2)
        guard snapshot.now < instant else { return nil }
        return PlaybackStop(
            instant: instant, readingTime: LatestChange.Demonstration.batchReadingTime
        )
    }

    /// Returns the time at which the picture of a demonstration was finished; nil before.
    private func end(of shown: LatestChange.Demonstration) -> Instant? {
        guard latestChange.healing == nil else { return shown.agreement }
        guard let path = details.arrivals, path.value == shown.value else { return nil }

        let state = snapshot.valueStates.state(of: path.value)
        let isAtCut = !snapshot.blockedLinks.isEmpty && !state.isUnderWay && state.isStranded
        return state == .complete || isAtCut ? path.arrivals.last?.at : nil
    }

    /// Returns true if the map follows a repair in slow motion that the user has not chosen, and in
    /// `snapshot` all missing values only wait.
    func awaitsRepair(in snapshot: ClusterSnapshot) -> Bool {
        guard preferences.hasAutomaticSpeed, !speed.isReal,
            latestChange.demonstration?.isBeingRepaired == true,
            let last = latestChange.healing?.pending.incomplete.last?.value
        else { return false }

        let pending = snapshot.valueStates.incomplete.prefix { $0.value <= last }
        return !pending.isEmpty && pending.allSatisfy(\.state.isStranded)
    }
}

extension ClusterSnapshot {
    /// The time after a value's last arrival in which its redundant copies arrive, but the next
    /// value does not begin yet; nil unless clients send one value at a time.
    var settlingTime: TimeSpan? {
        guard scenario.workload.rate > 0, let rest = scenario.workload.rest else { return nil }
        return .microseconds(rest.microseconds * 4 / 5)
    }
}
