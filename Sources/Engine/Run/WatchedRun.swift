/// A running cluster as the dashboard shows it: a simulation, or the replay of a recording of real
/// nodes. Only a simulation accepts commands.
///
/// A run only goes forward, but it is a value type, so `RunHistory` can keep copies as checkpoints
/// for rewinding.
///
/// This file runs the cluster. Its extensions answer questions about the present moment: on values
/// and nodes, on messages, on their trails, and on periods.
package struct WatchedRun: Sendable {
    /// The kind of event at which the run stops when the user steps through it.
    package enum Milestone: Hashable, Sendable {
        /// The next event of any kind.
        case event
        /// The next arrival of a message.
        case delivery
        /// The next batch sent.
        case batch
    }

    /// A moment of a run: the clock and the number of events so far, since several events may be
    /// due at the same instant.
    package struct Moment: Comparable, Hashable, Sendable {
        /// The time on the clock.
        package let instant: Instant
        /// The number of events so far.
        package let eventCount: Int

        /// Creates the moment at `instant` after `eventCount` events.
        package init(instant: Instant, eventCount: Int) {
            self.instant = instant
            self.eventCount = eventCount
        }

        /// The moment before the first event.
        package static let start = Moment(instant: .zero, eventCount: 0)

        package static func < (left: Moment, right: Moment) -> Bool {
            (left.instant, left.eventCount) < (right.instant, right.eventCount)
        }
    }

    /// A part of a run between two changes of topology, protocol, network or rate.
    package struct Stretch: Hashable, Sendable {
        /// The scenario at the end of the stretch.
        package let scenario: Scenario
        /// The end of the stretch. Its start is `statistics.since`.
        package let end: Instant
        /// The statistics of its values, including what arrived or was sent after its end.
        package let statistics: RunFigures
    }

    /// A `SimulatedCluster` or a `RecordedCluster`.
    private(set) var cluster: any WatchedCluster

    /// Creates a cluster at the start of `scenario`.
    package init(_ scenario: Scenario) {
        var simulated = SimulatedCluster(scenario, isTraceMeasured: true, isObserved: true)
        simulated.recordLateDeliveries()
        cluster = simulated
    }

    /// Creates the run of a cluster that was created with `isObserved`, and so has a `WatchLog`.
    init(_ cluster: SimulatedCluster) { self.cluster = cluster }

    init(_ recording: Recording) { cluster = RecordedCluster(recording) }

    /// Replaces the run's recording of real nodes with `recording`, a later state of it that may
    /// have more events. Does nothing in a simulation.
    mutating func updateRecording(of recording: Recording) {
        guard var recorded = cluster as? RecordedCluster else { return }
        recorded.recording = recording
        cluster = recorded
    }

    /// The same moment without the recorded events of real nodes, so that their memory can be
    /// freed. Call `updateRecording(of:)` before running it further.
    var withoutRecording: WatchedRun {
        guard var recorded = cluster as? RecordedCluster else { return self }
        recorded.recording.forget(before: .max)
        var run = self
        run.cluster = recorded
        return run
    }

    private var measurements: Measurements { cluster.measurements }

    // MARK: Running

    /// The scenario at the start, without later changes.
    package var scenario: Scenario { cluster.scenario }

    /// The scenario with all changes so far.
    package var currentScenario: Scenario { cluster.current }

    /// The cluster's time.
    package var now: Instant { cluster.now }

    /// The present moment.
    package var moment: Moment {
        Moment(instant: cluster.now, eventCount: cluster.eventCount)
    }

    package var hasRealNodes: Bool { cluster is RecordedCluster }

    /// The phase of the run.
    package var phase: RunPhase { cluster.phase }

    /// The digest of the trace so far.
    package var digest: UInt64 { cluster.digest }

    /// Runs all events that are due at `instant` or before, and moves the clock there.
    ///
    /// Does nothing if the run is finished.
    package mutating func run(until instant: Instant) { cluster.run(until: instant) }

    /// Runs the next event if it is due at `limit` or before; returns false if there is none.
    mutating func step(until limit: Instant) -> Bool { cluster.step(until: limit) }

    /// Runs to a later moment of the same run.
    mutating func run(to moment: Moment) {
        cluster.run(to: moment.instant, eventCount: moment.eventCount)
    }

    /// Returns the number of milestones of a kind so far; always 0 for `.event`, which needs no
    /// counting. A single step ends when this number grows.
    func count(of milestone: Milestone) -> Int {
        switch milestone {
        case .event: 0
        case .delivery: measurements.traffic.serverReceiveCount
        case .batch: cluster.watchLog.batchCount
        }
    }

    /// Carries out a command at once; does nothing if the run is over.
    package mutating func apply(_ command: ClusterCommand) {
        cluster.apply(command)
    }

    // MARK: Queries

    /// The report on the run so far.
    package var report: RunReport {
        // A mistake in a protocol file ends the run before its time. The report must call such a
        // run partial, which it does for any phase but `.finished`.
        let hasFailed = protocolFailure != nil
        let phase = hasFailed ? .operating : phase
        var report = RunReport(on: measurements, of: scenario, digest: digest, at: now, in: phase)
        let states = cluster.valueStates
        report.valueCost = cluster.valueCost(of: report.traffic, since: .zero, states)

        guard let simulated = cluster as? SimulatedCluster else { return report }
        return report.addingSimulationResults(of: simulated, states)
    }

    /// The report if the run ends now, as it does at the end of a dashboard session. The nodes of a
    /// protocol file are stopped first, in a copy of the run.
    package var finalReport: RunReport {
        guard var simulated = cluster as? SimulatedCluster else { return report }
        simulated.stopNodes()
        return WatchedRun(simulated).report
    }

    /// Returns the state that the dashboard draws. `newest` is the number of recent values whose
    /// spread it includes.
    package func snapshot(newest: Int) -> ClusterSnapshot {
        cluster.snapshot(newest: newest)
    }

    /// The latest events.
    package var journal: Journal { cluster.watchLog.journal }

    // MARK: Protocol files

    /// The mistake in a protocol file that has ended the run.
    package var protocolFailure: ProtocolFailure? {
        (cluster as? SimulatedCluster)?.simulation.protocolFailure
    }

    /// The numbers and marks of a protocol file so far; nil if there are none.
    package var recordedCurves: RecordedCurves? {
        (cluster as? SimulatedCluster).flatMap(RecordedCurves.init)
    }

    /// The first warnings about a protocol file, oldest first.
    package var warnings: [String] { cluster.watchLog.warnings }

    /// The latest lines that a protocol file has printed, oldest first, each with the number of the
    /// event in the `journal` that follows it.
    package var printedLines: [(number: Int, line: NodeLogLine)] {
        let printed = cluster.watchLog.printedLines
        return (0..<printed.count).reversed().map { printed[age: $0] }
    }

    // MARK: Memory

    /// Returns the approximate memory per value in a cluster of `nodeCount` nodes, in bytes,
    /// measured as the growth of a long run.
    package static func bytesPerValue(nodeCount: Int) -> Int { 300 + nodeCount / 2 }

    /// Returns the approximate number of bytes that the run does not share with `previous`, an
    /// earlier state of it. O(values + nodes + messages in flight).
    ///
    /// The constants are measured sizes. The protocol's state counts in full, as if none of it were
    /// shared.
    func estimatedBytes(notSharedWith previous: WatchedRun) -> Int {
        let measurements = cluster.measurements
        let nodeCount = scenario.nodeCount
        let copiedCount = measurements.copiedValueCount(since: previous.cluster.measurements)

        let journalBytes = 400_000 + journal.contentBytes
        let nodeBytes = nodeCount * 250
        // Value records and holdings both have one bit for each pair of a node and a value.
        let valueRecordBytes = copiedCount * (250 + nodeCount / 8)
        let holdingBytes = nodeCount * measurements.ledger.valueCount / 8
        let arrivalBytes = cluster.watchLog.arrivals.bytes(
            notSharedWith: previous.cluster.watchLog.arrivals)
        let messageBytes = cluster.watchLog.messages.bytes(
            notSharedWith: previous.cluster.watchLog.messages)
        let protocolBytes = (cluster as? SimulatedCluster)?.protocolBytes ?? 0

        return journalBytes + nodeBytes + valueRecordBytes + holdingBytes
            + measurements.checkerBytes + arrivalBytes + messageBytes + protocolBytes
    }
}
