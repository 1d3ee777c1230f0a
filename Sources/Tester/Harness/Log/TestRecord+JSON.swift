import ArgumentParser
import Checkers
import Engine
import Formats
package import Maelstrom
package import Workloads

/// The lines of a log: a header, the events, and an end line. See `docs/reference/traces.md`.
extension TestPlan {
    /// The valid range of client counts.
    private static let clientCounts = 1...10_000_000

    /// The first line.
    var json: JSONValue {
        // The engine draws the requests and the random faults from the seed.
        var members: [(String, JSONValue)] = [("trace", 1)] + Provenance.current.jsonMembers
        members += [
            ("nodes", .array(nodeNames.map { .string($0) })),
            ("command", .array(command.map { .string($0) })),
            ("workload", .string(workload.name)),
            ("challenge", challengeName.map { .string($0) } ?? .null),
            ("availability", availability.map { JSONValue($0) } ?? .null),
            ("clients", JSONValue(clientCount)),
        ]
        if workload.supportedOptions.contains(.consistencyModels) {
            let names = options.consistencyModels.map { JSONValue.string($0.name) }
            members.append(("consistency-models", .array(names)))
        }
        // The other options matter only for repeating the run, so default values are omitted.
        members += options.nonDefaultNumericOptions.map { ($0.name, JSONValue($0.value)) }
        if let topologyFormat { members.append(("topology-format", .string(topologyFormat))) }
        if isStressed { members.append(("stress", true)) }
        if isForgiving { members.append(("forgiving", true)) }
        if hasMonotonicSeqKV { members.append(("seq-kv", "correct")) }
        if valueKeys != workload.valueKeys {
            let keys = valueKeys.sorted().map { JSONValue.string($0) }
            members.append(("value-keys", .array(keys)))
        }
        return JSONValue(members: members + [("scenario", scenario.json)])
    }

    /// Reads the first line of a log. Throws a `ValidationError` if it is wrong.
    init(_ json: JSONValue) throws {
        let texts = { (key: String) in json.value(at: key)?.arrayOrEmpty.compactMap(\.string) ?? []
        }
        guard let workload = json.value(at: "workload")?.string.flatMap(Workloads.named) else {
            throw ValidationError("its workload is not one of \(Workloads.names)")
        }
        let names = texts("nodes")
        let command = texts("command")
        var scenario = try Scenario(json.value(at: "scenario") ?? .null)
        if let count = json.value(at: "clients")?.integer {
            guard Self.clientCounts.contains(count) else {
                throw ValidationError("it has \(count) clients, not \(Self.clientCounts)")
            }
            scenario.workload.clientCount = count
        }
        guard names.count == scenario.nodeCount else {
            throw ValidationError("it names \(names.count) nodes, not \(scenario.nodeCount)")
        }
        self.init(
            program: command.first ?? "", names: names, workload: workload, scenario: scenario)
        arguments = Array(command.dropFirst())
        let models = texts("consistency-models").compactMap { ConsistencyModel(named: $0) }
        if !models.isEmpty { options.consistencyModels = models }
        for (option, keyPath) in WorkloadOptions.numericOptions {
            if let number = json.value(at: option.rawValue)?.integer, number > 0 {
                options[keyPath: keyPath] = number
            }
        }
        challengeName = json.value(at: "challenge")?.string
        if case .number(let share) = json.value(at: "availability") {
            availability = Double(share.text)
        }
        topologyFormat = json.value(at: "topology-format")?.string
        isStressed = json.value(at: "stress") == true
        isForgiving = json.value(at: "forgiving") == true
        hasMonotonicSeqKV = json.value(at: "seq-kv") == "correct"
        let keys = texts("value-keys")
        if !keys.isEmpty { valueKeys = Set(keys) }
    }
}

extension Mistake {
    /// Returns the log line that reports the mistake or, with `withdrawn`, withdraws it.
    func json(as event: String = "mistake") -> JSONValue {
        [
            "at-us": JSONValue(at.microseconds), "event": .string(event),
            "kind": .string(kind.rawValue),
            "node": .string(node), "finding": .string(finding),
            "evidence": evidence.isEmpty ? .null : .string(evidence.joined(separator: "\n")),
            "advice": .string(advice),
        ]
    }
}

extension Observation {
    var json: JSONValue {
        [
            "at-us": JSONValue(at.microseconds), "kind": .string(kind.rawValue),
            "text": .string(text), "evidence": .array(evidence.map { .string($0) }),
            "defect": .bool(isDefect),
        ]
    }

    /// Reads an observation; nil if a part is missing, or for an unknown kind.
    init?(_ json: JSONValue) {
        guard let kind = json.value(at: "kind")?.string.flatMap(Kind.init),
            let time = json.value(at: "at-us")?.integer, let text = json.value(at: "text")?.string
        else { return nil }
        self.init(
            kind, at: Instant(microseconds: Int64(time)), text,
            evidence: json.value(at: "evidence")?.arrayOrEmpty.compactMap(\.string) ?? [],
            isDefect: json.value(at: "defect") == true)
    }
}

extension ProcessRun.Notification {
    /// The log line for a mistake, a withdrawal or a forwarded message; nil for other
    /// notifications.
    var json: JSONValue? {
        switch self {
        case .mistake(let mistake): mistake.json()
        case .withdrawn(let mistake): mistake.json(as: "withdrawn")
        case .forwarded(let message):
            [
                "at-us": JSONValue(message.at.microseconds), "event": "forwarded",
                "node": .string(message.node), "from": .string(message.client),
                "to": .string(message.receiver), "body": .object(message.body),
            ] as JSONValue
        case .event, .counterexample, .clientMessage: Optional.none
        }
    }

    /// Parses a log line; nil if a field is missing, or the kind of mistake is unknown.
    init?(_ json: JSONValue) {
        let text = { (key: String) in json.value(at: key)?.string }
        guard let node = text("node"), let time = json.value(at: "at-us")?.integer else {
            return nil
        }
        let at = Instant(microseconds: Int64(time))
        if text("event") == "forwarded" {
            guard let client = text("from"), let receiver = text("to"),
                let body = json.value(at: "body")?.object
            else { return nil }
            self = .forwarded(
                ForwardedMessage(node: node, client: client, receiver: receiver, body: body, at: at)
            )
        } else {
            guard let kind = text("kind").flatMap(Mistake.Kind.init), let finding = text("finding"),
                let advice = text("advice")
            else { return nil }
            let evidence = text("evidence").map { [$0] } ?? []
            let mistake = Mistake(
                kind, of: node, at: at, finding, evidence: evidence, advice: advice)
            self = text("event") == "withdrawn" ? .withdrawn(mistake) : .mistake(mistake)
        }
    }
}

extension TestRecord {
    /// The last line.
    var endJSON: JSONValue {
        [
            "at-us": JSONValue(end.microseconds), "event": "end",
            "event-count": JSONValue(eventCount), "ends": .array(nodeExits.map { .string($0) }),
            "failure": failure.map { .string($0) } ?? .null,
            "skipped-us": JSONValue(skippedTime.microseconds),
            "real-time": virtualTimeObstacle.map { .string($0) } ?? .null,
            "observations": .array(observations.map(\.json)),
            "slowest-path": slowestPathJSON, "lateness": latenessJSON,
            "traffic": trafficFindings?.json ?? .null,
        ]
    }

    private var latenessJSON: JSONValue {
        guard let lateness else { return .null }
        return [
            "total-us": JSONValue(lateness.total.microseconds),
            "peak-us": JSONValue(lateness.peak.microseconds),
            "cpu-wait-us": JSONValue(cpuWait.microseconds),
            "hidden-median-us": JSONValue(lateness.possibleUnderstatement.median.microseconds),
            "hidden-maximum-us": JSONValue(lateness.possibleUnderstatement.maximum.microseconds),
            "hidden-msgs-per-op": JSONValue(lateness.possibleUnderstatement.messagesPerOperation),
            "timed-msgs-per-op": JSONValue(lateness.timerMessagesPerOperation),
        ]
    }

    private var slowestPathJSON: JSONValue {
        guard let path = slowestPath else { return .null }
        return ["hops": JSONValue(path.hopCount), "wait-us": JSONValue(path.wait.microseconds)]
    }

    /// Reads the run's outcome from the last line of its log.
    fileprivate mutating func readEnd(_ line: JSONValue) {
        lacksEndLine = false
        failure = line.value(at: "failure")?.string
        virtualTimeObstacle = line.value(at: "real-time")?.string
        skippedTime = .microseconds(Int64(line.value(at: "skipped-us")?.integer ?? 0))
        nodeExits = line.value(at: "ends")?.arrayOrEmpty.compactMap(\.string) ?? []
        observations =
            line.value(at: "observations")?.arrayOrEmpty.compactMap { Observation($0) } ?? []
        trafficFindings = TrafficFindings(line.value(at: "traffic"))
        let delays = ["total-us", "peak-us"].compactMap { line.value(at: "lateness", $0)?.integer }
        if delays.count == 2 {
            lateness = MachineLateness(
                total: .microseconds(Int64(delays[0])), peak: .microseconds(Int64(delays[1])))
        }
        let span = { (key: String) in
            TimeSpan.microseconds(Int64(line.value(at: "lateness", key)?.integer ?? 0))
        }
        cpuWait = span("cpu-wait-us")
        lateness?.possibleUnderstatement.median = span("hidden-median-us")
        lateness?.possibleUnderstatement.maximum = span("hidden-maximum-us")
        if case .number(let amount) = line.value(at: "lateness", "hidden-msgs-per-op") {
            lateness?.possibleUnderstatement.messagesPerOperation = Double(amount.text) ?? 0
        }
        if case .number(let amount) = line.value(at: "lateness", "timed-msgs-per-op") {
            lateness?.timerMessagesPerOperation = Double(amount.text)
        }
        let path = ["hops", "wait-us"].compactMap { line.value(at: "slowest-path", $0)?.integer }
        if path.count == 2, path.allSatisfy((0..<1 << 40).contains) {
            slowestPath = DeliveryPath(hopCount: path[0], wait: .microseconds(Int64(path[1])))
        }
    }

    /// The results with Maelstrom's names.
    package var json: JSONValue {
        let net = measurements.traffic.json(
            forwardCount: forwardCount, outcomes: trafficFindings?.outcomes)
        var parts = Provenance.current.jsonMembers
        parts += [
            ("scenario", plan.scenario.json),
            ("workload-name", .string(plan.workload.name)),
            ("net", net),
        ]
        parts += verdict.jsonMembers.dropLast()
        parts.append(("mistakes", .array(mistakes.map { $0.json() })))
        if !observations.isEmpty {
            parts.append(("observations", .array(observations.map(\.json))))
        }
        if let failure { parts.append(("failure", .string(failure))) }
        if !nodeExits.isEmpty {
            parts.append(("ended-nodes", .array(nodeExits.map { .string($0) })))
        }
        if let result = judgement.ownChallengeResult {
            parts.append((ChallengeResult.jsonKey, result.json))
        }
        parts.append(("valid?", isJudged ? verdict.validity.json : "unknown"))
        return JSONValue(members: parts)
    }
}

extension TestRecord {
    /// Reconstructs a run from the lines of its log.
    package struct Reader: Sendable {
        /// The run as far as its log has been read.
        package private(set) var record: TestRecord
        private var trace: TraceReader
        private var differences = ReadDeltaCodec()

        /// Returns true if `line` is the header of a test log, and not of a simulation's trace.
        package static func canRead(_ line: JSONValue) -> Bool { line.value(at: "nodes") != nil }

        /// Creates a reader from the header of a log. `change` may override the rules for the
        /// verdict.
        package init(
            _ head: JSONValue, judgedBy change: (inout WorkloadOptions) -> Void = { _ in }
        ) throws {
            var plan = try TestPlan(head)
            change(&plan.options)
            record = TestRecord(plan)
            record.lacksEndLine = true
            trace = TraceReader(nodeNames: record.plan.addresses, scenario: record.plan.scenario)
        }

        /// Reads the next line. Returns the notification in it; nil if there is none, or if its
        /// kind is unknown.
        package mutating func read(_ line: JSONValue) throws -> ProcessRun.Notification? {
            switch line.value(at: "event") {
            case "mistake", "withdrawn", "forwarded":
                guard let news = ProcessRun.Notification(line) else { return nil }
                record.record(news)
                return news
            case "end":
                record.readEnd(line)
                record.finalizeVerdict()
                return nil
            default:
                guard let entry = try trace.readEvent(line) else { return nil }
                let message = message(of: entry.event, in: line)
                _ = record.record(entry, message)
                return .event(entry, text: text(of: entry.event, in: line), message)
            }
        }

        /// Returns the text of a message between nodes; nil for other events.
        private func text(of event: RunEvent, in line: JSONValue) -> [UInt8]? {
            guard case .sent = event else { return nil }
            return line.value(at: "body")?.object?.bytes
        }

        /// Returns the message of a client that belongs to an event; nil if there is none.
        private mutating func message(of event: RunEvent, in line: JSONValue) -> ClientMessage? {
            guard case .object(let body) = line.value(at: "body") else { return nil }
            switch event {
            case .invoked(let operation):
                let count = record.plan.clientCount
                let client = line.value(at: "client")?.integer
                return .request(
                    body,
                    client: client.map { (0..<count).contains($0) ? $0 : operation.node.index })
            case .completed(let operation) where operation.action == .read:
                return differences.decode(body, of: operation.node).map {
                    .values($0.values, key: $0.key, in: body)
                } ?? .reply(body)
            case .completed, .failed: return .reply(body)
            default: return nil
            }
        }
    }
}
