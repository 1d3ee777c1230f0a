import Engine
import Files
import Formats
import Maelstrom
import Text

/// A finished run as one line of text: the object that `gossip-lab run --format ndjson` prints.
///
///     {"version":"0.9.0","engine":4,"scenario":{"node-count":25,…},…}
///
/// It contains the measurements and everything needed to repeat the run, including any latency map.
/// Results from several machines can therefore be joined with `cat`, and need only one reader. A
/// sweep adds the run's place in it as a `job`.
struct RunLine {
    enum Failure: Error, Equatable, CustomStringConvertible {
        case notJSON(JSONSyntaxError)
        /// The member at this path is missing or has the wrong type.
        case missingMember(String)
        case partial
        case traceHeader
        /// The line is the first of a report that is spread over several lines.
        case prettyPrinted
        /// The line is the report of `run --runs`, with this number of runs.
        case series(count: Int)
        case invalidScenario(String)

        /// True if the line by itself is not JSON.
        var isSyntactic: Bool {
            switch self {
            case .notJSON, .prettyPrinted: true
            default: false
            }
        }

        var description: String {
            switch self {
            case .notJSON(let error): "it is not JSON: \(error)"
            case .missingMember(let path):
                "it is not a run of gossip-lab: '\(path)' is missing or wrong"
            case .partial: "its run was ended early"
            case .traceHeader: "it begins a trace, every event of a single run"
            case .prettyPrinted: "it begins a run that is spread over several lines"
            case .series(let count): "it has only the means of \(count.withNoun("run"))"
            case .invalidScenario(let reason): reason
            }
        }
    }

    /// The line, without a line break.
    let text: String
    /// The program that made the run.
    let origin: Provenance
    let scenario: Scenario
    /// The scenario as the line has it, before its `Migration`.
    let storedScenario: JSONValue
    /// True if the results come from a model that only an earlier version had.
    let hasRemovedModel: Bool
    /// Nil unless the line has the member `commands`, as after `run --do 'kill n3@2 end@9'`.
    let session: Session?
    private(set) var outcome: RunOutcome
    /// Metrics that the line lacks, but that follow from its message counts, by names such as
    /// `empty/op`.
    let derivedReadings: [String: Double?]
    /// True if the line has results for each group of nodes in a latency map, such as a region.
    let hasGroups: Bool
    let hasMembership: Bool
    private(set) var challenge: BroadcastChallenge?
    /// True if the verdict in the `challenge` includes the runs that it requires.
    private(set) var hasWholeChallenge = false
    /// The place of the run in its sweep; nil for a single run, and before version 0.11.0.
    private(set) var job: SweepJob?

    // MARK: Parsing

    /// Creates the run from a line that any version of the program has written.
    init(
        parsing text: String, with scenarioReader: ScenarioReader = ScenarioReader()
    ) throws(Failure) {
        self.text = text
        let stored = try Self.reportOfSingleRun(in: text)
        let json = Migration.file(stored)
        origin = try Self.origin(in: json)

        // A *partial* run was stopped before its regular end. It is usable in two cases:
        // - It is a session, which records its own end.
        // - Its script has stopped it with `end@9`, as in a sweep.
        // Any other partial run was interrupted.
        let isSession = json.value(at: "commands") != nil
        let isPartial = json.value(at: "partial") != nil
        let wasEndedByScript = json.value(at: RunReport.earlyEndKey) != nil
        let wasInterrupted = isPartial && !(isSession || wasEndedByScript)
        if wasInterrupted { throw .partial }

        do {
            session = isSession ? try Session(stored) : nil
            scenario =
                try session?.scenarioWithCommandsAsScript()
                ?? scenarioReader.scenario(json.value(at: "scenario") ?? .null)
        } catch {
            throw .invalidScenario("\(error)")
        }

        storedScenario = stored.value(at: "scenario") ?? .null
        hasRemovedModel = Migration.hasRemovedModel(stored, in: scenario)

        let endsEarly = isPartial || ReportCorrection.hidesEarlyEnd(json, of: scenario)
        outcome = try Self.outcome(in: json, seed: scenario.seed, endsEarly: endsEarly)
        outcome.protocolMetrics = Self.metrics(of: scenario.broadcastProtocol.rule, in: json)
        if let traffic = Self.trafficByKind(in: json) { outcome.trafficByKind = traffic }

        derivedReadings = Self.messageOutcomesPerOperation(in: json)
        hasGroups = json.value(at: "groups") != nil
        hasMembership = json.value(at: "membership") != nil
        challenge = json.challenge
        hasWholeChallenge = json.hasWholeChallenge

        if let member = json.value(at: SweepJob.jsonKey) {
            guard let job = SweepJob(member) else { throw .missingMember(SweepJob.jsonKey) }
            self.job = job
            outcome.addResults(ofJob: member)
        }
    }

    /// Parses `text` as JSON. Throws if it is none, or one of the program's other kinds of output.
    private static func reportOfSingleRun(in text: String) throws(Failure) -> JSONValue {
        let json: JSONValue
        do {
            json = try JSONValue(parsing: Array(text.utf8)[...])
        } catch {
            throw text == "{" ? .prettyPrinted : .notJSON(error)
        }
        if json.isTraceHead { throw .traceHeader }
        if let count = json.value(at: "seeds", "count")?.integer { throw .series(count: count) }
        return json
    }

    /// Reads `"version":"0.9.0","engine":4`.
    private static func origin(in json: JSONValue) throws(Failure) -> Provenance {
        guard let version = json.string(at: "version") else { throw .missingMember("version") }
        guard let engine = try? EngineVersion(of: json) else { throw .missingMember("engine") }
        return Provenance(version: version, engine: engine)
    }

    /// Reads the digest, the verdict `"valid?":true` and the metrics.
    private static func outcome(in json: JSONValue, seed: UInt64, endsEarly: Bool) throws(Failure)
        -> RunOutcome
    {
        guard let digits = json.string(at: "digest"), let digest = UInt64(digits, radix: 16) else {
            throw .missingMember("digest")
        }

        // A run that ended early has no verdict, and does not count as invalid.
        var isValid = true
        if !endsEarly {
            guard case .bool(let verdict)? = json.value(at: "valid?") else {
                throw .missingMember("valid?")
            }
            isValid = verdict
        }

        // Every line has these metrics, as a number or, if there was nothing to measure, as null.
        for metric in Metric.basicColumns {
            let isMissing = metric.value(inReport: json) == nil && !metric.isNull(inReport: json)
            if isMissing { throw .missingMember(metric.jsonPath.joined(separator: ".")) }
        }

        var outcome = RunOutcome(
            seed: seed, digest: digest, isValid: isValid, measuring: { $0.value(inReport: json) })
        outcome.endsEarly = endsEarly

        // A broadcast value is *incomplete* if some node lacks it, and *stopped* if no node spreads
        // it any more either. Without a count of stopped values, count all incomplete values.
        let stoppedCount =
            json.value(at: RunReport.earlyEndKey, "stopped-count")
            ?? json.value(at: "propagation", "incomplete-count")
        outcome.hasStoppedValues = endsEarly && (stoppedCount?.integer ?? 0) > 0
        return outcome
    }

    /// Returns the own metrics of the protocol `rule`, which a report has under the rule's name.
    private static func metrics(of rule: DisseminationRule, in json: JSONValue)
        -> ProtocolMetricValues
    {
        guard case .object(let object)? = json.value(at: rule.name) else { return [:] }

        var values: [(ProtocolMetric, Double?)] = []
        for member in object.members {
            // A built-in protocol declares its metrics. Those of a user's protocol file are
            // recognized by their names, such as `estimate.mean`.
            let declared = rule.metrics.first { $0.name == member.key }
            guard let metric = declared ?? ProtocolMetric(ofFile: member.key) else { continue }
            values.append((metric, member.value.metricReading))
        }
        return ProtocolMetricValues(values)
    }

    /// Reads an entry such as `{"send-count":56,"byte-count":4480}` for each kind of message; nil
    /// if the line has no such list.
    private static func trafficByKind(in json: JSONValue) -> [KindCounts.Entry]? {
        guard case .object(let kinds)? = json.value(at: Metric.kindsPath) else { return nil }
        return kinds.members.map { member in
            KindCounts.Entry(
                kind: member.key,
                messageCount: member.value.value(at: "send-count")?.integer ?? 0,
                byteCount: member.value.value(at: "byte-count")?.integer ?? 0)
        }
    }

    /// Returns the messages per client operation for each `MessageOutcome`, by names such as
    /// `empty/op`.
    private static func messageOutcomesPerOperation(in json: JSONValue) -> [String: Double?] {
        guard let total = Metric.messages.value(inReport: json),
            let perOperation = Metric.messagesPerOperation.value(inReport: json)
        else { return [:] }

        // A report does not have the number of operations, but it follows from these two figures.
        // Without messages, any number will do.
        let operationCount = perOperation > 0 ? max(1, (total / perOperation).rounded()) : 1

        var readings: [String: Double?] = [:]
        for outcome in MessageOutcome.allCases {
            let count = json.value(at: "net", "servers", "by-outcome", outcome.rawValue)?.integer
            guard let count, (0...total).contains(Double(count)) else { continue }
            readings[Metric.perOperation(outcome).name] = Double(count) / operationCount
        }
        return readings
    }

    // MARK: Torn lines

    /// The two ways in which a line can begin, with `%` for each number. Early versions wrote no
    /// `engine`.
    static let linePrefixPatterns = [
        #"{"version":"%","engine":%,"scenario":{"#,
        #"{"version":"%","scenario":{"#,
    ]

    /// Returns true if `bytes` are the start of a line of any version. They may end anywhere.
    static func isStartOfRunLine(_ bytes: [UInt8]) -> Bool {
        linePrefixPatterns.contains {
            FileKind(prefix: $0).matchesPrefix(bytes, isUnfinished: true)
        }
    }

    /// Returns the whole runs in a line of a file. `failure` is nil if the line has nothing else.
    ///
    /// A killed job may leave a *torn* line, which lacks its end. `cat` and `>>` then put the next
    /// run into the same line: `{"version":"0.9.0","eng{"version":"0.9.0",…}`. That gives one run,
    /// and a failure for the torn part.
    static func parseAll(in text: String, with scenarioReader: ScenarioReader)
        -> (runs: [RunLine], failure: Failure?)
    {
        do {
            return ([try RunLine(parsing: text, with: scenarioReader)], nil)
        } catch {
            // A line that is valid JSON is not torn, so there is nothing to salvage.
            guard error.isSyntactic else { return ([], error) }

            // Split the line wherever a run may start, and keep the parts that are whole runs.
            let runStart = #"{"version":""#
            let parts = text.split(separator: runStart, omittingEmptySubsequences: false)
            let candidates = parts.dropFirst()
            let runs = candidates.compactMap {
                try? RunLine(parsing: runStart + $0, with: scenarioReader)
            }

            let startsWithRun = parts[0].isEmpty
            let hasOnlyRuns = startsWithRun && runs.count == candidates.count
            return (runs, hasOnlyRuns ? nil : error)
        }
    }
}

extension JSONValue {
    /// True if the value is the first line of a trace, of any version.
    var isTraceHead: Bool { value(at: "trace") != nil }
}
