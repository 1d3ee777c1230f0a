import Drawing
import Engine
import Formats

/// Choosing the change whose comparison the screen shows.
///
/// A comparison stays until the user closes it, until a setting changes, or until a fault begins or
/// ends. That of a setting also ends when the clients' load changes. A setting that was changed
/// during a fault is compared again after that fault:
///
///     what happens                             what is compared
///     `partition`                              the partition
///     `topology heap`                          the topology
///     `heal`                                   the partition
///     the repair ends, and a new value begins  the topology again
extension ChangeDetector {
    /// Returns the change to compare; nil if there is none, or if the user has closed it.
    func changeToCompare(latest: LatestChange?, isMapShowingRepair: Bool) -> LatestChange? {
        // If the user has closed the latest comparison, no earlier one takes its place.
        guard let latest, !isClosed(latest) else { return nil }
        guard let faults = latest.faults else { return latest }

        let isRepairOver = !isMapShowingRepair && hasRecovered(from: faults)
        if isRepairOver, let settings = settingsChanged(during: faults.episode) {
            return isClosed(settings) ? nil : settings
        }
        return showsFaults ? latest : nil
    }

    private func isClosed(_ change: LatestChange) -> Bool {
        change.id == cluster.comparisonRunner.facts.closedChange
    }

    /// Returns true if a fault has ended, the values from before its end have stopped moving, and a
    /// new value has begun.
    private func hasRecovered(from faults: FaultProgress) -> Bool {
        guard let healing = faults.healing, let oldValueCount = faults.episode.valueCountAtEnd
        else { return false }

        let haveOldValuesStopped = healing.incompleteOldValues.allSatisfy(\.state.hasStopped)
        return haveOldValuesStopped && snapshot.valueCount > oldValueCount
    }

    /// Returns the latest change of settings, if it was made after the episode's latest fault had
    /// begun.
    private func settingsChanged(during episode: FaultEpisode) -> LatestChange? {
        guard let settingTime = commandSummary.latestSettingChange?.start,
            let faultTime = episode.spans.all.map(\.start).max(), settingTime >= faultTime
        else { return nil }

        // Commands share one time while the clock is paused, so their order matters too. A new run
        // has its setting before any fault.
        let isSettingFirst = commandSummary.hasFaultSinceSetting || settingTime == .zero
        if settingTime == faultTime, isSettingFirst { return nil }

        let settings = settingsToCompare
        return showsFaults && settings?.difference.changesOnlyLoss == true ? nil : settings
    }
}
