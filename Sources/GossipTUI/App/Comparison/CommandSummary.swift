import Engine

/// The user's last intervention in a run, and the latest change of a setting, as found in the run's
/// commands. `ChangeDetector` decides from them what the screen compares.
///
/// After the commands `topology heap`, `partition` and `heal`, the last intervention is the
/// healing, and the latest change of a setting is the new topology.
///
/// Three changes count as neither a setting nor an intervention:
///
/// * a new load from the clients;
/// * new options for the injection of faults at random times;
/// * adding anti-entropy, the periodic repair of losses, to a protocol that spreads values without
///   it.
struct CommandSummary {
    /// A command, or a group of simultaneous commands, that changes a setting, or that starts or
    /// ends a fault.
    struct Intervention {
        enum Kind {
            case settings
            /// A cut (a fault that blocks links), or its healing.
            case cutOrHealing
            /// Another fault, or its end. It has no comparison of its own.
            case otherFault
        }

        let kind: Kind
        /// The number of the run's commands up to and including those of this intervention.
        let commandCount: Int
    }

    /// The latest intervention. Until there is one, the start of the run counts as a change of
    /// settings.
    private(set) var lastIntervention = Intervention(kind: .settings, commandCount: 0)
    /// The latest change of a setting; nil if there is none, or if its comparison has ended.
    private(set) var latestSettingChange: SettingChange?
    /// The latest time at which a command switched anti-entropy on; zero if none has.
    private(set) var antiEntropyStart = Instant.zero
    /// The number of commands up to and including the latest command that started a fault.
    private var faultCommandCount = 0

    /// True if a command has started a fault since `latestSettingChange`, or at all if that is nil.
    var hasFaultSinceSetting: Bool {
        faultCommandCount > (latestSettingChange?.commandIndices.upperBound ?? 0)
    }

    /// Reads the `commands` of a run of `scenario`. The slice must start at index 0.
    ///
    /// If a change of settings has started this run, `predecessor` is the scenario before that
    /// change.
    init(
        _ commands: ArraySlice<RunHistory.Entry>, in scenario: Scenario,
        after predecessor: Scenario?
    ) {
        latestSettingChange = predecessor.map { SettingChange(from: $0) }
        var scenario = scenario
        var index = commands.startIndex

        while index < commands.endIndex {
            let entry = commands[index]
            // The number of commands that have been read once this step is done.
            var readCount = index + 1
            switch entry.liveCommand {
            case .broadcast, .message: break
            case .change:
                // One key press or typed line may make several changes, all at the same instant.
                let group = commands[index...].prefix {
                    $0.moment.instant == entry.moment.instant && $0.liveCommand.change != nil
                }
                read(group, at: entry.moment.instant, changing: &scenario)
                readCount = group.endIndex
            case .heal, .healLinks:
                lastIntervention = Intervention(kind: .cutOrHealing, commandCount: readCount)
            case .restart, .resume:
                lastIntervention = Intervention(kind: .otherFault, commandCount: readCount)
            case .partition, .strike:
                // These commands start a fault.
                let kind: Intervention.Kind =
                    entry.liveCommand.cutsLinks ? .cutOrHealing : .otherFault
                lastIntervention = Intervention(kind: kind, commandCount: readCount)
                faultCommandCount = readCount
            }
            index = readCount
        }
    }

    /// Reads a `group` of simultaneous changes, and applies them to `scenario`.
    private mutating func read(
        _ group: ArraySlice<RunHistory.Entry>, at instant: Instant,
        changing scenario: inout Scenario
    ) {
        let previous = scenario

        var changesSetting = false
        for change in group.compactMap(\.liveCommand.change) {
            if change.countsAsSetting(in: scenario) { changesSetting = true }
            change.apply(to: &scenario)
        }

        let startsAntiEntropy =
            previous.broadcastProtocol.antiEntropy == nil
            && scenario.broadcastProtocol.antiEntropy != nil
        if startsAntiEntropy { antiEntropyStart = instant }

        if changesSetting {
            lastIntervention = Intervention(kind: .settings, commandCount: group.endIndex)
            latestSettingChange = SettingChange(
                from: previous, at: instant, commands: group.indices)
            return
        }

        // A new load ends the comparison of the earlier setting, because later values differ in
        // more than that setting. Clients that merely stop (rate 0) send no such values.
        let hasActiveClients = scenario.workload.rate > 0
        let hasNewLoad = hasActiveClients && scenario.workload != previous.workload
        if hasNewLoad { latestSettingChange = nil }

        // So does anti-entropy that only the new setting has, which would get the credit for the
        // repairs.
        if startsAntiEntropy, !baselineGetsAntiEntropy(of: scenario) { latestSettingChange = nil }
    }

    /// Returns true if the anti-entropy of `scenario` is also added to the *baseline*, the side of
    /// the comparison that has the settings from before `latestSettingChange`. That happens if the
    /// baseline has none, and spreads values by the same rule as `scenario`.
    private func baselineGetsAntiEntropy(of scenario: Scenario) -> Bool {
        guard let latestSettingChange else { return false }
        return latestSettingChange.difference(in: scenario).addsAntiEntropyToSameRule
    }
}

extension LiveChange {
    /// Returns true if this changes a setting of `scenario`: it makes the run's statistics start
    /// again, and is not a new load.
    fileprivate func countsAsSetting(in scenario: Scenario) -> Bool {
        !changesLoad && restartsStatistics(in: scenario)
    }
}
