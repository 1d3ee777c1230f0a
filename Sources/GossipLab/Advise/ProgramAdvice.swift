import Engine
import Search

/// The answer for one of the programs that are built on memberlist.
///
/// The advice is simulated exactly as it is printed, with the program's defaults from
/// `MemberlistProgram+Table.swift` for everything else. `PastedAdviceTests` parses the printed
/// lines, and checks them with other seeds and its own copy of the defaults.
struct ProgramAdvice {
    let program: MemberlistProgram
    /// False if the program does not use gossip for updates of this size.
    let isSimulated: Bool
    /// True if the program has a setting that the search may change.
    let isTunable: Bool
    /// The trial with the program's defaults, overridden by the user's settings.
    private(set) var baselineTrial: Trial?
    /// The settings that meet the goals; nil if none do.
    private(set) var recommendedTrial: Trial?
    /// True if the program misses the goals with the user's settings, but meets them with its
    /// defaults.
    private(set) var defaultsSuffice = false
    private let given: MemberlistProgram.SettingValues

    /// The highest cost, relative to the program's defaults, at which the answer for memberlist
    /// itself is reused. Above it, a program with larger packets may have cheaper settings.
    private static let highestCost = 2.0

    /// Finds the settings with which `program` meets the goals of `question`. `best` holds the best
    /// settings for memberlist itself; empty if there are none.
    init(
        _ program: MemberlistProgram, in question: AdviceQuestion,
        best: [SearchSpace.SettingChoice],
        with runs: RunCache
    ) throws {
        let search = question.search(for: program, near: best, given: question.givenValues)
        let axes = search.space.axes
        (self.program, given) = (program, question.givenValues)
        isTunable = axes.contains { program.exposes($0.name) }
        isSimulated =
            question.isAboutFailureDetection
            || question.scenarios.allSatisfy {
                $0.workload.valueSize <= program.maxGossipValueBytes
            }
        guard isSimulated else { return }
        baselineTrial = try search.trial(of: search.current, with: runs)
        // Saving a few packets is not worth a custom configuration.
        if baselineTrial?.meetsGoals == true { recommendedTrial = baselineTrial }
        guard recommendedTrial == nil else { return }
        let like = axes.compactMap { axis in
            best.first { $0.name == axis.name && axis.values.contains($0.text) }
        }
        if like.count == axes.count, let trial = try search.trial(of: like, with: runs),
            trial.meetsGoals, trial.cost <= Self.highestCost * (baselineTrial?.cost ?? 0)
        {
            recommendedTrial = trial
            return
        }
        if !program.exposes("retransmit-mult") {
            recommendedTrial = try Self.tuningPushPull(in: search, with: runs)
        }
        if recommendedTrial == nil && isTunable {
            recommendedTrial = try search.advice(with: runs).bestTrial
        }
        guard recommendedTrial == nil,
            program.values(given: given, chosen: search.current) != program.defaults
        else { return }
        let free = question.search(for: program, near: [], given: [:])
        defaultsSuffice = try free.trial(of: [], with: runs)?.meetsGoals == true
    }

    /// Returns the trial with the longest push-pull interval that meets the goals with no other
    /// change; nil if there is none. The search would pick the shortest, which costs few extra
    /// messages.
    private static func tuningPushPull(in search: SettingSearch, with runs: RunCache) throws
        -> Trial?
    {
        guard let axis = search.space.others.first(where: { $0.name == "gossip-interval" }) else {
            return nil
        }
        for interval in axis.values {
            let settings = search.current.map { $0.name == axis.name ? axis.at(interval) : $0 }
            if let trial = try search.trial(of: settings, with: runs), trial.meetsGoals {
                return trial
            }
        }
        return nil
    }

    /// The text that makes the program meet the goals; empty if its defaults do, and nil if nothing
    /// does.
    var configurationLine: String? {
        recommendedTrial.map {
            program.configurationLine(
                for: program.values(given: given, chosen: $0.settings), in: $0.scenarios)
        }
    }

    /// True if the program meets the goals with the user's settings on top of its defaults.
    var givenSettingsSuffice: Bool {
        guard let recommendedTrial,
            MemberlistProgram.transportFlags(for: recommendedTrial.scenarios).isEmpty
        else {
            return false
        }
        return program.values(given: given, chosen: recommendedTrial.settings)
            == program.defaults.merging(given) { $1 }
    }

    /// Returns the settings in `answer` that the program needs but does not expose.
    func unexposedSettings(from answer: [SearchSpace.SettingChoice]) -> [SearchSpace.SettingChoice]
    {
        answer.filter { !program.exposes($0.name) && $0.text != program.defaults[$0.name] }
    }
}
