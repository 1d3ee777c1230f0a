import Engine
import Files
import Formats

/// A new run that keeps in step with the lines of a stored trace, until one of them differs.
///
/// A trace lacks some facts, such as what the nodes still intend to send. A new run may supply
/// them only if all its events are those of the file.
struct TraceComparison {
    enum Outcome {
        case same
        case different
        /// No new run was made.
        case unknown
    }

    private let origin: Provenance
    private let encoder: NDJSONTrace
    /// Nil if the scenario cannot be run, or once a line has differed.
    private var run: TracedRun?
    /// The events that the run has produced, and that are yet to be compared.
    private var pendingEvents: ArraySlice<TimedEvent> = []
    private var hasDiffered = false

    init(of scenario: Scenario, storedBy origin: Provenance) {
        self.origin = origin
        encoder = NDJSONTrace(scenario)

        // A trace has only the hash of its protocol file, and not the code.
        let canRun = scenario.protocolFile == nil && RunEstimate(scenario).excess == nil
        run = canRun ? TracedRun(scenario) : nil
    }

    /// Returns the next event of the new run; nil unless `line` and all earlier lines match it.
    mutating func nextEvent(matching line: LineReader.Line) -> TimedEvent? {
        guard run != nil else { return nil }

        if let event = nextEvent() {
            var newLine: [UInt8] = []
            encoder.append(event, to: &newLine)
            if matches(line, newLine) { return event }
        }
        hasDiffered = true
        run = nil
        return nil
    }

    /// Returns the outcome of the comparison, given the line that ends the stored trace.
    mutating func outcome(atEnd line: LineReader.Line) -> Outcome {
        if hasDiffered || nextEvent() != nil { return .different }
        guard let run else { return .unknown }

        let footer = Array(encoder.footer(of: run).utf8)
        return matches(line, footer, except: origin.ignoredKeys) ? .same : .different
    }

    private mutating func nextEvent() -> TimedEvent? {
        while pendingEvents.isEmpty {
            guard let piece = run?.nextPiece() else { return nil }
            pendingEvents = piece[...]
        }
        return pendingEvents.popFirst()
    }

    /// Returns true if the lines agree in the members that both versions write.
    private func matches(
        _ line: LineReader.Line, _ newLine: [UInt8], except exceptions: Set<String> = []
    ) -> Bool {
        origin.comparableLine(from: newLine, like: line, except: exceptions)
            .dropLast().elementsEqual(line.bytes)
    }
}
