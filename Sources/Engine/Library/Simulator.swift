/// A cluster in virtual time that a program advances step by step. Equal scenarios give equal runs.
///
/// The simulator reports everything that happens, its *trace*, to a ``TraceSink``:
///
///     var simulator = Simulator(Scenario(), sink: RecordedTrace())
///     simulator.run(until: .zero + .seconds(1))
///     print(simulator.sink.entries.count)
///
/// A copy is a checkpoint: it continues with the same trace as the original.
public struct Simulator<Sink: TraceSink>: Sendable {
    private(set) var cluster: SimulatedCluster
    /// The receiver of the trace.
    public private(set) var sink: Sink

    /// Creates a cluster at time zero, with all nodes started and nothing sent yet.
    public init(_ scenario: Scenario, sink: Sink) {
        // An unmeasured cluster buffers its events, so that they can be passed to the sink.
        cluster = SimulatedCluster(scenario, isTraceMeasured: false)
        self.sink = sink
        passEventsToSink()
    }

    var simulation: Simulation { cluster.simulation }

    /// The scenario at the start.
    public var scenario: Scenario { cluster.simulation.initialScenario }

    /// The scenario with the changes made since.
    public var current: Scenario { cluster.simulation.currentScenario }

    /// The cluster's time.
    public var now: Instant { cluster.now }

    /// The number of events that have happened.
    public var eventCount: Int { cluster.eventCount }

    /// The current phase of the run.
    public var phase: RunPhase { cluster.phase }

    /// A hash of the trace so far.
    public var digest: UInt64 { cluster.simulation.trace.digest.value }

    /// The time of the next event; nil if there will be none.
    public var nextInstant: Instant? { cluster.nextInstant }

    // MARK: Running

    /// Handles the next event. Returns false if there is none.
    @discardableResult
    public mutating func step() -> Bool {
        guard let nextInstant else { return false }
        let hasStepped = cluster.step(until: nextInstant)
        passEventsToSink()
        return hasStepped
    }

    /// Handles all events that are due at `instant` or before, and moves the clock there.
    ///
    /// A finished run does not change.
    public mutating func run(until instant: Instant) {
        cluster.run(until: instant) { event, time in sink.record(event, at: time) }
    }

    /// Carries out a command immediately; ignored if the run is over.
    public mutating func apply(_ command: ClusterCommand) {
        cluster.apply(command)
        passEventsToSink()
    }

    private mutating func passEventsToSink() {
        cluster.drainTrace { event, time in sink.record(event, at: time) }
    }
}

extension Simulator where Sink: MeasuringSink {
    /// The report on the run so far.
    public var report: RunReport {
        RunReport(on: sink.measurements, of: scenario, digest: digest, at: now, in: phase)
    }
}
