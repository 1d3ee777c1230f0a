/// The numbers of moves of each kind in an attempt at a puzzle.
package struct MoveCounts: Hashable, Sendable {
    let addedLinks: Int
    let removedLinks: Int
    let drops: Int
    let crashes: Int

    package init(addedLinks: Int = 0, removedLinks: Int = 0, drops: Int = 0, crashes: Int = 0) {
        (self.addedLinks, self.removedLinks) = (addedLinks, removedLinks)
        (self.drops, self.crashes) = (drops, crashes)
    }
}

/// A run at one moment, in which every metric can be measured. Each part is computed on first use,
/// and adds to the work of `run`.
package final class RunSample {
    package private(set) var run: MeteredRun
    let moves: MoveCounts

    private lazy var report: RunReport = run.report()
    /// The nodes that hold each value, oldest value first.
    lazy var holders: [NodeSet] = run.holders()
    lazy var membership: MembershipMatrix? = run.membership()
    lazy var graph: GraphStatistics = run.graphStatistics()
    /// The lengths of the shortest paths; nil if the graph is not connected.
    lazy var hops: HopStatistics? = run.hopStatistics()
    private var values: [Metric: Double?] = [:]

    package init(of run: MeteredRun, moves: MoveCounts = MoveCounts()) {
        (self.run, self.moves) = (run, moves)
    }

    /// The value of `metric`; nil if there is nothing to measure.
    package subscript(metric: Metric) -> Double? {
        if let known = values[metric] { return known }
        let value =
            if case .sample(let value) = metric.formula { value(self) } else {
                metric.value(in: report)
            }
        values.updateValue(value, forKey: metric)
        return value
    }
}

extension Experiment {
    /// Runs the scenario, and returns the values of `quantities`; nil if `isWanted`, which is
    /// called regularly, has returned false.
    package func readings(of quantities: [Quantity], while isWanted: () -> Bool = { true })
        -> Readings?
    {
        var run = MeteredRun(scenario, measuring: quantities.map(\.metric))
        let step =
            run.samplesMembers ? MeteredRun.samplingInterval(at: scenario.workload.rate) : nil
        // No command changes the graph, so it needs no run.
        let stop = { (quantity: Quantity) -> Instant in
            quantity.metric.dependsOnRun ? quantity.instant ?? .distantFuture : .zero
        }
        var readings = Readings()
        for quantity in quantities.sorted(by: { stop($0) < stop($1) }) {
            let end = stop(quantity)
            repeat {
                let next = min(end, run.now + (step ?? .milliseconds(100)))
                guard isWanted() else { return nil }
                _ = run.run(until: next, workLimit: .max)
                run.sampleMembers()
            } while run.now < end && !run.isFinished
            readings[quantity] = RunSample(of: run)[quantity.metric]
        }
        return readings
    }
}
