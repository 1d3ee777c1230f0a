import Engine

/// One pass over the commands of a run, which finds two things: the user's `lastIntervention`, and
/// the latest change of a `latestSettingChange`. `ChangeDetector` uses them to decide what the screen compares.
///
/// The two differ when a fault, or the end of a fault, has followed the setting. After the commands
/// `topology heap`, `partition` and `heal`, the last intervention is the healing, and `latestSettingChange` is
/// still the change of topology.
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

    /// True if a command has started a fault since the `latestSettingChange`, or at all if there is no setting.
    var hasFaultSinceSetting: Bool {
        faultCommandCount > (latestSettingChange?.commandIndices.upperBound ?? 0)
    }

    /// Reads the `commands` of a run of `scenario`. The slice must start at index 0.
    ///
    /// Some changes of settings start a new run. `predecessor` is then the scenario of the previous
    /// run, and the step from it to `scenario` is the first `latestSettingChange`.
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

        // Three kinds of change do not count as a setting, and so are no intervention:
        //
        // * a new load from the clients;
        // * new options for the *nemesis*, which injects faults at random times;
        // * merely adding anti-entropy, the periodic repair of missed values, to a protocol that
        //   spreads values without it.
        //
        // `changesLoad` is true for the first kind. `beginsPeriod` is false for exactly the other
        // two kinds, and serves here only to recognize them.
        var changesSetting = false
        for change in group.compactMap(\.liveCommand.change) {
            if !change.changesLoad, change.beginsPeriod(in: scenario) { changesSetting = true }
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

        // The group has changed no setting, but may end the comparison of the earlier one. Values
        // sent under a new load differ from the earlier values in more than that setting. Clients
        // that merely stop (rate 0) send no such values, so the comparison can stay.
        let hasActiveClients = scenario.workload.rate > 0
        let hasNewLoad = hasActiveClients && scenario.workload != previous.workload
        if hasNewLoad { latestSettingChange = nil }
        if startsAntiEntropy, !staysFair(withAntiEntropyIn: scenario) { latestSettingChange = nil }
    }

    /// Returns true if the comparison of `latestSettingChange` stays fair, now that a later command has
    /// switched anti-entropy on in `scenario`.
    ///
    /// The comparison sets `scenario` against a *baseline*. The baseline takes its topology,
    /// network and whole protocol from before the setting. Anti-entropy is a part of the protocol,
    /// so the baseline may lack it. The setting would then get the credit for the repairs.
    private func staysFair(withAntiEntropyIn scenario: Scenario) -> Bool {
        guard let latestSettingChange else { return false }

        // `addsRepair` is true if the protocol from before the setting lacks anti-entropy, but
        // spreads values by the same rule as `scenario`. The anti-entropy is then copied into the
        // baseline, so that both sides have it.
        let baselineGetsAntiEntropy = latestSettingChange.difference(in: scenario).addsRepair
        return baselineGetsAntiEntropy
    }
}
