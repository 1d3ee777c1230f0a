/// The receiver of a run's trace: a `Simulator` gives it every event, in order.
///
/// Use `RecordedTrace` to keep the events, `Measurements` to get a report, or `ValueJourney` to
/// follow one value. A program can also supply its own type.
public protocol TraceSink: Sendable {
    /// Receives an event that happened at `instant`.
    mutating func record(_ event: TraceEvent, at instant: Instant)
}

/// A sink that keeps all events.
public struct RecordedTrace: TraceSink, Hashable {
    /// All events so far, in order.
    public private(set) var entries: [TimedEvent] = []

    /// Creates an empty trace.
    public init() {}

    public mutating func record(_ event: TraceEvent, at instant: Instant) {
        entries.append(TimedEvent(instant: instant, event: event))
    }
}

/// A sink that measures the run, so that its `Simulator` can give a report.
public protocol MeasuringSink: TraceSink {
    /// The measurements of all events so far.
    var measurements: Measurements { get }
}

extension Measurements: MeasuringSink {
    public var measurements: Measurements { self }

    public mutating func record(_ event: TraceEvent, at instant: Instant) {
        fold(event, at: instant)
    }
}

extension ValueJourney: TraceSink {
    public mutating func record(_ event: TraceEvent, at instant: Instant) {
        fold(event, at: instant)
    }
}
