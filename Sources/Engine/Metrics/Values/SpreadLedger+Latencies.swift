/// The time that values took to spread.
extension SpreadLedger {
    /// Returns true if `value`, which some node must have accepted, first became complete by `end`.
    func hasCompleted(_ value: ValueID, by end: Instant) -> Bool {
        let entry = entries[value.index]
        guard let latency = entry.latency else { return false }
        return entry.acceptedAt + latency <= end
    }

    /// The latencies of all values that every live node has held at some time, ascending.
    package var latencies: [TimeSpan] {
        entries.indices.compactMap { entries[$0].latency }.sorted()
    }

    /// The first of the values with the highest latency; nil if none has reached all live nodes.
    package var slowestValue: ValueID? {
        var slowest: (value: ValueID, latency: TimeSpan)?
        for index in entries.indices {
            guard let latency = entries[index].latency else { continue }
            if let slowest, slowest.latency >= latency { continue }
            slowest = (ValueID(index), latency)
        }
        return slowest?.value
    }

    /// Returns the number of values that were spreading at `instant` and completed later; 0 unless
    /// one of them was *overdue*, that is, older than the longest latency up to then. That limit is
    /// kept between 1 and 5 s, because the earlier values may be few, or delayed too.
    ///
    /// A report asks this for the instant at which a run ended its remaining faults. An overdue
    /// value suggests that a fault was in the way.
    func spreadingCountIfAnyOverdue(at instant: Instant) -> Int {
        var longestLatency = TimeSpan.zero
        var spreadingAges: [TimeSpan] = []
        for index in entries.indices where entries[index].acceptedAt < instant {
            guard let latency = entries[index].latency else { continue }
            let age = instant - entries[index].acceptedAt
            let wasStillSpreading = latency > age
            if wasStillSpreading {
                spreadingAges.append(age)
            } else {
                longestLatency = max(longestLatency, latency)
            }
        }

        let shortestLimit = TimeSpan.seconds(1)
        let longestLimit = TimeSpan.seconds(5)
        let limit = min(max(longestLatency, shortestLimit), longestLimit)
        let isAnyOverdue = spreadingAges.contains { $0 > limit }
        return isAnyOverdue ? spreadingAges.count : 0
    }

    /// Returns, for each accepted value, the time until it first reached all live nodes, ascending.
    /// With `forNearlyAll`, 99 % of them suffice. `never` is the time to use for a value that did
    /// not get that far.
    func propagationTimes(forNearlyAll: Bool, never: TimeSpan) -> [TimeSpan] {
        var times: [TimeSpan] = []
        for index in entries.indices where entries[index].isAccepted {
            let time = forNearlyAll ? entries[index].nearlyCompleteAfter : entries[index].latency
            times.append(time ?? never)
        }
        return times.sorted()
    }

    /// Returns the mean number of rounds that a value took to reach every live node; nil if none
    /// has.
    func meanRounds(on clock: RoundClock) -> Double? {
        let counts = entries.indices.compactMap { index -> Double? in
            let start = entries[index].acceptedAt
            return entries[index].latency.map { clock.rounds(from: start, to: start + $0) }
        }
        return counts.isEmpty ? nil : counts.reduce(0, +) / Double(counts.count)
    }

    /// Returns the mean time, rounds and messages that an accepted value took to reach 90 % of the
    /// live nodes, and the same for 95 %. O(values).
    func coverages(on clock: RoundClock?) -> (ninety: Coverage, ninetyFive: Coverage) {
        var ninety = Coverage(.ninety, clock: clock)
        var ninetyFive = Coverage(.ninetyFive, clock: clock)
        for index in entries.indices {
            let entry = entries[index]
            guard entry.isAccepted else { continue }
            ninety.add(entry.progressTo90, since: entry.acceptedAt)
            ninetyFive.add(entry.progressTo95, since: entry.acceptedAt)
        }
        return (ninety, ninetyFive)
    }
}
