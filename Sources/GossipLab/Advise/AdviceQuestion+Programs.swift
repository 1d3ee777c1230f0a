import Engine
import Formats
import Search

/// The search of `advise` for a *program* that is built on the gossip library memberlist, such as
/// Alertmanager.
///
/// The question's own `search` finds the cheapest settings of memberlist that meet the goals.
/// But a program has its own defaults, and *exposes* only some settings to its users. So it gets a
/// smaller search, near the answer for memberlist itself.
///
/// - An *axis* of a search is one setting with the values to try. The `restrictedAxes` are those
///   whose values the user has given.
/// - The goals must be met under each *condition*, such as with 100 and with 1000 nodes.
/// - Memberlist gossips each value a few times, as its *retransmit multiplier* decides. A periodic
///   exchange of the whole state, *push-pull*, delivers the values that gossip has missed. Our name
///   for the interval of push-pull is `gossip-interval`.
extension AdviceQuestion {
    /// The programs that the question may apply to; empty unless the protocol is memberlist.
    var programs: [MemberlistProgram] {
        let firstScenario = conditionScenarios[0]
        guard firstScenario.usesMemberlist else { return [] }
        return MemberlistProgram.all(
            for: conditionScenarios, isAboutFailureDetection: isAboutFailureDetection)
    }

    /// The names of the settings that the answer may change.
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

    /// Returns a search over the settings that `program` exposes.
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

        // If the cluster would stay split, the search may turn on rejoining: periodic attempts to
        // contact dead nodes. An interval of "0s" means that the program makes none.
        let isRejoiningOff =
            given["rejoin-interval"] == nil && program.defaults["rejoin-interval"] == "0s"
        space.mayAddRejoinInterval =
            !isAboutFailureDetection && program.exposes("rejoin-interval") && isRejoiningOff

        // The search begins with each setting at its default, or else at the first value to try.
        let baselineSettings = space.axes.map { axis in
            let allowedDefault = axis.values.first { $0 == program.defaults[axis.name] }
            return axis.withValue(allowedDefault ?? axis.values[0])
        }

        // The search calls this for each choice of settings. It gives a scenario for each
        // condition; nil if the settings are inconsistent. `base` has the defaults of all runs.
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

        // - `keepsCurrent`: the baseline wins if it meets the goals, even at a higher cost.
        // - `isBrief`: beside the best interval, the result shows only the next shorter one.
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

        // A setting that the program does not expose keeps its default. The *period*, the interval
        // between a node's messages, is the only axis that a search cannot do without.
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

        // A setting that is fixed in the search for memberlist keeps the program's default.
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
