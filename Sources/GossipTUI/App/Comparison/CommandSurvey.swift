import Engine

/// The latest change among the commands of a run, and the latest change of a setting.
///
/// `ChangeDetector` uses it to decide what to compare. The two differ when a fault, or the end of a
/// fault, has followed the setting. After the commands `topology heap`, `partition` and `heal`, the
/// `latest` subject is `links`, and `setting` is still the change of topology.
struct CommandSurvey {
    /// The thing that a change is about.
    enum Subject {
        case settings
        /// A cut, or its healing.
        case links
        /// Another fault, or its end. It has no comparison of its own.
        case other
    }

    /// The subject of the latest change, and the number of commands up to it.
    private(set) var latest = (subject: Subject.settings, commandCount: 0)
    /// The latest change of a setting; nil if no setting has changed under the present load.
    private(set) var setting: SettingChange?
    /// The latest time at which a command switched anti-entropy on; zero if none has.
    private(set) var antiEntropyStart = Instant.zero
    /// The number of commands up to the start of the latest fault.
    private var faultCommandCount = 0

    /// True if a command has started a fault since the `setting`.
    var hasFaultSinceSetting: Bool { faultCommandCount > (setting?.commands.upperBound ?? 0) }

    /// Reads the `commands` of a run of `scenario`, which may have replaced a `predecessor`.
    init(
        _ commands: ArraySlice<RunHistory.Entry>, in scenario: Scenario,
        after predecessor: Scenario?
    ) {
        setting = predecessor.map { SettingChange(from: $0) }
        var scenario = scenario
        var index = commands.startIndex

        while index < commands.endIndex {
            let entry = commands[index]
            // The index after this command, or after its group of changes.
            var end = index + 1
            switch entry.liveCommand {
            case .broadcast, .message: break
            case .change:
                // One key or line may change several things.
                let group = commands[index...].prefix {
                    $0.moment.instant == entry.moment.instant && $0.liveCommand.change != nil
                }
                read(group, at: entry.moment.instant, changing: &scenario)
                end = group.endIndex
            case .heal, .healLinks: latest = (.links, end)
            case .restart, .resume: latest = (.other, end)
            case .partition, .strike:
                latest = (entry.liveCommand.cutsLinks ? .links : .other, end)
                faultCommandCount = end
            }
            index = end
        }
    }

    /// Reads a `group` of simultaneous changes, and applies them to `scenario`.
    private mutating func read(
        _ group: ArraySlice<RunHistory.Entry>, at instant: Instant,
        changing scenario: inout Scenario
    ) {
        let previous = scenario

        // A change counts as a setting if it restarts the statistics, and is not about the load.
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
            latest = (.settings, group.endIndex)
            setting = SettingChange(from: previous, at: instant, commands: group.indices)
            return
        }

        // Other changes may end the comparison of the earlier setting, because its labels would no
        // longer fit its values: a new load, or anti-entropy that only the changed side gets.
        let hasNewLoad = scenario.workload != previous.workload && scenario.workload.rate > 0
        let isOneSided = startsAntiEntropy && setting?.difference(in: scenario).addsRepair == false
        if hasNewLoad || isOneSided { setting = nil }
    }
}
