import ArgumentParser
import Engine
import Files
import Formats

/// Running `:` commands, such as `:topology heap`. The menu makes its changes through the same
/// commands.
///
/// The dashboard adjusts some settings by itself, until the user makes a choice about them. So
/// commands are also reported to `run.exploration`, which remembers those choices.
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
        return correction.refusal(after: error, trying: accepts, confirms: onlyConfirms)
    }

    /// Returns true if the command `line` would do something. Throws the error that it would show.
    private func accepts(_ line: String) throws -> Bool {
        var trial = self
        return try trial.execute(line).effect != nil || trial != self
    }

    /// Returns true if the command `line` only confirms a present setting.
    private func onlyConfirms(_ line: String) -> Bool {
        var trial = run.exploration
        return trial.noteConfirmation(Command.words(of: line), in: context) != nil
    }

    // MARK: Running a line

    private mutating func execute(_ line: String) throws -> ActionResult {
        let words = Command.words(of: line)
        try Self.checkFiles(namedBy: words)

        // A line that only confirms a present setting changes nothing, but counts as a choice.
        if let notice = run.exploration.noteConfirmation(words, in: context) {
            return .notice(notice)
        }

        if let change = FileSettingsChange(words, in: run), let replay = try change.replay() {
            return replay
        }

        // Parsing the line would start the protocol file that it names. So refuse it now if the
        // protocol cannot be set anyway, as with real nodes.
        if words.contains(Setting.protocolFile.name),
            let reason = context.refusal(of: .protocolSettings)
        {
            return .notice(reason)
        }

        return try parseAndApply(line, words: words)
    }

    private mutating func parseAndApply(_ line: String, words: [String]) throws -> ActionResult {
        let snapshot = run.cluster.snapshot
        let scenario = snapshot.scenario
        let hasRealNodes = run.cluster.realNodes != nil
        let nodes = hasRealNodes ? NodeResolver(scenario, realNodes: snapshot.names) : nil

        // Anti-entropy may still be off. A line that tunes it, such as `gossip-interval 200ms`,
        // then also switches it on: the line's settings are applied to a copy of the scenario that
        // has anti-entropy.
        let activation = run.exploration.antiEntropyActivation(neededBy: words, in: context)
        let scenarioWithAntiEntropy = activation?.scenario
        let action = try TypedCommand.action(
            in: line, over: scenario, nodes: nodes, settingsBase: scenarioWithAntiEntropy)
        // An empty line has no action.
        guard let action else { return .done }

        let adviceOnLatency = latencyAdvice(for: words)
        var result = try apply(action, typed: line)
        if activation != nil { result.appendToNotice(AntiEntropyActivation.shortClause) }
        result.advice = result.advice ?? adviceOnLatency
        return result
    }

    /// Returns the advice for `delay 250`, which delays message 250 but reads like a latency; nil
    /// for other `words`, and if that latency cannot be set.
    private func latencyAdvice(for words: [String]) -> String? {
        guard words.count == 2, words[0] == "delay", let number = Int(words[1]) else { return nil }
        let line = "latency \(number)"
        guard (try? accepts(line)) == true else { return nil }
        return "for all messages, use \(context.typedCommand(line))"
    }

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
    private mutating func changeRunningCluster(by commands: [ClusterCommand], typed line: String)
        -> ActionResult
    {
        let snapshot = run.cluster.snapshot
        let changed = snapshot.scenario.applying(commands)
        let notes =
            snapshot.nodeRenamingNote(for: changed.topology) + snapshot.topologyWarning(in: changed)

        let result = clusterCommands.request(commands, notice: line + notes)
        let isAccepted = result.effect != nil
        if isAccepted { run.exploration.noteCommand(Command.words(of: line)) }
        return result
    }

    private mutating func requestNewRun(of scenario: Scenario, typed line: String) throws
        -> ActionResult
    {
        // Any new topology counts as a change of the number of nodes, because a topology such as a
        // graph from a file may bring its own number. With real nodes, that number is fixed.
        let present = run.cluster.snapshot.scenario
        let changesTopology = scenario.topology.withDefaultSeed != present.topology.withDefaultSeed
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
