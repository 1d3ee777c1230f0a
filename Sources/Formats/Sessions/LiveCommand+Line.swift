import ArgumentParser
package import Engine

/// Commands as text in a session, in the syntax of the dashboard's command line.
extension LiveCommand {
    /// Returns the command as text, such as `heap`, `loss 0.3 *|*` or `broadcast n4`. A change
    /// names only the settings that differ from `scenario`, the current scenario.
    package func line(over scenario: Scenario) -> String {
        let line = numberedLine(over: scenario)
        if case .change = self { return line }
        return scenario.unambiguous(line)
    }

    private func numberedLine(over scenario: Scenario) -> String {
        switch self {
        case .broadcast(let node): "broadcast \(node)"
        case .change(let change):
            change.overlay.map(scenario.line(changingTo:)) ?? Self.line(of: change, over: scenario)
        case .partition(let kind): "partition \(kind.rawValue)"
        case .strike(let fault): "\(fault)"
        case .heal: "heal"
        case .healLinks(let links): "heal \(links)"
        case .restart(let node): "restart \(node)"
        case .resume(let node): "resume \(node)"
        case .message(let command): command.line
        }
    }

    private static func line(of change: LiveChange, over scenario: Scenario) -> String {
        let text = { (settings: [(setting: Setting, value: SettingValue)]) in
            settings.flatMap { setting, value in
                value.arguments(of: setting.name).map { String($0.trimmingPrefix("--")) }
            }.joined(separator: " ")
        }
        let differing = change.settings.filter { $0.value != $0.setting.value(scenario) }
        // Switching anti-entropy on gives its other settings their defaults.
        if differing.first?.setting.name == "gossip-mode" {
            let mode = text([differing[0]])
            if (try? LiveCommand(line: mode, over: scenario)) == .change(change) { return mode }
        }
        let changed = text(differing)
        // Some settings reset others, which must then be named as well.
        let isEnough = (try? LiveCommand(line: changed, over: scenario)) == .change(change)
        return isEnough ? changed : text(change.settings)
    }

    /// Creates a command from its text. Changes of settings apply to `scenario`, which must be the
    /// one in force at that moment.
    ///
    /// Throws a `ValidationError` if `line` is not a command, or more than one.
    init(line: String, over scenario: Scenario) throws {
        let commands = try Self.commands(in: line, over: scenario)
        guard commands.count == 1 else {
            throw ValidationError("'\(line)' is more than one command")
        }
        self = commands[0]
    }

    /// Returns what the text of this command meant in `engine`.
    func meaning(in engine: EngineVersion) -> LiveCommand {
        guard case .change(.broadcastProtocol(var new)) = self, new.rule.probes == true else {
            return self
        }
        if engine.hasLegacyMemberlist { new.rule.isLegacy = true }
        return .change(.broadcastProtocol(engine.hasProbes ? new : new.withoutProbes))
    }

    /// Returns the words of a command. The name of a topology is short for `topology` and that
    /// name. A number and its unit are one word.
    package static func words(of line: String) -> [String] {
        let line = line.hasPrefix("topology ") ? line.withQuotationsAsWords : line
        // In a fault, 'us' may be a group of nodes.
        let mayHaveGroups = FaultParser.begins(line)
        var words: [String] = []
        for word in line.split(separator: " ") {
            let joined = "\(words.last ?? "") \(word)"[...]
            if word == "%" && !words.isEmpty || !mayHaveGroups && isQuantity(joined) {
                words[words.count - 1] += word
            } else {
                words.append(String(word))
            }
        }
        return words.first.map(Overlay.isName) == true ? ["topology"] + words : words
    }

    private static func isQuantity(_ text: Substring) -> Bool {
        OptionText.span(text) != nil || OptionText.bytes(text) != nil
            || OptionText.bitsPerSecond(text) != nil
            || text.first?.isNumber == true && OptionText.rate(text) != nil
    }

    /// True if `words` are a fault or the end of one. `loss 0.1 n0>n1` is a fault of links, and
    /// `loss 0.1` a setting of the network.
    package static func isFault(_ words: [String]) -> Bool {
        let isSetting =
            words.first == "loss"
            && (words.count < 3 || Setting.named(words[2].trimmingPrefix("no-")) != nil)
        return !isSetting && FaultParser.begins(words.first ?? "")
    }

    /// Returns the commands that `line` stands for; `restart` expands to one command per node.
    ///
    /// Throws a `ValidationError` if `line` does not change a running cluster.
    package static func commands(in line: String, over scenario: Scenario) throws -> [LiveCommand] {
        let line = try scenario.numbering(line)
        let words = words(of: line)
        let first = words.first ?? ""
        if Scenario.editVerbs.contains(first) {
            let edited = try scenario.edited(by: words)
            try checkSize(of: edited, after: line, over: scenario)
            return [.change(.overlay(edited.overlay.unseeded))]
        }
        if first == "broadcast" {
            guard words.count == 2 else {
                throw ValidationError("'\(line)' must name one node, such as broadcast n3")
            }
            return [.broadcast(at: try NodeID(name: words[1], nodeCount: scenario.nodeCount))]
        }
        if let command = try MessageCommand(words: words, nodeCount: scenario.nodeCount) {
            return [.message(command)]
        }
        if isFault(words) {
            return try ImmediateFault.commands(in: line, over: scenario)
        }
        guard Setting.named(first.trimmingPrefix("no-")) != nil else {
            throw ValidationError(
                "there is no command '\(first)': it must begin with a topology such as heap, a fault "
                    + "such as cut, the end of one such as heal, broadcast, or a setting such as rate"
            )
        }
        let arguments = Setting.arguments(for: words)
        let settings = arguments.compactMap(Setting.init(option:))
        if let fixed = settings.first(where: { !$0.isLive }) {
            throw ValidationError(
                "'\(fixed.name)' cannot change while the cluster runs: give it as the option "
                    + "'--\(fixed.name)'")
        }
        let changed = try ScenarioOptions.parse(reading: arguments).scenario(base: scenario)
        try checkSize(of: changed, after: line, over: scenario)
        return settings.compactMap { $0.group.change(to: changed) }
            .reduce(into: []) { changes, change in
                if !changes.contains(change) { changes.append(change) }
            }.map(LiveCommand.change)
    }

    private static func checkSize(
        of changed: Scenario, after line: String, over scenario: Scenario
    ) throws {
        guard changed.nodeCount != scenario.nodeCount else { return }
        throw ValidationError(
            "'\(line.prefix(60))' changes the number of nodes, which needs a new run: begin with "
                + "'--topology \(changed.overlay.name)'")
    }
}

extension Setting {
    /// Creates the setting of an option such as `--no-gossip-relay`; nil if there is none.
    package init?(option: String) {
        guard option.hasPrefix("--"),
            let setting = Self.named(option.dropFirst(2).trimmingPrefix("no-"))
        else { return nil }
        self = setting
    }

    /// Returns `words` as command-line arguments, with dashes before the names of settings.
    package static func arguments(for words: [String]) -> [String] {
        var isValue = false
        return words.map { word in
            let setting = isValue ? nil : Setting(option: "--\(word)")
            isValue = setting?.isFlag == false
            return setting == nil ? word : "--\(word)"
        }
    }
}
