import ArgumentParser
import Engine
import Formats
import Search

/// The input of `advise`, which searches for the cheapest settings that meet some goals. By default
/// these are the settings of memberlist.
///
///     gossip-lab advise --node-count 100,1000 --gossip-nodes 3,4 --goal 'p99 <= 1s'
///
/// An option with its values is a `SweepAxis`. There are two kinds:
///
/// - `--gossip-nodes` is a setting that the search may change. Its axis *restricts* the search to 3
///   and 4. A single value would fix the setting.
/// - The search never changes `--node-count`. Its values are *conditions*: the goal must be met
///   with 100 and with 1000 nodes.
///
/// The goals are either about dissemination, or about *failure detection*: how the nodes notice a
/// crash.
///
/// A scenario is built in layers. Each adds to the one before:
///
///     base                 the defaults
///     baseline             the options with a single value
///     condition scenario   the values of one condition, such as `--node-count 100`
///     trial scenario       the settings that the search tries, such as `--gossip-nodes 4`
struct AdviceQuestion {
    let search: SettingSearch
    /// The scenario of each of the `conditions`, before the search changes any setting.
    let conditionScenarios: [Scenario]
    let isRateAssumed: Bool
    /// The settings of memberlist for which the user has given a single value.
    let givenValues: MemberlistProgram.SettingValues
    let isAboutFailureDetection: Bool
    /// The user's settings for each condition, including those that all conditions share.
    let conditions: [GivenSettings]
    /// The scenario that supplies the defaults.
    let base: Scenario
    /// The settings that the user has restricted to some values.
    private let restrictedAxes: [SearchSpace.Axis]

    /// The minimum number of broadcast values per run for a meaningful quantile.
    private static let minValueCount = 200.0

    /// The cluster that the user's options change, unless they choose a protocol.
    static let defaultScenario = NamedScenario.named("memberlist-lan") ?? Scenario()

    /// The work for a choice of settings, by default: the client operations of its runs times the
    /// node count.
    private static let usualWork = 2_000_000.0

    /// Creates the question from `arguments`, the options of a scenario, whose values may be lists.
    /// The goals must also be met under `faults`, the value of `--under`. `seedCount` is the number
    /// of runs in a full trial; nil for the default. `cost` is the quantity to minimize.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(
        arguments: [String], under faults: String?, goals: [Goal], cost: Quantity, seedCount: Int?
    ) throws {
        let isAboutFailureDetection = goals.contains(where: \.isAboutFailureDetection)
        self.isAboutFailureDetection = isAboutFailureDetection

        // 1. The options with a single value describe the baseline that all conditions start from.
        let axes = try SweepAxis.axes(of: arguments)
        let singleValued = axes.filter { $0.argumentsPerValue.count == 1 }
        let typed = try GivenSettings.parsing(singleValued.flatMap(\.argumentsPerValue))
        // A preset is the base, because as an option it would undo the time limit of the base.
        let given = typed.removing(["preset"])
        let isMemberlist = TranslatedArguments.isAboutMemberlist(arguments)
        let preset = typed.presetName.flatMap(NamedScenario.named)
        base = try Self.baseScenario(
            from: preset ?? (isMemberlist ? Self.defaultScenario : Scenario()), given: given,
            keepsTimeLimit: isAboutFailureDetection || (preset != nil && !isMemberlist))
        let baseline = try given.scenario(base: base)
        if !isAboutFailureDetection { try Self.checkSearchable(baseline) }

        // 2. The axes of searchable settings restrict the search, even those with a single value.
        let isSearchable = { (axis: SweepAxis) in
            SearchSpace.isSearchable(
                axis.name, for: baseline, isAboutFailureDetection: isAboutFailureDetection)
        }
        let unrestricted = SearchSpace(
            for: baseline, given: [], isAboutFailureDetection: isAboutFailureDetection)
        restrictedAxes = try axes.filter(isSearchable).map {
            try Self.restriction($0, of: baseline, isPeriod: $0.name == unrestricted.period.name)
        }

        // 3. The other axes give the conditions: one for each combination of their values.
        let conditionAxes = axes.filter { !isSearchable($0) }
        let combinations = try Self.combinations(of: conditionAxes, with: given)
        if isAboutFailureDetection {
            conditions = try combinations.map { [base] in
                try $0.forFailureDetection(goals: goals, under: faults, base: base)
            }
        } else {
            conditions = try Self.conditions(from: combinations, alsoUnder: faults)
        }
        conditionScenarios = try conditions.map { [base] in try $0.scenario(base: base) }

        // 4. Refuse doubtful options, and note what the report says about the others.
        for arguments in axes.flatMap(\.argumentsPerValue) {
            try GivenSettings.parsing([arguments]).checkValuesAreClear(in: [baseline])
        }
        try typed.checkEffects(in: conditionScenarios)
        isRateAssumed = !axes.contains { $0.name == "rate" }
        givenValues = Self.memberlistValues(of: given, in: baseline)

        // 5. Set up the search, which starts from the baseline's value of each setting.
        var space = SearchSpace(
            for: baseline, given: restrictedAxes,
            hasFaults: conditionScenarios.contains(where: \.hasFaults),
            isAboutFailureDetection: isAboutFailureDetection)
        if !isAboutFailureDetection {
            space.mayAddRejoinInterval = Self.isRejoinIntervalFree(
                axes: axes, scenarios: conditionScenarios)
        }
        let baselineSettings = space.axes.map { $0.withValue(baseline.text(of: $0.name)) }
        let defaultSeedCount =
            isAboutFailureDetection ? 60 : Self.affordableSeedCount(under: conditionScenarios)
        search = SettingSearch(
            space, current: baselineSettings, keepsCurrent: baseline.usesMemberlist,
            goals: goals, cost: cost, seedCount: seedCount ?? defaultSeedCount,
            scenarios: { [conditions, conditionScenarios, base] settings in
                Self.trialScenarios(
                    with: settings, under: conditions, conditionScenarios: conditionScenarios,
                    base: base)
            })
    }

    /// Returns the scenario in which the search tries `settings`, for each condition; nil if the
    /// settings are inconsistent.
    ///
    /// Each is rebuilt from `base`, the condition and `settings`. The condition's own scenario
    /// only supplies the probe time-out, which is scaled with the probe interval that is tried.
    private static func trialScenarios(
        with settings: [SearchSpace.SettingChoice], under conditions: [GivenSettings],
        conditionScenarios: [Scenario], base: Scenario
    ) -> [Scenario]? {
        let values = settings.map { (name: $0.name, value: $0.text) }
        return try? zip(conditions, conditionScenarios).map { condition, scenario in
            try condition.scenario(adding: values, to: scenario, defaults: base)
        }
    }

    /// Returns the most seeds, from 20 to 100 in steps of 20, that need at most the `usualWork`.
    private static func affordableSeedCount(under conditions: [Scenario]) -> Int {
        var workPerSeed = 0.0
        for scenario in conditions {
            // By default, half of the operations broadcast a value, and the others are reads.
            let operationRate = 2 * scenario.workload.valueRate
            let seconds = scenario.workload.timeLimit?.inSeconds ?? 0
            workPerSeed += operationRate * seconds * Double(scenario.nodeCount)
        }

        let step = RunTally.usualRunCount
        let counts = stride(from: 5 * step, through: step, by: -step)
        return counts.first { Double($0) * workPerSeed <= usualWork } ?? step
    }

    /// Returns the scenario that supplies the defaults. Unless it `keepsTimeLimit`, its runs last
    /// long enough for `minValueCount` values, but at least 20 s and at most 200 s.
    private static func baseScenario(
        from defaults: Scenario, given: GivenSettings, keepsTimeLimit: Bool
    ) throws -> Scenario {
        var base = defaults
        let valueRate = try given.scenario(base: base).workload.valueRate
        if valueRate > 0 && !keepsTimeLimit {
            let neededSeconds = (minValueCount / valueRate).rounded(.up)
            base.workload.timeLimit = .seconds(Int64(min(200, max(20, neededSeconds))))
        }
        return base
    }

    /// Throws a `ValidationError` unless clients send values in `scenario`, and its protocol has an
    /// interval to search for.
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

    /// Returns the values that the user allows for a setting, in their canonical spelling. The
    /// values of the period, the interval between messages, ascend, as the search requires.
    private static func restriction(
        _ axis: SweepAxis, of scenario: Scenario, isPeriod: Bool
    ) throws -> SearchSpace.Axis {
        // An option with its value is a pair, such as `["--gossip-nodes", "3"]`; a flag is not.
        let optionsWithValue = axis.argumentsPerValue.filter { $0.count == 2 }
        var values = try optionsWithValue.map { arguments in
            try GivenSettings.parsing([arguments]).scenario(base: scenario).text(of: axis.name)
        }

        if isPeriod {
            func duration(_ text: String) -> TimeSpan { TimeSpan(parsing: text[...]) ?? .zero }
            values.sort { duration($0) < duration($1) }
        }
        return SearchSpace.Axis(name: axis.name, values: values)
    }

    /// Returns every combination of the values of `axes`, each added to the `given` settings. These
    /// already contain the axes with a single value.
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

    /// Returns the `given` settings of memberlist, with the values that they have in `scenario`,
    /// such as `["probe-interval": "2s", "probes": "on"]`. `--tcp` is not among them: it decides
    /// which programs get advice, and each program has its own value for it.
    private static func memberlistValues(
        of given: GivenSettings, in scenario: Scenario
    ) -> MemberlistProgram.SettingValues {
        var values: MemberlistProgram.SettingValues = [:]
        for (name, value) in scenario.settingValues where given.contains(name) {
            let isMemberlistSetting = MemberlistProgram.lanDefaults[name] != nil
            guard isMemberlistSetting, name != "tcp" else { continue }

            switch value {
            case .flag(let isSet): values[name] = isSet ? "on" : "off"
            case .absent:
                // A cluster that never rejoins has no interval, which `lanDefaults` writes as zero.
                if name == "rejoin-interval" { values[name] = "0s" }
            default: values[name] = value.text
            }
        }
        return values
    }

    /// Returns true if the search may add a rejoin interval: the user has given none, and it would
    /// have an effect in all `scenarios`.
    private static func isRejoinIntervalFree(axes: [SweepAxis], scenarios: [Scenario]) -> Bool {
        let name = "rejoin-interval"
        if axes.contains(where: { $0.name == name }) { return false }
        return scenarios.allSatisfy { scenario in
            let reasonForNoEffect = Setting.named(name)?.inactiveReason(in: scenario)
            return reasonForNoEffect == nil
        }
    }

    // MARK: Programs that are built on memberlist

    /// The programs that the question may apply to; empty unless the protocol is memberlist.
    var programs: [MemberlistProgram] {
        let firstScenario = conditionScenarios[0]
        guard firstScenario.usesMemberlist else { return [] }
        return MemberlistProgram.all(
            for: conditionScenarios, isAboutFailureDetection: isAboutFailureDetection)
    }

    var changeableSettingNames: Set<String> {
        let axesWithChoice = search.space.axes.filter { $0.values.count > 1 }
        return Set((axesWithChoice + restrictedAxes).map(\.name))
    }

    /// True if all goals limit the latency of values, and bandwidth is unlimited. The search then
    /// proposes no slower gossip than a program's default, unless the user lists the intervals.
    private var wantsSpeed: Bool {
        if isAboutFailureDetection { return false }
        if conditionScenarios.contains(where: \.network.hasBandwidthLimit) { return false }
        return search.goals.allSatisfy(\.metric.isTime)
    }

    /// Returns a search over the settings that `program` exposes. A program has its own defaults,
    /// so it gets this smaller search, near the answer for memberlist itself.
    ///
    /// - Parameters:
    ///   - answer: The best settings for memberlist itself; empty if there are none.
    ///   - given: The user's settings. Those that the program exposes replace its defaults, and the
    ///     values that the search chooses replace both.
    func search(
        for program: MemberlistProgram, near answer: [SearchSpace.SettingChoice],
        given: MemberlistProgram.SettingValues
    ) -> SettingSearch {
        var space = search.space.replacingAxisValues { axis in
            valuesToTry(on: axis, for: program, near: answer)
        }

        // If the cluster would stay split, the search may turn on rejoining. An interval of "0s"
        // means that the program never tries to contact dead nodes.
        let isRejoiningOff =
            given["rejoin-interval"] == nil && program.defaults["rejoin-interval"] == "0s"
        space.mayAddRejoinInterval =
            !isAboutFailureDetection && program.exposes("rejoin-interval") && isRejoiningOff

        // The search begins with each setting at its default, or else at the first value to try.
        let baselineSettings = space.axes.map { axis in
            let allowedDefault = axis.values.first { $0 == program.defaults[axis.name] }
            return axis.withValue(allowedDefault ?? axis.values[0])
        }

        let scenariosForChoice: @Sendable ([SearchSpace.SettingChoice]) -> [Scenario]? = {
            [conditions, conditionScenarios, base] choice in
            let values = program.values(given: given, chosen: choice)
            return try? zip(conditions, conditionScenarios).map { condition, scenario in
                // In a small cluster, the fan-out may exceed the number of other nodes.
                let clamped = MemberlistProgram.clampingFanout(
                    values, nodeCount: scenario.nodeCount)
                let pairs = clamped.map { (name: $0.key, value: $0.value) }
                return try condition.scenario(adding: pairs, to: scenario, defaults: base)
            }
        }

        return SettingSearch(
            space, current: baselineSettings, keepsCurrent: true, goals: search.goals,
            cost: search.cost, seedCount: search.seedCount, isBrief: true,
            scenarios: scenariosForChoice)
    }

    /// Returns the values of `axis` to try for `program`; nil to leave the setting out of the
    /// search. `axis` comes with the values that the search for memberlist itself tries.
    private func valuesToTry(
        on axis: SearchSpace.Axis, for program: MemberlistProgram,
        near answer: [SearchSpace.SettingChoice]
    ) -> [String]? {
        // This is empty for a setting that memberlist lacks, such as the topology.
        let onlyDefault = program.defaults[axis.name].map { [$0] } ?? []

        // A setting that the program does not expose keeps its default. The period is the only axis
        // that a search cannot do without.
        let isPeriod = axis.name == search.space.period.name
        guard program.exposes(axis.name) else { return isPeriod ? onlyDefault : nil }

        let hasUsersValues = restrictedAxes.contains { $0.name == axis.name }
        if hasUsersValues { return axis.values }

        // All periods are tried, but for speed none above the default. They are in ascending order.
        if isPeriod {
            guard wantsSpeed, let defaultIndex = axis.values.firstIndex(where: onlyDefault.contains)
            else { return axis.values }
            return Array(axis.values[...defaultIndex])
        }

        // The push-pull interval is varied if it is varied for memberlist. It is also varied if the
        // multiplier cannot be raised, since only push-pull can then deliver missed values sooner.
        let isPushPullInterval = axis.name == "gossip-interval"
        let isVariedForMemberlist = axis.values.count > 1
        if isPushPullInterval && (isVariedForMemberlist || !program.exposes("retransmit-mult")) {
            let others = SearchSpace.antiEntropyIntervals.filter { !onlyDefault.contains($0) }
            return onlyDefault + others
        }

        let isFixedForMemberlist = axis.values.count == 1
        if isFixedForMemberlist { return onlyDefault }

        // Any other setting has at most three values: the default, the answer and the maximum.
        let inAnswer = answer.filter { $0.name == axis.name }.map(\.text)
        let maximum = axis.values.suffix(1)
        var values = onlyDefault
        for value in inAnswer + maximum where !values.contains(value) {
            values.append(value)
        }
        return values
    }
}
