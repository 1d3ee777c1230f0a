/// Measures a scenario on its own, in a short run without faults that nobody watches.
///
/// A `ControlledExperiment` compares the two latest settings. The dashboard uses trials for the
/// settings that the user had tried before those. A trial depends only on its scenario, so it gives
/// the same figures after a rewind, and for a setting that was left before any value had spread.
///
/// The setting's own period in the run would not do. It may be too short to measure, may have had
/// another load, and its last values finish under the next setting.
package struct SettingTrial: Sendable {
    /// The figures of the values that a trial has counted.
    package struct Result: Hashable, Sendable {
        package fileprivate(set) var cost = SpreadingCost()
        /// The longest time until every node had a value; nil if some value never got that far.
        package fileprivate(set) var maxLatency: TimeSpan? = .zero
        /// The longest stable latency; nil in the same case.
        package fileprivate(set) var maxStableLatency: TimeSpan? = .zero

        fileprivate mutating func add(_ record: ValueRecord) {
            cost.add(record.cost)
            guard record.outcome == .complete else {
                maxLatency = nil
                maxStableLatency = nil
                return
            }
            maxLatency = maxLatency.map { max($0, record.latencies.last ?? .zero) }
            maxStableLatency = maxStableLatency.map { max($0, record.stableLatency) }
        }
    }

    /// The simulated time between two looks for finished values.
    private static let slice = TimeSpan.milliseconds(100)

    package var scenario: Scenario { side.cluster.simulation.initialScenario }
    package private(set) var isFinished = false

    @Indirect private var side: ExperimentSide
    private var sum = Result()
    private var sumWithWarmUp = Result()
    private var forecast = CostForecast()
    /// The end of the present slice.
    private var horizon = Instant.zero + slice
    /// The time of the first value's last delivery; nil until that value has finished.
    private var warmUpEnd: Instant?

    package init(of scenario: Scenario) {
        side = ExperimentSide(scenario)
        side.recorder.isRecording = true
    }

    /// The figures; nil until the trial is finished, and if it has counted no value.
    package var result: Result? { isFinished && sum.cost.valueCount > 0 ? sum : nil }

    package mutating func run(while shouldContinue: () -> Bool) {
        while !isFinished, shouldContinue() {
            guard side.run(until: horizon) else { continue }
            endSlice()
        }
    }

    private mutating func endSlice() {
        let now = horizon
        horizon = now + Self.slice
        side.recorder.requests = []
        side.giveUpIdleValues(at: now)

        // A value pays for periodic messages until the next one begins, so the newest must wait.
        let phase = side.cluster.simulation.phase
        let hasLastValue =
            side.recorder.conditions.isStream ? phase != .operating : phase == .finished
        let keptCount = hasLastValue ? 0 : 1
        while side.recorder.records.count > keptCount, side.haveOldestValuesSettled(1, at: now) {
            for record in side.takeRecords(1) { count(record) }
        }

        // The last value pays for the traffic as it ebbs, which makes up for the warm-up.
        let hasAllValues = hasLastValue && side.recorder.records.isEmpty
        if hasAllValues { sum = sumWithWarmUp }

        // Slices count as work, so that a run without values ends too.
        let work = side.work + Int(now.sinceStart.microseconds / Self.slice.microseconds)
        let valueCount = sum.cost.valueCount
        let hasEnough = valueCount > 0 && !forecast.hasRoom(afterValues: valueCount, work: work)
        let hasFailed = side.cluster.simulation.protocolFailure != nil
        let isOver = hasAllValues || phase == .finished
        isFinished = hasEnough || isOver || hasFailed || work > PairedRun.limit.work
    }

    private mutating func count(_ record: ValueRecord) {
        sumWithWarmUp.add(record)

        // As in a `PairedRun`, the traffic of a stream counts once it has built up.
        let end = warmUpEnd ?? record.lastDeliveryAt
        warmUpEnd = end
        if side.recorder.conditions.isStream, record.requestedAt < end {
            return forecast.renewWorkAllowance(workSoFar: side.work)
        }
        sum.add(record)
    }
}
