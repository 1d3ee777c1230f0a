import ArgumentParser
import Engine
import Files
import Formats

/// Running `:` commands. The menu makes its changes through the same commands.
extension DashboardState {
    /// Runs a `:` command. Returns the work for the model; nil if there is none. An
    /// error is shown as the notice.
    mutating func runCommand(_ line: String) -> Effect? {
        notice = nil
        do {
            return try execute(line)
        } catch {
            input.reject(line)
            // The dashboard's command line does not need the dashes before options.
            let words = "\(error)".replacing("\n", with: " ")
            return refuse(words.replacing(/(^|[ '])--(?=[a-z])/) { $0.output.1 })
        }
    }

    private mutating func execute(_ line: String) throws -> Effect? {
        let words = Command.words(of: line)
        for (name, path) in zip(words, words.dropFirst())
        where ["latency-map", "topology", "lesson", "protocol"].contains(name)
            || words.first == "race"
        {
            // The dashboard cannot do anything else while it reads the file.
            guard !TextFile.mayBlock(path: path) else {
                throw ValidationError("'\(path)' is not a regular file: copy it into one")
            }
        }
        if awaitsAntiEntropy, words == ["gossip-mode", "none"] {
            run.experiment.defersAntiEntropy = false
            return refuse("anti-entropy stays off, also after a fault")
        }
        if let effect = try replay(setting: words) { return effect }
        // Real nodes have no protocol settings, so no file is started for them.
        if words.contains(Setting.protocolFile.name), let reason = refusal(of: .protocolSettings) {
            return refuse(reason)
        }
        let base = scenario(for: words)
        let nodes =
            run.cluster.realNodes == nil
            ? nil : NodeResolver(base, realNodes: run.cluster.snapshot.names)
        guard let action = try TypedCommand.action(in: line, over: base, nodes: nodes) else {
            return nil
        }
        if case .cluster(.commands(let commands)) = action {
            var changed = run.cluster.snapshot.scenario
            for case .change(let change) in commands { change.apply(to: &changed) }
            let notes = renamingNote(for: changed.overlay) + topologyWarning(in: changed)
            let effect = change(by: commands, notice: line + notes)
            if effect != nil && Setting.chooseAntiEntropy(words) {
                run.experiment.defersAntiEntropy = false
            }
            return effect
        }
        guard case .run(.restart(let scenario)) = action else { return apply(action) }
        let keepsNodes = scenario.overlay.unseeded == run.cluster.snapshot.scenario.overlay.unseeded
        if let reason = (keepsNodes ? nil : refusal(of: .nodeCount)) ?? refusal(of: action) {
            return refuse(reason)
        }
        return try run.mode.behavior.restart(as: scenario, typed: line, in: &self)
    }

    /// Starts a new run of one cluster, which the typed `line` asks for.
    mutating func restart(as typed: Scenario, typed line: String) -> Effect {
        run = run.next(typed, isVariation: true)
        if Setting.chooseAntiEntropy(Command.words(of: line)) {
            run.experiment.defersAntiEntropy = false
        }
        // A preset runs in real time, as it does when the program starts with it.
        if preferences.hasAutomaticSpeed, Command.words(of: line).contains("preset") {
            run.clock.speed = .real
        }
        let getsRepair =
            run.experiment.defersAntiEntropy && typed.needsAntiEntropy
            && typed.acceptsDeferredAntiEntropy
        let scenario = getsRepair ? typed.withAntiEntropy : typed
        notice = "new run: \(line)" + changedFanouts(in: scenario) + topologyWarning(in: scenario)
        return .restart(scenario)
    }

    mutating func chooseParameter(_ step: Int) {
        let all = activeParameters
        let index = all.firstIndex(of: run.views.menuRow) ?? 0
        run.views.menuRow = all[min(max(0, index + step), all.count - 1)]
    }

    /// Changes the selected parameter to its next or previous value.
    mutating func changeParameter(_ step: Int) -> Effect? {
        if let inactiveReason = inactiveReason(of: run.views.menuRow) {
            return refuse("\(run.views.menuRow.label) has no effect now: \(inactiveReason)")
        }
        guard let value = run.views.menuRow.value(step, after: value(of: run.views.menuRow)) else {
            return refuse(
                "\(run.views.menuRow.label) has no \(step > 0 ? "next" : "previous") value")
        }
        let line = run.views.menuRow.line(setting: value)
        let effect = runCommand(line)
        if case .commands? = effect {
            notice = "\(run.views.menuRow.label): \(run.views.menuRow.phrase(for: value))"
        }
        return effect
    }

    /// Returns a note about the fan-outs that are reduced in a smaller cluster; empty if there are
    /// none.
    private func changedFanouts(in scenario: Scenario) -> String {
        guard scenario.nodeCount < run.cluster.snapshot.scenario.nodeCount else { return "" }
        return ["dissemination-fanout", "gossip-fanout"].compactMap(Setting.named).map { setting in
            let value = setting.value(scenario)
            return value == setting.value(run.cluster.snapshot.scenario) || value == .absent
                ? "" : "; \(setting.name) is reduced to \(value.text)"
        }.joined()
    }
}
