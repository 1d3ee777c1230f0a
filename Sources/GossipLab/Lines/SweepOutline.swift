import Engine
import Formats
import Maelstrom
import Text

/// The facts about a sweep that each of its stored runs repeats.
///
/// `--topology grid,heap --runs 20` has 2 combinations and 40 runs. A single stored line thus tells
/// a report how many runs to expect, and which command makes them.
struct SweepOutline: Hashable {
    /// A hash of the sweep's combinations.
    let id: String
    /// The number of combinations; 0 if it is not known.
    let combinationCount: Int
    let seeds: RangeList
    /// The options that describe the runs.
    let arguments: [String]
    let criteria: SweepCriteriaText

    /// A text that is equal for sweeps with the same runs.
    var runSetKey: String { "\(id) \(seeds)" }

    var runCount: Int { combinationCount * seeds.count }

    /// Returns the arguments of `gossip-lab` for the sweep, which has these `combinations`. An
    /// input that cannot be read again, such as a pipe, is replaced by its contents.
    func command(for combinations: [Scenario]) -> [String] {
        ["sweep"] + arguments.withInlineInputs(of: combinations) + criteria.arguments
    }

    /// Returns true if this sweep has the options of `other`, but with longer lists of values, as
    /// `--topology grid,heap` extends `--topology grid`.
    func extends(_ other: SweepOutline) -> Bool {
        guard combinationCount > other.combinationCount,
            argumentsOfDoOption == other.argumentsOfDoOption,
            let lists = optionLists, let otherLists = other.optionLists
        else { return false }
        return lists.elementsEqual(otherLists) { list, otherList in
            list.option == otherList.option
                && Set(list.argumentsPerValue).isSuperset(of: otherList.argumentsPerValue)
        }
    }

    /// The option `--do` with its text, the commands for every run; empty if there is none. It is
    /// always last among the `arguments`.
    var argumentsOfDoOption: ArraySlice<String> { arguments.drop { $0 != "--do" } }

    /// The options that make the combinations, sorted by name; nil if they cannot be parsed.
    private var optionLists: [SweepAxis]? {
        let options = Array(arguments.dropLast(argumentsOfDoOption.count))
        guard let allLists = try? SweepAxis.axes(of: options) else { return nil }
        let withoutSeeds = allLists.filter { !["--seed", "--runs"].contains($0.option) }
        return withoutSeeds.sorted { $0.option < $1.option }
    }

    /// Returns false if the `arguments` cannot make the runs of `stored` today.
    ///
    /// Each seed chooses its own nodes for a command such as `kill 30%`. Up to version 0.11.0, the
    /// first seed chose them for all runs, and the stored script names those nodes.
    func canRepeat(_ stored: Scenario) -> Bool {
        // The percentage in a setting, such as `loss 10%`, chooses no nodes.
        let hasShare = argumentsOfDoOption.contains { $0.contains(/(kill|pause|cut) [^@]*\d%/) }
        return !hasShare || stored.script?.text.contains("%") != false
    }

    /// Returns the `id` of a sweep with these `combinations`, in any order and with any seeds.
    static func id(of combinations: [Scenario]) -> String {
        id(ofScenarios: combinations.map(\.json))
    }

    /// Returns the `id` of a sweep whose lines have these `scenarios`, one for each combination.
    static func id(ofScenarios scenarios: [JSONValue]) -> String {
        let hashes = scenarios.map { $0.updated(with: ["seed": 0]).description.shortHash }
        return hashes.sorted().joined().shortHash
    }
}

extension SweepOutline {
    static let maxRunCount = 1_000_000

    /// The members of a JSON object; those with nil are left out.
    var members: [(String, JSONValue?)] {
        func list(_ texts: [String]) -> JSONValue { .array(texts.map(JSONValue.string)) }
        var goals: JSONValue?
        if !criteria.goals.isEmpty { goals = list(criteria.goals) }

        return [
            ("id", .string(id)),
            ("combinations", JSONValue(combinationCount)),
            ("seeds", .string("\(seeds)")),
            ("arguments", list(arguments)),
            ("goals", goals),
            ("x-axis", criteria.xAxis.map(JSONValue.string)),
            ("y-axis", criteria.yAxis.map(JSONValue.string)),
        ]
    }

    /// Creates the outline from an object with its `members`; nil if one is wrong, or if `id`,
    /// `combinations` or `seeds` is missing.
    ///
    ///     {"id":"9f2c…","combinations":2,"seeds":"42..61","arguments":["--topology","grid,heap"]}
    init?(_ json: JSONValue) {
        guard let id = json.string(at: "id"),
            let combinationCount = json.value(at: "combinations")?.integer,
            let seeds = json.string(at: "seeds").flatMap(RangeList.init(parsing:)),
            let arguments = json.strings(at: "arguments"),
            let goals = json.strings(at: "goals")
        else { return nil }

        let maxCombinationCount = Self.maxRunCount / seeds.count
        guard (0...maxCombinationCount).contains(combinationCount) else { return nil }

        let criteria = SweepCriteriaText(
            goals: goals, xAxis: json.string(at: "x-axis"), yAxis: json.string(at: "y-axis"))
        self.init(
            id: id, combinationCount: combinationCount, seeds: seeds, arguments: arguments,
            criteria: criteria)
    }
}

extension String {
    /// A hash of the text, as sixteen hexadecimal digits.
    var shortHash: String { Array(utf8).stableHash().digestText }
}

extension JSONValue {
    func string(at key: String) -> String? {
        if case .string(let text)? = value(at: key) { text } else { nil }
    }

    /// Returns the strings in the member `key`: an empty array if it is missing, and nil if it is
    /// no list of strings.
    fileprivate func strings(at key: String) -> [String]? {
        guard let member = value(at: key) else { return [] }
        guard case .array(let elements) = member else { return nil }

        var texts: [String] = []
        for element in elements {
            guard case .string(let text) = element else { return nil }
            texts.append(text)
        }
        return texts
    }
}
