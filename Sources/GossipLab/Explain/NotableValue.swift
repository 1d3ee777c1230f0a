import ArgumentParser
import Checkers
import Engine
import Files
import Formats
import Harness
import Workloads

/// The flags `--lost` and `--slowest` of `gossip-lab explain`, which choose a broadcast value
/// without its number. A first pass over the run finds the value.
enum NotableValue: String, EnumerableFlag {
    case lost
    case slowest

    static func help(for value: NotableValue) -> ArgumentHelp? {
        switch value {
        case .lost: "Explain a value that is lost, or else missing at some node."
        case .slowest: "Explain the value that took longest to reach all nodes."
        }
    }

    var notFoundFact: Fact {
        switch self {
        case .lost: Fact("none", "no value is lost or missing; '--slowest' explains the slowest")
        case .slowest: Fact("none", "no value reached all nodes; '--lost' explains a missing one")
        }
    }

    /// Returns `notFoundFact` for a simulated run, with a notice if the run ended early.
    func notFoundText(in report: RunReport) -> String {
        let scenario = report.scenario
        var lines = [notFoundFact.line]
        if report.endsEarly {
            lines += Fact("PARTIAL", scenario.earlyEndText(after: report.duration)).lines()
        }
        return lines.joined(separator: "\n")
    }

    // MARK: Finding the value

    /// The value that is "found" in a run without any broadcast. The attempt to explain it then
    /// fails with the message that the clients broadcast no values at all.
    private static let valueOfEmptyRun = ValueID(0)

    /// Returns nil if the run has no such value.
    func value(in report: RunReport) -> ValueID? {
        let valueCount = report.propagation.completeCount + report.propagation.incomplete.count
        guard valueCount > 0 else { return Self.valueOfEmptyRun }
        return self == .lost ? report.exampleMissingValue : report.slowestValue
    }

    /// Reads a trace or the log of a test. Returns nil if the run has no such value.
    func findValue(inFileAt path: String, showing progressLine: ProgressLine) throws -> ValueID? {
        // Standard input (`-`), a pipe or a device could not be read again for the explanation.
        let canBeReadTwice = path != "-" && !TextFile.mayBlock(path: RunStore.logPath(in: path))
        guard canBeReadTwice else {
            throw InputFailure(
                "'--\(rawValue)' reads the trace twice: give a regular file, or a value's number.")
        }

        if var log = try TestLog.opened(at: path) {
            return try value(in: &log, showing: progressLine)
        }
        return try value(inTraceAt: path, showing: progressLine)
    }

    /// Takes the value from the report on a new run if that has the trace's events, and otherwise
    /// from the events alone, which do not show whether a missing value is still spreading.
    private func value(inTraceAt path: String, showing progressLine: ProgressLine) throws
        -> ValueID?
    {
        var lines = try NumberedLines(path: RunStore.logPath(in: path))
        let firstLine = try lines.readFirstEntry()
        var file = try TraceFile(firstLine, followedBy: lines)

        if !file.canBeRepeated {
            var measurements = Measurements(nodeCount: file.scenario.nodeCount)
            let comparison = try file.read(
                while: { lineNumber in progressLine.update { "line \(lineNumber)" } },
                { entry in measurements.fold(entry.event, at: entry.instant) })
            guard comparison == .same else { return value(in: measurements) }
        }

        try file.checkEstimate()
        let report = Experiment(file.scenario).run { progress in
            progressLine.update { progress.text }
        }
        return value(in: report)
    }

    private func value(in measurements: Measurements) -> ValueID? {
        let ledger = measurements.ledger
        guard ledger.valueCount > 0 else { return Self.valueOfEmptyRun }
        guard self == .lost else { return ledger.slowestValue }
        return measurements.workload.lost.first ?? ledger.firstMissingValue
    }

    private func value(in log: inout TestLog, showing progressLine: ProgressLine) throws -> ValueID?
    {
        guard !log.record.plan.workload.hasKeys else {
            throw InputFailure("this workload has keys, not values: give the number of a key.")
        }

        var measurements = Measurements(nodeCount: log.record.plan.nodeNames.count)
        _ = try log.readValues(showing: progressLine) { entry, _, _ in
            measurements.fold(entry.event, at: entry.instant)
        }
        guard measurements.ledger.valueCount > 0 else { return Self.valueOfEmptyRun }

        // Real nodes may hold values that no message shows, so only their reads prove a loss.
        return self == .lost ? log.record.firstMissingValue : measurements.ledger.slowestValue
    }
}
