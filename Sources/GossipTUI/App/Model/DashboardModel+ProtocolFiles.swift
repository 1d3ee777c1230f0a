import Engine
import Formats
import Lessons

/// Reloading protocol files. If the user has saved new code, the run is *replayed*: it is simulated
/// again from the start with the same commands, and the screen returns to the same moment.
extension DashboardModel {
    /// The protocol file to watch for each cluster, or nil for a cluster that has none to watch.
    /// The list is empty in a mode whose run is not the user's own, such as a lesson.
    var watchedProtocols: [ProtocolFile?] {
        guard state.run.mode.traits.isUserRun else { return [] }
        return clusters.all.map { run in
            // A stored run may only name its file, without loading the code. Such a file must never
            // be started, so it is not watched.
            let isLoaded = run.protocolFile?.declarations != nil
            return isLoaded ? run.protocolFile : nil
        }
    }

    /// The scenario and the commands of the user's run; nil unless it has a protocol file.
    var protocolFileSession: Session? {
        guard state.run.mode.traits.isUserRun, clusters.first.protocolFile != nil else {
            return nil
        }
        let history = clusters.first.history
        return Session(scenario: history.run.scenario, entries: history.entries, end: history.end)
    }

    mutating func showNextWarning() {
        let warnings = clusters.all.flatMap(\.history.run.warnings)
        guard state.notice.text == nil,
            let next = protocolLoader.takeUnseenWarning(among: warnings)
        else { return }
        announce(.long(next))
    }

    // MARK: Reloading

    /// Replays the runs whose protocol file has changed. While a file cannot be loaded, its last
    /// good version keeps running.
    mutating func reloadProtocols() {
        let running = watchedProtocols
        let (latest, failure) = protocolLoader.latestVersions(
            of: running, seed: clusters.first.scenario.seed, using: slowWork)
        showRejectedSave(failure)

        // Both lists have an entry for each cluster. The notice names the first changed file.
        let changedIndex = running.indices.first { running[$0]?.hash != latest[$0]?.hash }
        guard let changedIndex, let file = latest[changedIndex] else { return }
        guard replay(with: latest) else { return }

        // The clusters are advanced next, and a race decides from `state` when to start its next
        // value. So `state` must describe the replayed runs by then.
        updateState()

        // The user's settings override the values in the file. The notice lists them, because an
        // edit of such a value has no effect.
        let settings = file.assignments.joined(separator: " ")
        announce(
            Notice("reloaded \(file.name)" + (settings.isEmpty ? "" : ", still with \(settings)")))
    }

    /// Shows the error of a file that cannot be loaded, or removes the error if `failure` is nil.
    private mutating func showRejectedSave(_ failure: ProtocolFailure?) {
        guard failure != state.run.cluster.fileStatus.rejectedSave else { return }
        state.run.cluster.fileStatus.rejectedSave = failure
        state.notice.clear()
    }

    // MARK: Replaying

    /// Repeats the runs with `files`, one for each cluster. Returns false, and changes nothing, if
    /// the user quits or saves again meanwhile.
    @discardableResult
    mutating func replay(with files: [ProtocolFile?]) -> Bool {
        let sources = FileVersions(files.flatMap { $0?.declarations?.paths ?? [] })
        let replayed = try? slowWork.run(watching: sources) { [clusters] budget in
            var clusters = clusters
            clusters.replay(with: files) { budget.wasCancelled }
            return clusters
        }
        guard let replayed else { return false }

        clusters = replayed
        speedMeter = SpeedMeter()
        // Close the comparison of the latest change, so that the charts compare the new code with
        // the old code instead.
        if let change = state.run.cluster.comparison?.change.id {
            clusters.first.closeComparison(of: change)
        }
        protocolLoader.forgetWarnings()
        discardDetailsOfOldCode()
        resetMode(for: files)
        return true
    }

    /// Discards the parts of the screen's state that refer to events of the runs before a replay.
    private mutating func discardDetailsOfOldCode() {
        state.run.views.spread.forecasts = []
        state.run.cluster.fileStatus.failure = nil
        state.run.views.log = LogBrowser(filter: state.run.views.log.filter)
        state.run.views.messages.deselect()
    }

    /// Resets the mode after a replay with `files`. A race gets those files and forgets its
    /// results. Any other mode starts afresh as the playground.
    private mutating func resetMode(for files: [ProtocolFile?]) {
        guard case .race(var racing) = state.run.mode else {
            state.run.mode = .playground(PlaygroundMode())
            return
        }

        let previous = racing.race.loadTestScenarios
        let scenarios = zip(previous, files).map { $0.replacingProtocolFile(with: $1) }
        racing.race.names = racing.race.updatedNames(changing: previous, to: scenarios)
        racing.race.loadTestScenarios = scenarios
        racing.race.loadTests = []
        racing.race.course = RaceCourse(scenarios)
        state.run.mode = .race(racing)
    }
}

extension Scenario {
    /// Returns the scenario with `file` in place of its protocol file, if both exist.
    func replacingProtocolFile(with file: ProtocolFile?) -> Scenario {
        var scenario = self
        scenario.broadcastProtocol = broadcastProtocol.replacingFile(with: file)
        return scenario
    }
}

extension BroadcastProtocol {
    /// Returns the protocol with `file` in place of its file, if both exist.
    func replacingFile(with file: ProtocolFile?) -> BroadcastProtocol {
        let isDefinedByFile = traits.file != nil
        guard let file, isDefinedByFile else { return self }
        var replaced = self
        replaced.rule = DisseminationRule(file)
        return replaced
    }
}
