import Engine
import Files
import Formats
import Maelstrom
import Synchronization
import Text

/// A finished run as one line of text: the object that `gossip-lab run --format ndjson` prints.
///
/// It contains the measurements and everything needed to repeat the run, including any latency map.
/// Results from several machines can therefore be joined with `cat`, and need only one reader. A
/// sweep adds a `SweepJob`.
struct RunLine {
    /// A reason why this program cannot use a line.
    enum Failure: Error, Equatable, CustomStringConvertible {
        case notJSON(JSONSyntaxError)
        /// The member at this path is missing or has the wrong type.
        case missingMember(String)
        /// The run was interrupted.
        case partial
        /// The line is the first of a trace.
        case traceHeader
        /// The line is the first of a report that is spread over several lines.
        case prettyPrinted
        /// The line is the report of `run --runs`, with this number of runs.
        case series(count: Int)
        case invalidScenario(String)

        /// True if the line by itself is not JSON.
        var isSyntactic: Bool {
            if case .notJSON = self { true } else { self == .prettyPrinted }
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
    /// The session in a line of `run --do`; nil for any other line.
    let session: Session?
    private(set) var outcome: RunOutcome
    /// The readings that follow from the line's message counts, such as `empty/op`, by their keys.
    let derivedReadings: [String: Double?]
    /// True if the line has the results of the groups of a latency map.
    let hasGroups: Bool
    /// True if the line has failure detection results.
    let hasMembership: Bool
    /// The challenge whose verdict the line has; nil if there is none.
    private(set) var challenge: BroadcastChallenge?
    /// The place of the run in its sweep; nil for a single run, and before version 0.11.0.
    private(set) var job: SweepJob?

    /// The starts of a stored run with and without an engine, with `%` for each number.
    static let linePrefixPatterns = [#""engine":%,"#, ""].map {
        #"{"version":"%",\#($0)"scenario":{"#
    }

    /// Returns true if `bytes` are the start of a line of any version. They may end anywhere.
    static func isStartOfRunLine(_ bytes: [UInt8]) -> Bool {
        linePrefixPatterns.contains {
            FileKind(prefix: $0).matchesPrefix(bytes, isUnfinished: true)
        }
    }

    /// Returns the runs in a line of a file, and the reason why it has anything else.
    ///
    /// After a torn line, `cat` and `>>` put the next run into the same line.
    static func parseAll(in text: String, with scenarios: ScenarioReader)
        -> (runs: [RunLine], failure: Failure?)
    {
        do {
            return ([try RunLine(parsing: text, with: scenarios)], nil)
        } catch {
            guard error.isSyntactic else { return ([], error) }
            let start = #"{"version":""#
            let parts = text.split(separator: start, omittingEmptySubsequences: false)
            let runs = parts.dropFirst().compactMap {
                try? RunLine(parsing: start + $0, with: scenarios)
            }
            let hasOnlyRuns = parts[0].isEmpty && runs.count == parts.count - 1
            return (runs, hasOnlyRuns ? nil : error)
        }
    }

    /// Creates the run from a line that any version of the program has written.
    init(
        parsing text: String, with scenarios: ScenarioReader = ScenarioReader()
    ) throws(Failure) {
        let json: JSONValue
        do {
            json = try JSONValue(parsing: Array(text.utf8)[...])
        } catch {
            throw text == "{" ? .prettyPrinted : .notJSON(error)
        }
        if json.isTraceHead { throw .traceHeader }
        if let count = json.value(at: "seeds", "count")?.integer { throw .series(count: count) }
        guard case .string(let version) = json.value(at: "version") else {
            throw .missingMember("version")
        }
        guard let engine = try? EngineVersion(of: json) else { throw .missingMember("engine") }
        origin = Provenance(version: version, engine: engine)
        let isSession = json.value(at: "commands") != nil
        let isPartial = json.value(at: "partial") != nil
        guard !isPartial || isSession || json.value(at: RunReport.earlyEndKey) != nil else {
            throw .partial
        }
        do {
            session = try isSession ? Session(json) : nil
            scenario =
                try session?.scriptedScenario()
                ?? scenarios.scenario(json.value(at: "scenario") ?? .null).adoptingModels(
                    impliedBy: json)
        } catch {
            throw .invalidScenario("\(error)")
        }
        let endsEarly = isPartial || ReportCorrection.hidesEarlyEnd(json, of: scenario)
        outcome = try Self.outcome(in: json, seed: scenario.seed, endsEarly: endsEarly)
        outcome.protocolMetrics = Self.metrics(of: scenario.broadcastProtocol.rule, in: json)
        if case .object(let kinds)? = json.value(at: Metric.kindsPath) {
            outcome.trafficByKind = kinds.members.map {
                KindCounts.Entry(
                    kind: $0.key, messageCount: $0.value.value(at: "send-count")?.integer ?? 0,
                    byteCount: $0.value.value(at: "byte-count")?.integer ?? 0)
            }
        }
        derivedReadings = Self.outcomesPerOperation(in: json)
        hasGroups = json.value(at: "groups") != nil
        hasMembership = json.value(at: "membership") != nil
        challenge = json.challenge
        if let member = json.value(at: SweepJob.jsonKey) {
            guard let job = SweepJob(member) else { throw .missingMember(SweepJob.jsonKey) }
            self.job = job
            outcome.addResults(ofJob: member)
        }
        self.text = text
    }

    private static func outcomesPerOperation(in json: JSONValue) -> [String: Double?] {
        guard let total = Metric.messages.value(inReport: json),
            let cost = Metric.messagesPerOperation.value(inReport: json)
        else { return [:] }

        // A report does not have the number of operations. Without messages, any number will do.
        let operationCount = cost > 0 ? max(1, (total / cost).rounded()) : 1
        var readings: [String: Double?] = [:]
        for outcome in MessageOutcome.allCases {
            let count = json.value(at: "net", "servers", "by-outcome", outcome.rawValue)?.integer
            guard let count, (0...total).contains(Double(count)) else { continue }
            readings[Metric.perOperation(outcome).name] = Double(count) / operationCount
        }
        return readings
    }

    /// Returns a protocol's own metrics, which a report has under the protocol's name.
    private static func metrics(of rule: DisseminationRule, in json: JSONValue)
        -> ProtocolMetricValues
    {
        guard case .object(let object)? = json.value(at: rule.name) else { return [:] }
        return ProtocolMetricValues(
            object.members.compactMap { member -> (ProtocolMetric, Double?)? in
                let metric =
                    rule.metrics.first { $0.name == member.key }
                    ?? ProtocolMetric(ofFile: member.key)
                return metric.map { ($0, member.value.metricReading) }
            })
    }

    private static func outcome(in json: JSONValue, seed: UInt64, endsEarly: Bool) throws(Failure)
        -> RunOutcome
    {
        guard case .string(let digits) = json.value(at: "digest"),
            let digest = UInt64(digits, radix: 16)
        else { throw .missingMember("digest") }
        guard case .bool(let isValid)? = endsEarly ? true : json.value(at: "valid?") else {
            throw .missingMember("valid?")
        }
        for metric in Metric.basicColumns
        where metric.value(inReport: json) == nil && !metric.isNull(inReport: json) {
            throw .missingMember(metric.jsonPath.joined(separator: "."))
        }
        var outcome = RunOutcome(
            seed: seed, digest: digest, isValid: isValid, measuring: { $0.value(inReport: json) })
        outcome.endsEarly = endsEarly
        // Without that count, any missing value may have stopped.
        let stopped =
            json.value(at: RunReport.earlyEndKey, "stopped-count")
            ?? json.value(at: "propagation", "incomplete-count")
        outcome.hasStoppedValues = endsEarly && (stopped?.integer ?? 0) > 0
        return outcome
    }
}

extension JSONValue {
    /// True if the value is the first line of a trace, of any version.
    var isTraceHead: Bool { value(at: "trace") != nil }
}

/// A caching parser for the scenarios of many runs.
///
/// Scenarios that differ only in their seeds are parsed once, because that dominates the time per
/// line.
final class ScenarioReader: Sendable {
    /// The number of scenarios from which no more are kept. Each takes a few kilobytes.
    private static let capacity = 10_000

    /// The parsed scenarios, with seed 0, by the text of their JSON objects.
    private let known: Mutex<[String: Scenario]>

    /// Creates a reader that already knows `scenarios`, with any seed.
    init(knowing scenarios: [Scenario] = []) {
        known = Mutex(
            Dictionary(
                scenarios.map { scenario in
                    let unseeded = scenario.seeded(0)
                    return (unseeded.json.description, unseeded)
                }, uniquingKeysWith: { first, _ in first }))
    }

    /// Returns the scenario in `json`; throws the same errors as `Scenario(json)`.
    func scenario(_ json: JSONValue) throws -> Scenario {
        guard case .object(var object) = json, case .number(let number) = object["seed"],
            let seed = UInt64(number.text), "\(seed)" == number.text
        else { return try Scenario(json) }
        object["seed"] = 0
        let key = JSONValue.object(object).description
        if let scenario = known.withLock({ $0[key] }) { return scenario.seeded(seed) }
        let scenario = try Scenario(json)
        known.withLock { if $0.count < Self.capacity { $0[key] = scenario } }
        return scenario
    }
}
