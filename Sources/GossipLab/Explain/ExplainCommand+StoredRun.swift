import Checkers
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text
import Workloads

/// Explaining a value of a run in a file: the trace of a simulated run, or the log of a test.
///
/// If the user has chosen no value, a remark points to another value that is missing.
extension ExplainCommand {
    /// Reads a trace or a log. The first line tells which it is. For a log, `path` may be the
    /// test's folder.
    func storedAnswer(
        on value: ValueID, inFileAt path: String, showing progressLine: ProgressLine
    ) throws -> Answer {
        var lines = try NumberedLines(path: RunStore.logPath(in: path))
        let firstLine = try lines.readFirstEntry()

        guard let json = try? JSONValue(parsing: firstLine.bytes[...]),
            TestRecord.Reader.canRead(json)
        else {
            var file = try TraceFile(firstLine, followedBy: lines)
            return try formattedAnswer(
                from: explanation(of: value, inTrace: &file, showing: progressLine))
        }

        let log = try TestLog(json, followedBy: lines)
        // From here on, Ctrl-C ends the program at once, without a partial explanation.
        progressLine.stopCatchingInterrupts()

        // Some workloads, such as that of a key-value store, have keys and spread no values.
        if log.record.plan.workload.hasKeys {
            return Answer(text: try history(ofKey: value, in: log, showing: progressLine))
        }
        return try formattedAnswer(
            from: explanation(of: value, inTestLog: log, showing: progressLine))
    }

    private func explanation(
        of value: ValueID, inTrace file: inout TraceFile, showing progressLine: ProgressLine
    ) throws -> Explanation {
        var journey = ValueJourney(of: value, in: file.scenario)
        // The other values are measured only for the remark on a missing value.
        var measurements = isValueAssumed ? Measurements(nodeCount: file.scenario.nodeCount) : nil
        func record(_ entry: TimedEvent) {
            journey.fold(entry.event, at: entry.instant)
            measurements?.fold(entry.event, at: entry.instant)
        }

        // Why a value is missing depends on what the nodes still intend to send, which a trace does
        // not contain. A further run of the scenario supplies that.
        func addStateOfMissingValue(in scenario: Scenario) {
            guard !ProgressLine.isInterrupted, !journey.absences.isEmpty else { return }
            let repeated = Experiment(scenario).journey(of: value)
            journey.state = repeated.state
            journey.timerDueAfterEnd = repeated.timerDueAfterEnd
        }

        do {
            if file.canBeRepeated {
                _ = try file.verify(
                    while: { progress in progressLine.update { progress.text } }, record)
                addStateOfMissingValue(in: file.scenario)
            } else {
                let comparison = try file.read(
                    while: { number in progressLine.update { "line \(number)" } }, record)
                if comparison == .same { addStateOfMissingValue(in: file.scenario) }
                if comparison == .different,
                    let cause = file.origin.mismatchCause(in: file.scenario)
                {
                    Scenario.printWarnings(["\(cause.reason); the events are those of the file"])
                }
            }
        } catch {
            // Ctrl-C may also have ended a program that pipes the trace here. The trace then breaks
            // off, which is no error.
            guard ProgressLine.isInterrupted else { throw error }
        }

        return Explanation(
            scenario: file.scenario, journey: journey, isInterrupted: ProgressLine.isInterrupted,
            remarks: remarks(onMissing: measurements?.ledger.firstMissingValue))
    }

    private func explanation(
        of value: ValueID, inTestLog log: consuming TestLog, showing progressLine: ProgressLine
    ) throws -> Explanation {
        let plan = log.record.plan
        var journey = ValueJourney(of: value, nodeCount: plan.nodeNames.count)
        var reads = LastReads(of: value, nodeCount: plan.nodeNames.count)
        var controlMessageCount = 0
        var usesServices = false
        let reader = try log.readValues(showing: progressLine) { entry, clientMessage, outcome in
            // A control message, such as an acknowledgement, may list the value as well.
            if case .delivered(let message) = entry.event, outcome == .control,
                message.content.carries(value)
            {
                controlMessageCount += 1
            }
            // Services that nodes call, such as the store `lin-kv`, are numbered after the nodes.
            if case .sent(let message) = entry.event, message.source.index >= plan.nodeNames.count {
                usesServices = true
            }
            journey.fold(entry.event, at: entry.instant)
            reads.record(entry, clientMessage, in: plan)
        }

        let names = usesServices ? plan.addresses : plan.nodeNames
        let hasDefaultNames = names == names.indices.map { "n\($0)" }
        let realRun = Explanation.RealRun(
            summary: plan.summary, nodeNames: hasDefaultNames ? [] : names, lastReads: reads,
            isValueHidden: reader.mayHideValue(value), controlMessageCount: controlMessageCount)

        let findings = reads.findings(of: log.record)
        return Explanation(
            of: realRun, scenario: Self.standInScenario(for: plan), journey: journey,
            remarks: findings + remarks(onMissing: log.record.firstMissingValue))
    }

    /// Returns the scenario with which a test of real nodes is explained. An `Explanation` needs a
    /// protocol, but theirs is not known, so plain anti-entropy stands in.
    private static func standInScenario(for plan: TestPlan) -> Scenario {
        var scenario = plan.scenario
        scenario.broadcastProtocol.rule = .antiEntropyOnly
        scenario.broadcastProtocol.antiEntropy = AntiEntropy(.push, every: .seconds(5), fanout: 1)
        return scenario
    }

    /// Returns the history of a key in a test of real nodes. In a workload with keys, the `17` of
    /// `explain 17` is a key, although it was parsed as a `ValueID`.
    private func history(
        ofKey key: ValueID, in log: consuming TestLog, showing progressLine: ProgressLine
    ) throws -> String {
        guard format == .text else {
            throw InputFailure("the history of a key is no table: leave out '--format csv'.")
        }

        try log.read(showing: progressLine)
        guard let history = log.record.keyHistory(ofKey: "\(key.index)") else {
            throw InputFailure("no client has used key \(key): give another one.")
        }
        return Evidence.lines(of: history, naming: log.record.plan.name(ofProcess:))
            .joined(separator: "\n")
    }

    /// Returns a remark on a missing `value` other than 0, if the user has chosen no value. The
    /// remark gives the number instead of suggesting `--lost`, which cannot search a pipe.
    private func remarks(onMissing value: ValueID?) -> [Fact] {
        guard isValueAssumed, let value, value != ValueID(0), !ProgressLine.isInterrupted else {
            return []
        }
        return [Fact("caution", "value \(value) is missing: add its number to explain it")]
    }
}
