import ArgumentParser
import Engine
import Files
import Formats

/// Running `:` commands, such as `:topology heap`. The menu makes its changes through the same
/// commands.
///
/// `TypedCommand` turns most lines into an `Action`, like a key. If a line is wrong,
/// `CommandCorrection` tries similar lines on a copy of the state, to suggest one that works.
///
/// The dashboard changes two settings by itself, unless the user has chosen them. It switches on
/// *anti-entropy*, the periodic repair of losses, once a fault or a setting needs it. It also
/// adapts the *pace*, the rule by which clients send new values, to batching. `run.exploration`
/// remembers whether the user has made those choices.
extension DashboardState {
    mutating func handleInput(_ action: InputAction) -> ActionResult {
        switch action {
        case .openCommandLine(let text):
            input.openCommandLine(with: text, assignments: run.cluster.fileAssignments)
        case .edit(let key): input.editCommand(with: key)
        case .runLine: return runCommand(input.takeCommand())
        case .refusePaste:
            let hint = "; press \(keys.label(for: .input(.openCommandLine("")))) to type a command"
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
            return noticeWithCorrection(of: line, after: error)
        }
    }

    /// Returns the notice for a `line` that has thrown `error`, if possible with a similar line
    /// that works.
    private func noticeWithCorrection(of line: String, after error: any Error) -> ActionResult {
        // An argument is a word after the first. It may also follow `=`, as in `name=value`.
        let arguments = Command.words(of: line.replacing("=", with: " ")).dropFirst()
        let namesFile = arguments.contains {
            BareWord.isProtocolFile($0) || LineFile.exists(at: $0)
        }
        let correction = CommandCorrection(of: line, in: context)

        // A guess is tried by running it, and must not read a file or start a program. Guesses
        // reuse the typed arguments, so if one names a file, the notice has only the error.
        if namesFile { return correction.refusal(after: error, trying: { _ in false }) }
        return correction.refusal(after: error, trying: accepts)
    }

    /// Returns true if the command `line` would do something. Throws the error that it would show.
    private func accepts(_ line: String) throws -> Bool {
        var trial = self
        return try trial.execute(line).effect != nil || trial != self
    }

    // MARK: Running a line

    /// Runs the command `line`. Throws an error for the user if the line is wrong.
    private mutating func execute(_ line: String) throws -> ActionResult {
        let words = Command.words(of: line)
        try Self.checkFiles(namedBy: words)

        // Confirming a present setting is a choice too, which the dashboard then leaves alone.
        if let result = keepAntiEntropyOff(ifConfirmedBy: words) { return result }
        if let result = keepPace(ifConfirmedBy: words) { return result }

        if let result = try changeFileSettings(by: words) { return result }

        // Parsing the line would start the protocol file that it names. So refuse it now if the
        // protocol cannot be set anyway, as with real nodes.
        if words.contains(Setting.protocolFile.name),
            let reason = context.refusal(of: .protocolSettings)
        {
            return .notice(reason)
        }

        return try parseAndApply(line, words: words)
    }

    /// Turns `line`, which consists of `words`, into an action and applies it.
    private mutating func parseAndApply(_ line: String, words: [String]) throws -> ActionResult {
        let snapshot = run.cluster.snapshot
        let scenario = snapshot.scenario
        // Real nodes have names of their own, by which the line may refer to them.
        let hasRealNodes = run.cluster.realNodes != nil
        let nodes = hasRealNodes ? NodeResolver(scenario, realNodes: snapshot.names) : nil

        // A line such as `gossip-interval 200ms` would have no effect while anti-entropy is off. It
        // is then applied to `base`, a copy of the scenario with anti-entropy on.
        let activation = run.exploration.antiEntropyActivation(neededBy: words, in: context)
        let action = try TypedCommand.action(
            in: line, over: scenario, nodes: nodes, settingsBase: activation?.scenario)
        // An empty line has no action.
        guard let action else { return .done }

        var result = try apply(action, typed: line)
        if activation != nil { result.add(AntiEntropyActivation.shortClause) }
        return result
    }

    /// Applies the `action` that `line` stands for.
    private mutating func apply(_ action: Action, typed line: String) throws -> ActionResult {
        if case .cluster(.commands(let commands)) = action {
            return changeRunningCluster(by: commands, typed: line)
        }
        if case .run(.restart(let scenario)) = action {
            return try requestNewRun(of: scenario, typed: line)
        }
        return apply(action)
    }

    /// Requests `commands`. The notice repeats their `line`, with any notes about a new topology.
    private mutating func changeRunningCluster(by commands: [LiveCommand], typed line: String)
        -> ActionResult
    {
        let snapshot = run.cluster.snapshot
        let changed = snapshot.scenario.applying(commands)
        let notes =
            snapshot.nodeRenamingNote(for: changed.overlay) + snapshot.topologyWarning(in: changed)

        let result = clusterCommands.request(commands, notice: line + notes)
        let isAccepted = result.effect != nil
        if isAccepted { run.exploration.noteCommand(Command.words(of: line)) }
        return result
    }

    /// Asks the mode for a new run of `scenario`, unless that is refused.
    private mutating func requestNewRun(of scenario: Scenario, typed line: String) throws
        -> ActionResult
    {
        // Another topology, such as a graph from a file, may bring its own number of nodes. So it
        // is refused, whatever its size, where that number is fixed, as with real nodes.
        let present = run.cluster.snapshot.scenario
        let changesTopology = scenario.overlay.withDefaultSeed != present.overlay.withDefaultSeed
        if changesTopology, let reason = context.refusal(of: .nodeCount) { return .notice(reason) }
        if let reason = context.refusal(of: .run(.restart(scenario))) { return .notice(reason) }
        return try run.mode.behavior.restart(as: scenario, typed: line, in: &self)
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

    // MARK: Lines that confirm a setting

    /// Stops the dashboard from switching anti-entropy on at the first fault, if the `words` say
    /// that it is off. Returns nil for any other words, or if the dashboard would not do that
    /// anyway.
    private mutating func keepAntiEntropyOff(ifConfirmedBy words: [String]) -> ActionResult? {
        guard run.exploration.awaitsAntiEntropy(in: context), words == ["gossip-mode", "none"]
        else { return nil }

        run.exploration.enablesAntiEntropyAtFault = false
        return .notice("anti-entropy stays off, also after a fault")
    }

    /// Stops the dashboard from changing the pace, if the `words` set the pace that the clients
    /// already have. Returns nil for any other words.
    ///
    /// Batching saves messages only if values keep coming. So when the user changes the batch
    /// interval, the dashboard may switch the clients to a steady stream, unless the user has
    /// chosen a pace.
    private mutating func keepPace(ifConfirmedBy words: [String]) -> ActionResult? {
        let isNameAndValue = words.count == 2
        guard !run.exploration.hasChosenPace, isNameAndValue, Setting.paceNames.contains(words[0])
        else { return nil }

        let scenario = run.cluster.snapshot.scenario
        let changesNothing = (try? scenario.changed(by: words)) == scenario
        guard changesNothing else { return nil }

        run.exploration.hasChosenPace = true
        return .notice("this load now stays when the batch interval changes")
    }

    // MARK: The settings of a protocol file

    /// Returns the replay that a line like `:set fanout=4` asks for, which changes the settings of
    /// a protocol file; nil for any other `words`, or if nothing changes. In a race, it changes
    /// each file that has the settings.
    ///
    /// Throws a `ValidationError` if no file has the settings.
    private func changeFileSettings(by words: [String]) throws -> ActionResult? {
        let setKeyword = Setting.assignments.name
        let assignments = words.filter { $0 != setKeyword }
        let isSetCommand =
            words.first == setKeyword && !assignments.isEmpty
            && assignments.allSatisfy { $0.contains("=") }
        let scenarios = run.cluster.snapshots.map(\.scenario)
        guard isSetCommand, run.mode.traits.isUserRun,
            let firstWithFile = scenarios.first(where: { $0.protocolFile != nil })
        else { return nil }

        // The words are parsed like the option `--set`, which takes a single assignment. So
        // `set a=1 b=2` must become `set a=1 set b=2`.
        let arguments = assignments.flatMap { [setKeyword, $0] }

        // In a race, only some of the files may have the settings. So an error is ignored, unless
        // no scenario changes.
        let changed = scenarios.map { (try? $0.changed(by: arguments)) ?? $0 }
        guard changed != scenarios else {
            // Repeat the change for one file, to throw its error if there was one.
            _ = try firstWithFile.changed(by: arguments)
            return nil
        }

        let isRace = changed.count > 1
        if isRace {
            try Contenders.checkFairness(of: changed, called: run.mode.behavior.clusterNames)
        }
        let notice = "replayed with \(assignments.joined(separator: " "))"
        return .perform(.replay(changed.map(\.protocolFile)), notice: notice)
    }

    // MARK: The menu

    mutating func handleMenuAction(_ action: MenuAction) -> ActionResult {
        let row = run.views.menuRow
        switch action {
        case .open:
            input.popup = .menu
            // The row that was selected last time may not exist in the present menu.
            if !menu.parameters.contains(row) { run.views.menuRow = menu.parameters.first ?? row }
        case .choose(let step): run.views.menuRow = menu.row(after: step)
        case .change(let step): return change(row, by: step)
        case .typeValue:
            return handleInput(.openCommandLine(row.isFlag ? row.name : "\(row.name) "))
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

        // For a change of the running cluster, the notice would repeat the command. The user has
        // not typed it, so use the words of the menu instead.
        let result = runCommand(parameter.line(setting: value))
        guard case .commands? = result.effect else { return result }
        return .perform(
            result.effect, notice: "\(parameter.label): \(parameter.phrase(for: value))")
    }
}
