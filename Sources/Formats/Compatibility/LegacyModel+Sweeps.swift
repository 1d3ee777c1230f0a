import ArgumentParser
package import Engine

/// The legacy models of a *sweep*, which runs each *combination* of settings with several seeds and
/// stores the runs in a file.
///
/// A new sweep has no models. A sweep that an earlier release has begun continues with the models
/// of its file, so that the old runs and the new ones are comparable.
extension LegacyModel {
    /// Returns the models with which `release` may have made the `stored` run, in a sweep that
    /// today has these `combinations`.
    package static func candidates(
        for stored: Scenario, of release: ReleaseNumber, among combinations: [Scenario]
    ) -> [LegacyModel] {
        let hasOneProtocol = Set(combinations.map(\.broadcastProtocol.rule.name)).count == 1
        return all.filter { model in
            if case .noAntiEntropy = model.effect, hasOneProtocol { return false }

            // A flawed model is never chosen for its own sake, so any release may continue it.
            let isPossible = model.flaw != nil || release <= model.lastImplyingRelease
            return isPossible && model.isSelected(in: PlannedRun(stored))
        }
    }
}

extension [LegacyModel] {
    /// Returns the run that a sweep with these models plans in place of the `stored` run of
    /// `release`, and whether the two runs differ.
    package func counterpart(of stored: Scenario, by release: ReleaseNumber) -> (
        scenario: Scenario, isDifferent: Bool
    ) {
        let run = PlannedRun(stored)
        var scenario = stored
        var isDifferent = false
        for model in self where model.flaw != nil {
            guard let flagName = model.flag?.setting.name else { continue }

            // Some releases set a flag even where it had no effect.
            guard model.affects(run) else {
                model.withInvertedFlag.apply(to: &scenario)
                continue
            }

            // Others continued the sweep with their own model, because they lacked the flag.
            let lackedFlag = release > model.lastRelease && !release.hasInVocabulary(flagName)
            if lackedFlag && !model.isSelected(in: run) {
                model.apply(to: &scenario)
                isDifferent = true
            }
        }
        return (scenario, isDifferent)
    }

    /// Returns the seed that resolves `--do` for all runs; nil if each run has its own.
    fileprivate func seedOfCommands(firstSeed: UInt64) -> UInt64? {
        for case .commandsOfOneSeed(let seed) in map(\.effect) { return seed ?? firstSeed }
        return nil
    }
}

extension GivenSettings {
    /// Returns the first run of the combination that these settings describe in a sweep.
    ///
    /// `commands` is the text of `--do`; nil if there is none. Throws a `ValidationError`.
    package func firstRun(
        seed: UInt64, commandText commands: String?, models: [LegacyModel], skipsInactive: Bool
    ) throws -> Scenario {
        let base: Scenario = commands == nil ? Scenario() : .dashboardBase
        var run = try scenario(base: base, skipsInactive: skipsInactive)

        // The seed decides which nodes a percentage in the commands stands for.
        let commonSeed = models.seedOfCommands(firstSeed: seed)
        run.seed = commonSeed ?? seed
        if let commands { run = try session(commandText: commands, in: run).scriptedScenario() }

        let planned = PlannedRun(run)
        run = try run.adopting(models.filter { $0.affects(planned) })

        // With the nodes written out, the commands stay the same under every other seed.
        if commonSeed != nil, let script = run.script {
            run = try run.session(scriptText: script.text).scenarioWithExplicitNodes()
        }
        return run.seeded(seed)
    }
}
