import Engine
import Search

/// The settings with which a `MemberlistProgram` meets the user's goals, such as
/// `--cluster.pushpull-interval=1s` for Alertmanager.
///
/// A trial starts from the program's defaults (see `MemberlistProgram.values(given:chosen:)`).
struct ProgramAdvice {
    let program: MemberlistProgram
    /// False if the program does not use gossip for values as large as those in the question.
    let isSimulated: Bool
    /// True if the program has a setting that the search may change.
    let isTunable: Bool
    /// The trial with the program's defaults, overridden by the user's settings.
    private(set) var baselineTrial: Trial?
    /// The trial with the settings that meet the goals; nil if none do.
    private(set) var recommendedTrial: Trial?
    /// True if the program misses the goals with the user's settings, but meets them with its
    /// defaults.
    private(set) var defaultsSuffice = false
    private let given: MemberlistProgram.SettingValues

    /// The best settings for memberlist itself are reused for the program only if they cost at most
    /// this many times as much as the `baselineTrial`.
    private static let maxCostFactorForReuse = 2.0

    /// Finds the settings with which `program` meets the goals of `question`. `best` holds the best
    /// settings for memberlist itself; empty if there are none.
    init(
        _ program: MemberlistProgram, in question: AdviceQuestion,
        best: [SearchSpace.SettingChoice],
        with runs: RunCache
    ) throws {
        self.program = program
        given = question.givenValues

        let search = question.search(for: program, near: best, given: given)
        isTunable = search.space.axes.contains { program.exposes($0.name) }

        let gossipsAllValues = question.conditionScenarios.allSatisfy {
            $0.workload.valueSize <= program.maxGossipValueBytes
        }
        // Failure detection sends no values, so their size does not matter there.
        isSimulated = question.isAboutFailureDetection || gossipsAllValues
        guard isSimulated else { return }

        baselineTrial = try search.trial(of: search.current, with: runs)
        recommendedTrial = try recommendation(in: search, best: best, with: runs)
        let canMeetGoals = recommendedTrial != nil
        if canMeetGoals { return }

        // Nothing meets the goals. Find out whether the user's own settings are the cause.
        let baselineValues = program.values(given: given, chosen: search.current)
        guard baselineValues != program.defaults else { return }

        // With nothing given and nothing chosen, the trial has the program's defaults.
        let searchFromDefaults = question.search(for: program, near: [], given: [:])
        if let trial = try searchFromDefaults.trial(of: [], with: runs) {
            defaultsSuffice = trial.meetsGoals
        }
    }

    /// Returns the first of these that meets the goals; nil if none does.
    ///
    /// 1. The baseline.
    /// 2. The `best` settings for memberlist itself, unless they cost too much.
    /// 3. Another push-pull interval alone, if the program does not expose the retransmit
    /// multiplier.
    /// 4. The result of a search among the program's settings.
    private func recommendation(
        in search: SettingSearch, best: [SearchSpace.SettingChoice], with runs: RunCache
    ) throws -> Trial? {
        // Saving a few packets is not worth a custom configuration.
        if let baselineTrial, baselineTrial.meetsGoals { return baselineTrial }

        if let trial = try reusing(best, in: search, with: runs) { return trial }

        // Without a higher multiplier, only push-pull can deliver missed values sooner.
        if !program.exposes("retransmit-mult"),
            let trial = try Self.tuningPushPull(in: search, with: runs)
        {
            return trial
        }

        guard isTunable else { return nil }
        return try search.advice(with: runs).bestTrial
    }

    /// Returns the trial with the `best` settings for memberlist itself; nil if the search does not
    /// offer these values, or if the trial misses the goals or costs too much.
    private func reusing(
        _ best: [SearchSpace.SettingChoice], in search: SettingSearch, with runs: RunCache
    ) throws -> Trial? {
        var settings: [SearchSpace.SettingChoice] = []
        for axis in search.space.axes {
            let offered = best.first { $0.name == axis.name && axis.values.contains($0.text) }
            guard let offered else { return nil }
            settings.append(offered)
        }

        guard let trial = try search.trial(of: settings, with: runs), trial.meetsGoals else {
            return nil
        }
        let maxCost = Self.maxCostFactorForReuse * (baselineTrial?.cost ?? 0)
        return trial.cost <= maxCost ? trial : nil
    }

    /// Returns the trial with the first push-pull interval that meets the goals with no other
    /// change; nil if there is none.
    ///
    /// Unless the user has listed the intervals, the default comes first, and then the others from
    /// the longest down. So the advice is the longest interval that suffices. A full search, in
    /// contrast, may pick a shorter one, which costs only a few extra messages.
    private static func tuningPushPull(in search: SettingSearch, with runs: RunCache) throws
        -> Trial?
    {
        let ourNameForPushPullInterval = "gossip-interval"
        let axes = search.space.others
        guard let axis = axes.first(where: { $0.name == ourNameForPushPullInterval }) else {
            return nil
        }
        for interval in axis.values {
            let settings = search.current.map {
                $0.name == axis.name ? axis.withValue(interval) : $0
            }
            if let trial = try search.trial(of: settings, with: runs), trial.meetsGoals {
                return trial
            }
        }
        return nil
    }

    /// The text that makes the program meet the goals; empty if its defaults do, and nil if nothing
    /// does.
    var configurationLine: String? {
        guard let recommendedTrial else { return nil }
        let values = program.values(given: given, chosen: recommendedTrial.settings)
        return program.configurationLine(for: values, in: recommendedTrial.scenarios)
    }

    /// True if the program meets the goals with the user's settings on top of its defaults, and
    /// needs no other configuration.
    var givenSettingsSuffice: Bool {
        guard let recommendedTrial else { return false }

        // Slow connections may need further flags, such as a longer time-out for dialling. These
        // are printed with the advice, but not simulated.
        let transportFlags = MemberlistProgram.transportFlags(for: recommendedTrial.scenarios)
        guard transportFlags.isEmpty else { return false }

        let recommended = program.values(given: given, chosen: recommendedTrial.settings)
        return recommended == program.defaults.merging(given) { _, new in new }
    }

    func unexposedSettings(from answer: [SearchSpace.SettingChoice]) -> [SearchSpace.SettingChoice]
    {
        answer.filter { !program.exposes($0.name) && $0.text != program.defaults[$0.name] }
    }
}
