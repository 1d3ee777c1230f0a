import Engine
import Files
import Formats
import Lessons
import ProtocolFiles
import Text

/// Reloading protocol files, and repeating the runs with their new code.
///
/// A protocol file is a Python file that defines a protocol. For each frame, the model calls
/// `reloadProtocols()`. If the user has saved new code, the run is *replayed*: it is simulated
/// again from the start with the same commands, and the screen returns to the same moment.
extension DashboardModel {
    /// The result of loading a protocol file, and the versions of its sources at that time.
    struct LoadedFile: Sendable {
        let sources: FileVersions
        let result: Result<ProtocolFile, ProtocolFailure>
    }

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

    /// The scenario and the commands of the user's run; nil unless it has a protocol file. The main
    /// loop keeps them, in case the file's code never returns.
    var protocolFileSession: Session? {
        guard state.run.mode.traits.isUserRun, clusters.first.protocolFile != nil else {
            return nil
        }
        let history = clusters.first.history
        return Session(scenario: history.run.scenario, entries: history.entries, end: history.end)
    }

    /// Shows a warning about a protocol file that the user has not seen, if no notice is in the
    /// way.
    mutating func showNextWarning() {
        let warnings = clusters.all.flatMap(\.history.run.warnings)
        guard state.notice.text == nil,
            let next = warnings.first(where: { !shownWarnings.contains($0) })
        else { return }
        shownWarnings.insert(next)
        announce(.long(next))
    }

    // MARK: Reloading

    /// Replays the runs whose protocol file has changed. While a file cannot be loaded, its last
    /// good version keeps running.
    mutating func reloadProtocols() {
        let running = watchedProtocols
        let (latest, failure) = latestVersions(of: running)
        showRejectedSave(failure)

        // Both lists have an entry for each cluster. The notice names the first changed file.
        let changedIndex = running.indices.first { running[$0]?.codeHash != latest[$0]?.codeHash }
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

    /// Returns `files`, with each file that has new code replaced by its new version. If a file
    /// cannot be loaded, it stays as it is, and `failure` is the last such error.
    private mutating func latestVersions(of files: [ProtocolFile?])
        -> (files: [ProtocolFile?], failure: ProtocolFailure?)
    {
        var latest = files
        var lastFailure: ProtocolFailure?
        for (index, file) in files.enumerated() {
            guard let file, let result = load(file) else { continue }
            switch result {
            case .success(let saved):
                let hasNewCode = saved.codeHash != file.codeHash
                if hasNewCode { latest[index] = saved.keepingSettings(of: file) }
            case .failure(let failure): lastFailure = failure
            }
        }
        return (latest, lastFailure)
    }

    /// Shows the error of a file that cannot be loaded, or removes the error if `failure` is nil.
    /// Either change also ends the present notice.
    private mutating func showRejectedSave(_ failure: ProtocolFailure?) {
        guard failure != state.run.cluster.fileStatus.rejectedSave else { return }
        state.run.cluster.fileStatus.rejectedSave = failure
        state.notice.clear()
    }

    /// Returns the latest save of `file`, which is loaded again only if its sources have changed.
    /// Returns nil if loading was interrupted, or if there is no result yet and the file cannot be
    /// read now.
    private mutating func load(_ file: ProtocolFile) -> Result<ProtocolFile, ProtocolFailure>? {
        let path = file.path
        let cached = loadedFiles[path]
        let needsLoading = cached?.sources.areOutdated ?? true
        guard needsLoading, FileVersions.canReload(path) else { return cached?.result }

        // The sources are the file and the modules that it imports.
        var sources = FileVersions(file.declarations?.paths ?? [])
        let seed = clusters.first.scenario.seed
        // Only an interruption throws. A mistake in the file is in the `Result`.
        let result = try? runInterruptibly(watching: sources) { _ in
            Result { () throws(ProtocolFailure) in try ProtocolFile.load(path, seed: seed) }
        }
        guard let result else { return nil }

        // Also watch the paths that this attempt has revealed.
        switch result {
        case .success(let saved):
            sources.add(saved.declarations?.paths ?? [])
        case .failure(let failure):
            // The file may import a module that does not exist yet. Creating that module changes
            // the folder, so the folder is watched too: `dir/.` for `dir/a.py`, and `.` for `a.py`.
            let folder = path.pathParts.folder + "."
            sources.add([failure.path, folder])
        }
        loadedFiles[path] = LoadedFile(sources: sources, result: result)
        return result
    }

    // MARK: Replaying

    /// Repeats the runs with `files`, one for each cluster. Returns false, and changes nothing, if
    /// the user quits or saves again meanwhile.
    @discardableResult
    mutating func replay(with files: [ProtocolFile?]) -> Bool {
        let sources = FileVersions(files.flatMap { $0?.declarations?.paths ?? [] })
        let replayed = try? runInterruptibly(watching: sources) { [clusters] budget in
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
            clusters.first.comparisonRunner.facts.closedChange = change
        }
        shownWarnings = []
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
    /// results. Any other mode starts afresh as the playground, the mode for free play.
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
