import ArgumentParser
import Engine
import Formats
import Maelstrom

/// The place of a run in its sweep.
///
/// The job is the member `sweep` of the run's line, so that a report on the sweep can be made from
/// the lines alone:
///
///     "sweep":{"id":"9f2c…","combinations":2,"seeds":"42..61","arguments":[…],"run":5}
///
/// Every line repeats the `outline`. A single header or manifest could be lost: the task that
/// writes it may fail, and `split` or `sort` would displace it.
///
/// The member also holds two results that would otherwise take another simulation:
///
/// - `readings`: the values that were measured for the goals and the axes.
/// - `disturbances`: the changes of settings and the faults in the run. They decide whether it can
///   be judged in a challenge.
struct SweepJob: Hashable {
    static let jsonKey = "sweep"
    fileprivate static let readingsKey = "readings"
    fileprivate static let disturbancesKey = "disturbances"

    let outline: SweepOutline
    /// The number of the run in the order of the sweep, from 1.
    let runNumber: Int
    /// The preset and the challenge that the user named for the combination.
    var preset: String?
    var challenge: BroadcastChallenge?
    /// The shard that makes the run; nil if the sweep is not split.
    var shard: Shard?

    private var members: [(key: String, value: JSONValue)] {
        let ownMembers: [(String, JSONValue?)] = [
            ("run", JSONValue(runNumber)),
            ("shard", shard.map { .string("\($0)") }),
            ("preset", preset.map(JSONValue.string)),
            ("challenge", challenge.map { .string($0.name) }),
        ]
        var members: [(key: String, value: JSONValue)] = []
        for (key, value) in outline.members + ownMembers {
            if let value { members.append((key, value)) }
        }
        return members
    }

    /// Returns the line for the run in `report`, whose `outcome` has the readings for the sweep's
    /// goals and axes.
    func line(of report: RunReport, _ outcome: RunOutcome) -> JSONValue {
        let job = JSONValue(members: members.map { ($0.key, $0.value) })
            .appendingMember(Self.readingsKey, outcome.readingsJSON)
            .appendingMember(Self.disturbancesKey, outcome.disturbances?.json)
        return report.json.withVerdict(in: challenge, on: [ChallengeEvidence(report)])
            .appendingMember(Self.jsonKey, job)
    }

    /// Returns the line for the run in `report`, after measuring the goals and axes; nil if
    /// `isWanted` cancels the measurement by returning false. Throws a `ValidationError` if the
    /// goals or axes cannot be parsed.
    func line(measuring report: RunReport, while isWanted: () -> Bool) throws -> JSONValue? {
        let quantities = try SweepCriteria(parsing: outline.criteria).requiredQuantities
        guard let outcome = RunOutcome(report, measuring: quantities, while: isWanted) else {
            // `.none` is the empty optional, whereas `nil` could also be JSON's null.
            return .none
        }
        return line(of: report, outcome)
    }
}

extension SweepJob {
    init?(_ json: JSONValue) {
        guard let outline = SweepOutline(json), let number = json.value(at: "run")?.integer else {
            return nil
        }
        self.init(
            outline: outline, runNumber: number, preset: json.string(at: "preset"),
            challenge: json.string(at: "challenge").flatMap(BroadcastChallenge.named),
            shard: json.string(at: "shard").flatMap { try? Shard(parsing: $0) })
    }
}

// MARK: The job as an argument

extension SweepJob {
    /// The job as one word, the value of `--job`. `gossip-lab sweep --list-jobs` prints one for
    /// each run:
    ///
    ///     id=9f2c…:combinations=2:seeds=42..61:arguments=+--topology+grid,heap:run=5
    ///
    /// The fields are the job's JSON members, and `+` begins each element of a list. Special
    /// characters are percent-encoded, so the word needs no shell quotes. `xargs` would strip such
    /// quotes, and `$(sed -n 5p jobs)` would leave them in the word.
    var argument: String {
        let withoutEmptyLists = members.filter { $0.value != [] }
        let fields = withoutEmptyLists.map { "\($0.key)=\(Self.fieldText(of: $0.value))" }
        return fields.joined(separator: ":")
    }

    private static func fieldText(of value: JSONValue) -> String {
        switch value {
        case .array(let elements): elements.map { "+" + fieldText(of: $0) }.joined()
        case .string(let string): string.percentEncoded(keeping: "-,/")
        default: value.description
        }
    }

    init(argument word: String) throws {
        let members = word.split(separator: ":").map(Self.member(inField:))
        guard let job = SweepJob(JSONValue(members: members)) else {
            throw ValidationError("it must be as 'gossip-lab sweep --list-jobs' has printed it")
        }

        // The job has the sweep's goals and chart axes as text. Parse them only to report mistakes.
        _ = try SweepCriteria(parsing: job.outline.criteria)
        self = job
    }

    /// Parses a number (`run=5`), a text (`seeds=42..61`) or a list (`arguments=+--rate+1,2`).
    private static func member(inField field: Substring) -> (String, JSONValue) {
        let key = String(field.prefix { $0 != "=" })
        let text = field.dropFirst(key.count + 1)
        let isNumber = ["combinations", "run"].contains(key)
        if isNumber {
            // A null makes the whole job invalid.
            guard let number = Int(text) else { return (key, .null) }
            return (key, JSONValue(number))
        }

        // A list begins with `+`, so its first piece is empty, and is dropped.
        let pieces = text.split(separator: "+", omittingEmptySubsequences: false)
            .map { JSONValue.string($0.percentDecoded) }
        let isList = pieces.count > 1
        return (key, isList ? .array(Array(pieces.dropFirst())) : pieces[0])
    }
}

// MARK: Results that only the line of a sweep has

extension RunOutcome {
    /// The stored form of an infinite reading, such as the time until an event that never came.
    /// JSON has no number for it.
    private static let infinity: JSONValue = "infinity"

    /// The readings as an object, with null for nothing to measure; nil if there are none.
    fileprivate var readingsJSON: JSONValue? {
        guard !readings.isEmpty else { return .none }
        let sortedReadings = readings.sorted { $0.key < $1.key }
        return JSONValue(
            members: sortedReadings.map { key, value in
                (key, value == .infinity ? Self.infinity : JSONValue(value))
            })
    }

    /// Adds the readings and the disturbances in `json`, the member `sweep` of the run's line:
    /// `{…,"readings":{"detect":"infinity"},"disturbances":{…}}`.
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
    /// The value as a measured number; nil if it is no number, or so large that a sum of squares,
    /// as in a variance, might overflow.
    var metricReading: Double? {
        guard case .number(let number) = self, let value = Double(number.text) else { return nil }
        let limitForSquaring = 1e150
        return abs(value) < limitForSquaring ? value : nil
    }
}

extension Disturbances {
    fileprivate var json: JSONValue? {
        guard hasChanges || hasFaults else { return .none }
        return [
            "changes": .bool(hasChanges), "faults": .bool(hasFaults),
            "longest-separation-us": JSONValue(longestSeparation.microseconds),
        ]
    }

    /// Reads `{"changes":false,"faults":true,"longest-separation-us":4000000}`.
    fileprivate init(_ json: JSONValue) {
        let separation = json.value(at: "longest-separation-us")?.integer ?? 0
        self.init(
            hasChanges: json.value(at: "changes") == .bool(true),
            hasFaults: json.value(at: "faults") == .bool(true),
            longestSeparation: .microseconds(Int64(separation)))
    }
}
