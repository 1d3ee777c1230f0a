import ArgumentParser
import Engine
import Formats
import Search

/// The input of `advise`: the cluster, the conditions under which the goals must be met, and the
/// settings that may change.
///
///     gossip-lab advise --node-count 100,1000 --gossip-nodes 3,4 --goal 'p99 <= 1s'
///
/// Here the fan-out is a setting that the search may change, so its list *restricts* the search to
/// 3 and 4. Any other list gives *conditions*: the goal must be met with 100 and with 1000 nodes.
/// The *baseline* settings are those before the search has changed any.
struct AdviceQuestion {
    /// The search among all settings of the protocol.
    let search: SettingSearch
    /// The scenario under each condition, with the baseline settings.
    let scenarios: [Scenario]
    /// The warnings about values that were probably meant differently.
    let warnings: [String]
    /// True if the user gave no request rate.
    let isRateAssumed: Bool
    /// The settings of memberlist for which the user has given a single value.
    let givenValues: MemberlistProgram.SettingValues
    /// True if the goals are about failure detection rather than dissemination.
    let isAboutFailureDetection: Bool
    /// The settings that were given under each condition.
    private let conditions: [GivenSettings]
    /// The scenario to which the settings are applied.
    private let base: Scenario
    /// The settings that the user has restricted to some values.
    private let restrictedAxes: [SearchSpace.Axis]

    /// The minimum number of values per run for a meaningful quantile.
    private static let minValueCount = 200.0

    /// The cluster that the user's options change, unless they choose a protocol.
    static let defaultScenario = NamedScenario.named("memberlist-lan") ?? Scenario()

    /// The options that choose a protocol. Without any of them, the question is about memberlist.
    private static let protocolOptions = [
        "preset", "protocol", "dissemination", "gossip-mode", "topology",
    ]

    /// Creates the question from `arguments`, the options of a scenario, whose values may be lists.
    /// The goals must also be met under the faults in `under`. `seedCount` is the number of runs
    /// per estimate; nil for the default.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(
        arguments: [String], under: String?, goals: [Goal], cost: Quantity, seedCount: Int?
    ) throws {
        let isAboutFailureDetection = goals.contains(where: \.isAboutFailureDetection)
        self.isAboutFailureDetection = isAboutFailureDetection

        // 1. The options with a single value describe the baseline.
        let axes = try SweepAxis.axes(of: arguments)
        let singleValued = axes.filter { $0.argumentsPerValue.count == 1 }
        let given = try GivenSettings.parsing(singleValued.flatMap(\.argumentsPerValue))
        base = try Self.baseScenario(
            for: axes, given: given, isAboutFailureDetection: isAboutFailureDetection)
        let baseline = try given.scenario(base: base)
        if !isAboutFailureDetection { try Self.checkSearchable(baseline) }

        // 2. Options for searchable settings restrict the search. The other lists give conditions.
        let isSearchable = { (axis: SweepAxis) in
            SearchSpace.isSearchable(
                axis.name, for: baseline, isAboutFailureDetection: isAboutFailureDetection)
        }
        restrictedAxes = try axes.filter(isSearchable).map {
            try Self.restriction($0, of: baseline)
        }
        let combinations = try Self.combinations(of: axes.filter { !isSearchable($0) }, with: given)
        if isAboutFailureDetection {
            conditions = try combinations.map { [base] in
                try $0.forFailureDetection(goals: goals, under: under, base: base)
            }
        } else {
            conditions = try Self.conditions(from: combinations, alsoUnder: under)
        }
        scenarios = try conditions.map { [base] in try $0.scenario(base: base) }

        // 3. Note what the report says about the options.
        warnings = try Self.ambiguityWarnings(about: axes, in: baseline)
        isRateAssumed = !axes.contains { $0.name == "rate" }
        givenValues = Self.memberlistValues(of: given, in: baseline)

        // 4. Set up the search.
        var space = SearchSpace(
            for: baseline, given: restrictedAxes, hasFaults: scenarios.contains(where: \.hasFaults),
            isAboutFailureDetection: isAboutFailureDetection)
        if !isAboutFailureDetection {
            space.mayAddRejoinInterval = Self.isRejoinIntervalFree(axes: axes, scenarios: scenarios)
        }
        let baselineSettings = space.axes.map { $0.at(baseline.text(of: $0.name)) }
        let defaultSeedCount = isAboutFailureDetection ? 60 : 10
        search = SettingSearch(
            space, current: baselineSettings, keepsCurrent: baseline.usesMemberlist,
            goals: goals, cost: cost, seedCount: seedCount ?? defaultSeedCount
        ) { [conditions, scenarios, base] settings in
            let values = settings.map { (name: $0.name, value: $0.text) }
            return try? zip(conditions, scenarios).map { condition, baseline in
                try condition.scenario(adding: values, baseline: baseline, base: base)
            }
        }
    }

    /// Returns the scenario that supplies the defaults. For dissemination, its runs last long
    /// enough for `minValueCount` values, but at least 20 s and at most 200 s.
    private static func baseScenario(
        for axes: [SweepAxis], given: GivenSettings, isAboutFailureDetection: Bool
    ) throws -> Scenario {
        let choosesProtocol = axes.contains { protocolOptions.contains($0.name) }
        var base = choosesProtocol ? Scenario() : defaultScenario

        let valueRate = try given.scenario(base: base).workload.valueRate
        if valueRate > 0 && !isAboutFailureDetection {
            let neededSeconds = (minValueCount / valueRate).rounded(.up)
            base.workload.timeLimit = .seconds(Int64(min(200, max(20, neededSeconds))))
        }
        return base
    }

    /// Throws a `ValidationError` unless `scenario` has values, and an interval to search for.
    private static func checkSearchable(_ scenario: Scenario) throws {
        guard scenario.workload.timeLimit != nil, scenario.workload.rate > 0 else {
            throw ValidationError(
                "without '--rate' and '--time-limit' there is nothing to measure.")
        }

        let traits = scenario.broadcastProtocol.traits
        guard !traits.sending.decidesWhenToSend else {
            throw ValidationError(
                "'advise' searches for the interval between messages, and \(traits.name) sends at "
                    + "once: compare its settings with 'gossip-lab sweep', as in \"gossip-lab sweep "
                    + "--preset ethereum --d 4..12 --goal 'delivery-p95 <= 550ms'\".")
        }
    }

    /// Returns the values that the user allows for a setting, in their canonical spelling.
    private static func restriction(
        _ axis: SweepAxis, of scenario: Scenario
    ) throws -> SearchSpace.Axis {
        let optionsWithValue = axis.argumentsPerValue.filter { $0.count == 2 }
        let values = try optionsWithValue.map { arguments in
            try GivenSettings.parsing([arguments]).scenario(base: scenario).text(of: axis.name)
        }
        return SearchSpace.Axis(name: axis.name, values: values)
    }

    /// Returns every combination of the values in lists, each with the `given` settings.
    private static func combinations(of axes: [SweepAxis], with given: GivenSettings) throws
        -> [GivenSettings]
    {
        let lists = axes.map(\.argumentsPerValue).filter { $0.count > 1 }
        return try lists.cartesianProduct().map { given.adding(try GivenSettings.parsing($0)) }
    }

    /// Returns the `combinations`, followed by the same combinations with the random faults in
    /// `nemesis`, such as `partition,pause`.
    private static func conditions(from combinations: [GivenSettings], alsoUnder nemesis: String?)
        throws -> [GivenSettings]
    {
        guard let nemesis else { return combinations }
        let faults = try GivenSettings.parsing([["--nemesis", nemesis]])
        return combinations + combinations.map { $0.adding(faults) }
    }

    /// Returns, for each option, the warnings about the first of its values that is ambiguous.
    private static func ambiguityWarnings(about axes: [SweepAxis], in scenario: Scenario) throws
        -> [String]
    {
        var warnings: [String] = []
        for axis in axes {
            let values = try axis.argumentsPerValue.map { try GivenSettings.parsing([$0]) }
            warnings += values.firstAmbiguityWarnings(in: [scenario])
        }
        return warnings
    }

    /// Returns the `given` settings of memberlist, with the values that they have in `scenario`.
    /// `--tcp` is not among them.
    private static func memberlistValues(
        of given: GivenSettings, in scenario: Scenario
    ) -> MemberlistProgram.SettingValues {
        var values: MemberlistProgram.SettingValues = [:]
        for (name, value) in scenario.settingValues where given.contains(name) {
            let isMemberlistSetting = MemberlistProgram.lanDefaults[name] != nil
            guard isMemberlistSetting, name != "tcp" else { continue }

            switch value {
            case .flag(let isSet): values[name] = isSet ? "on" : "off"
            case .absent: if name == "rejoin-interval" { values[name] = "0s" }
            default: values[name] = value.text
            }
        }
        return values
    }

    /// Returns true if the user has given no rejoin interval, and one would apply in all
    /// `scenarios`.
    private static func isRejoinIntervalFree(axes: [SweepAxis], scenarios: [Scenario]) -> Bool {
        let name = "rejoin-interval"
        if axes.contains(where: { $0.name == name }) { return false }
        return scenarios.allSatisfy { Setting.named(name)?.inactiveReason(in: $0) == nil }
    }
}

// MARK: Programs

extension AdviceQuestion {
    /// The programs that the question may apply to; empty unless the protocol is memberlist.
    var programs: [MemberlistProgram] {
        guard scenarios[0].usesMemberlist else { return [] }
        return MemberlistProgram.all(
            for: scenarios, isAboutFailureDetection: isAboutFailureDetection)
    }

    /// The names of the settings that the answer may change.
    var changeableSettingNames: Set<String> {
        let axesWithChoice = search.space.axes.filter { $0.values.count > 1 }
        return Set((axesWithChoice + restrictedAxes).map(\.name))
    }

    /// True if all goals are latency goals and bandwidth is unlimited. A program is then never
    /// advised to gossip less often than by default, even if probes or push-pull would suffice.
    private var wantsSpeed: Bool {
        guard !isAboutFailureDetection, search.goals.allSatisfy(\.metric.isTime) else {
            return false
        }
        return scenarios.allSatisfy {
            $0.network.nodeBandwidth == nil && $0.network.linkBandwidth == nil
        }
    }

    /// Returns a search over the settings that `program` exposes. They start from `given`; all
    /// others keep the program's defaults. `answer` has the best settings for memberlist itself.
    func search(
        for program: MemberlistProgram, near answer: [SearchSpace.SettingChoice],
        given: MemberlistProgram.SettingValues
    ) -> SettingSearch {
        var space = search.space.replacingAxisValues { axis in
            valuesToTry(on: axis, for: program, near: answer)
        }
        let isRejoiningOff =
            given["rejoin-interval"] == nil && program.defaults["rejoin-interval"] == "0s"
        space.mayAddRejoinInterval =
            !isAboutFailureDetection && program.exposes("rejoin-interval") && isRejoiningOff

        let baselineSettings = space.axes.map { axis in
            let allowedDefault = axis.values.first { $0 == program.defaults[axis.name] }
            return axis.at(allowedDefault ?? axis.values[0])
        }
        return SettingSearch(
            space, current: baselineSettings, keepsCurrent: true, goals: search.goals,
            cost: search.cost, seedCount: search.seedCount, isBrief: true
        ) { [conditions, scenarios, base] settings in
            let values = program.values(given: given, chosen: settings)
            return try? zip(conditions, scenarios).map { condition, baseline in
                let fitted = MemberlistProgram.clampingFanout(values, nodeCount: baseline.nodeCount)
                let pairs = fitted.map { (name: $0.key, value: $0.value) }
                return try condition.scenario(adding: pairs, baseline: baseline, base: base)
            }
        }
    }

    /// Returns the values of `axis` to try for `program`; nil to leave the setting out of the
    /// search. The first rule that applies decides:
    ///
    /// 1. A setting that the program does not expose keeps its default.
    /// 2. A setting that the user has restricted has the user's values.
    /// 3. The period, the interval between a node's messages, has all its values. If the question
    ///    `wantsSpeed`, it has none above the default.
    /// 4. The push-pull interval has the default and the usual intervals, if it needs a search.
    /// 5. A setting that the search for memberlist does not vary keeps its default.
    /// 6. Any other setting has only the default, the value in `answer`, and the maximum.
    private func valuesToTry(
        on axis: SearchSpace.Axis, for program: MemberlistProgram,
        near answer: [SearchSpace.SettingChoice]
    ) -> [String]? {
        let onlyDefault = program.defaults[axis.name].map { [$0] } ?? []
        let isPeriod = axis.name == search.space.period.name

        // A search space always has a period, so that axis cannot be left out.
        guard program.exposes(axis.name) else { return isPeriod ? onlyDefault : nil }

        if restrictedAxes.contains(where: { $0.name == axis.name }) { return axis.values }

        if isPeriod {
            guard wantsSpeed, let defaultIndex = axis.values.firstIndex(where: onlyDefault.contains)
            else { return axis.values }
            return Array(axis.values[...defaultIndex])
        }

        // Without a higher multiplier, only push-pull can deliver missed values sooner.
        let isPushPullInterval = axis.name == "gossip-interval"
        if isPushPullInterval && (axis.values.count > 1 || !program.exposes("retransmit-mult")) {
            let others = SearchSpace.antiEntropyIntervals.filter { !onlyDefault.contains($0) }
            return onlyDefault + others
        }

        if axis.values.count == 1 { return onlyDefault }

        let inAnswer = answer.filter { $0.name == axis.name }.map(\.text)
        var values = onlyDefault
        for value in inAnswer + axis.values.suffix(1) where !values.contains(value) {
            values.append(value)
        }
        return values
    }
}

// MARK: Conditions

extension GivenSettings {
    /// Parses options such as `[["--node-count", "100"], ["--tcp"]]`.
    fileprivate static func parsing(_ options: [[String]]) throws -> GivenSettings {
        try ScenarioOptions.parse(reading: options.flatMap(\.self)).given
    }

    /// Returns the scenario for these settings plus `values`. `baseline` is the scenario without
    /// `values`. Unless it is given, the time-out of a probe follows the probe interval.
    fileprivate func scenario(
        adding values: [(name: String, value: String)], baseline: Scenario, base: Scenario
    ) throws -> Scenario {
        let chosen = try values.map { try Setting.parser(of: $0.name)($0.value) }
        let all = adding(GivenSettings(chosen))
        var scenario = try all.scenario(base: base)

        if !all.contains("probe-timeout") {
            scenario.membership.probeTimeout = baseline.membership.probeTimeout(
                following: scenario.membership.probeInterval)
        }
        return scenario
    }

    /// Returns the settings for a question about failure detection. If `under` is not nil, an
    /// eighth of the nodes stall.
    ///
    /// Throws a `ValidationError` if the goals or the scenario do not allow such a question.
    fileprivate func forFailureDetection(
        goals: [Goal], under: String?, base: Scenario
    ) throws -> GivenSettings {
        guard goals.allSatisfy(\.isAboutFailureDetection) else {
            throw ValidationError(
                "'detect' and 'false-deaths' cannot be combined with other goals: run "
                    + "'advise' once for each kind.")
        }

        let scenario = try scenario(base: base)
        guard scenario.detectsFailures else {
            throw ValidationError("failure detection needs memberlist with probes.")
        }
        guard scenario.nodeCount > 2, scenario.nodeCount <= 300 else {
            throw ValidationError(
                "'--node-count' must be 3 to 300 here, not \(scenario.nodeCount): the cost is "
                    + "quadratic.")
        }

        guard let under else { return self }
        guard under == "pause" else {
            throw ValidationError(
                "'--under' must be 'pause' with such goals; give other faults as --fault "
                    + "'cut n3|* at 10s for 20s'.")
        }

        let pausedCount = max(1, scenario.nodeCount / 8)
        let last = NodeID(pausedCount - 1)
        // There are no clients, but faults must end before they would stop.
        let pause = ["--fault", "pause n0-\(last) at 10s for 5s", "--stall", "--time-limit", "20"]
        return adding(try GivenSettings.parsing([pause]))
    }
}
