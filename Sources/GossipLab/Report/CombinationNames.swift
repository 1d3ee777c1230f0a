import Engine
import Formats
import ProtocolFiles
import Text

/// The names of a sweep's combinations, made of the options in which they differ.
struct CombinationNames {
    /// The options in which combinations differ, in the order of `Scenario.options`, without `--`.
    let variedOptions: [String]
    /// The options that name a combination: those in `varied`, but with `preset` or `protocol` in
    /// place of the options that follow from it.
    let shownOptions: [String]
    /// The varied option along which a chart draws lines: the numeric or duration option with the
    /// most values among the `lineCandidates`. Nil if there is none.
    let lineOption: String?
    /// The options with the same value in all combinations: the basic ones, such as `node-count`,
    /// and others that differ from the default.
    private let common: [(name: String, value: String)]
    /// The names of the presets by the combinations with seed 0; empty unless they differ.
    private let presets: [Scenario: String]
    /// True if the sweep shows how a cluster behaves as it grows.
    let isNodeCountSweep: Bool
    private let isPartial: Bool

    /// The name under which a script counts as an option.
    fileprivate static let commands = "--do"

    init(_ report: SweepReport) {
        let options = report.combinations.lazy.map(\.scenario).optionColumns
        let names = options.optionNames
        let values = options.columns.map(Set.init)
        let differing = options.differingIndices
        // An option does not count as varied just because it is inactive in some combinations.
        let essential = differing.filter { values[$0].subtracting([.absent]).count > 1 }
        let areEnough = options.distinctCount(of: essential) == report.combinations.count
        let indices = (areEnough ? essential : differing).filter { index in
            // Nor does an option that only follows its leader.
            guard let name = Setting.named(names[index])?.leadingSettingName,
                let leader = names.firstIndex(of: name)
            else { return true }
            return options.distinctCount(of: [leader, index]) > options.distinctCount(of: [leader])
        }
        variedOptions = indices.map { names[$0] }
        presets = Self.presets(in: report, variedCount: indices.count)
        let shown = Self.shown(of: variedOptions, in: report, presets: presets)
        self.shownOptions = shown

        let numeric = indices.filter { index in
            shown.contains(names[index])
                && values[index].allSatisfy { $0.numericValue != nil || $0 == .absent }
        }
        let candidates = Self.lineCandidates(
            among: numeric.map { names[$0] }, on: report.chosenAxes)
        lineOption =
            numeric.filter { candidates.contains(names[$0]) }
            .max { values[$0].count < values[$1].count }.map { names[$0] }
        isNodeCountSweep = lineOption == "node-count" && report.chosenAxes == nil
        isPartial = report.isPartial
        common = Self.common(of: report, without: Set(differing.map { names[$0] }))
    }

    /// Returns the presets that were typed. A file of runs names none, but its combinations may all
    /// equal presets.
    private static func presets(in report: SweepReport, variedCount: Int) -> [Scenario: String] {
        let scenarios = report.combinations.map { $0.scenario.seeded(0) }
        let exact = Dictionary(
            NamedScenario.all.map { ($0.scenario.seeded(0), $0.name) },
            uniquingKeysWith: { first, _ in first })
        return [report.chosenPresets, variedCount > 1 ? exact : [:]].first { presets in
            let names = Set(scenarios.map { presets[$0] })
            return names.count > 1 && !names.contains(nil)
        } ?? [:]
    }

    private static func shown(
        of varied: [String], in report: SweepReport, presets: [Scenario: String]
    ) -> [String] {
        let scenarios = report.combinations.map(\.scenario)
        let preset = { (scenario: Scenario) in presets[scenario.seeded(0)] ?? "" }
        var names = presets.isEmpty ? [] : ["preset"]
        var implied = presets.isEmpty ? [] : varied
        var groups = scenarios.grouped(by: preset).map(\.elements)

        // The name of any other protocol is a single option.
        let gossip = report.isEpidemic ? nil : scenarios.first { $0.textbookGossipName != nil }
        let mixesFiles = Set(scenarios.map { $0.protocolFile == nil }).count > 1
        let subgroups = groups.flatMap { $0.grouped(by: \.protocolName).map(\.elements) }
        if gossip != nil || mixesFiles || !presets.isEmpty, subgroups.count > groups.count {
            names.append("protocol")
            implied += ["dissemination", "protocol"] + (gossip?.textbookGossipSettingNames ?? [])
            groups = subgroups
        }

        return names
            + varied.filter { option in
                !implied.contains(option)
                    || groups.contains { Set($0.map { $0.value(of: option) }).count > 1 }
            }
    }

    private func value(of option: String, in scenario: Scenario) -> SettingValue? {
        switch option {
        case "preset": presets[scenario.seeded(0)].map(SettingValue.text)
        case "protocol": .text(scenario.protocolName)
        default: scenario.value(of: option)
        }
    }

    /// Begins each line that a protocol file prints with the options and the seed of its run.
    static func labelProtocolOutput(of scenarios: [Scenario]) {
        guard scenarios.contains(where: { $0.protocolFile != nil }) else { return }
        let names = CombinationNames(
            SweepReport(scenarios.map { .init(scenario: $0, outcomes: []) }))
        ProtocolConsole.nameRuns { scenario in
            let options = names.text(
                of: .init(scenario: scenario, outcomes: []), for: names.shownOptions)
            return (options.isEmpty ? "" : options + ", ") + "seed \(scenario.seed)"
        }
    }

    private static func common(
        of report: SweepReport, without varied: Set<String>
    ) -> [(name: String, value: String)] {
        guard let first = report.combinations.first?.scenario else { return [] }
        var always: Set = ["node-count", "topology", "rate", "time-limit", "latency"]
        var (base, preset) = (Scenario(), [(name: String, value: String)]())
        if report.endsAtConvergence {
            always = ["node-count", "topology", "gossip-mode"]
            (base, preset) = (NamedScenario.epidemic.scenario, [("preset", "epidemic")])
        }
        if !report.isEpidemic, let name = first.textbookGossipName {
            base = base.adoptingProtocol(called: name)
            if report.combinations.allSatisfy({ $0.scenario.protocolName == name }) {
                preset.append(("protocol", name))
            }
        }
        if first.workload.valueInterval != nil { always.remove("rate") }
        if report.isAboutDeliveries, first.broadcastProtocol.traits.tuning.hasOwnDefaults,
            let rule = DisseminationRule.all.first(where: {
                $0.name == first.broadcastProtocol.rule.name
            })
        {
            base.broadcastProtocol.switchRule(rule)
            always.insert("dissemination")
        }
        if !first.network.hasSingleMeanLatency { always.remove("latency") }
        let own = [first].fileSettingNames
        let options = zip(first.optionsWithoutSeed(and: own), base.optionsWithoutSeed(and: own))
        return preset
            + options.compactMap { option, standard in
                guard !varied.contains(option.name), option.value != .absent,
                    always.contains(option.name) || option.value != standard.value
                else { return nil }
                return (Setting.usualName(of: option.name), option.value.text(of: option.name))
            }
    }

    /// The varied options that make the task of a protocol harder or easier.
    var conditionOptions: [String] { variedOptions.filter(Self.isCondition) }

    private static func isCondition(_ name: String) -> Bool {
        guard let group = Setting.named(name)?.group else { return false }
        return ["node-count", "silent-nodes", "validation"].contains(name)
            || [.clients, .network, .faults].contains(group)
    }

    /// Returns the numeric options along which lines may run. On chosen axes, an option on an axis
    /// comes first, and a condition last.
    private static func lineCandidates(among names: [String], on axes: SweepReport.Axes?)
        -> [String]
    {
        guard let axes else { return names }
        let onAxes = [axes.x, axes.y].filter { $0.metric.subject == .settings }
            .map { String($0.metric.name.trimmingPrefix("--")) }
        let groups = [names.filter(onAxes.contains), names.filter { !isCondition($0) }]
        return groups.first { !$0.isEmpty } ?? names
    }

    /// Returns the conditions for whose values a chart has separate plots; none if it has no lines,
    /// or if the plots would be too many.
    ///
    /// For example, each value size gets its own plot, because a shared latency scale would flatten
    /// all lines.
    func panelOptions(of report: SweepReport) -> [String] {
        guard report.chosenAxes != nil, lineOption != nil else { return [] }
        let options = conditionOptions.filter { $0 != lineOption }
        return Set(report.combinations.map { text(of: $0, for: options) }).count <= 4 ? options : []
    }

    /// Returns the indices of the combinations that compete with each other. On chosen axes, those
    /// are the combinations under the same `conditions`, and otherwise all. With a single Pareto
    /// front, the easiest condition, such as the smallest value size, would always win.
    func tasks(of report: SweepReport) -> [[Int]] {
        let conditions = report.chosenAxes == nil ? [] : conditionOptions
        return Array(report.combinations.indices)
            .grouped { text(of: report.combinations[$0], for: conditions) }.map(\.elements)
    }

    /// The common options, for instance `node-count 25, rate 100`.
    var commonText: String { common.map { "\($0.name) \($0.value)" }.joined(separator: ", ") }

    /// As many of the common options as fit into the subtitle of a chart: `25 nodes, 100 op/s`.
    var subtitle: String {
        let units = [
            "node-count": " nodes", "latency": " ms apart", "rate": " op/s", "time-limit": " s",
            "topology": "",
        ]
        let words = common.map { name, value in units[name].map { value + $0 } ?? "\(name) \(value)"
        }
        let text = (isPartial ? "PARTIAL: " : "") + words.joined(separator: ", ")
        let lines = text.wrapped(to: 110, separator: ", ")
        return (lines.first ?? "") + (lines.count > 1 ? ", …" : "")
    }

    /// Returns the varied options of `combination`, such as `tree4, 50ms`; a summary of its
    /// scenario if there is no other combination.
    func name(of combination: SweepReport.Combination) -> String {
        shownOptions.isEmpty
            ? combination.scenario.summaryWithoutSeed : text(of: combination, for: shownOptions)
    }

    /// Returns the name of the chart line through `combination`: its varied options without
    /// `lineOption` and `others`.
    func seriesName(of combination: SweepReport.Combination, without others: [String] = [])
        -> String
    {
        text(of: combination, for: shownOptions.filter { $0 != lineOption && !others.contains($0) })
    }

    /// Returns the clusters of each series by ascending size, the series in the order of `report`.
    func combinationsBySeries(of report: SweepReport) -> [(
        series: String, clusters: [SweepReport.Combination]
    )] {
        report.combinations.grouped { seriesName(of: $0) }.map { name, clusters in
            (name, clusters.sorted { $0.scenario.nodeCount < $1.scenario.nodeCount })
        }
    }

    /// Returns the value of `lineOption` for `combination`, such as `50ms`; empty if there are no
    /// lines.
    func pointLabel(of combination: SweepReport.Combination) -> String {
        lineOption.map { combination.scenario.value(of: $0)?.text(of: $0) ?? "-" } ?? ""
    }

    /// Returns the value of `option` for `combination`, `-` if it is inactive there.
    func value(of option: String, in combination: SweepReport.Combination) -> String {
        guard let value = value(of: option, in: combination.scenario) else { return "-" }
        return value.numericValue == nil ? value.tableText.onOneLine : value.text(of: option)
    }

    /// Returns the values of some options for `combination`, such as `tree4, 50ms`.
    func text(of combination: SweepReport.Combination, for names: [String]) -> String {
        let numericCount = names.count { combination.scenario.value(of: $0)?.numericValue != nil }
        return names.compactMap { name in
            switch value(of: name, in: combination.scenario) {
            case nil, .absent?: return nil
            case .flag(let isSet)?: return isSet ? name : "no-\(name)"
            case .texts([])?, .text("none")?: return "no \(name)"
            case let value?:
                // Without its name, a number could belong to any of several options.
                let text = value.text(of: name)
                let hasOwnUnit = name == "bandwidth" || name == "value-size" && text.hasSuffix("B")
                let needsName =
                    value.numericValue != nil && (numericCount > 1 || !value.isDuration)
                    && !hasOwnUnit
                return needsName ? "\(Setting.usualName(of: name)) \(text)" : text
            }
        }
        .joined(separator: ", ")
    }
}

extension SweepReport {
    /// Creates the report on `runs`, in any order.
    init(of runs: some Sequence<(scenario: Scenario, outcome: RunOutcome)>) {
        var outcomes: [Scenario: [RunOutcome]] = [:]
        for run in runs {
            outcomes[run.scenario.seeded(0), default: []].append(run.outcome)
        }
        self.init(sorting: outcomes.map { Combination(scenario: $0, outcomes: $1) })
    }

    /// Creates the report on `combinations`, which it sorts by their options, numbers by size.
    init(sorting combinations: [Combination]) {
        let columns = combinations.lazy.map(\.scenario).optionColumns.columns.filter { !$0.isEmpty }
        let order = combinations.indices.sorted { left, right in
            if let column = columns.first(where: { $0[left] != $0[right] }) {
                return column[left].comesBefore(column[right])
            }
            return left < right
        }
        self.init(order.map { combinations[$0] })
    }

    /// True if all combinations are variants of the preset `epidemic`, whose kinds of gossip are
    /// chosen with `--gossip-mode`.
    fileprivate var isEpidemic: Bool {
        endsAtConvergence && combinations.allSatisfy(\.scenario.broadcastProtocol.rule.sendsNothing)
    }

    /// Each of the `challenges` and, if there are two, both together.
    var challengeSets: [(name: String, challenges: [BroadcastChallenge])] {
        let single = challenges.map { ("challenge \($0.name)", [$0]) }
        return challenges == BroadcastChallenge.withLimits
            ? single + [("both", challenges)] : single
    }
}

extension Scenario {
    /// The options without the seed, and without a recovery period that is derived from the other
    /// options. The `fileSettings` of a protocol file each count as an option, in place of `--set`.
    fileprivate func optionsWithoutSeed(
        and fileSettings: [String]
    ) -> [(name: String, value: SettingValue)] {
        settingValues.filter { $0.name != "seed" && $0.name != Setting.assignments.name }
            .map { name, value in
                name == "recovery" && recovery == recoveryForExchanges
                    ? (name, .absent) : (name, value)
            } + fileSettings.map { ($0, value(of: $0) ?? .absent) }
    }

    fileprivate func value(of name: String) -> SettingValue? {
        if let setting = Setting.named(name) { return setting.value(self) }
        if let file = inputFiles.first(where: { $0.hashColumnName == name }) {
            return .text(String(file.hash().prefix(8)))
        }
        if name == CombinationNames.commands {
            return script.map { .text($0.lines.joined(separator: " ")) }
        }
        return protocolFile?.settings.first { $0.optionName == name }
            .map { Double($0.value).map(SettingValue.number) ?? .text($0.value) }
    }
}

extension ProtocolFile.Setting {
    /// The name, which differs from those of all options.
    fileprivate var optionName: String { Setting.named(name) == nil ? name : "set \(name)" }
}

extension Sequence<Scenario> {
    /// The options by which the scenarios are named and sorted.
    fileprivate var optionColumns: OptionColumns {
        let fileSettings = fileSettingNames
        return OptionColumns(lazy.map { $0.optionsWithoutSeed(and: fileSettings) })
    }

    /// The names of the settings that were given to any protocol file, and of whatever else tells
    /// runs apart.
    fileprivate var fileSettingNames: [String] {
        let settings = Set(flatMap { $0.protocolFile?.settings.map(\.optionName) ?? [] })
        let versions = Set(filesWithSeveralVersions.map(\.file.hashColumnName))
        let commands: [String] = contains { $0.script != nil } ? [CombinationNames.commands] : []
        return settings.sorted() + versions.sorted() + commands
    }
}
