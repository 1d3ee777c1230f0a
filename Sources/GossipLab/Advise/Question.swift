import ArgumentParser
import Engine
import Runs
import Settings

/// A question for settings: the cluster, the conditions under which goals are to be met, and the
/// settings that may change.
struct Question {
    /// The search among all settings of the protocol.
    let search: SettingSearch
    /// The scenario under each condition, with its usual settings.
    let scenarios: [Scenario]
    /// True if nobody said how many requests there are.
    let isRateAssumed: Bool
    /// True if all settings of the protocol have their defaults before the search.
    let beginsWithDefaults: Bool
    /// True if the question is about who is alive, and not about values.
    let isAboutDeaths: Bool
    /// The settings that were given under each condition.
    private let conditions: [GivenSettings]
    /// The scenario to which the settings are applied.
    private let base: Scenario
    private var tuning: Tuning { search.tuning }
    /// The settings that the user has restricted to some values.
    private let restricted: [Tuning.Axis]

    /// The values in a run that a quantile needs at least.
    private static let valueCount = 200.0

    /// The options that choose a protocol. Without any of them, the question is about memberlist.
    private static let protocolOptions = ["preset", "dissemination", "gossip-mode", "topology"]

    /// Creates the question in `arguments`, options of a scenario. A list restricts a setting of
    /// the protocol to these values; any other list names conditions, such as several node counts.
    /// `under` are faults under which the goals are to be met as well. Behind each figure are
    /// `seedCount` runs; nil for the usual number.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(
        arguments: [String], under: String?, goals: [Goal], cost: GoalFigure, seedCount: Int?
    ) throws {
        let isAboutDeaths = goals.contains(where: \.figure.isAboutDeaths)
        let axes = try SweepAxis.axes(of: arguments)
        let given = try Self.settings(axes.filter { $0.choices.count == 1 }.flatMap(\.choices))
        let isChosen = axes.contains { Self.protocolOptions.contains($0.name) }
        var base = isChosen ? Scenario() : NamedScenario.named("memberlist-lan") ?? Scenario()
        let rate = try given.scenario(base: base).workload.rate
        if rate > 0 && !isAboutDeaths {
            // Half of the requests are broadcasts.
            let seconds = min(200, max(20, (Self.valueCount * 2 / rate).rounded(.up)))
            base.workload.timeLimit = .seconds(Int64(seconds))
        }
        let usual = try given.scenario(base: base)
        guard isAboutDeaths || usual.workload.timeLimit != nil && usual.workload.rate > 0 else {
            throw ValidationError(
                "without '--rate' and '--time-limit' there is nothing to measure.")
        }
        let isTunable = { (axis: SweepAxis) in
            Tuning.includes(axis.name, for: usual, isAboutDeaths: isAboutDeaths)
        }
        restricted = try axes.filter(isTunable).map { try Self.restriction($0, of: usual) }
        let others = axes.filter { !isTunable($0) }
        let defaults = try Self.settings(others.filter { $0.choices.count == 1 }.flatMap(\.choices))
            .scenario(base: base, skipsIdle: true)
        beginsWithDefaults =
            usual.broadcastProtocol == defaults.broadcastProtocol
            && usual.membership == defaults.membership
        conditions =
            isAboutDeaths
            ? try Self.conditions(others, given).map { [base] in
                try $0.watching(for: goals, under: under, base: base)
            } : try Self.conditions(others, given, under: under)
        scenarios = try conditions.map { try $0.scenario(base: base) }
        isRateAssumed = !axes.contains { $0.name == "rate" }
        let tuning = Tuning(
            for: usual, given: restricted, hasFaults: scenarios.contains(where: \.hasFaults),
            isAboutDeaths: isAboutDeaths)
        let present = tuning.axes.map { $0.at(usual.text(of: $0.name)) }
        (self.base, self.isAboutDeaths) = (base, isAboutDeaths)
        search = SettingSearch(
            tuning, present: present, keepsPresent: usual.broadcastProtocol.traits.library != nil,
            goals: goals, cost: cost, seedCount: seedCount ?? (isAboutDeaths ? 60 : 10)
        ) { [conditions, scenarios, base] settings in
            try? zip(conditions, scenarios).map { condition, scenario in
                try condition.adding(settings.map { ($0.name, $0.text) }, to: scenario, base)
            }
        }
    }

    /// Returns the values that the user allows for a setting, as the setting itself writes them.
    private static func restriction(
        _ axis: SweepAxis, of scenario: Scenario
    ) throws -> Tuning.Axis {
        let values = try axis.choices.filter { $0.count == 2 }
            .map { try settings([$0]).scenario(base: scenario).text(of: axis.name) }
        return Tuning.Axis(name: axis.name, values: values)
    }

    /// Returns all combinations of the values in lists, each together with what was `given` once,
    /// and then the same with the faults in `under`.
    private static func conditions(
        _ axes: [SweepAxis], _ given: GivenSettings, under: String? = nil
    ) throws -> [GivenSettings] {
        let conditions = try axes.map(\.choices).filter { $0.count > 1 }.combinations()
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

extension Question {
    /// The programs about which the question may be; none if it is about another protocol.
    var programs: [MemberlistProgram] {
        guard scenarios[0].broadcastProtocol.traits.library != nil else { return [] }
        return MemberlistProgram.all(for: scenarios[0], isAboutDeaths: isAboutDeaths)
    }

    /// The names of the settings that the answer may change.
    var changeable: Set<String> {
        Set((tuning.axes.filter { $0.values.count > 1 } + restricted).map(\.name))
    }

    /// Returns the search among the settings that `program` has, in which all others have its
    /// defaults. Where it differs from memberlist, only the settings of `answer` are tried.
    func search(for program: MemberlistProgram, near answer: [Tuning.Value]) -> SettingSearch {
        let defaults = program.defaults(scenarios[0].nodeCount)
        // The runs for memberlist itself have then answered nearly everything.
        let isWhole =
            program.has("dissemination-fanout") && !program.has("gossip-interval")
            && scenarios[0].text(of: "gossip-interval") == defaults["gossip-interval"]
        let own = tuning.with { axis in
            let usual = defaults[axis.name].map { [$0] } ?? []
            guard program.has(axis.name) else {
                return axis.name == tuning.pace.name ? usual : nil
            }
            if restricted.contains(where: { $0.name == axis.name }) { return axis.values }
            if axis.name == tuning.pace.name || isWhole { return axis.values }
            if axis.values.count == 1 { return usual }
            return usual
                + answer.filter { $0.name == axis.name && !usual.contains($0.text) }.map(\.text)
        }
        let present = own.axes.map { axis in
            axis.at(axis.values.first { $0 == defaults[axis.name] } ?? axis.values[0])
        }
        return SettingSearch(
            own, present: present, keepsPresent: true, goals: search.goals, cost: search.cost,
            seedCount: search.seedCount, isBrief: !isWhole
        ) { [conditions, scenarios, base] settings in
            try? zip(conditions, scenarios).map { condition, scenario in
                let nodeCount = scenario.nodeCount
                var values = program.defaults(nodeCount)
                for setting in settings { values[setting.name] = setting.text }
                values = MemberlistProgram.fitting(values, nodeCount: nodeCount)
                return try condition.adding(values.map { ($0, $1) }, to: scenario, base)
                    .limitingPackets
            }
        }
    }
}

extension GivenSettings {
    /// Returns the scenario of these settings and some others, where `usual` is the one without
    /// them.
    fileprivate func adding(
        _ values: [(name: String, value: String)], to usual: Scenario, _ base: Scenario
    ) throws -> Scenario {
        let chosen = try values.map { try Setting.reader(of: $0.name)($0.value) }
        var scenario = try adding(GivenSettings(chosen)).scenario(base: base)
        // The time-out stays the same part of the time between probes.
        scenario.membership.probeTimeout = .microseconds(
            usual.membership.probeTimeout.microseconds
                * scenario.membership.probeInterval.microseconds
                / usual.membership.probeInterval.microseconds)
        return scenario
    }

    /// Returns the settings for a question about deaths. If `under` is not nil, some nodes pause.
    ///
    /// Throws a `ValidationError` if such questions have no answer in their scenario.
    fileprivate func watching(
        for goals: [Goal], under: String?, base: Scenario
    ) throws -> GivenSettings {
        guard goals.allSatisfy(\.figure.isAboutDeaths) else {
            throw ValidationError(
                "ask about the dead alone: how fast changes spread depends on other settings.")
        }
        let scenario = try scenario(base: base)
        guard scenario.findsTheDead else {
            throw ValidationError("only the nodes of memberlist find out who is alive.")
        }
        guard scenario.nodeCount > 2, scenario.nodeCount <= 300 else {
            throw ValidationError(
                "'--node-count' must be 3 to 300 here, not \(scenario.nodeCount): time goes with the "
                    + "square of it.")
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
        return adding(try Question.settings([pause]))
    }
}

extension Scenario {
    /// The same scenario for a shorter time if each node tells very many others at a time, as those
    /// of a large cluster of Alertmanager do. Everybody then has every value at once.
    fileprivate var limitingPackets: Scenario {
        let count = nodeCount * (broadcastProtocol.rule.fanout ?? 0)
        guard count > 3_000, !hasFaults, let timeLimit = workload.timeLimit
        else { return self }
        var scenario = self
        let shortest = TimeSpan.seconds(2)
        scenario.workload.timeLimit = min(
            timeLimit, max(shortest, .milliseconds(Int64(60_000_000 / count))))
        return scenario
    }
}
