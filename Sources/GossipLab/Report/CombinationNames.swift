import Engine
import Formats
import ProtocolFiles
import Text

/// The names of a sweep's combinations, made of the options in which they differ.
///
/// The sweep `--topology grid,tree4 --batch-interval 0ms,50ms` has four combinations, such as
/// `tree4, 50ms`. Its chart draws a line, or *series*, for each topology, and labels the points
/// with the batch interval:
///
///     tree4, 50ms   name(of:)         the values of all `shownOptions`
///     tree4         seriesName(of:)   the same without `optionAlongChartLines`
///            50ms   pointLabel(of:)   the value of `optionAlongChartLines`
///
/// Options are spelled without their `--`. An option is *inactive* in a combination where it has no
/// effect, and its value is then `.absent`.
struct CombinationNames {
    /// The options in which combinations differ, in the order of `Scenario.settingValues`. Those
    /// that differ only as a side effect, as GossipSub's `d-low` follows its `d`, are left out.
    let variedOptions: [String]
    /// The options that name a combination: the `variedOptions`, but with a *shorthand*, `preset`
    /// or `protocol`, in place of the options that it sets. `model` follows if only some of the
    /// stored runs used a removed model.
    let shownOptions: [String]
    /// The numeric or duration option along which a chart draws lines; nil if there is none.
    let optionAlongChartLines: String?
    /// True if the chart shows how a cluster behaves as it grows. Chosen axes replace that chart.
    let isNodeCountSweep: Bool

    private let common: CommonOptions
    /// The preset of each combination, by its scenario with seed 0; empty unless presets differ.
    private let presets: [Scenario: String]
    /// True if some runs of the sweep are known to be missing.
    private let isPartial: Bool

    private static let maxPanelCount = 4
    private static let maxSubtitleColumns = 110

    init(_ report: SweepReport) {
        let table = report.combinations.lazy.map(\.scenario).optionColumns
        let varied = Self.variedOptions(in: table, combinationCount: report.combinations.count)
        variedOptions = varied.map(\.name)

        presets = Self.presets(in: report, variedCount: varied.count)
        let shown = Self.shownOptions(for: variedOptions, in: report, presets: presets)
        let hasBothModels = Set(report.combinations.map(\.hasRemovedModel)).count > 1
        shownOptions = hasBothModels ? shown + ["model"] : shown

        let numeric = varied.filter { shown.contains($0.name) && $0.isNumeric }
        optionAlongChartLines = Self.optionAlongChartLines(among: numeric, on: report.chosenAxes)
        isNodeCountSweep = optionAlongChartLines == "node-count" && report.chosenAxes == nil

        // An option that differs only as a side effect is not common either. So leave out all
        // options that differ, which may be more than the `variedOptions`.
        let differing = Set(table.differingIndices.map { table.optionNames[$0] })
        common = CommonOptions(of: report, without: differing)
        isPartial = report.isPartial
    }

    // MARK: Names

    /// Returns the values of the `shownOptions`, such as `tree4, 50ms`; a summary of the scenario
    /// if there is no other combination.
    func name(of combination: SweepReport.Combination) -> String {
        if shownOptions.isEmpty { return combination.scenario.summaryWithoutSeed }
        return text(of: combination, for: shownOptions)
    }

    /// Returns the name of the chart line through `combination`: its name without
    /// `optionAlongChartLines` and the `omitted` options.
    func seriesName(of combination: SweepReport.Combination, without omitted: [String] = [])
        -> String
    {
        let options = shownOptions.filter { $0 != optionAlongChartLines && !omitted.contains($0) }
        return text(of: combination, for: options)
    }

    /// Returns a label such as `50ms`; empty if there are no lines.
    func pointLabel(of combination: SweepReport.Combination) -> String {
        guard let optionAlongChartLines else { return "" }
        let value = combination.scenario.reportedValue(of: optionAlongChartLines)
        return value?.text(of: optionAlongChartLines) ?? "-"
    }

    /// Returns the table cell of `option` for `combination`, `-` if the option is inactive there.
    func value(of option: String, in combination: SweepReport.Combination) -> String {
        guard let value = shownValue(of: option, in: combination) else { return "-" }

        let isNumber = value.numericValue != nil
        return isNumber ? value.text(of: option) : value.tableText.onOneLine
    }

    /// Returns the values of those `options` that are active in `combination`, such as
    /// `grid, latency 50` or `2kB, d 4, idontwant`.
    func text(of combination: SweepReport.Combination, for options: [String]) -> String {
        let scenario = combination.scenario
        let numberCount = options.count { scenario.reportedValue(of: $0)?.numericValue != nil }

        let phrases = options.compactMap { option -> String? in
            guard let value = shownValue(of: option, in: combination) else { return nil }
            return Self.phrase(for: value, of: option, isAmongNumbers: numberCount > 1)
        }
        return phrases.joined(separator: ", ")
    }

    /// Returns one option as a part of a name, such as `tree4`, `no fault` or `node-count 9`; nil
    /// if the option is inactive. `isAmongNumbers` is true if the name has several numbers.
    private static func phrase(for value: SettingValue, of option: String, isAmongNumbers: Bool)
        -> String?
    {
        switch value {
        case .absent: return nil
        case .flag(let isSet): return isSet ? option : "no-\(option)"
        case .texts([]), .text("none"): return "no \(option)"
        default: break
        }

        let text = value.text(of: option)
        let isNumber = value.numericValue != nil
        guard isNumber else { return text }

        // A number needs the name of its option, unless its unit tells the option: `38Mbit`, `2kB`,
        // or `50ms` as the only number.
        let hasOwnUnit = option == "bandwidth" || (option == "value-size" && text.hasSuffix("B"))
        let isLoneDuration = value.isDuration && !isAmongNumbers
        if hasOwnUnit || isLoneDuration { return text }
        return "\(Setting.usualName(of: option)) \(text)"
    }

    private func shownValue(of option: String, in combination: SweepReport.Combination)
        -> SettingValue?
    {
        let scenario = combination.scenario
        return switch option {
        case "model": .text(combination.hasRemovedModel ? "earlier" : "current")
        case "preset": presets[scenario.seeded(0)].map(SettingValue.text)
        case "protocol": .text(scenario.protocolName)
        default: scenario.reportedValue(of: option)
        }
    }

    /// Labels the lines that a protocol file prints from now on. A label has the options and the
    /// seed of the run, such as `tree4, 50ms, seed 42`.
    static func labelProtocolOutput(of scenarios: [Scenario]) {
        guard scenarios.contains(where: { $0.protocolFile != nil }) else { return }

        // Names depend only on the scenarios, so a report without results will do.
        let combinations = scenarios.map { SweepReport.Combination(scenario: $0, outcomes: []) }
        let names = CombinationNames(SweepReport(combinations))
        ProtocolConsole.nameRuns { scenario in
            let combination = SweepReport.Combination(scenario: scenario, outcomes: [])
            let options = names.text(of: combination, for: names.shownOptions)
            let seed = "seed \(scenario.seed)"
            return options.isEmpty ? seed : "\(options), \(seed)"
        }
    }

    // MARK: Common options

    /// The options that all combinations share, such as `node-count 25, rate 100`.
    var commonText: String { common.text }

    /// As many of the common options as fit into the subtitle of a chart: `25 nodes, 100 op/s`.
    var subtitle: String {
        let text = (isPartial ? "PARTIAL: " : "") + common.textWithUnits
        let lines = text.wrapped(to: Self.maxSubtitleColumns, separator: ", ")
        let ellipsis = lines.count > 1 ? ", …" : ""
        return (lines.first ?? "") + ellipsis
    }

    // MARK: Groups of combinations

    /// The varied *conditions*: the options that make the task of a protocol harder or easier, such
    /// as the value size or the bandwidth.
    var conditionOptions: [String] { variedOptions.filter(Self.isCondition) }

    private static func isCondition(_ option: String) -> Bool {
        guard let group = Setting.named(option)?.group else { return false }
        let isInGroupOfConditions = [.clients, .network, .faults].contains(group)
        let otherConditions = ["node-count", "silent-nodes", "validation"]
        return isInGroupOfConditions || otherConditions.contains(option)
    }

    /// Returns the *tasks*, each as the indices of the combinations that compete with each other.
    ///
    /// A task has the combinations under the same conditions, so that none wins merely by an easier
    /// condition, such as a smaller value size.
    func tasks(of report: SweepReport) -> [[Int]] {
        let conditions = conditionOptions
        return Array(report.combinations.indices)
            .grouped { text(of: report.combinations[$0], for: conditions) }
            .map(\.elements)
    }

    /// Returns the conditions that split a chart into *panels*, which are separate plots; none if
    /// the chart has no chosen axes or no lines, or if the panels would be too many.
    ///
    /// For example, each value size gets its own panel, because a shared latency scale would
    /// flatten all lines.
    func panelOptions(of report: SweepReport) -> [String] {
        guard report.chosenAxes != nil, optionAlongChartLines != nil else { return [] }

        let options = conditionOptions.filter { $0 != optionAlongChartLines }
        let panelNames = Set(report.combinations.map { text(of: $0, for: options) })
        return panelNames.count <= Self.maxPanelCount ? options : []
    }

    /// Returns the series of a sweep over the node count, in the order of `report`. The `clusters`
    /// of a series are its combinations, by ascending node count.
    func combinationsBySeries(of report: SweepReport) -> [(
        series: String, clusters: [SweepReport.Combination]
    )] {
        let series = report.combinations.grouped { seriesName(of: $0) }
        return series.map { name, clusters in
            (name, clusters.sorted { $0.scenario.nodeCount < $1.scenario.nodeCount })
        }
    }

    // MARK: Choosing the options

    private struct VariedOption {
        let name: String
        /// The values in all combinations, with `.absent` if the option is inactive in some.
        let values: Set<SettingValue>

        var isNumeric: Bool { values.allSatisfy { $0.numericValue != nil || $0 == .absent } }
    }

    private static func variedOptions(in table: OptionColumns, combinationCount: Int)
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
    private static func presets(in report: SweepReport, variedCount: Int) -> [Scenario: String] {
        let scenarios = report.combinations.map { $0.scenario.seeded(0) }
        func canNameCombinations(_ presets: [Scenario: String]) -> Bool {
            let names = Set(scenarios.map { presets[$0] })
            let hasCombinationWithoutPreset = names.contains(nil)
            return names.count > 1 && !hasCombinationWithoutPreset
        }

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
    /// and more. A sweep of both shows `protocol` in their place.
    private static func shownOptions(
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

        // A textbook gossip protocol, such as `push`, sets further options, such as `gossip-mode`,
        // and the shorthand stands for those too. The exception is a sweep of only variants of the
        // preset `epidemic`, where `gossip-mode` itself is shown.
        if !report.isEpidemic, let gossip = scenarios.first(where: { $0.textbookGossipName != nil })
        {
            return protocolOptions + gossip.textbookGossipSettingNames
        }

        let mixesFilesWithBuiltIns = Set(scenarios.map { $0.protocolFile == nil }).count > 1
        return (mixesFilesWithBuiltIns || hasPresets) ? protocolOptions : nil
    }

    private static func optionAlongChartLines(
        among numeric: [VariedOption], on axes: SweepReport.Axes?
    )
        -> String?
    {
        let candidates = lineCandidates(among: numeric, on: axes)
        return candidates.max { $0.values.count < $1.values.count }?.name
    }

    /// Returns the `numeric` options along which lines may run, by the first rule that gives any.
    /// `axes` are the chart's x and y if the user has chosen them; otherwise only rule 3 applies.
    ///
    /// 1. The options that are on an axis.
    /// 2. Those that are not conditions.
    /// 3. All of them.
    private static func lineCandidates(among numeric: [VariedOption], on axes: SweepReport.Axes?)
        -> [VariedOption]
    {
        guard let axes else { return numeric }

        // If a measurement has the name of an option, the option's axis has dashes in front, as in
        // `--latency`.
        let axesShowingOptions = [axes.x, axes.y].filter { $0.metric.subject == .settings }
        let axisOptions = axesShowingOptions.map { String($0.metric.name.trimmingPrefix("--")) }
        let onAxes = numeric.filter { axisOptions.contains($0.name) }
        if !onAxes.isEmpty { return onAxes }

        let withoutConditions = numeric.filter { !isCondition($0.name) }
        return withoutConditions.isEmpty ? numeric : withoutConditions
    }
}
