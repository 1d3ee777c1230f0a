import ArgumentParser
package import Engine
import Formats
import Text

/// Attempts from text, and from changes on the screen.
extension Puzzle {
    private static let maxMoveCount = 300

    /// The attempt without any move.
    package var emptyAttempt: Attempt { canonical(initialScene.scenario, crashes: [], drops: []) }

    /// Returns the attempt in `line`: commands as after `:`, separated by commas.
    ///
    /// Throws a `ValidationError` if a move is malformed, or if the puzzle does not allow it.
    package func attempt(_ line: String, within budget: WorkBudget = WorkBudget()) throws -> Attempt
    {
        try budget.withChapterBudget { try attempt(line, chapterBudget: $0) }
    }

    private func attempt(_ line: String, chapterBudget budget: WorkBudget) throws -> Attempt {
        try budget.spend(WorkBudget.work(ofReading: line))
        let texts = try Self.moves(in: line)
        try Self.check(moveCount: texts.count)
        let moves = try texts.map { (text: $0, command: try command(of: $0)) }
        return try FileScope.$current.withValue(.nowhere) {
            var scenario = try scenario(with: moves.flatMap { $0.command.arguments ?? [] })
            var (crashes, drops) = (NodeSet(), [MessageCommand]())
            let others = moves.filter { $0.command.arguments == nil }
            // Each of these moves builds the links, to see which there are.
            if case let count = others.count(where: { !$0.command.isCrash }), count > 0 {
                try budget.spend(count * scenario.overlay.work(nodeCount: scenario.nodeCount))
            }
            for move in others {
                if case .link(_, _, isOneWay: true) = move.command, scenario.overlay.isUndirected {
                    throw ValidationError(
                        "links go both ways here: leave out the '>' in '\(move.text)'")
                }
                for command in try LiveCommand.commands(in: move.text, over: scenario) {
                    switch command {
                    case .change(let change): change.apply(to: &scenario)
                    case .strike(.kill(.nodes(.nodes(let nodes)))): crashes = crashes.union(nodes)
                    case .message(let drop):
                        try Self.check(drop, in: scenario)
                        drops = drops.filter { $0 != drop } + [drop]
                    default:
                        throw ValidationError(
                            "'\(move.text)' must name nodes, as in 'kill n3'")
                    }
                }
            }
            if let origin = origins.first(where: crashes.contains) {
                throw ValidationError(
                    scenario.substitutingNames("\(origin) gets the value: crash other nodes"))
            }
            try Self.check(moveCount: crashes.count + moves.count { !$0.command.isCrash })
            return canonical(scenario, crashes: Array(crashes), drops: drops)
        }
    }

    /// Returns the text of each move. A comma, a semicolon or the time 0 ends a move.
    private static func moves(in line: String) throws -> [String] {
        let text = line.withASCIIPunctuation.replacing("--", with: "")
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let words = CommandWord.split(
            String(text.dropLast(text.last == "." ? 1 : 0)), punctuation: ",;")
        var moves: [String] = []
        for part in words.split(whereSeparator: { $0.text == "," || $0.text == ";" }) {
            for timed in try TimedCommandText.parseSeries(part.text) where !timed.command.isEmpty {
                if let time = timed.time, time.start > .zero || time.end != nil {
                    throw ValidationError(
                        "every move takes effect at the start: leave out the time '\(time.text)'")
                }
                // Phones write the first letter as a capital.
                let first = CommandWord.split(timed.command).first?.text ?? ""
                let (verb, rest) = (first.lowercased(), timed.command.dropFirst(first.count))
                if rest.isEmpty, moves.last?.contains(" ") == true, !Command.canBegin(with: verb) {
                    // The comma is within a list, as in 'kill n1,n2'.
                    moves[moves.count - 1] += "," + first
                } else {
                    moves.append(verb + rest)
                }
            }
        }
        return moves
    }

    private static func check(moveCount: Int) throws {
        guard moveCount > maxMoveCount else { return }
        throw ValidationError("a solution has at most \(maxMoveCount) moves")
    }

    /// The nodes that the commands give a value.
    var origins: [NodeID] {
        triesEveryOrigin
            ? []
            : initialScene.cues.compactMap {
                if case .broadcast(let node) = $0.command { node } else { nil }
            }
    }

    private func scenario(with arguments: [String]) throws -> Scenario {
        guard !arguments.isEmpty else { return initialScene.scenario }
        try checkAllows(arguments, in: nil)
        let given = try GivenSettings(arguments: arguments)
        guard !given.contains(Setting.protocolFile.name) else {
            throw ValidationError("a protocol must be built in here, such as flood or hub")
        }
        let scenario = try given.scenario(base: initialScene.scenario)
        // Only the chosen protocol says which setting 'fanout' is.
        try checkAllows(arguments, in: scenario)

        let overlay = scenario.overlay
        guard
            overlay == initialScene.scenario.overlay
                || overlay.edits.isEmpty && overlay.givenGraph == nil
        else { throw ValidationError("a topology must be a plain name here, such as heap") }
        return scenario
    }

    /// Throws a `ValidationError` if an option stands for no setting that the puzzle allows.
    private func checkAllows(_ arguments: [String], in scenario: Scenario?) throws {
        for option in arguments.compactMap(Setting.init(option:)) {
            let names = Setting.canonicalNames(for: option.name, in: scenario)
            guard !names.contains(where: { allowedChanges.contains(.setting($0)) }) else {
                continue
            }
            let name = names.count == 1 ? names[0] : option.name
            throw ValidationError("\(disallowedMoveMessage), not \(Setting.usualName(of: name))")
        }
    }

    /// Parses a move. Throws a `ValidationError` unless it changes settings, or the puzzle allows
    /// its verb.
    private func command(of move: String) throws -> Command {
        let kinds: [String: Change] = [
            "link": .links, "unlink": .links, "drop": .drops, "kill": .crashes,
        ]
        let words = CommandWord.split(move).map(\.text)
        guard let kind = words.first.flatMap({ kinds[$0] }), allowedChanges.contains(kind) else {
            if let command = try? Command(move), command.arguments != nil { return command }
            throw ValidationError(
                "'\(move.shortened(to: 40))' is not allowed: \(disallowedMoveMessage)")
        }
        guard !words.dropFirst().contains(where: kinds.keys.contains) else {
            throw ValidationError("separate the moves in '\(move.shortened(to: 40))' with commas")
        }
        guard kind != .drops || move.contains(">") else {
            throw ValidationError("'\(move)' must name nodes, as in 'drop n0>n1'")
        }
        return try Command(move)
    }

    /// Throws if the nodes only flood, and the message has no link to travel on.
    private static func check(_ drop: MessageCommand, in scenario: Scenario) throws {
        let spreading = scenario.broadcastProtocol
        guard case .next(let source, let destination) = drop.target, spreading.rule.floods,
            spreading.antiEntropy == nil,
            !scenario.overlay.neighbors(nodeCount: scenario.nodeCount)[source.index].contains(
                destination)
        else { return }
        throw ValidationError(
            scenario.substitutingNames(
                "\(source) has no link to \(destination): choose a neighbour"))
    }

    // MARK: Changes on the screen

    /// Returns the attempt with the settings and links of `scenario`.
    ///
    /// Throws a `ValidationError` if the puzzle does not allow the change.
    package func attempt(_ current: Attempt, changedTo scenario: Scenario) throws -> Attempt {
        let isSameBase = scenario.overlay.base == current.scenario.overlay.base
        guard scenario.nodeCount == current.scenario.nodeCount,
            isSameBase || allowedChanges.contains(.setting("topology"))
        else {
            throw ValidationError(disallowedMoveMessage)
        }
        let wanted = canonical(scenario, crashes: current.crashes, drops: current.drops)
        let next = try attempt(wanted.movesText)
        guard next != current else { throw ValidationError(disallowedMoveMessage) }
        return next
    }

    /// Returns the attempt after a command. A crash or a drop that it has already is taken back,
    /// and a link that is cut is removed.
    ///
    /// Throws a `ValidationError` if the puzzle does not allow the command.
    package func attempt(_ current: Attempt, applying command: LiveCommand) throws -> Attempt {
        var scenario = current.scenario
        switch command {
        case .change(let change):
            change.apply(to: &scenario)
            return try attempt(current, changedTo: scenario)
        case .strike(.cut(let link)) where allowedChanges.contains(.links):
            let line = scenario.disambiguatingNodeNames("unlink \(link)")
            return try attempt(current, applying: LiveCommand(line: line, over: scenario))
        case .restart(let node): return try attempt(current, applying: .kill(node))
        default:
            let move = Self.text(of: command, over: scenario)
            let others = current.moves.filter { $0 != move }
            let moves = others == current.moves ? others + [move] : others
            return try attempt(moves.joined(separator: ","))
        }
    }

    // MARK: The canonical form

    private func canonical(_ scenario: Scenario, crashes: [NodeID], drops: [MessageCommand])
        -> Attempt
    {
        let (added, removed) = linkChanges(to: scenario)
        let links = added.map { "link \($0)" } + removed.map { "unlink \($0)" }
        let commands = crashes.map(LiveCommand.kill) + drops.map(LiveCommand.message)
        let others =
            links.map(scenario.disambiguatingNodeNames).map { Self.named($0, in: scenario) }
            + commands.map { Self.text(of: $0, over: scenario) }
        let counts = MoveCounts(
            addedLinks: added.count, removedLinks: removed.count, drops: drops.count,
            crashes: crashes.count)
        return Attempt(
            scenario: scenario, crashes: crashes, drops: drops,
            moves: settingMoves(to: scenario) + others, counts: counts)
    }

    private static func text(of command: LiveCommand, over scenario: Scenario) -> String {
        named(command.line(over: scenario).replacing("drop next ", with: "drop "), in: scenario)
    }

    /// Returns a move with the names that the map shows, if it can be read back that way.
    private static func named(_ move: String, in scenario: Scenario) -> String {
        let names = scenario.overlay.nodeNames
        guard !names.list.isEmpty else { return move }
        let named = move.replacing(#/\bn(\d+)\b/#) { match in
            let name = Int(match.1).map { names[NodeID($0)] } ?? String(match.0)
            return name.contains(" ") ? "\"\(name)\"" : name
        }
        let resolver = NodeResolver(scenario)
        func nodes(in move: String) -> [[NodeID]?] {
            CommandWord.split(move, punctuation: CommandWord.nodeSeparators).dropFirst()
                .map { try? resolver.endpoints(of: NodeReference($0.text)) }
        }
        // Released versions read no names with these characters in a solution.
        let isPlain = !named.contains(where: "',;@".contains)
        return isPlain && (try? moves(in: named))?.map(nodes) == [nodes(in: move)] ? named : move
    }

    /// Returns the allowed settings that differ from the start, or from the defaults that other
    /// settings bring with them.
    private func settingMoves(to scenario: Scenario) -> [String] {
        var plain = scenario
        let isSameBase = scenario.overlay.base == initialScene.scenario.overlay.base
        plain.overlay = isSameBase ? initialScene.scenario.overlay : scenario.overlay.base

        var moves = settingMoves(to: plain, after: [])
        // 'protocol push' stands for settings that the puzzle may not allow one by one.
        if let name = plain.textbookGossipName, allowedChanges.contains(.setting("dissemination")),
            (try? self.scenario(with: Array(moves.joined())))?.broadcastProtocol
                != plain.broadcastProtocol
        {
            moves = settingMoves(to: plain, after: [["--protocol", name]])
        }
        return moves.map { $0.map { $0.trimmingPrefix("--") }.joined(separator: " ") }
    }

    /// Returns `first`, and the options under their usual names that lead on to `scenario`.
    private func settingMoves(to scenario: Scenario, after first: [[String]]) -> [[String]] {
        var moves = first
        var reached = (try? self.scenario(with: Array(first.joined()))) ?? initialScene.scenario
        for setting in Setting.all where allowedChanges.contains(.setting(setting.name)) {
            let value = setting.value(scenario)
            guard value != setting.value(reached), value != .absent else { continue }
            moves.append(value.arguments(of: Setting.usualName(of: setting.name)))
            reached = (try? self.scenario(with: Array(moves.joined()))) ?? reached
        }
        return moves
    }

    /// Returns the ends of the links that were added and removed: `n0 n4`, or `n0>n4`.
    private func linkChanges(to scenario: Scenario) -> (added: [String], removed: [String]) {
        let (overlay, count) = (scenario.overlay, scenario.nodeCount)
        let original =
            overlay.base == initialScene.scenario.overlay.base
            ? initialScene.scenario.overlay : overlay.base
        guard overlay != original else { return ([], []) }
        let (old, new) = (original.neighbors(nodeCount: count), overlay.neighbors(nodeCount: count))
        let isUndirected = original.isUndirected && overlay.isUndirected
        func links(in one: [[NodeID]], butNot other: [[NodeID]]) -> [String] {
            one.indices.filter { one[$0] != other[$0] }.flatMap { index -> [String] in
                let known = NodeSet(other[index])
                return one[index].filter {
                    !known.contains($0) && (!isUndirected || index < $0.index)
                }
                .map { "n\(index)\(isUndirected ? " " : ">")\($0)" }
            }
        }
        return (links(in: new, butNot: old), links(in: old, butNot: new))
    }
}

extension Command {
    /// The settings as command-line arguments; nil for any other command.
    fileprivate var arguments: [String]? {
        if case .settings(let arguments) = self { arguments } else { nil }
    }

    fileprivate var isCrash: Bool { if case .fault(.kill) = self { true } else { false } }
}
