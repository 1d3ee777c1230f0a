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
///   exchange of the whole state, *push-pull*, delivers the values that gossip has missed.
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

    /// True if all goals are latency goals and bandwidth is unlimited. A program is then never
    /// advised to gossip less often than by default, even if probes or push-pull would suffice.
    private var wantsSpeed: Bool {
        if isAboutFailureDetection { return false }
        if conditionScenarios.contains(where: \.network.hasBandwidthLimit) { return false }
        return search.goals.allSatisfy(\.metric.isTime)
    }

    /// Returns a search over the settings that `program` exposes. A setting that is not
    /// searched has the user's value in `given` if the program exposes it, or else the program's
    /// default. `answer` has the best settings for memberlist itself.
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

        // - `keepsCurrent`: the first settings win if they meet the goals, even at a higher cost.
        // - `isBrief`: the result has fewer intervals next to the best one.
        // - The closure turns a choice of settings into a scenario for each condition; nil if the
        //   settings are inconsistent.
        return SettingSearch(
            space, current: baselineSettings, keepsCurrent: true, goals: search.goals,
            cost: search.cost, seedCount: search.seedCount, isBrief: true
        ) { [conditions, conditionScenarios, base] settings in
            let values = program.values(given: given, chosen: settings)
            return try? zip(conditions, conditionScenarios).map { condition, scenario in
                let clamped = MemberlistProgram.clampingFanout(
                    values, nodeCount: scenario.nodeCount)
                let pairs = clamped.map { (name: $0.key, value: $0.value) }
                return try condition.scenario(adding: pairs, to: scenario, defaults: base)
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
    /// 4. The push-pull interval has the default and the usual intervals, if the search for
    ///    memberlist varies it, or if the program does not expose the retransmit multiplier.
    /// 5. A setting that the search for memberlist does not vary keeps its default.
    /// 6. Any other setting has only the default, the value in `answer`, and the maximum.
    private func valuesToTry(
        on axis: SearchSpace.Axis, for program: MemberlistProgram,
        near answer: [SearchSpace.SettingChoice]
    ) -> [String]? {
        // This is empty for a setting that memberlist lacks, such as the topology.
        let onlyDefault = program.defaults[axis.name].map { [$0] } ?? []
        let isPeriod = axis.name == search.space.period.name

        // 1. A search space always has a period, so that axis cannot be left out.
        guard program.exposes(axis.name) else { return isPeriod ? onlyDefault : nil }

        // 2. The user's values.
        if restrictedAxes.contains(where: { $0.name == axis.name }) { return axis.values }

        // 3. The values of the period are in ascending order.
        if isPeriod {
            guard wantsSpeed, let defaultIndex = axis.values.firstIndex(where: onlyDefault.contains)
            else { return axis.values }
            return Array(axis.values[...defaultIndex])
        }

        // 4. Without a higher multiplier, only push-pull can deliver missed values sooner.
        // Our name for the push-pull interval is `gossip-interval`.
        let isPushPullInterval = axis.name == "gossip-interval"
        let isVariedForMemberlist = axis.values.count > 1
        if isPushPullInterval && (isVariedForMemberlist || !program.exposes("retransmit-mult")) {
            let others = SearchSpace.antiEntropyIntervals.filter { !onlyDefault.contains($0) }
            return onlyDefault + others
        }

        // 5. The search for memberlist has no choice here.
        let hasSingleValue = axis.values.count == 1
        if hasSingleValue { return onlyDefault }

        // 6. The default, the answer and the maximum.
        let inAnswer = answer.filter { $0.name == axis.name }.map(\.text)
        let maximum = axis.values.suffix(1)
        var values = onlyDefault
        for value in inAnswer + maximum where !values.contains(value) {
            values.append(value)
        }
        return values
    }
}
