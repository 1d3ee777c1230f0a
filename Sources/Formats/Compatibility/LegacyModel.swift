package import Engine
package import JSON

/// A way in which earlier releases ran a scenario. Their files and their *lines* keep that
/// behaviour, so that they still give the same run. A line is the value of `--do`, a list of timed
/// commands such as `kill n3@2 end@9`.
///
/// For example, up to release 0.6.0, memberlist sent values to nodes that were declared dead. Today
/// the flag `--legacy-memberlist` selects that *model*, and a file of 0.6.0 *implies* it: the file
/// is read as if it had the flag. Most models are such a flag; `Effect` lists the other kinds.
///
/// `all` is the only list of models. A correction that changes runs is one more row there.
/// `LegacyModel+Sweeps` tells which models a sweep needs, and `Scenario+LegacyModels` applies
/// models.
package struct LegacyModel: Sendable, Equatable {
    /// The difference from today's run.
    enum Effect {
        /// The setting, a flag, has this value.
        case flag(Setting, Bool)
        /// In a run without a time limit, the first value is broadcast at the middle node, even if
        /// that node is about to crash.
        case firstBroadcastInTheMiddle
        /// In a sweep over several protocols, a protocol that repairs all losses itself, such as
        /// the hub, gets no anti-entropy.
        case noAntiEntropy
        /// In a sweep, a command such as `kill 30%@1` picks the same nodes in every run. They are
        /// picked with the given seed or, if it is nil, with the sweep's first seed.
        case commandsOfOneSeed(UInt64?)
    }

    /// The part of the simulation that differs, as a noun phrase.
    package let subject: String
    private(set) var effect: Effect
    /// The last release that behaved in this way.
    package let lastRelease: ReleaseNumber
    /// The last release whose files can imply the model. For memberlist, that is 0.10.0: up to
    /// then, a run with probes gets the model unless its file states `legacy-memberlist`, as on or
    /// as off. A later file gets the model only if the flag is on.
    private(set) var lastImplyingRelease = ReleaseNumber(0, 10)
    /// True if the model may be assumed for a line that names no release. To prevent that, later
    /// releases put a mark such as `version=0.8.0` on the lines that the model would affect.
    fileprivate var mayBeAssumedWithoutVersion = false
    /// The settings, besides the flag, that rule the model out if the user gives them.
    private var overrulingSettingNames: [String] = []
    /// The mistake in this behaviour, which makes the model *flawed*, as a clause for a report's
    /// warning; nil if the behaviour is different from today's, but not wrong.
    package private(set) var flaw: String?
    /// Returns true if the model would make a difference to the run, whether or not the run already
    /// has the model's effect.
    let affects: @Sendable (PlannedRun) -> Bool
    /// A narrower test than `affects`, for deciding if a file implies the model; nil if `affects`
    /// decides that too.
    private var affectsStoredRun: (@Sendable (PlannedRun) -> Bool)?

    /// All models, sorted by `lastRelease`.
    package static let all = [
        LegacyModel(
            subject: "the failure detector", effect: .flag(.requireNamed("probes"), false),
            lastRelease: ReleaseNumber(0, 5), lastImplyingRelease: ReleaseNumber(0, 5),
            affects: \.hasProbes),
        LegacyModel(
            subject: "memberlist", effect: .flag(.legacyMemberlist, true),
            lastRelease: ReleaseNumber(0, 6), mayBeAssumedWithoutVersion: true,
            overrulingSettingNames: ["rejoin-interval", "dead-gossip-time"],
            flaw: "values reach nodes that were declared dead", affects: \.hasProbes),
        LegacyModel(
            subject: "failed nodes", effect: .flag(.legacyConvergence, true),
            lastRelease: ReleaseNumber(0, 7), mayBeAssumedWithoutVersion: true,
            flaw: "the value may start at a node that is down, and such nodes count in the verdict",
            affects: { $0.hasFaults && $0.scenario.endsAtConvergence },
            // For a file, the faults in the script do not count. `withoutScript` keeps the
            // scenario's other faults, and the commands of the session.
            affectsStoredRun: { $0.withoutScript.hasFaults && $0.scenario.endsAtConvergence }),
        LegacyModel(
            subject: "the first value", effect: .firstBroadcastInTheMiddle,
            lastRelease: ReleaseNumber(0, 7), mayBeAssumedWithoutVersion: true,
            affects: { run in
                // Today, the first broadcast avoids a middle node that is about to crash.
                let scenario = run.scenarioWithoutScript
                return scenario.firstBroadcast != scenario.broadcastAtMiddleNode
            }),
        LegacyModel(
            subject: "protocol files", effect: .flag(.legacyCopying, true),
            lastRelease: ReleaseNumber(0, 8), lastImplyingRelease: ReleaseNumber(0, 8),
            flaw: "fields and the arguments of timers are copied after each event",
            affects: { $0.scenario.protocolFile != nil }),
        LegacyModel(
            subject: "restarts", effect: .flag(.legacyRestarts, true),
            lastRelease: ReleaseNumber(0, 9), mayBeAssumedWithoutVersion: true,
            flaw: "a restarted node of the hub protocol stays idle until a message arrives",
            affects: \.needsRestartAnnouncements),
        LegacyModel(
            subject: "a hub without anti-entropy", effect: .noAntiEntropy,
            lastRelease: ReleaseNumber(0, 10),
            affects: { $0.scenario.broadcastProtocol.traits.recovery.hasBuiltInFullRepair }),
        // Up to 0.10.0, `kill 30%@1` picked its nodes with seed 42 in all runs of a sweep. In
        // 0.11.0, the next row, it picked them with the sweep's first seed.
        LegacyModel(
            subject: "the commands of seed 42 in every run", effect: .commandsOfOneSeed(42),
            lastRelease: ReleaseNumber(0, 10), affects: { $0.scenario.script != nil }),
        // A later release that continues a sweep of 0.11.0 keeps the commands of its first seed. So
        // even files of the current release can imply this model.
        LegacyModel(
            subject: "the commands of its first seed in every run", effect: .commandsOfOneSeed(nil),
            lastRelease: ReleaseNumber(0, 11), lastImplyingRelease: .current,
            affects: { $0.scenario.script != nil }),
        // A stored sweep may name the preset `default-node`, which had no hand-off up to 0.15.0.
        LegacyModel(
            subject: "the default node", effect: .flag(.handOff, false),
            lastRelease: ReleaseNumber(0, 15), lastImplyingRelease: .current,
            affects: { Setting.handOff.value($0.scenario) == .flag(true) }),
    ]

    package static func == (left: Self, right: Self) -> Bool { left.subject == right.subject }

    /// The flag with its value under this model; nil if the model has none.
    var flag: (setting: Setting, isSet: Bool)? {
        if case .flag(let setting, let isSet) = effect { (setting, isSet) } else { nil }
    }

    /// The option that selects the model, in quotes: `'--legacy-memberlist'`. For a model without a
    /// flag, its `subject`.
    package var optionOrSubject: String {
        guard let (setting, isSet) = flag else { return subject }
        return "'\(SettingValue.flag(isSet).arguments(of: setting.name).joined())'"
    }

    /// The subject and the release: `memberlist as in 0.6.0`.
    package var title: String { "\(subject) as in \(lastRelease)" }

    /// The model with the opposite value of its flag, which leads back to today's run.
    var withInvertedFlag: LegacyModel {
        var model = self
        if let (setting, isSet) = flag { model.effect = .flag(setting, !isSet) }
        return model
    }

    /// Returns true if the user has given the model's flag, or a setting that rules the model out.
    package func isOverruled(by given: GivenSettings) -> Bool {
        if overrulingSettingNames.contains(where: given.contains) { return true }
        guard let flag else { return false }
        return given.contains(flag.setting.name)
    }

    /// Returns true if `run` already has the model's effect.
    ///
    /// Today's runs may also begin at the middle node, or lack anti-entropy. So those two effects
    /// count only in a run that the model `affects`.
    func isSelected(in run: PlannedRun) -> Bool {
        switch effect {
        case .flag(let setting, let isSet):
            // The flag counts at the start, and after each command that changes settings.
            run.successiveScenarios.contains { setting.value($0) == .flag(isSet) }
        case .firstBroadcastInTheMiddle:
            affects(run) && run.allCommands.first == run.scenarioWithoutScript.broadcastAtMiddleNode
        case .noAntiEntropy: affects(run) && run.scenario.broadcastProtocol.antiEntropy == nil
        case .commandsOfOneSeed:
            // Such a sweep stored the nodes that its one seed had picked.
            run.scenario.hasScriptWithExplicitNodes
        }
    }

    /// Changes the settings of `scenario` to those of the model. A model that only concerns
    /// commands changes nothing here.
    func apply(to scenario: inout Scenario) {
        switch effect {
        case .flag(let setting, let isSet): setting.givenSetting(.flag(isSet))?.apply(&scenario)
        case .noAntiEntropy: scenario.broadcastProtocol.antiEntropy = nil
        case .firstBroadcastInTheMiddle, .commandsOfOneSeed: break
        }
    }

    // MARK: Files

    // A new file states each flag that matters to its run, whereas an earlier file may imply a flag
    // by lacking it.

    /// Returns the models for reading the commands of the session in `file`: all behaviours that
    /// the file's release still had.
    static func models(forCommandsIn file: JSONValue) -> [LegacyModel] {
        let release = ReleaseNumber(of: file)
        return all.filter { release <= $0.lastRelease }
    }

    /// Returns the models that `file` implies for `run`, which was read from it: the file is old
    /// enough to leave out the model's flag, does so, and the model matters to the run.
    static func implied(by file: JSONValue, for run: PlannedRun) -> [LegacyModel] {
        let release = ReleaseNumber(of: file)
        return all.filter { model in
            guard let flag = model.flag else { return false }

            let isOldEnough = release <= model.lastImplyingRelease
            guard isOldEnough else { return false }

            let statesFlag = file.value(at: "scenario", flag.setting.name) != nil
            guard !statesFlag else { return false }

            let matters = model.affectsStoredRun ?? model.affects
            return matters(run)
        }
    }

    /// Puts the flags that matter to `run` into `object`, its scenario as JSON.
    static func writeFlags(to object: inout JSONObject, for run: PlannedRun) {
        for model in all {
            guard let setting = model.flag?.setting, model.affects(run) else { continue }

            // Write the flag even if it is off, so that its absence cannot imply the model.
            guard case .flag(let isSet) = setting.value(run.scenario) else { continue }
            object[setting.name] = .bool(isSet)
        }
    }

    // MARK: Lines

    // A line that begins with a mark such as `version=0.7.0` gets the models of that release. For
    // an *unmarked* line, `LegacyLineDetector` guesses whether an earlier release has printed it.

    /// Returns the models that a line needs in order to give the same run as it did in `release`.
    /// `run` is the line's scenario with its commands.
    ///
    /// A model is needed if all of these hold:
    ///
    /// 1. It applies to lines: a flag such as `--legacy-memberlist` selects it, or it may be
    ///    assumed for an unmarked line. The other models are only about sweeps.
    /// 2. `release` still behaved in that way.
    /// 3. It would make a difference to this run.
    static func modelsForLine(from release: ReleaseNumber, in run: PlannedRun) -> [LegacyModel] {
        all.filter { model in
            let appliesToLines = model.flag != nil || model.mayBeAssumedWithoutVersion
            let wasStillUncorrected = release <= model.lastRelease
            return appliesToLines && wasStillUncorrected && model.affects(run)
        }
    }
}

extension Scenario {
    /// True if the script names the nodes of one run, such as `kill n1,n4` in place of `kill 30%`.
    /// Sweeps up to 0.11.0 stored that form.
    fileprivate var hasScriptWithExplicitNodes: Bool {
        guard let script else { return false }
        // The script has that form if writing out its nodes changes nothing.
        let explicit = try? session(scriptText: script.text).scenarioWithExplicitNodes()
        return explicit?.script == script
    }
}

extension Scenario {
    /// Creates the scenario of a stored run, report, trace or session, with the models that the
    /// file implies. Throws the errors of `init(_:allowsNoTimeLimit:)`.
    package init(storedIn file: JSONValue, allowsNoTimeLimit: Bool = false) throws {
        let json = file.value(at: "scenario") ?? .null
        let asWritten = try Scenario(json, allowsNoTimeLimit: allowsNoTimeLimit)
        self = try asWritten.adoptingModels(impliedBy: file)
    }

    /// Returns the scenario with the models that `file`, from which it was read, implies.
    /// `commands` are those of the file's session. Only the settings are changed: the commands of
    /// the scenario's script stay as the file has them.
    package func adoptingModels(impliedBy file: JSONValue, commands: [LiveCommand] = []) throws
        -> Scenario
    {
        let models = LegacyModel.implied(by: file, for: PlannedRun(self, commands: commands))
        return try adopting(models, keepsCommands: true)
    }
}

extension PlannedRun {
    /// The models that may be assumed for an unmarked line of this run, and would change the run.
    var modelsAssumedWithoutVersion: [LegacyModel] {
        LegacyModel.all.filter { $0.mayBeAssumedWithoutVersion && $0.affects(self) }
    }
}
