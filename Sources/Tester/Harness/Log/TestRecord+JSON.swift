import Checkers
import Engine
import Formats
package import Maelstrom
import Workloads

/// The outcome of a run as JSON, in two forms.
///
/// The *results* are for users and their scripts, in `results.json`. The *end line* is the last
/// line of the log, and stores what the events before it do not show (see
/// `docs/reference/traces.md`):
///
///     {"at-us":13983533,"event":"end","event-count":76,"ends":[],"failure":null,…}
extension TestRecord {
    // MARK: Results

    /// The results. They use Maelstrom's names, such as `net` for the counts of messages.
    package var json: JSONValue {
        let net = measurements.traffic.json(
            forwardCount: forwardCount, outcomes: trafficFindings?.outcomes)
        var members = Provenance.current.jsonMembers
        members += [
            ("scenario", plan.scenario.json),
            ("workload-name", .string(plan.workload.name)),
            ("net", net),
        ]
        // The verdict's last member is `valid?`, which is added at the end.
        members += verdict.jsonMembers.dropLast()

        members.append(("load", loadJSON))
        if let times = trafficFindings?.propagation { members.append(("propagation", times.json)) }
        members.append(("mistakes", .array(mistakes.map { $0.json() })))
        if !observations.isEmpty {
            members.append(("observations", .array(observations.map(\.json))))
        }
        if let failure { members.append(("failure", .string(failure))) }
        if !nodeExits.isEmpty {
            members.append(("ended-nodes", .array(nodeExits.map { .string($0) })))
        }
        if let result = judgement.ownChallengeResult {
            members.append((ChallengeResult.jsonKey, result.json))
        }

        members.append(("valid?", isJudged ? verdict.validity.json : "unknown"))
        return JSONValue(members: members)
    }

    private var loadJSON: JSONValue {
        [
            "operation-count": JSONValue(load.operationCount),
            "full-count": load.fullCountIfHeldBack.map { JSONValue($0) } ?? .null,
        ]
    }

    // MARK: Writing the end line

    /// The last line of the log. Keys that end in `-us` hold microseconds.
    var endJSON: JSONValue {
        [
            "at-us": JSONValue(end.microseconds),
            "event": "end",
            "event-count": JSONValue(eventCount),
            "ends": .array(nodeExits.map { .string($0) }),
            "failure": failure.map { .string($0) } ?? .null,
            "skipped-us": JSONValue(skippedTime.microseconds),
            "real-time": virtualTimeObstacle.map { .string($0) } ?? .null,
            "observations": .array(observations.map(\.json)),
            "slowest-path": slowestPathJSON,
            "lateness": latenessJSON,
            "traffic": trafficFindings?.json ?? .null,
        ]
    }

    /// The time that the run lost to a busy machine. The `hidden` members are the amounts by which
    /// that may have lowered the measured latencies and messages per operation.
    private var latenessJSON: JSONValue {
        guard let lateness else { return .null }
        let hidden = lateness.possibleUnderstatement
        return [
            "total-us": JSONValue(lateness.total.microseconds),
            "peak-us": JSONValue(lateness.peak.microseconds),
            "cpu-wait-us": JSONValue(cpuWait.microseconds),
            "hidden-median-us": JSONValue(hidden.median.microseconds),
            "hidden-maximum-us": JSONValue(hidden.maximum.microseconds),
            "hidden-msgs-per-op": JSONValue(hidden.messagesPerOperation),
            "timed-msgs-per-op": JSONValue(lateness.timerMessagesPerOperation),
        ]
    }

    private var slowestPathJSON: JSONValue {
        guard let path = slowestPath else { return .null }
        return ["hops": JSONValue(path.hopCount), "wait-us": JSONValue(path.wait.microseconds)]
    }

    // MARK: Reading the end line

    /// Any member of the line may be missing.
    mutating func readEndLine(_ line: JSONValue) {
        finish(
            failure: line.value(at: "failure")?.string, nodeExits: line.stringElements(at: "ends"),
            skippedTime: line.timeSpan(at: "skipped-us") ?? .zero,
            virtualTimeObstacle: line.value(at: "real-time")?.string)

        observations =
            line.value(at: "observations")?.arrayOrEmpty.compactMap { Observation($0) } ?? []
        trafficFindings = TrafficFindings(line.value(at: "traffic"))
        readLateness(line.value(at: "lateness") ?? .null)
        readSlowestPath(line.value(at: "slowest-path") ?? .null)
    }

    /// Reads `{"total-us":10337,"peak-us":10337,"cpu-wait-us":0,"hidden-median-us":0,…}`.
    private mutating func readLateness(_ json: JSONValue) {
        cpuWait = json.timeSpan(at: "cpu-wait-us") ?? .zero
        if let total = json.timeSpan(at: "total-us"), let peak = json.timeSpan(at: "peak-us") {
            lateness = MachineLateness(total: total, peak: peak)
        }

        lateness?.possibleUnderstatement.median = json.timeSpan(at: "hidden-median-us") ?? .zero
        lateness?.possibleUnderstatement.maximum = json.timeSpan(at: "hidden-maximum-us") ?? .zero
        if case .number(let amount) = json.value(at: "hidden-msgs-per-op") {
            lateness?.possibleUnderstatement.messagesPerOperation = Double(amount.text) ?? 0
        }
        if case .number(let amount) = json.value(at: "timed-msgs-per-op") {
            lateness?.timerMessagesPerOperation = Double(amount.text)
        }
    }

    /// Reads `{"hops":2,"wait-us":450000}`. A path with a negative or absurdly large number is
    /// ignored.
    private mutating func readSlowestPath(_ json: JSONValue) {
        let plausible = 0..<(1 << 40)
        guard let hopCount = json.value(at: "hops")?.integer, plausible.contains(hopCount),
            let wait = json.value(at: "wait-us")?.integer, plausible.contains(wait)
        else { return }
        slowestPath = DeliveryPath(hopCount: hopCount, wait: .microseconds(Int64(wait)))
    }
}

extension Observation {
    var json: JSONValue {
        [
            "at-us": JSONValue(at.microseconds),
            "kind": .string(kind.rawValue),
            "text": .string(text),
            "evidence": .array(evidence.map { .string($0) }),
            "defect": .bool(isDefect),
        ]
    }

    /// Reads an observation; nil if a part is missing, or for an unknown kind.
    ///
    ///     {"at-us":4003012,"kind":"missing-values","text":"…","evidence":[],"defect":true}
    init?(_ json: JSONValue) {
        guard let kind = json.value(at: "kind")?.string.flatMap(Kind.init),
            let microseconds = json.value(at: "at-us")?.integer,
            let text = json.value(at: "text")?.string
        else { return nil }

        self.init(
            kind, at: Instant(microseconds: Int64(microseconds)), text,
            evidence: json.stringElements(at: "evidence"),
            isDefect: json.value(at: "defect") == .bool(true))
    }
}

extension JSONValue {
    fileprivate func timeSpan(at key: String) -> TimeSpan? {
        value(at: key)?.integer.map { .microseconds(Int64($0)) }
    }
}
