import ArgumentParser
import Engine
import Formats
import Maelstrom

/// The place of a run in its sweep. Its line has it as the member `sweep`, so that a report needs
/// nothing but lines.
///
/// A header or a manifest would be lost with the task that writes it, or by `split` and `sort`. The
/// member also contains whatever would take another simulation: the readings of goals and axes, and
/// the faults that a challenge asks about.
struct SweepJob: Hashable {
    /// The name of the member.
    static let jsonKey = "sweep"

    let outline: SweepOutline
    /// The number of the run in the order of the sweep, from 1.
    let runNumber: Int
    /// The preset and the challenge that were named for the run's combination.
    var preset: String?
    var challenge: BroadcastChallenge?
    /// The shard that makes the run; nil if the sweep is not split.
    var shard: Shard?

    private var members: [(key: String, value: JSONValue)] {
        let own: [(String, JSONValue?)] = [
            ("run", JSONValue(runNumber)), ("shard", shard.map { .string("\($0)") }),
            ("preset", preset.map(JSONValue.string)),
            ("challenge", challenge.map { .string($0.name) }),
        ]
        return (outline.members + own).compactMap { key, value in value.map { (key, $0) } }
    }

    /// Returns the line for the run in `report`, whose `outcome` has the readings for the sweep's
    /// goals and axes.
    func line(of report: RunReport, _ outcome: RunOutcome) -> JSONValue {
        let own = JSONValue(members: members.map { ($0.key, $0.value) })
            .appendingMember(Self.readingsKey, outcome.readingsJSON)
            .appendingMember(Self.disturbancesKey, outcome.disturbances?.json)
        return report.json.withVerdict(in: challenge, on: [ChallengeEvidence(report)])
            .appendingMember(Self.jsonKey, own)
    }

    /// Returns the line for the run in `report`, after measuring the goals and axes; nil if
    /// `isWanted` has returned false. Throws a `ValidationError` if these cannot be parsed.
    func line(measuring report: RunReport, while isWanted: () -> Bool) throws -> JSONValue? {
        let quantities = try SweepCriteria(parsing: outline.criteria).requiredQuantities
        return RunOutcome(report, measuring: quantities, while: isWanted).map {
            line(of: report, $0)
        }
    }

    fileprivate static let readingsKey = "readings"
    fileprivate static let disturbancesKey = "disturbances"
}

extension SweepJob {
    /// Creates the job from the member of a line; nil if something is missing or wrong.
    init?(_ json: JSONValue) {
        guard let outline = SweepOutline(json), let number = json.value(at: "run")?.integer else {
            return nil
        }
        self.init(
            outline: outline, runNumber: number, preset: json.string(at: "preset"),
            challenge: json.string(at: "challenge").flatMap(BroadcastChallenge.named),
            shard: json.string(at: "shard").flatMap { try? Shard(parsing: $0) })
    }

    // MARK: The value of --job

    /// The members as one word: `id=9f2c…:combinations=3:arguments=+--topology+grid,heap:run=5`.
    ///
    /// It needs no quotes, which a list of jobs would lose in `xargs` or in `$(sed -n 5p jobs)`.
    var argument: String {
        func text(of value: JSONValue) -> String {
            switch value {
            case .array(let elements): elements.map { "+" + text(of: $0) }.joined()
            case .string(let string): string.percentEncoded(keeping: "-,/")
            default: value.description
            }
        }
        return members.filter { $0.value != [] }.map { "\($0.key)=\(text(of: $0.value))" }
            .joined(separator: ":")
    }

    /// Parses a `word`. Throws a `ValidationError` if it is none.
    init(argument word: String) throws {
        let members = word.split(separator: ":").map { field -> (String, JSONValue) in
            let key = String(field.prefix { $0 != "=" })
            let text = field.dropFirst(key.count + 1)
            if ["combinations", "run"].contains(key) {
                return (key, Int(text).map { JSONValue($0) } ?? .null)
            }
            let texts = text.split(separator: "+", omittingEmptySubsequences: false)
                .map { JSONValue.string($0.percentDecoded) }
            return (key, texts.count == 1 ? texts[0] : .array(Array(texts.dropFirst())))
        }
        guard let job = SweepJob(JSONValue(members: members)) else {
            throw ValidationError("it must be as 'gossip-lab sweep --list-jobs' has printed it")
        }
        _ = try SweepCriteria(parsing: job.outline.criteria)
        self = job
    }
}

// MARK: Results that only the line of a sweep has

extension RunOutcome {
    /// JSON has no number for the reading "never".
    private static let infinity: JSONValue = "infinity"

    /// The readings as an object, with null for nothing to measure; nil if there are none.
    fileprivate var readingsJSON: JSONValue? {
        guard !readings.isEmpty else { return .none }
        return JSONValue(
            members: readings.sorted { $0.key < $1.key }.map { key, value in
                (key, value == .infinity ? Self.infinity : JSONValue(value))
            })
    }

    /// Adds the readings and the disturbances in `json`, the member `sweep` of the run's line.
    mutating func addResults(ofJob json: JSONValue) {
        disturbances = Disturbances(json.value(at: SweepJob.disturbancesKey) ?? [:])
        guard case .object(let object)? = json.value(at: SweepJob.readingsKey) else { return }
        for member in object.members {
            let value = member.value == Self.infinity ? .infinity : member.value.metricReading
            readings.updateValue(value, forKey: member.key)
        }
    }
}

extension JSONValue {
    /// The number; nil if it is none, or so large that its square would overflow.
    var metricReading: Double? {
        guard case .number(let number) = self else { return nil }
        return Double(number.text).flatMap { abs($0) < 1e150 ? $0 : nil }
    }
}

extension Disturbances {
    /// The facts by which challenges are judged; nil if nothing has disturbed the run.
    fileprivate var json: JSONValue? {
        guard hasChanges || hasFaults else { return .none }
        return [
            "changes": .bool(hasChanges), "faults": .bool(hasFaults),
            "longest-separation-us": JSONValue(longestSeparation.microseconds),
        ]
    }

    fileprivate init(_ json: JSONValue) {
        let separation = json.value(at: "longest-separation-us")?.integer ?? 0
        self.init(
            hasChanges: json.value(at: "changes") == true,
            hasFaults: json.value(at: "faults") == true,
            longestSeparation: .microseconds(Int64(separation)))
    }
}
