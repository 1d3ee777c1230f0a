/// A run at one moment, in which every metric can be measured: `sample[.messages]`. Lessons and
/// goals need it for metrics that no report has, such as `reached` or `diameter`.
///
/// The sample computes the report, the holders and the like on first use. That takes time, which
/// its copy of the `MeteredRun` adds to its `work`. A caller that limits this cost must therefore
/// continue with `sample.run`, and not with its own copy.
package final class RunSample {
    package private(set) var run: MeteredRun
    /// The player's moves if the run is an attempt at a puzzle, for metrics such as `added-links`.
    let moves: MoveCounts

    private lazy var report: RunReport = run.report()
    lazy var holders: [NodeSet] = run.holders()
    lazy var membership: MembershipMatrix? = run.membership()
    lazy var graph: GraphStatistics = run.graphStatistics()
    lazy var hops: HopStatistics? = run.hopStatistics()
    /// The metrics measured so far; an entry is nil if there was nothing to measure.
    private var values: [Metric: Double?] = [:]

    package init(of run: MeteredRun, moves: MoveCounts = MoveCounts()) {
        self.run = run
        self.moves = moves
    }

    /// The value of `metric`; nil if there is nothing to measure.
    package subscript(metric: Metric) -> Double? {
        if let known = values[metric] { return known }

        let value: Double?
        if case .sample(let measure) = metric.formula {
            value = measure(self)
        } else {
            value = metric.value(in: report)
        }
        // Remember the result even if it is nil.
        values.updateValue(value, forKey: metric)
        return value
    }
}

package struct MoveCounts: Hashable, Sendable {
    let addedLinks: Int
    let removedLinks: Int
    let drops: Int
    let crashes: Int

    package init(addedLinks: Int = 0, removedLinks: Int = 0, drops: Int = 0, crashes: Int = 0) {
        self.addedLinks = addedLinks
        self.removedLinks = removedLinks
        self.drops = drops
        self.crashes = crashes
    }
}

extension Experiment {
    /// Runs the scenario, and returns the values of `quantities`; nil if `isWanted`, which is
    /// called regularly, has returned false.
    package func readings(of quantities: [Quantity], while isWanted: () -> Bool = { true })
        -> Readings?
    {
        var run = MeteredRun(scenario, measuring: quantities.map(\.metric))

        // The run advances in slices of simulated time. Between slices, we ask `isWanted`, and
        // record the nodes' member lists if a metric of failure detection needs them.
        let usualSlice = TimeSpan.milliseconds(100)
        let slice: TimeSpan =
            run.needsMemberSampling
            ? MeteredRun.samplingInterval(at: scenario.workload.rate) : usualSlice

        func readingTime(of quantity: Quantity) -> Instant {
            // Some metrics, such as the `diameter` of the graph, can be read before anything has
            // run.
            guard quantity.metric.dependsOnRun else { return .zero }
            return quantity.instant ?? .distantFuture
        }

        // A single run serves all quantities, by stopping for each in order of time.
        var readings = Readings()
        for quantity in quantities.sorted(by: { readingTime(of: $0) < readingTime(of: $1) }) {
            let end = readingTime(of: quantity)
            repeat {
                let next = min(end, run.now + slice)
                guard isWanted() else { return nil }
                _ = run.run(until: next, workLimit: .max)
                run.sampleMembers()
            } while run.now < end && !run.isFinished
            readings[quantity] = RunSample(of: run)[quantity.metric]
        }
        return readings
    }
}
