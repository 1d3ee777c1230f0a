import ArgumentParser
package import Engine

/// Sessions as scenarios with a script, which the laboratory runs with any seed.
extension Session {
    /// Returns the scenario with the session's commands as its script, which files and commands can
    /// express. Throws a `ValidationError`.
    package func scriptedScenario() throws -> Scenario {
        // A run that finished by itself may take longer with another seed.
        try scenario(
            with: scriptAsTyped ?? recordedScript(endingAt: isFinished ? nil : end?.instant))
    }

    /// Returns the scenario with a script that names the nodes of this run, and has one `restart`
    /// or `resume` for each node. Sweeps up to 0.11.0 stored that. Throws a `ValidationError`.
    func scenarioWithExplicitNodes() throws -> Scenario {
        try scenario(with: recordedScript(endingAt: end?.instant, joinsNodes: false))
    }

    /// Returns the scenario that repeats a stored session up to its last event. Unlike the result
    /// of `scripted`, it may have no text. Throws a `ValidationError`.
    package func replayScenario() throws -> Scenario {
        try checkEnd()
        guard hasActivity else { return scenario }

        // The dashboard may have added commands to a scenario that had a script.
        let added = entries.map { Script.Step(.fixed($0.liveCommand), at: $0.moment.instant) }
        let steps = ((scenario.script?.steps ?? []) + added).sorted { $0.instant < $1.instant }
        var script = (try? scriptedScenario())?.script ?? Script("", steps: steps, end: nil)
        script.end = end?.instant
        script.eventCountAtEnd = end?.eventCount
        if !hasPermanentFaults || scenario.script != nil {
            script.faultsPermanentAfter = scenario.script?.faultsPermanentAfter
        }

        var replayed = scenario
        replayed.script = script
        return replayed
    }

    /// Returns the script of the `entries`; nil if the first broadcast of an endless run is
    /// missing, as in the scenes of a lesson.
    ///
    /// If `joinsNodes` is true, the entries that restart or resume every node become one command.
    func recordedScript(endingAt end: Instant?, joinsNodes: Bool = true) -> Script? {
        var rest = entries[...]
        var origin: NodeID?
        if scenario.firstBroadcast != nil {
            guard let first = rest.popFirst(), first.moment.instant == .zero,
                case .broadcast(let node) = first.liveCommand
            else { return nil }
            if node != scenario.defaultOrigin { origin = node }
        }

        var writer = ScriptWriter(scenario, origin: origin)
        while let entry = rest.first {
            let joined = joinsNodes ? commandForAllNodes(startingWith: rest) : nil
            writer.add(joined ?? .fixed(entry.liveCommand), at: entry.moment.instant)
            rest.removeFirst(joined == nil ? 1 : scenario.nodeCount)
        }
        return writer.script(endingAt: end)
    }

    /// Returns `restart` or `resume` if the first of `entries` give it to all nodes at one instant.
    private func commandForAllNodes(
        startingWith entries: ArraySlice<RunHistory.Entry>
    ) -> ScriptCommand? {
        let command: ScriptCommand
        switch entries.first?.liveCommand {
        case .restart(NodeID(0)): command = .restart(.everyone, share: nil)
        case .resume(NodeID(0)): command = .resume(.everyone, share: nil)
        default: return nil
        }
        let simultaneous = entries.prefix { $0.moment.instant == entries.first?.moment.instant }
        let isForAll = simultaneous.map(\.liveCommand).starts(with: command.resolved(in: scenario))
        return isForAll ? command : nil
    }

    private func scenario(with script: Script?) throws -> Scenario {
        try checkEnd()
        guard hasActivity else { return scenario }
        guard let script, scenario.script == nil else {
            throw ValidationError(
                "only 'gossip-lab run' and the dashboard can repeat this session.")
        }

        var scripted = scenario
        scripted.script = script.lines.isEmpty ? nil : script
        return scripted
    }

    /// Throws a `ValidationError` if the session would run for ever.
    private func checkEnd() throws {
        guard end == nil, scenario.plannedDuration == nil else { return }
        let last = Int(entries.last?.moment.instant.sinceStart.inSeconds ?? 0)
        let seconds = last < 20 ? 20 : last + 20
        let start = plannedRun.linePrefixWords(hasEnd: true, isEndless: false).first
        throw ValidationError(
            "the session has no end: add one, such as end@\(seconds) after the commands"
                + (start.map { " with \($0) before them" } ?? "")
                + ", or '--time-limit \(seconds)'.")
    }
}

extension Scenario {
    /// The scenario in a form that is equal for scripts with the same effect, such as `restart` and
    /// a `restart` of each node. A script that depends on the seed stays as it is.
    package var withComparableScript: Scenario {
        guard let script, !script.dependsOnSeed, !hasRandomOrigin else { return self }
        return (try? session(scriptText: script.text).scenarioWithExplicitNodes()) ?? self
    }

    /// Returns the scenario with the script in `text`, under `models`. Throws a `ValidationError`.
    func withScript(_ text: String, with models: [LegacyModel] = []) throws -> Scenario {
        try session(scriptText: text, with: models).scriptedScenario()
    }

    /// Returns the session with the script in `text`, in place of the scenario's own.
    func session(scriptText text: String, with models: [LegacyModel] = []) throws -> Session {
        try SessionLine(text).session(in: PlannedRun(self).scenarioWithoutScript, with: models)
    }
}
