import Engine
import Formats

/// A format in which `gossip-lab trace` writes the events of a run, such as lines of JSON.
protocol TraceEncoder {
    /// The text before the first event.
    var header: String { get }

    mutating func append(_ entry: TimedEvent, to bytes: inout [UInt8])

    /// Returns the text after the last event of `run`, which has ended.
    func footer(of run: TracedRun) -> String
}
