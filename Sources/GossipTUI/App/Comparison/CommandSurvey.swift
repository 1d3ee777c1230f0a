import Engine

/// One pass over the commands of a run, which finds two things: the `latest` change of any kind,
/// and the latest change of a `setting`. `ChangeDetector` uses them to decide what to compare.
///
/// The two differ when a fault, or the end of a fault, has followed the setting. After the commands
/// `topology heap`, `partition` and `heal`, the `latest` subject is `links`, and `setting` is still
/// the change of topology.
struct CommandSurvey {
    /// The thing that a change is about.
    enum Subject {
        case settings
        /// A cut, or its healing.
        case links
        /// Another fault, or its end. It has no comparison of its own.
        case other
    }

    /// A change, which is made by one command or by a group of simultaneous commands.
    struct Change {
        let subject: Subject
        /// The number of the run's commands up to and including those of this change.
        let commandCount: Int
    }

    /// The latest change. Until a command makes one, the start of the run counts as a change of
    /// settings.
    private(set) var latest = Change(subject: .settings, commandCount: 0)
    /// The latest change of a setting; nil if there is none, or if its comparison has ended.
    private(set) var setting: SettingChange?
    /// The latest time at which a command switched anti-entropy on; zero if none has.
    private(set) var antiEntropyStart = Instant.zero
    /// The number of commands up to and including the latest command that started a fault.
    private var faultCommandCount = 0

    /// True if a command has started a fault since the `setting`, or at all if there is no setting.
    var hasFaultSinceSetting: Bool { faultCommandCount > (setting?.commands.upperBound ?? 0) }

    /// Reads the `commands` of a run of `scenario`. They begin with the run's first command, so the
    /// index after a command is also the number of commands up to it.
    ///
    /// Some changes of settings start a new run. `predecessor` is then the scenario of the previous
    /// run, and the step from it to `scenario` is the first `setting`.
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
                // One key press or typed line may make several changes, all at the same instant.
                let group = commands[index...].prefix {
                    $0.moment.instant == entry.moment.instant && $0.liveCommand.change != nil
                }
                read(group, at: entry.moment.instant, changing: &scenario)
                end = group.endIndex
            case .heal, .healLinks: latest = Change(subject: .links, commandCount: end)
            case .restart, .resume: latest = Change(subject: .other, commandCount: end)
            case .partition, .strike:
                // These commands start a fault.
                let subject: Subject = entry.liveCommand.cutsLinks ? .links : .other
                latest = Change(subject: subject, commandCount: end)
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

        // A change counts as a setting if it makes the statistics start again (`beginsPeriod`), and
        // is not about the clients' load. Adding anti-entropy as a repair does not count.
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
            latest = Change(subject: .settings, commandCount: group.endIndex)
            setting = SettingChange(from: previous, at: instant, commands: group.indices)
            return
        }

        // The group has changed no setting. But a new load ends the comparison of the earlier
        // setting, and so does anti-entropy that only one side of that comparison would get.
        let hasActiveClients = scenario.workload.rate > 0
        let hasNewLoad = hasActiveClients && scenario.workload != previous.workload
        if hasNewLoad { setting = nil }
        if startsAntiEntropy, !givesBothSidesAntiEntropy(in: scenario) { setting = nil }
    }

    /// Returns true if the comparison of `setting` can go on, now that `scenario` has anti-entropy.
    ///
    /// Its two sides are `scenario`, and a baseline in which the setting is undone. The dashboard
    /// adds anti-entropy by itself at the first fault, to repair missed values. If the new
    /// anti-entropy can be such a repair (`addsRepair`), the baseline gets it too.
    private func givesBothSidesAntiEntropy(in scenario: Scenario) -> Bool {
        guard let setting else { return false }
        return setting.difference(in: scenario).addsRepair
    }
}
