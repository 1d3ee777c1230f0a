import Engine
import Formats

/// Chooses the options that name a sweep's combinations.
///
/// A *combination* is one scenario of a sweep, apart from its seed: `--topology grid,heap
/// --latency 10,50` has four, such as `grid, latency 10`. The choice has three steps:
///
/// 1. The *varied* options are those in which the combinations differ: `topology` and `latency`.
/// 2. The *shown* options are the same, unless a *shorthand* can replace several of them. The
///    shorthands are `protocol` and `preset`, which is a built-in scenario with a name.
/// 3. A chart draws its lines along one shown numeric option: a line for each topology joins the
///    points for `latency` 10 and 50.
extension CombinationNames {
    struct VariedOption {
        let name: String
        /// The values in all combinations, with `.absent` if the option is *inactive* in some: it
        /// has no effect there, like a gossip interval without anti-entropy.
        let values: Set<SettingValue>

        var isNumeric: Bool { values.allSatisfy { $0.numericValue != nil || $0 == .absent } }
    }

    /// Returns the options that differ, without those that differ only as a side effect.
    /// `table` has a column for each option, and a row for each combination.
    static func variedOptions(in table: OptionColumns, combinationCount: Int)
        -> [VariedOption]
    {
        let values = table.columns.map(Set.init)
        let differing = table.differingIndices

        // In a sweep with and without anti-entropy, the gossip interval may have the values
        // `[100ms, .absent]`, of which only one is real. Leave such an option out if the options
        // with several real values already tell all combinations apart.
        let withSeveralValues = differing.filter { values[$0].subtracting([.absent]).count > 1 }
        let doTheseSuffice = table.distinctRowCount(of: withSeveralValues) == combinationCount
        let indices = doTheseSuffice ? withSeveralValues : differing

        return indices.filter { !onlyFollowsLeader(optionAt: $0, in: table) }
            .map { VariedOption(name: table.optionNames[$0], values: values[$0]) }
    }

    /// Returns true if the option adds nothing to its *leader*, another option that also sets it.
    /// For example, `--d 4,8` sets GossipSub's `d-low` too, and `d` alone tells the two apart.
    private static func onlyFollowsLeader(optionAt index: Int, in table: OptionColumns) -> Bool {
        guard let leaderName = Setting.named(table.optionNames[index])?.leadingSettingName,
            let leader = table.optionNames.firstIndex(of: leaderName)
        else { return false }
        return table.distinctRowCount(of: [leader, index]) <= table.distinctRowCount(of: [leader])
    }

    /// Returns the names of presets, keyed by the scenarios made from them. All seeds are set to 0,
    /// so that they do not affect a lookup. `variedCount` is the number of varied options.
    ///
    /// The result is empty unless each combination has a preset, and at least two presets occur.
    static func presets(in report: SweepReport, variedCount: Int) -> [Scenario: String] {
        let scenarios = report.combinations.map { $0.scenario.seeded(0) }
        func canNameCombinations(_ presets: [Scenario: String]) -> Bool {
            let names = Set(scenarios.map { presets[$0] })
            let hasCombinationWithoutPreset = names.contains(nil)
            return names.count > 1 && !hasCombinationWithoutPreset
        }

        // First try the presets that the user has named with `--preset`.
        if canNameCombinations(report.chosenPresets) { return report.chosenPresets }

        // A single varied option is enough to name the combinations.
        guard variedCount > 1 else { return [:] }

        // Stored runs do not always name a preset, but their combinations may all equal presets.
        let allPresets = Dictionary(
            NamedScenario.all.map { ($0.scenario.seeded(0), $0.name) },
            uniquingKeysWith: { first, _ in first })
        return canNameCombinations(allPresets) ? allPresets : [:]
    }

    /// Returns the `varied` options, with the shorthands `preset` and `protocol` in place of the
    /// options that they imply.
    ///
    /// For example, the protocols `push` and `plumtree` differ in `dissemination`, `gossip-mode`
    /// and more. A sweep of both shows `protocol` in their place. `presets` is the result of
    /// `presets(in:variedCount:)`.
    static func shownOptions(
        for varied: [String], in report: SweepReport, presets: [Scenario: String]
    ) -> [String] {
        let scenarios = report.combinations.map(\.scenario)
        var shorthands: [String] = []
        // The options for which the `shorthands` stand.
        var implied: [String] = []
        // Each group has the scenarios that the `shorthands` cannot tell apart.
        var groups = [scenarios]

        // 1. A preset stands for all options.
        if !presets.isEmpty {
            shorthands.append("preset")
            implied = varied
            groups = scenarios.grouped { presets[$0.seeded(0)] ?? "" }.map(\.elements)
        }

        // 2. The protocol is worth showing only if it splits a group.
        let groupsByProtocol = groups.flatMap { $0.grouped(by: \.protocolName).map(\.elements) }
        let splitsGroup = groupsByProtocol.count > groups.count
        if splitsGroup,
            let options = optionsImpliedByProtocol(in: report, hasPresets: !presets.isEmpty)
        {
            shorthands.append("protocol")
            implied += options
            groups = groupsByProtocol
        }

        // 3. An implied option is still needed if it differs between scenarios that have the same
        // preset and protocol.
        func differsWithinGroup(_ option: String) -> Bool {
            groups.contains { group in Set(group.map { $0.reportedValue(of: option) }).count > 1 }
        }
        return shorthands + varied.filter { !implied.contains($0) || differsWithinGroup($0) }
    }

    /// Returns the options for which the shorthand `protocol` stands; nil if it is not needed.
    ///
    /// A scenario stores its protocol in one of two options: a built-in protocol in
    /// `dissemination`, and the path of a user's file in an option that is also called `protocol`.
    /// The shorthand is needed if neither option can name the protocols by itself:
    ///
    ///     flood, plumtree    not needed: `dissemination` is shown
    ///     push, plumtree     needed: `push` also sets further options
    ///     flood, mine.py     needed: the names are in different options
    ///     with presets       needed: `preset` has replaced both options
    private static func optionsImpliedByProtocol(in report: SweepReport, hasPresets: Bool)
        -> [String]?
    {
        let scenarios = report.combinations.map(\.scenario)
        let protocolOptions = ["dissemination", "protocol"]

        // `push`, `pull` and `push-pull` are the *textbook gossip* protocols. Each sets further
        // options, such as `gossip-mode`, and the shorthand stands for those too. The exception is
        // a sweep of only variants of the preset `epidemic`, where `gossip-mode` itself is shown.
        if !report.isEpidemic, let gossip = scenarios.first(where: { $0.textbookGossipName != nil })
        {
            return protocolOptions + gossip.textbookGossipSettingNames
        }

        let mixesFilesWithBuiltIns = Set(scenarios.map { $0.protocolFile == nil }).count > 1
        return (mixesFilesWithBuiltIns || hasPresets) ? protocolOptions : nil
    }

    /// Returns the option along which the chart's lines run: of the `lineCandidates`, the option
    /// with the most values.
    static func optionAlongChartLines(among numeric: [VariedOption], on axes: SweepReport.Axes?)
        -> String?
    {
        let candidates = lineCandidates(among: numeric, on: axes)
        return candidates.max { $0.values.count < $1.values.count }?.name
    }

    /// Returns the `numeric` options along which lines may run, by the first rule that gives any.
    /// `axes` are the chart's x and y if the user has chosen them; otherwise only rule 3 applies.
    ///
    /// 1. The options that are on an axis.
    /// 2. Those that are not *conditions*, which make the task harder or easier, like `node-count`.
    /// 3. All of them.
    private static func lineCandidates(among numeric: [VariedOption], on axes: SweepReport.Axes?)
        -> [VariedOption]
    {
        guard let axes else { return numeric }

        // An axis shows a measurement, such as `bytes`, or an option, such as `d`. If a measurement
        // has the same name, the option's axis has dashes in front, as in `--latency`.
        let axesShowingOptions = [axes.x, axes.y].filter { $0.metric.subject == .settings }
        let axisOptions = axesShowingOptions.map { String($0.metric.name.trimmingPrefix("--")) }
        let onAxes = numeric.filter { axisOptions.contains($0.name) }
        if !onAxes.isEmpty { return onAxes }

        let withoutConditions = numeric.filter { !isCondition($0.name) }
        return withoutConditions.isEmpty ? numeric : withoutConditions
    }
}
