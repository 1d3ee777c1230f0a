import Engine

/// One side of a comparison: the values that were broadcast before a change, or since.
struct ComparedPeriod: Hashable {
    /// The values that a fault or a change still keeps from some nodes.
    struct Backlog: Hashable {
        var valueCount = 0
        var deliveryCount = 0
        /// True if some of these values will never arrive.
        var hasLosses = false
    }

    let period: RunPeriod
    let valueCount: Int
    /// The node at which the only value began; nil if there are several.
    let origin: NodeID?
    /// The longest latency that the settings explain. Anything slower is *late*: a fault or a
    /// change has held it up.
    let lateAfter: TimeSpan
    var backlog = Backlog()

    var scenario: Scenario { period.scenario }

    /// True if any delivery is late or still waits.
    var isHeldUp: Bool { backlog.valueCount > 0 || period.deliveries.maximum ?? .zero > lateAfter }

    /// Returns the latencies that are not late.
    func timely(_ measure: LatencyMeasure) -> LatencyHistogram {
        period.latencies(measure).prefix(through: lateAfter)
    }

    func lateCount(_ measure: LatencyMeasure) -> Int {
        period.latencies(measure).count - timely(measure).count
    }

    /// Returns the number of samples that are late or still wait.
    func heldUpCount(_ measure: LatencyMeasure) -> Int {
        lateCount(measure) + waitingCount(measure)
    }

    /// Returns the number of samples that the backlog will add.
    func waitingCount(_ measure: LatencyMeasure) -> Int {
        measure == .delivery ? backlog.deliveryCount : backlog.valueCount
    }
}
