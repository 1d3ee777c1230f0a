/// Clients that broadcast by a schedule, their *pace*, instead of sending requests at random times.
///
/// The dashboard also asks here whether values come one by one, so that a user can watch each value
/// spread, or whether they overlap.
extension Workload {
    /// The schedule of such clients.
    package enum Pace: Hashable, Sendable {
        /// One value at a time, with this pause after it has reached every node.
        case pauseAfterSpread(TimeSpan)
        /// Values at this fixed interval.
        case interval(TimeSpan)
    }

    /// The longest interval that counts as rapid. At the default latency, a hop takes 100 ms, so a
    /// value that needs more than two hops is still spreading when the next value begins.
    private static let longestRapidInterval = TimeSpan.milliseconds(200)

    /// The schedule of the broadcasts; nil for requests at random times.
    package var pace: Pace? {
        get {
            if let valueInterval { return .interval(valueInterval) }
            if let pauseAfterSpread { return .pauseAfterSpread(pauseAfterSpread) }
            return nil
        }
        set {
            pauseAfterSpread =
                if case .pauseAfterSpread(let pause)? = newValue { pause } else { nil }
            valueInterval = if case .interval(let gap)? = newValue { gap } else { nil }
        }
    }

    /// True if clients broadcast at a fixed interval that is too short to watch each value.
    package var isRapidlyPaced: Bool {
        guard rate > 0, let valueInterval else { return false }
        return valueInterval <= Self.longestRapidInterval
    }

    /// True if clients broadcast at a fixed interval that is long enough to watch each value.
    package var hasSlowFixedInterval: Bool { valueInterval != nil && !isRapidlyPaced }

    /// True if values may overlap, because they come at random times or at a rapid pace.
    package var mayOverlapValues: Bool { sendsAtRandomTimes || isRapidlyPaced }
}
