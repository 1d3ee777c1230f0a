import ArgumentParser
import Engine
import Formats
import Search

/// The input of `advise`: the cluster, the conditions under which the goals must be met, and the
/// settings that may change.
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
    private var space: SearchSpace { search.space }
    /// The settings that the user has restricted to some values.
    private let restricted: [SearchSpace.Axis]

    /// The minimum number of values per run for a meaningful quantile.
    private static let valueCount = 200.0

    /// The cluster that the user's options change, unless they choose a protocol.
    static let defaultScenario = NamedScenario.named("memberlist-lan") ?? Scenario()

    /// The options that choose a protocol. Without any of them, the question is about memberlist.
    private static let protocolOptions = [
        "preset", "protocol", "dissemination", "gossip-mode", "topology",
    ]

    /// Creates the question from `arguments`, the options of a scenario. A list restricts a
    /// protocol setting to its values; any other list gives conditions, such as several node
    /// counts. The goals must also be met under the faults in `under`. `seedCount` is the number of
    /// runs per estimate; nil for the default.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(
        arguments: [String], under: String?, goals: [Goal], cost: Quantity, seedCount: Int?
    ) throws {
        let isAboutFailureDetection = goals.contains(where: \.isAboutFailureDetection)
        let axes = try SweepAxis.axes(of: arguments)
        let given = try Self.settings(
            axes.filter { $0.argumentsPerValue.count == 1 }.flatMap(\.argumentsPerValue))
        let isChosen = axes.contains { Self.protocolOptions.contains($0.name) }
        var base = isChosen ? Scenario() : Self.defaultScenario
        let rate = try given.scenario(base: base).workload.valueRate
        if rate > 0 && !isAboutFailureDetection {
            let seconds = min(200, max(20, (Self.valueCount / rate).rounded(.up)))
            base.workload.timeLimit = .seconds(Int64(seconds))
        }
        let usual = try given.scenario(base: base)
        if !isAboutFailureDetection { try Self.checkSearchable(usual) }
        let isTunable = { (axis: SweepAxis) in
            SearchSpace.isSearchable(
                axis.name, for: usual, isAboutFailureDetection: isAboutFailureDetection)
        }
        restricted = try axes.filter(isTunable).map { try Self.restriction($0, of: usual) }
        let others = axes.filter { !isTunable($0) }
        conditions =
            isAboutFailureDetection
            ? try Self.conditions(others, given).map { [base] in
                try $0.watching(for: goals, under: under, base: base)
            } : try Self.conditions(others, given, under: under)
        scenarios = try conditions.map { try $0.scenario(base: base) }
        warnings = try axes.flatMap { axis in
            try axis.argumentsPerValue.map { try Self.settings([$0]) }.firstAmbiguityWarnings(in: [
                usual
            ])
        }
        isRateAssumed = !axes.contains { $0.name == "rate" }
        givenValues = Self.values(of: given, in: usual)
        var space = SearchSpace(
            for: usual, given: restricted, hasFaults: scenarios.contains(where: \.hasFaults),
            isAboutFailureDetection: isAboutFailureDetection)
        space.mayAddRejoinInterval =
            !isAboutFailureDetection && !axes.contains { $0.name == "rejoin-interval" }
            && scenarios.allSatisfy {
                Setting.named("rejoin-interval")?.inactiveReason(in: $0) == nil
            }
        let current = space.axes.map { $0.at(usual.text(of: $0.name)) }
        (self.base, self.isAboutFailureDetection) = (base, isAboutFailureDetection)
        search = SettingSearch(
            space, current: current, keepsCurrent: usual.usesMemberlist,
            goals: goals, cost: cost, seedCount: seedCount ?? (isAboutFailureDetection ? 60 : 10)
        ) { [conditions, scenarios, base] settings in
            try? zip(conditions, scenarios).map { condition, scenario in
                try condition.adding(settings.map { ($0.name, $0.text) }, to: scenario, base)
            }
        }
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

    /// Returns the `given` settings of memberlist, with the values that they have in `scenario`.
    private static func values(
        of given: GivenSettings, in scenario: Scenario
    ) -> MemberlistProgram.SettingValues {
        var values: MemberlistProgram.SettingValues = [:]
        for (name, value) in scenario.settingValues
        where given.contains(name) && MemberlistProgram.lanDefaults[name] != nil && name != "tcp" {
            switch value {
            case .flag(let isSet): values[name] = isSet ? "on" : "off"
            case .absent: if name == "rejoin-interval" { values[name] = "0s" }
            default: values[name] = value.text
            }
        }
        return values
    }

    /// Returns the values that the user allows for a setting, in their canonical spelling.
    private static func restriction(
        _ axis: SweepAxis, of scenario: Scenario
    ) throws -> SearchSpace.Axis {
        let values = try axis.argumentsPerValue.filter { $0.count == 2 }
            .map { try settings([$0]).scenario(base: scenario).text(of: axis.name) }
        return SearchSpace.Axis(name: axis.name, values: values)
    }

    /// Returns every combination of the values in lists, each with the `given` settings, followed
    /// by the same combinations with the faults in `under`.
    private static func conditions(
        _ axes: [SweepAxis], _ given: GivenSettings, under: String? = nil
    ) throws -> [GivenSettings] {
        let conditions = try axes.map(\.argumentsPerValue).filter { $0.count > 1 }
            .cartesianProduct()
            .map { given.adding(try settings($0)) }
        guard let under else { return conditions }
        let faults = try settings([["--nemesis", under]])
        return conditions + conditions.map { $0.adding(faults) }
    }

    fileprivate static func settings(_ choices: [[String]]) throws -> GivenSettings {
        try ScenarioOptions.parse(reading: choices.flatMap(\.self)).given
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
        Set((space.axes.filter { $0.values.count > 1 } + restricted).map(\.name))
    }

    /// True if all goals are latency goals and bandwidth is unlimited. A program is then never
    /// advised to gossip less often than by default, even if probes or push-pull would suffice.
    private var wantsSpeed: Bool {
        !isAboutFailureDetection && search.goals.allSatisfy(\.metric.isTime)
            && scenarios.allSatisfy {
                ($0.network.nodeBandwidth ?? $0.network.linkBandwidth) == nil
            }
    }

    /// Returns a search over the settings that `program` exposes. They start from `given`; all
    /// others keep the program's defaults. For numeric settings it tries only the default, the
    /// value in `answer`, and the maximum.
    func search(
        for program: MemberlistProgram, near answer: [SearchSpace.SettingChoice],
        given: MemberlistProgram.SettingValues
    ) -> SettingSearch {
        let defaults = program.defaults
        var own = space.replacingAxisValues { axis in
            let usual = defaults[axis.name].map { [$0] } ?? []
            guard program.exposes(axis.name) else {
                return axis.name == space.period.name ? usual : nil
            }
            if restricted.contains(where: { $0.name == axis.name }) { return axis.values }
            if axis.name == space.period.name {
                guard wantsSpeed, let last = axis.values.firstIndex(where: usual.contains) else {
                    return axis.values
                }
                return Array(axis.values[...last])
            }
            // Without a higher multiplier, only push-pull can deliver missed values sooner.
            if axis.name == "gossip-interval",
                axis.values.count > 1 || !program.exposes("retransmit-mult")
            {
                return usual + SearchSpace.antiEntropyIntervals.filter { !usual.contains($0) }
            }
            if axis.values.count == 1 { return usual }
            let near = answer.filter { $0.name == axis.name }.map(\.text) + axis.values.suffix(1)
            return near.reduce(usual) { $0.contains($1) ? $0 : $0 + [$1] }
        }
        own.mayAddRejoinInterval =
            !isAboutFailureDetection && program.exposes("rejoin-interval")
            && given["rejoin-interval"] == nil
            && defaults["rejoin-interval"] == "0s"
        let current = own.axes.map { axis in
            axis.at(axis.values.first { $0 == defaults[axis.name] } ?? axis.values[0])
        }
        return SettingSearch(
            own, current: current, keepsCurrent: true, goals: search.goals, cost: search.cost,
            seedCount: search.seedCount, isBrief: true
        ) { [conditions, scenarios, base] settings in
            let values = program.values(given: given, chosen: settings)
            return try? zip(conditions, scenarios).map { condition, scenario in
                let fitted = MemberlistProgram.clampingFanout(values, nodeCount: scenario.nodeCount)
                return try condition.adding(fitted.map { ($0, $1) }, to: scenario, base)
            }
        }
    }
}

extension GivenSettings {
    /// Returns the scenario for these settings plus `values`. `usual` is the scenario without
    /// `values`.
    fileprivate func adding(
        _ values: [(name: String, value: String)], to usual: Scenario, _ base: Scenario
    ) throws -> Scenario {
        let chosen = try values.map { try Setting.parser(of: $0.name)($0.value) }
        let all = adding(GivenSettings(chosen))
        var scenario = try all.scenario(base: base)
        if all.contains("probe-timeout") { return scenario }
        scenario.membership.probeTimeout = usual.membership.probeTimeout(
            following: scenario.membership.probeInterval)
        return scenario
    }

    /// Returns the settings for a question about failure detection. If `under` is not nil, an
    /// eighth of the nodes stall.
    ///
    /// Throws a `ValidationError` if the goals or the scenario do not allow such a question.
    fileprivate func watching(
        for goals: [Goal], under: String?, base: Scenario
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
        let last = NodeID(max(1, scenario.nodeCount / 8) - 1)
        // There are no clients, but faults must end before they would stop.
        let pause = ["--fault", "pause n0-\(last) at 10s for 5s", "--stall", "--time-limit", "20"]
        return adding(try AdviceQuestion.settings([pause]))
    }
}

extension MembershipSettings {
    /// Returns the probe time-out, scaled in proportion to a new probe `interval`.
    func probeTimeout(following interval: TimeSpan) -> TimeSpan {
        let ratio = Double(interval.microseconds) / Double(probeInterval.microseconds)
        return .microseconds(Int64((Double(probeTimeout.microseconds) * ratio).rounded()))
    }
}
