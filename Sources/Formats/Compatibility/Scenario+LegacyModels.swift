package import Engine

/// Putting a scenario and its commands under `LegacyModel`s, the ways in which earlier releases
/// ran it, and taking it out again.
///
/// A model is *flawed* if it has a known mistake, as memberlist had up to 0.6.0. Reports warn of
/// such models, and offer the same run without them.
///
/// A model *is selected* in a run that has its effect, such as its `--legacy-…` flag. It *affects*
/// a run to which it would make a difference, whether it is selected or not.
///
/// A scenario's *script* is its timed commands, such as `kill n3@2`. A `PlannedRun` is a scenario
/// together with all its commands.
extension Scenario {
    /// A phrase for the oldest flawed model that the settings select, such as `model of 0.6.0`; nil
    /// if there is none.
    package var legacyPhrase: String? {
        let run = PlannedRun(self)
        // `all` is sorted by release.
        let oldest = LegacyModel.all.first { $0.flaw != nil && $0.isSelected(in: run) }
        return oldest.map { "model of \($0.lastRelease)" }
    }

    /// The same run without any flawed model. The script must be parsed again for that, so the
    /// result is nil if the script has kept no source text, or if parsing it fails.
    package var withoutLegacyModels: Scenario? {
        if let script, script.text.isEmpty { return nil }
        let flawedModels = PlannedRun(self).flawedLegacyModels
        // Adopting a model with the opposite value of its flag undoes the model.
        return try? adopting(flawedModels.map(\.withInvertedFlag))
    }

    /// Returns the scenario with `models`. They also change its script's commands, unless
    /// `keepsCommands` is true. Throws a `ValidationError` if the script is invalid in the result.
    func adopting(_ models: [LegacyModel], keepsCommands: Bool = false) throws -> Scenario {
        guard !models.isEmpty else { return self }

        var start = PlannedRun(self).scenarioWithoutScript
        for model in models { model.apply(to: &start) }

        // Parse the script again, on top of the changed settings.
        guard let script else { return start }
        return try start.withScript(script.text, with: keepsCommands ? [] : models)
    }
}

extension PlannedRun {
    /// The flawed models that the run uses, of which its report warns.
    package var flawedLegacyModels: [LegacyModel] {
        LegacyModel.all.filter { $0.flaw != nil && $0.affects(self) && $0.isSelected(in: self) }
    }
}

extension [LegacyModel] {
    /// Returns what `command` means under these models, in a cluster that runs `scenario`: a switch
    /// to another protocol gets the models' flags, and any other command stays as it is.
    func reinterpreting(command: LiveCommand, in scenario: Scenario) -> LiveCommand {
        guard case .change(.broadcastProtocol(let next)) = command else { return command }

        var switched = scenario
        switched.broadcastProtocol = next
        for model in self where model.flag != nil { model.apply(to: &switched) }
        return .change(.broadcastProtocol(switched.broadcastProtocol))
    }

    /// Returns the names of the settings that count as typed in a command under these models: those
    /// in `typed`, and the flags that the models turn on. A flag that a model turns off is removed.
    ///
    /// For example, under the model of `--legacy-memberlist`, `["probes"]` becomes
    /// `["probes", "legacy-memberlist"]`.
    func settingNames(typedAs typed: [String]) -> [String] {
        let flags = compactMap(\.flag)
        let flagNames = flags.map(\.setting.name)
        let otherNames = typed.filter { !flagNames.contains($0) }
        return otherNames + flags.filter(\.isSet).map(\.setting.name)
    }

    /// Returns the node that gets a run's first broadcast under these models: the middle node if a
    /// model demands that. Nil leaves the choice to today's rule.
    func origin(in scenario: Scenario) -> NodeID? {
        let beginsInTheMiddle = contains { model in
            if case .firstBroadcastInTheMiddle = model.effect { true } else { false }
        }
        guard beginsInTheMiddle, case .broadcast(let node)? = scenario.broadcastAtMiddleNode
        else { return nil }
        return node
    }
}
