import ArgumentParser
package import Engine

/// Lets a sweep that an earlier release has begun continue as it began, so that its old and new
/// runs are comparable.
///
/// A new sweep has no models. One that continues a file uses these steps:
///
/// 1. `candidates` finds the models of a stored run, which the sweep then adopts.
/// 2. `firstRun` plans each combination with the adopted models.
/// 3. The sweep looks up each stored run among the planned ones. If the run is not there because
///    of its flags, `counterpart` corrects them for a second lookup.
extension LegacyModel {
    /// Returns the models with which `release` may have made the `stored` run, in a sweep that
    /// today has these `combinations`.
    ///
    /// The stored run must show the model's effect, such as its flag. But the user may have chosen
    /// the same effect on purpose, as with `--no-probes`. So the model counts only if it is flawed,
    /// or if `release` is early enough to have had it unasked.
    package static func candidates(
        for stored: Scenario, of release: ReleaseNumber, among combinations: [Scenario]
    ) -> [LegacyModel] {
        let hasOneProtocol = Set(combinations.map(\.broadcastProtocol.rule.name)).count == 1
        return all.filter { model in
            // Earlier releases left out the anti-entropy only in sweeps over several protocols.
            if case .noAntiEntropy = model.effect, hasOneProtocol { return false }

            // Even in a run of a later release, a flawed model is taken to show that an old sweep
            // was continued.
            let isFlawed = model.flaw != nil
            let isEarlyEnough = release <= model.lastImplyingRelease
            guard isFlawed || isEarlyEnough else { return false }

            return model.isSelected(in: PlannedRun(stored))
        }
    }
}

extension [LegacyModel] {
    /// Returns the run that a sweep with these models plans in place of the `stored` run of
    /// `release`, and whether the two runs behave differently.
    ///
    /// The flag of each flawed model is adjusted in two cases:
    ///
    /// 1. The model has no effect on the run, as `--legacy-memberlist` without a failure
    ///    detector. Some releases stored the flag anyway, so it is cleared. The run stays the same.
    /// 2. `release` had corrected the flaw, but had no flag for it yet, so it continued the sweep
    ///    without the model. The flag is set, which makes a different run.
    package func counterpart(of stored: Scenario, by release: ReleaseNumber) -> (
        scenario: Scenario, isDifferent: Bool
    ) {
        let run = PlannedRun(stored)
        var scenario = stored
        var isDifferent = false
        for model in self where model.flaw != nil {
            guard let flagName = model.flag?.setting.name else { continue }

            guard model.affects(run) else {
                let todaysBehavior = model.withInvertedFlag
                todaysBehavior.apply(to: &scenario)
                continue
            }

            let lastReleaseWithFlaw = model.lastRelease
            let hadCorrectedFlaw = release > lastReleaseWithFlaw
            let knewFlag = release.couldPrint(flagName)
            if hadCorrectedFlaw && !knewFlag && !model.isSelected(in: run) {
                model.apply(to: &scenario)
                isDifferent = true
            }
        }
        return (scenario, isDifferent)
    }

    /// Returns the seed that picks the nodes of a command such as `kill 30%@1` for all runs; nil if
    /// each run picks them with its own seed.
    fileprivate func seedOfCommands(firstSeed: UInt64) -> UInt64? {
        // The first model with this effect decides. If it names no seed, it means `firstSeed`.
        for case .commandsOfOneSeed(let seed) in map(\.effect) { return seed ?? firstSeed }
        return nil
    }
}

extension GivenSettings {
    /// Returns the first run of the combination that these settings describe in a sweep, with the
    /// sweep's first `seed` and its adopted `models`.
    ///
    /// `commands` is the text of `--do`, such as `kill 30%@1 end@9`; nil if there is none. If
    /// `skipsInactive` is true, a setting that has no effect in this combination is left out.
    /// Throws a `ValidationError`.
    package func firstRun(
        seed: UInt64, commandText commands: String?, models: [LegacyModel], skipsInactive: Bool
    ) throws -> Scenario {
        // 1. Apply the settings. `--do` repeats a session of the dashboard, so with commands, the
        // settings apply to the dashboard's defaults.
        let base: Scenario = commands == nil ? Scenario() : .dashboardBase
        var run = try scenario(base: base, skipsInactive: skipsInactive)

        // 2. Add the commands, as the scenario's script. The seed decides which nodes a percentage
        // in them stands for.
        let commonSeed = models.seedOfCommands(firstSeed: seed)
        run.seed = commonSeed ?? seed
        if let commands {
            run = try session(commandText: commands, in: run).scenarioWithCommandsAsScript()
        }

        // 3. Adopt the models that make a difference to this run.
        let planned = PlannedRun(run)
        run = try run.adopting(models.filter { $0.affects(planned) })

        // 4. With a common seed, replace `kill 30%` by the nodes that this seed has picked, such as
        // `kill n1,n4`. A run with another seed then cannot pick other nodes.
        if commonSeed != nil, let script = run.script {
            run = try run.session(scriptText: script.text).scenarioWithExplicitNodes()
        }
        return run.seeded(seed)
    }
}
