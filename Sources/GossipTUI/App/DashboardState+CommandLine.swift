import ArgumentParser
import Engine
import Files
import Formats

/// Running `:` commands. The menu makes its changes through the same commands.
extension DashboardState {
    /// Runs a `:` command. Returns the work for the model; nil if there is none. An
    /// error is shown as the notice.
    mutating func run(_ line: String) -> Effect? {
        notice = nil
        do {
            return try execute(line)
        } catch {
            // The dashboard's command line does not need the dashes before options.
            let words = "\(error)".replacing("\n", with: " ")
            return refuse(words.replacing(/(^|[ '])--(?=[a-z])/) { $0.output.1 })
        }
    }

    private mutating func execute(_ line: String) throws -> Effect? {
        let words = LiveCommand.words(of: line)
        for (name, path) in zip(words, words.dropFirst())
        where ["latency-map", "topology", "lesson"].contains(name) || words.first == "race" {
            // The dashboard cannot do anything else while it reads the file.
            guard !TextFile.mayBlock(path: path) else {
                throw ValidationError("'\(path)' is not a regular file: copy it into one")
            }
        }
        if awaitsAntiEntropy, words == ["gossip-mode", "none"] {
            defersAntiEntropy = false
            return refuse("anti-entropy stays off, also after a fault")
        }
        guard let action = try action(in: line, over: scenario(for: words)) else { return nil }
        if case .cluster(.commands(let commands)) = action {
            var changed = snapshot.scenario
            for case .change(let change) in commands { change.apply(to: &changed) }
            let notes = renamingNote(for: changed.overlay) + topologyWarning(in: changed)
            let effect = change(by: commands, notice: line + notes)
            if effect != nil && Setting.chooseAntiEntropy(words) { defersAntiEntropy = false }
            return effect
        }
        guard case .run(.restart(let scenario)) = action else { return apply(action) }
        let keepsNodes = scenario.overlay.unseeded == snapshot.scenario.overlay.unseeded
        if let reason = (keepsNodes ? nil : refusal(of: .nodeCount)) ?? refusal(of: action) {
            return refuse(reason)
        }
        return try mode.behavior.restart(as: scenario, typed: line, in: &self)
    }

    /// Starts a new run of one cluster, which the typed `line` asks for.
    mutating func restart(as typed: Scenario, typed line: String) -> Effect {
        resetKeepingChoices(nodeCount: typed.nodeCount)
        if Setting.chooseAntiEntropy(LiveCommand.words(of: line)) { defersAntiEntropy = false }
        let scenario = defersAntiEntropy && typed.needsAntiEntropy ? typed.withAntiEntropy : typed
        notice = "new run: \(line)" + changedFanouts(in: scenario) + topologyWarning(in: scenario)
        return .restart(scenario)
    }

    /// Parses `line`, which may use the nodes' own names. Returns nil for an empty line.
    private func action(in line: String, over scenario: Scenario) throws -> Action? {
        let numbered =
            realNodes == nil
            ? try snapshot.scenario.numbering(line) : try snapshot.names.numbering(line)
        do {
            return try TypedCommand.action(in: numbered, over: scenario)
        } catch {
            throw ValidationError(snapshot.names.naming("\(error)"))
        }
    }

    mutating func chooseParameter(_ step: Int) {
        let all = activeParameters
        let index = all.firstIndex(of: parameter) ?? 0
        parameter = all[min(max(0, index + step), all.count - 1)]
    }

    /// Changes the selected parameter to its next or previous value.
    mutating func changeParameter(_ step: Int) -> Effect? {
        if let inactiveReason = inactiveReason(of: parameter) {
            return refuse("\(parameter.label) has no effect now: \(inactiveReason)")
        }
        guard let value = parameter.value(step, after: value(of: parameter)) else {
            return refuse("\(parameter.label) has no \(step > 0 ? "next" : "previous") value")
        }
        let line = parameter.line(setting: value)
        let effect = run(line)
        if notice == line { notice = "\(parameter.label): \(parameter.phrase(for: value))" }
        return effect
    }

    /// Returns a note about the fan-outs that are reduced in a smaller cluster; empty if there are
    /// none.
    private func changedFanouts(in scenario: Scenario) -> String {
        guard scenario.nodeCount < snapshot.scenario.nodeCount else { return "" }
        return ["dissemination-fanout", "gossip-fanout"].compactMap(Setting.named).map { setting in
            let value = setting.value(scenario)
            return value == setting.value(snapshot.scenario) || value == .absent
                ? "" : "; \(setting.name) is reduced to \(value.text)"
        }.joined()
    }
}

extension NodeNames {
    /// Returns `line` with the nodes' own names replaced by `n0`, `n1` and so on.
    ///
    /// Throws a `ValidationError` if it names a node that does not exist.
    func numbering(_ line: String) throws -> String {
        // File names must not be translated as node names.
        if list == list.indices.map({ "n\($0)" }) || line.hasPrefix("export")
            || line.hasPrefix("save")
        {
            return line
        }
        var unknown: String?
        let numbered = line.replacing(#/[^ |>,]+/#) { match in
            let word = String(match.output)
            if let number = number(word) ?? range(word) { return number }
            if word.wholeMatch(of: #/n\d+(-n\d+)?/#) != nil { unknown = unknown ?? word }
            return word
        }
        guard let unknown else { return numbered }
        throw ValidationError(
            "there is no node '\(unknown)': nodes are called \(list.joined(separator: ", "))")
    }

    private func number(_ name: some StringProtocol) -> String? {
        list.firstIndex { $0 == name }.map { "n\($0)" }
    }

    /// Returns a range such as `a-c`; names may have hyphens themselves.
    private func range(_ word: String) -> String? {
        for hyphen in word.indices where word[hyphen] == "-" {
            if let first = number(word[..<hyphen]),
                let last = number(word[word.index(after: hyphen)...])
            {
                return "\(first)-\(last)"
            }
        }
        return nil
    }
}
