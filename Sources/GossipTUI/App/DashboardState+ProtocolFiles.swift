import Engine
import Formats

/// Changes to the settings of protocol files.
extension DashboardState {
    /// Returns the replay that `:set fanout=4` asks for; nil for any other `words`. In a race, it
    /// changes each file that has the settings.
    ///
    /// Throws a `ValidationError` if no file has them.
    mutating func replay(setting words: [String]) throws -> Effect? {
        let assignments = words.filter { $0 != Setting.assignments.name }
        let scenarios = run.cluster.snapshots.map(\.scenario)
        guard words.first == Setting.assignments.name, run.mode.traits.isUserRun,
            !assignments.isEmpty, assignments.allSatisfy({ $0.contains("=") }),
            let first = scenarios.first(where: { $0.protocolFile != nil })
        else { return nil }
        let arguments = assignments.flatMap { [Setting.assignments.name, $0] }
        let changed = scenarios.map { (try? $0.changed(by: arguments)) ?? $0 }
        guard changed != scenarios else {
            _ = try first.changed(by: arguments)
            return nil
        }
        if changed.count > 1 {
            try Contenders.checkFairness(of: changed, called: run.mode.behavior.clusterNames)
        }
        notice = "replayed with \(assignments.joined(separator: " "))"
        return .replay(changed.map(\.protocolFile))
    }

    /// Discards everything that was derived from the runs before they got these protocol `files`.
    mutating func noteReplay(with files: [ProtocolFile?]) {
        run.views.spread.forecasts = []
        run.cluster.fileStatus.failure = nil
        run.views.log = LogBrowser(filter: run.views.log.filter)
        _ = deselectMessage()
        guard case .race(var racing) = run.mode else {
            run.mode = .playground(PlaygroundMode())
            return
        }
        let previous = racing.race.scenarios
        let scenarios = zip(previous, files).map { $0.replacingProtocolFile(with: $1) }
        let unnamed: [String?] = previous.map { _ in nil }
        if racing.race.names == Race.names(of: previous, given: unnamed) {
            racing.race.names = Race.names(of: scenarios, given: unnamed)
        }
        (racing.race.scenarios, racing.race.trials) = (scenarios, [])
        racing.race.course = RaceCourse(scenarios)
        run.mode = .race(racing)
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
        guard let file, traits.file != nil else { return self }
        var replaced = self
        replaced.rule = DisseminationRule(file)
        return replaced
    }
}

extension DashboardState {
    /// The unit of a step. Without values there are no waves, so a step ends at the next delivery.
    var stepUnit: StepUnit {
        preferences.stepUnit == .wave && !run.cluster.snapshot.protocolState.hasValues
            ? .delivery : preferences.stepUnit
    }
}
