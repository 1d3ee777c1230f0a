import ArgumentParser
import Engine
import Files
import Formats

/// Running `:` commands, such as `:topology heap`. The menu makes its changes through the same
/// commands.
///
/// `TypedCommand` turns most lines into an `Action`, like a key. If a line is wrong,
/// `CommandCorrection` tries similar lines on a copy of the state, to suggest one that works.
extension DashboardState {
    mutating func takeInput(_ action: InputAction) -> ActionResult {
        switch action {
        case .type(let text):
            input.openCommandLine(with: text, assignments: run.cluster.fileAssignments)
        case .edit(let key): input.editCommand(with: key)
        case .runLine: return runCommand(input.takeCommand())
        case .refusePaste:
            let hint = "; press \(keys.label(for: .input(.type("")))) to type a command"
            return .notice("pasted text is ignored" + (run.mode.traits.hasMainKeys ? hint : ""))
        case .explainLayout(let character):
            return .notice("\(character) is not a key here: switch to a Latin keyboard layout")
        }
        return .done
    }

    /// Runs a `:` command. An error becomes the notice.
    mutating func runCommand(_ line: String) -> ActionResult {
        do {
            return try execute(line)
        } catch {
            input.reject(line)

            // The correction runs its guesses, but a guess must neither read a file nor start a
            // program. So none is accepted if the line names a file.
            let words = Command.words(of: line.replacing("=", with: " ")).dropFirst()
            let namesFile = words.contains {
                BareWord.isProtocolFile($0) || LineFile.exists(at: $0)
            }
            return CommandCorrection(of: line, in: context).refusal(after: error) { guess in
                try !namesFile && accepts(guess)
            }
        }
    }

    /// Returns true if the command `line` would do something. Throws the error that it would show.
    private func accepts(_ line: String) throws -> Bool {
        var trial = self
        return try trial.execute(line).effect != nil || trial != self
    }

    /// Runs the command `line`. Throws an error for the user if the line is wrong.
    private mutating func execute(_ line: String) throws -> ActionResult {
        let words = Command.words(of: line)
        try Self.checkFiles(namedBy: words)

        // Three kinds of line are handled before `TypedCommand` sees them. The first two only
        // confirm a present setting, so that the dashboard no longer changes it by itself.
        if run.exploration.awaitsAntiEntropy(in: context), words == ["gossip-mode", "none"] {
            run.exploration.defersAntiEntropy = false
            return .notice("anti-entropy stays off, also after a fault")
        }
        if let result = keepPace(namedBy: words) { return result }
        if let result = try replay(setting: words) { return result }

        // Real nodes have no protocol settings, so no file is started for them.
        if words.contains(Setting.protocolFile.name),
            let reason = context.refusal(of: .protocolSettings)
        {
            return .notice(reason)
        }

        let snapshot = run.cluster.snapshot
        let scenario = snapshot.scenario
        let nodes = run.cluster.realNodes.map { _ in
            NodeResolver(scenario, realNodes: snapshot.names)
        }
        // A line that tunes anti-entropy while it is still off also switches it on.
        let repair = run.exploration.antiEntropy(tunedBy: words, in: context)
        guard
            let action = try TypedCommand.action(
                in: line, over: scenario, nodes: nodes, base: repair?.scenario)
        else {
            return .done
        }

        var result = try apply(action, typed: line)
        if repair != nil { result.add(DeferredAntiEntropy.fact) }
        return result
    }

    /// Throws if `words` name a file whose reading may block, such as a pipe. The dashboard cannot
    /// do anything else while it reads a file.
    private static func checkFiles(namedBy words: [String]) throws {
        let wordsBeforePath = ["latency-map", "topology", "lesson", "protocol"]
        let isRace = words.first == "race"

        for (word, nextWord) in zip(words, words.dropFirst()) {
            let mayBePath = isRace || wordsBeforePath.contains(word)
            if mayBePath, TextFile.mayBlock(path: nextWord) {
                throw ValidationError("'\(nextWord)' is not a regular file: copy it into one")
            }
        }
    }

    /// Makes the clients' present pace the user's choice, if the `words` only repeat it. Returns
    /// nil for any other words.
    private mutating func keepPace(namedBy words: [String]) -> ActionResult? {
        let scenario = run.cluster.snapshot.scenario
        guard !run.exploration.hasChosenPace, words.count == 2,
            Setting.paceNames.contains(words[0]),
            (try? scenario.changed(by: words)) == scenario
        else { return nil }

        run.exploration.hasChosenPace = true
        return .notice("this load now stays when the batch interval changes")
    }

    /// Applies the `action` that `line` stands for.
    private mutating func apply(_ action: Action, typed line: String) throws -> ActionResult {
        let snapshot = run.cluster.snapshot

        // A change of the running cluster repeats the line as its notice.
        if case .cluster(.commands(let typed)) = action {
            let changed = snapshot.scenario.applying(typed)
            let notes =
                snapshot.renamingNote(for: changed.overlay) + snapshot.topologyWarning(in: changed)
            let result = clusterCommands.request(typed, notice: line + notes)
            if result.effect != nil { run.exploration.noteCommand(Command.words(of: line)) }
            return result
        }

        guard case .run(.restart(let scenario)) = action else { return apply(action) }

        // The line needs a new run, which the mode starts unless it is refused.
        let keepsNodes = scenario.overlay.unseeded == snapshot.scenario.overlay.unseeded
        let refusalOfNodes = keepsNodes ? nil : context.refusal(of: .nodeCount)
        if let reason = refusalOfNodes ?? context.refusal(of: action) { return .notice(reason) }
        return try run.mode.behavior.restart(as: scenario, typed: line, in: &self)
    }

    /// Returns the replay that a line like `:set fanout=4` asks for, which changes the settings of
    /// a protocol file; nil for any other `words`. In a race, it changes each file that has them.
    ///
    /// Throws a `ValidationError` if no file has the settings.
    private func replay(setting words: [String]) throws -> ActionResult? {
        let assignments = words.filter { $0 != Setting.assignments.name }
        let scenarios = run.cluster.snapshots.map(\.scenario)
        guard words.first == Setting.assignments.name, run.mode.traits.isUserRun,
            !assignments.isEmpty, assignments.allSatisfy({ $0.contains("=") }),
            let first = scenarios.first(where: { $0.protocolFile != nil })
        else { return nil }

        let arguments = assignments.flatMap { [Setting.assignments.name, $0] }
        let changed = scenarios.map { (try? $0.changed(by: arguments)) ?? $0 }
        guard changed != scenarios else {
            // Nothing has changed. If that is because of an error, throw that error now.
            _ = try first.changed(by: arguments)
            return nil
        }

        if changed.count > 1 {
            try Contenders.checkFairness(of: changed, called: run.mode.behavior.clusterNames)
        }
        let notice = "replayed with \(assignments.joined(separator: " "))"
        return .perform(.replay(changed.map(\.protocolFile)), notice: notice)
    }

    // MARK: The menu

    mutating func useMenu(_ action: MenuAction) -> ActionResult {
        let row = run.views.menuRow
        switch action {
        case .open:
            input.popup = .menu
            if !menu.parameters.contains(row) { run.views.menuRow = menu.parameters.first ?? row }
        case .choose(let step): run.views.menuRow = menu.row(after: step)
        case .change(let step): return change(row, by: step)
        case .typeValue: return takeInput(.type(row.isFlag ? row.name : "\(row.name) "))
        }
        return .done
    }

    /// Changes `parameter` to its next or previous value.
    private mutating func change(_ parameter: Parameter, by step: Int) -> ActionResult {
        if let reason = menu.inactiveReason(of: parameter) {
            return .notice("\(parameter.label) has no effect now: \(reason)")
        }
        guard let value = parameter.value(step, after: menu.value(of: parameter)) else {
            return .notice("\(parameter.label) has no \(step > 0 ? "next" : "previous") value")
        }

        let result = runCommand(parameter.line(setting: value))
        guard case .commands? = result.effect else { return result }
        return .perform(
            result.effect, notice: "\(parameter.label): \(parameter.phrase(for: value))")
    }
}
