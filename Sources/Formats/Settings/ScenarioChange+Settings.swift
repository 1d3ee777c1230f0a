package import Engine

/// The translation between settings and the changes of a running cluster.
///
/// A `ScenarioChange` replaces a whole part of the scenario, so it covers a `Setting.Group`. For
/// example, `.network` carries the loss as well, even if the user has changed only the latency.
///
/// A setting is *live* if it `canChangeWhileRunning`.
extension ScenarioChange {
    /// The settings that the change covers, with their new values.
    package var settings: [(setting: Setting, value: SettingValue)] {
        var scenario = Scenario()
        apply(to: &scenario)
        return coveredSettings(in: scenario).map { ($0, $0.value(scenario)) }
    }

    /// The settings that logs and traces name: all but a few that have their default values, such
    /// as `gossip-peers all`.
    var loggedSettings: [(setting: Setting, value: SettingValue)] {
        settings.filter { setting, value in
            let isOmittedDefault = Setting.defaultsOmittedFromLogs[setting.name] == value
            return !isOmittedDefault
        }
    }

    /// Translates this change, which was made for the scenario `own`, for the scenario `other`.
    /// Only the settings that it changes in `own` change in `other`.
    ///
    /// For example, a cluster that races against the user's gets the user's new latency, but keeps
    /// its own loss.
    package func rebased(from own: Scenario, to other: Scenario) -> ScenarioChange {
        var changedOwn = own
        apply(to: &changedOwn)

        var changedOther = other
        for setting in Setting.all where setting.canChangeWhileRunning {
            guard setting.isChanged(from: own, to: changedOwn) else { continue }
            if setting.isSuperseded(in: other) { continue }

            let newValue = setting.value(changedOwn)
            setting.givenSetting(newValue)?.apply(&changedOther)
        }

        // The result replaces the same group as this change. A change that covers no group, such as
        // a pace, is the same for both scenarios.
        let group = Setting.all.first { covers($0, in: changedOwn) }?.group
        return group?.change(to: changedOther) ?? self
    }

    /// Returns the settings that the change covers. It must have been applied to `scenario`.
    private func coveredSettings(in scenario: Scenario) -> [Setting] {
        // A pace is the change of no group, so its settings are found by their names.
        if case .pace = self {
            return Setting.all.filter { $0.changesPace && $0.value(scenario) != .absent }
        }

        // `covers` compares this change with that of each group. A random topology has the default
        // seed in the group's change, so it needs the same seed here to compare equal.
        let comparable = topology.map { ScenarioChange.topology($0.withDefaultSeed) } ?? self
        return Setting.all.filter { comparable.covers($0, in: scenario) }
    }

    /// Returns true if `setting` is live, and in the group that this change replaces.
    ///
    /// The change must have been applied to `scenario`, so that the right group yields the same
    /// change again: after `.rate(5)`, the group `.clients` yields `.rate(5)`.
    private func covers(_ setting: Setting, in scenario: Scenario) -> Bool {
        setting.canChangeWhileRunning && setting.group.change(to: scenario) == self
    }
}

extension Setting {
    /// The settings that give the clients a pace. They are not live, so a user who types one gets a
    /// new run. But a script or a stored session can change them in a running cluster, by `.pace`.
    package static let paceNames = ["rest", "value-interval"]

    var changesPace: Bool { Self.paceNames.contains(name) }

    /// Returns the change that gives a running cluster this setting's value in `scenario`; nil if
    /// there is none.
    func change(to scenario: Scenario) -> ScenarioChange? {
        changesPace ? scenario.workload.pace.map(ScenarioChange.pace) : group.change(to: scenario)
    }

    /// Returns true if this setting or its leading setting differs between the scenarios.
    fileprivate func isChanged(from old: Scenario, to new: Scenario) -> Bool {
        if value(new) != value(old) { return true }
        guard let leader = leadingSettingName else { return false }
        return new.text(of: leader) != old.text(of: leader)
    }

    /// Returns true if the setting is inactive in `scenario`, but the command line accepts it.
    ///
    /// For example, a latency map supersedes `latency`. Setting `latency` would remove the map,
    /// which a rebased change must not do.
    fileprivate func isSuperseded(in scenario: Scenario) -> Bool {
        guard let inactivity = inactivity(scenario) else { return false }
        let isRefused = inactivity.advice != nil
        return !isRefused
    }
}

extension Setting.Group {
    /// Returns the part of `scenario` that settings of this group change while a cluster runs; nil
    /// if they need a restart.
    func change(to scenario: Scenario) -> ScenarioChange? {
        switch self {
        case .cluster: .topology(scenario.topology.withDefaultSeed)
        case .network: .network(scenario.network)
        case .clients: .rate(scenario.workload.rate)
        case .faults: .nemesis(scenario.nemesis)
        case .spreading, .repair: .broadcastProtocol(scenario.broadcastProtocol)
        case .run: nil
        }
    }
}
