import Engine

/// One side of a comparison: the values that were broadcast before a change, or since.
///
/// Each of their deliveries is timely, late, or in the `backlog`. The run's record decides which.
struct ComparedPeriod: Hashable {
    let period: RunPeriod
    let valueCount: Int
    /// The node at which the only value began; nil if there are several.
    let origin: NodeID?
    let backlog: Backlog
    /// False if the plans of the nodes are unknown, so that the backlog may never arrive.
    let isForeseeable: Bool
    /// True if another run has replaced that of the period, so that its backlog stays.
    var isReplaced = false

    var scenario: Scenario { period.scenario }

    /// True if any delivery is late, waiting or missing.
    var isHeldUp: Bool { heldUpCount(.delivery) > 0 }

    /// True if some value has no delivery to come. Until then, a maximum would be too low.
    var hasFinishedValue: Bool { valueCount > backlog.spreadingCount }

    /// Returns the latencies that are not late.
    func timely(_ measure: LatencyMeasure) -> LatencyHistogram {
        switch measure {
        case .delivery: period.timely.deliveries
        case .lastNode: period.timely.propagation
        // At the end of a run, the period has the latencies of the verdict.
        case .stable: isHeldUp ? period.timely.stable : period.stable
        }
    }

    func lateCount(_ measure: LatencyMeasure) -> Int {
        measure == .delivery
            ? period.lateCount : period.propagation.count - period.timely.propagation.count
    }

    /// Returns the number of samples that are late, waiting or missing.
    func heldUpCount(_ measure: LatencyMeasure) -> Int {
        lateCount(measure) + backlog.waiting[measure] + backlog.missing[measure]
    }
}

extension Backlog.Count {
    /// The number of samples in a histogram of `measure`.
    subscript(measure: LatencyMeasure) -> Int { measure == .delivery ? deliveries : values }
}
