package import Engine

/// Runs a scenario as an earlier release did, so that old files still give the same run.
///
/// A run *selects* a `LegacyModel` if it has the model's effect, such as the value of its flag.
/// Reports warn of flawed models, and offer the same run without them.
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

        // Each flawed model is a flag, so the opposite value, such as `--no-legacy-memberlist`,
        // leads back to today's behaviour.
        let oppositeModels = PlannedRun(self).flawedLegacyModels.map(\.withInvertedFlag)
        return try? adopting(oppositeModels)
    }

    /// Returns the scenario with `models`. They also change its script's commands, unless
    /// `keepsCommands` is true. Throws a `ValidationError` if the script is invalid in the result.
    func adopting(_ models: [LegacyModel], keepsCommands: Bool = false) throws -> Scenario {
        guard !models.isEmpty else { return self }

        var changed = PlannedRun(self).scenarioWithoutScript
        for model in models { model.apply(to: &changed) }

        guard let script else { return changed }
        let modelsForCommands = keepsCommands ? [] : models
        return try changed.withScript(script.text, with: modelsForCommands)
    }
}

extension PlannedRun {
    /// The flawed models that the run selects and that make a difference to it.
    package var flawedLegacyModels: [LegacyModel] {
        LegacyModel.all.filter { $0.flaw != nil && $0.affects(self) && $0.isSelected(in: self) }
    }
}

/// The effects of models on commands, while a script or a stored session is being parsed.
extension [LegacyModel] {
    /// Returns what `command` means under these models, in a cluster that runs `scenario`.
    ///
    /// A switch to another protocol gets the models' flags, so that the new protocol behaves as in
    /// the earlier release too. Models without a flag have no effect here, and any other command
    /// stays as it is.
    func reinterpreting(command: LiveCommand, in scenario: Scenario) -> LiveCommand {
        guard case .change(.broadcastProtocol(let next)) = command else { return command }

        // A model can only be applied to a whole scenario, so the protocol is put into a copy.
        var switched = scenario
        switched.broadcastProtocol = next
        for model in self where model.flag != nil { model.apply(to: &switched) }
        return .change(.broadcastProtocol(switched.broadcastProtocol))
    }

    /// Returns the settings to name when a command is written back as text. `typed` are those that
    /// the user named. The flags that the models turn on are added, and those that they turn off
    /// are removed:
    ///
    ///     model                  typed       result
    ///     --legacy-memberlist    [probes]    [probes, legacy-memberlist]
    ///     --no-probes            [probes]    []
    func settingNames(typedAs typed: [String]) -> [String] {
        let flags = compactMap(\.flag)
        let flagNames = flags.map(\.setting.name)
        let otherTypedNames = typed.filter { !flagNames.contains($0) }
        let enabledFlagNames = flags.filter(\.isSet).map(\.setting.name)
        return otherTypedNames + enabledFlagNames
    }

    /// Returns the node that gets a run's first broadcast under these models: the middle node if a
    /// model demands that. Nil leaves the choice to today's rule.
    func origin(in scenario: Scenario) -> NodeID? {
        let beginsInTheMiddle = contains { model in
            if case .firstBroadcastInTheMiddle = model.effect { true } else { false }
        }
        guard beginsInTheMiddle else { return nil }

        guard case .broadcast(let middleNode)? = scenario.broadcastAtMiddleNode else { return nil }
        return middleNode
    }
}
