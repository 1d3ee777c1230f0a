import ArgumentParser
package import Engine

/// Turns a session into a scenario with a script, which the laboratory can run with any seed.
///
/// A session's `entries` are the commands of one run, such as "kill n2, n5 and n7". A `Script` is a
/// part of the scenario, and may leave the choice of nodes to each run, as in `kill 30%@1`.
extension Session {
    /// Returns the scenario with the session's commands as its script: as they were typed in
    /// `--do`, or else as they were recorded. The script has a text, so a file or a command line
    /// can contain it. Throws a `ValidationError`.
    package func scenarioWithCommandsAsScript() throws -> Scenario {
        // A run that finished by itself may take longer with another seed, so it gets no fixed end.
        let scriptEnd = isFinished ? nil : end?.instant
        return try makeScenario(with: scriptAsTyped ?? recordedScript(endingAt: scriptEnd))
    }

    /// Returns the scenario that repeats a stored session up to its last event. Throws a
    /// `ValidationError`.
    ///
    /// This also works where `scenarioWithCommandsAsScript()` cannot write the commands as text.
    /// The script then has only its steps, which are enough to run it.
    package func replayScenario() throws -> Scenario {
        try checkEnd()
        guard hasActivity else { return scenario }

        var script = (try? scenarioWithCommandsAsScript())?.script ?? scriptWithoutText
        script.end = end?.instant
        // The run may have stopped between two events of the same instant.
        script.eventCountAtEnd = end?.eventCount
        script.faultsPermanentAfter = startOfPermanentFaults(whenReplaying: script)

        var replayed = scenario
        replayed.script = script
        return replayed
    }

    /// Returns the scenario that repeats a session whose run differs today. A run that finished by
    /// itself may now take longer, so it is not cut off at its stored end.
    package func approximateScenario() throws -> Scenario {
        if isFinished, let scripted = try? scenarioWithCommandsAsScript() { return scripted }
        return try replayScenario()
    }

    /// Returns the time from which a replay stops waiting for faults to end, as the stored run did;
    /// nil if it keeps waiting. `faultsPermanentAfter` is usually the time of the last command.
    ///
    /// - The scenario came with a script of its own: that script decides.
    /// - The stored run stopped waiting (`hasPermanentFaults`): `newScript` decides. With
    ///   `--do 'kill n3@2s'`, the time is 2 s, since no later command can restart n3.
    /// - It kept waiting, as in the dashboard, where the user may give another command: nil.
    private func startOfPermanentFaults(whenReplaying newScript: Script) -> Instant? {
        if let ownScript = scenario.script { return ownScript.faultsPermanentAfter }
        return hasPermanentFaults ? newScript.faultsPermanentAfter : nil
    }

    /// The steps of the scenario's own script, if it has one, merged with the `entries`. The
    /// dashboard may have added commands to a scenario that had a script.
    private var scriptWithoutText: Script {
        let ownSteps = scenario.script?.steps ?? []
        let addedSteps = entries.map { Script.Step(.fixed($0.command), at: $0.moment.instant) }
        let steps = (ownSteps + addedSteps).sorted { $0.instant < $1.instant }
        return Script("", steps: steps, end: nil)
    }

    /// Returns the script of the `entries`; nil if no script can repeat them.
    ///
    /// The entries that restart or resume every node become one command.
    func recordedScript(endingAt end: Instant?) -> Script? {
        var remaining = entries[...]

        // `ScriptWriter` adds the first broadcast itself. So drop that entry, and keep only its
        // node, if that is not the default node.
        var origin: NodeID?
        if scenario.firstBroadcast != nil {
            // No script can repeat a run that lacks the broadcast, such as a run in a lesson.
            guard let first = remaining.popFirst(), first.moment.instant == .zero,
                case .broadcast(let node) = first.command
            else { return nil }
            if node != scenario.defaultOrigin { origin = node }
        }

        var writer = ScriptWriter(scenario, origin: origin)
        while let entry = remaining.first {
            if let joined = commandForAllNodes(startingWith: remaining) {
                writer.add(joined, at: entry.moment.instant)
                remaining.removeFirst(scenario.nodeCount)
            } else {
                writer.add(.fixed(entry.command), at: entry.moment.instant)
                remaining.removeFirst()
            }
        }
        return writer.script(endingAt: end)
    }

    /// Returns a plain `restart` if `entries` begin with `restart n0`, `restart n1` and so on for
    /// all nodes, at one instant. The same goes for `resume`. Otherwise returns nil.
    private func commandForAllNodes(
        startingWith entries: ArraySlice<RunHistory.Entry>
    ) -> ScriptCommand? {
        guard let first = entries.first else { return nil }

        let command: ScriptCommand
        switch first.command {
        case .restart(NodeID(0)): command = .restart(.everyone, share: nil)
        case .resume(NodeID(0)): command = .resume(.everyone, share: nil)
        default: return nil
        }

        let simultaneous = entries.prefix { $0.moment.instant == first.moment.instant }
        let commandsPerNode = command.resolved(in: scenario)
        let isForAll = simultaneous.map(\.command).starts(with: commandsPerNode)
        return isForAll ? command : nil
    }

    /// Returns the scenario with `script`, or unchanged if nothing has happened in the session.
    /// Throws a `ValidationError` if a script is needed, but is nil or would replace another.
    private func makeScenario(with script: Script?) throws -> Scenario {
        try checkEnd()
        guard hasActivity else { return scenario }
        guard let script, scenario.script == nil else {
            throw ValidationError(
                "only 'gossip-lab run' and the dashboard can repeat this session.")
        }

        var scripted = scenario
        // A script without a command or an end adds nothing.
        scripted.script = script.lines.isEmpty ? nil : script
        return scripted
    }

    /// Throws a `ValidationError` if the session would run for ever: `the session has no end: add
    /// one, such as end@20 after the commands, or '--time-limit 20'.`
    private func checkEnd() throws {
        guard end == nil, scenario.plannedDuration == nil else { return }

        let lastSecond = Int(entries.last?.moment.instant.sinceStart.inSeconds ?? 0)
        let usualSeconds = 20
        let suggestedEnd = lastSecond < usualSeconds ? usualSeconds : lastSecond + usualSeconds

        throw ValidationError(
            "the session has no end: add one, such as end@\(suggestedEnd) after the commands, "
                + "or '--time-limit \(suggestedEnd)'.")
    }
}

extension Scenario {
    /// The scenario with its script in a normal form, so that scripts with the same effect compare
    /// equal: a `restart` of each node becomes one `restart`. The script stays as it is if the seed
    /// chooses its nodes, or the node of the first broadcast.
    package var withComparableScript: Scenario {
        guard let script, !script.dependsOnSeed, !hasRandomOrigin,
            var session = try? session(scriptText: script.text)
        else { return self }

        session.scriptAsTyped = nil
        return (try? session.scenarioWithCommandsAsScript()) ?? self
    }

    /// Returns the scenario with the script in `text`. Throws a `ValidationError`.
    func withScript(_ text: String) throws -> Scenario {
        try session(scriptText: text).scenarioWithCommandsAsScript()
    }

    /// Returns the session with the script in `text`, in place of the scenario's own.
    func session(scriptText text: String) throws -> Session {
        let unscripted = PlannedRun(self).scenarioWithoutScript
        return try SessionLine(text).session(in: unscripted)
    }
}
