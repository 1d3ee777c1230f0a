import Drawing
import Engine

extension ComparedPeriod {
    /// Measures a `period` of `run`, whose state is `snapshot`.
    init(_ period: RunPeriod, of run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)
        self.init(
            period: period, valueCount: values.count,
            origin: values.count == 1 ? run.spreads(of: values).first?.origin : nil,
            backlog: run.backlog(of: values, in: snapshot),
            isForeseeable: !run.hasRealNodes && !snapshot.runsProtocolFile)
    }
}

extension ClusterRun {
    /// The most time and deliveries that are simulated for the end of a replaced run.
    private static let finalLimit = (time: TimeSpan.seconds(20), deliveryCount: 10_000)

    /// Returns the period since the latest change, with the figures of this run's `snapshot`.
    func currentPeriod(in snapshot: ClusterSnapshot) -> ComparedPeriod {
        var period = history.run.currentPeriod
        // At the end of a run, these are the latencies of the verdict.
        if period.start == snapshot.statistics.since { period.stable = snapshot.statistics.stable }
        return ComparedPeriod(period, of: history.run, snapshot)
    }

    /// The current period if the run is replaced now. A copy of the run lets its values arrive,
    /// because their first hops alone would look fast. If that takes too long, they stay
    /// unfinished.
    var finalPeriod: ComparedPeriod {
        var last = currentPeriod(in: snapshot(columns: 0))
        let limit = Self.finalLimit
        let openCount = last.backlog.toCome.deliveries + last.backlog.waiting.deliveries
        let isQuick = (1...limit.deliveryCount).contains(openCount)

        if isQuick {
            var run = history.run
            let period = run.finishPeriod(
                within: limit.time, deliveryLimit: 2 * limit.deliveryCount)
            last = ComparedPeriod(period, of: run, run.snapshot(newest: 0))
        }
        last.isReplaced = true
        return last
    }
}
