import ArgumentParser
import Engine
import Files
import Formats

/// Running `:` commands. The menu makes its changes through the same commands.
extension DashboardState {
    /// Runs a `:` command. Returns the follow-up action for the clusters; nil if there is none. An
    /// error is shown as the notice.
    mutating func run(_ line: String) -> Action? {
        notice = nil
        do {
            return try execute(line)
        } catch {
            // The dashboard's command line does not need the dashes before options.
            let words = "\(error)".replacing("\n", with: " ")
            return refuse(words.replacing(/(^|[ '])--(?=[a-z])/) { $0.output.1 })
        }
    }

    private mutating func execute(_ line: String) throws -> Action? {
        if lesson?.attempts != nil, line.contains(",") { return .puzzle(.add(line)) }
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
        switch try action(in: line, over: scenario(for: words)) {
        case nil: return nil
        case .commands(let commands)?:
            var changed = snapshot.scenario
            for case .change(let change) in commands { change.apply(to: &changed) }
            let notes = renamingNote(for: changed.overlay) + topologyWarning(in: changed)
            let action = change(by: commands, notice: line + notes)
            if action != nil && Setting.chooseAntiEntropy(words) { defersAntiEntropy = false }
            return action
        case .restart(var scenario)?:
            guard
                realNodes == nil || scenario.overlay.unseeded == snapshot.scenario.overlay.unseeded
            else {
                return refuse("the number of real nodes is fixed: quit, and give '--topology'")
            }
            if let rejection = rejection(to: .restart(scenario)) { return refuse(rejection) }
            guard let race else {
                resetKeepingChoices(nodeCount: scenario.nodeCount)
                if Setting.chooseAntiEntropy(words) { defersAntiEntropy = false }
                if defersAntiEntropy && scenario.needsAntiEntropy {
                    scenario = scenario.withAntiEntropy
                }
                notice =
                    "new run: \(line)" + changedFanouts(in: scenario)
                    + topologyWarning(in: scenario)
                return .restart(scenario)
            }
            guard !Scenario.editVerbs.contains(words.first ?? "") else {
                return refuse(rejection(to: .nextTopology) ?? "")
            }
            // A new run in a race restarts all clusters.
            let scenarios = try [scenario] + race.rivals.map { try $0.scenario.changed(by: words) }
            try Contenders.checkFairness(of: scenarios, called: race.names)
            let unnamed: [String?] = scenarios.map { _ in nil }
            let usual = Race.names(of: snapshots.map(\.scenario), given: unnamed)
            return start(
                race: scenarios,
                names: race.names == usual ? Race.names(of: scenarios, given: unnamed) : race.names)
        case let action?: return apply(action)
        }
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
    mutating func changeParameter(_ step: Int) -> Action? {
        if let inactiveReason = inactiveReason(of: parameter) {
            return refuse("\(parameter.label) has no effect now: \(inactiveReason)")
        }
        if parameter.steps.isEmpty && lesson != nil { return apply(.typeParameter) }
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
