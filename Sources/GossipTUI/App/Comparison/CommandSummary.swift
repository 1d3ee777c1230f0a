import Engine

/// The user's last intervention in a run, and the latest change of a setting, as found in the run's
/// commands.
///
/// After the commands `topology heap`, `partition` and `heal`, the last intervention is the
/// healing, and the latest change of a setting is the new topology.
///
/// The *settings* are the topology, the network and the protocol. Three other changes do not count
/// as settings: the clients' load, the options for random faults, and adding anti-entropy to a
/// protocol that already spreads values.
struct CommandSummary {
    /// A command, or a group of simultaneous commands, that changes a setting, or that starts or
    /// ends a fault.
    struct Intervention {
        enum Kind {
            case settings
            case cutOrHealing
            case otherFault
        }

        let kind: Kind
        /// The number of the run's commands up to and including those of this intervention.
        let commandCount: Int

        var lastCommandIndex: Int { commandCount - 1 }
    }

    /// The latest intervention. Until there is one, the start of the run counts as a change of
    /// settings.
    private(set) var lastIntervention = Intervention(kind: .settings, commandCount: 0)
    /// The latest change of a setting; nil if there is none, or if its comparison has ended.
    private(set) var latestSettingChange: SettingChange?
    /// The time of the latest change of a setting, even if its comparison has ended; nil for none.
    private(set) var latestSettingTime: Instant?
    /// The latest time at which a command switched on anti-entropy; zero if none has. Latencies
    /// from before that time are not comparable with later ones.
    private(set) var antiEntropyStart = Instant.zero
    /// The ways of batching that the run has had since its rule last changed, oldest first.
    private(set) var batchings: [Batching]
    /// The number of commands up to and including the latest command that started a fault.
    private var commandCountAtLatestFault = 0

    /// True if a command has started a fault since `latestSettingChange`, or at all if that is nil.
    var hasFaultSinceSetting: Bool {
        let commandCountAtSetting = latestSettingChange?.commandIndices.upperBound ?? 0
        return commandCountAtLatestFault > commandCountAtSetting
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
        latestSettingTime = latestSettingChange?.start
        batchings = [scenario.broadcastProtocol.batching]
        var scenario = scenario
        var index = commands.startIndex

        while index < commands.endIndex {
            let entry = commands[index]
            // The number of commands that have been read once this step is done.
            var readCount = index + 1
            switch entry.command {
            case .broadcast, .message: break
            case .change:
                // One key press or typed line may make several changes, all at the same instant.
                let group = commands[index...].prefix {
                    $0.moment.instant == entry.moment.instant && $0.command.change != nil
                }
                read(group, at: entry.moment.instant, changing: &scenario)
                readCount = group.endIndex
            case .heal, .healLinks:
                lastIntervention = Intervention(kind: .cutOrHealing, commandCount: readCount)
            case .restart, .resume:
                lastIntervention = Intervention(kind: .otherFault, commandCount: readCount)
            case .partition, .strike:
                let kind: Intervention.Kind =
                    entry.command.cutsLinks ? .cutOrHealing : .otherFault
                lastIntervention = Intervention(kind: kind, commandCount: readCount)
                commandCountAtLatestFault = readCount
            }
            index = readCount
        }
    }

    private mutating func read(
        _ group: ArraySlice<RunHistory.Entry>, at instant: Instant,
        changing scenario: inout Scenario
    ) {
        let previous = scenario

        var changesSetting = false
        for change in group.compactMap(\.command.change) {
            if change.countsAsSetting(in: scenario) { changesSetting = true }
            change.apply(to: &scenario)
        }

        let present = scenario.broadcastProtocol
        if present.rule != previous.broadcastProtocol.rule { batchings = [] }
        if present.batching != batchings.last { batchings.append(present.batching) }

        if scenario.hasGainedAntiEntropy(since: previous) { antiEntropyStart = instant }

        if changesSetting {
            lastIntervention = Intervention(kind: .settings, commandCount: group.endIndex)
            latestSettingChange = SettingChange(
                from: previous, at: instant, commands: group.indices)
            latestSettingTime = instant
        } else if endsComparison(from: previous, to: scenario) {
            latestSettingChange = nil
        }
    }

    /// Returns true if a new load or added anti-entropy, in the step from `previous` to `present`,
    /// makes it unfair to go on comparing `latestSettingChange`.
    private func endsComparison(from previous: Scenario, to present: Scenario) -> Bool {
        guard let latestSettingChange else { return false }

        // Values under a new load differ from the earlier ones in more than the setting. Clients
        // that merely stop (rate 0) send no such values.
        let hasActiveClients = present.workload.rate > 0
        if hasActiveClients, present.workload != previous.workload { return true }

        // If only the new setting had anti-entropy, it would get the credit for the repairs.
        return present.hasGainedAntiEntropy(since: previous)
            && !latestSettingChange.baselineSharesAntiEntropy(of: present)
    }
}

extension SettingChange {
    /// Returns true if the baseline gets the anti-entropy that `present` has gained.
    ///
    /// The baseline is `present` with the settings from before this change, including the whole old
    /// protocol. That protocol is given the anti-entropy only if it spreads values by the same rule
    /// as the present one: after a new topology, but not after a change from `flood` to `hub`.
    fileprivate func baselineSharesAntiEntropy(of present: Scenario) -> Bool {
        let differenceFromBaseline = difference(in: present)
        return differenceFromBaseline.addsAntiEntropyToSameRule
    }
}

extension Scenario {
    fileprivate func hasGainedAntiEntropy(since previous: Scenario) -> Bool {
        previous.broadcastProtocol.antiEntropy == nil && broadcastProtocol.antiEntropy != nil
    }
}

extension ScenarioChange {
    fileprivate func countsAsSetting(in scenario: Scenario) -> Bool {
        // A run restarts its statistics for exactly two kinds of change: a setting, and the load.
        !changesLoad && restartsStatistics(in: scenario)
    }
}
