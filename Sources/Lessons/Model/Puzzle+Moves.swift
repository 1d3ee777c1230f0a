import ArgumentParser
package import Engine
import Formats
import Text

/// Making an `Attempt` from the learner's moves, and refusing moves that the puzzle does not allow.
///
/// Moves come as text, or as changes on the screen. A change on the screen is written as text and
/// read again, so that the same rules apply to both:
///
///     attempt(_:applying:)    a command on the screen ──┐
///     attempt(_:changedTo:)   a changed scenario ───────┴─▶ text ─▶ attempt(_:within:)
extension Puzzle {
    private static let maxMoveCount = 300
    /// The kind of change that each verb makes. Moves that change settings have no verb.
    private static let changeOfVerb: [String: Change] = [
        "link": .links, "unlink": .links, "drop": .drops, "kill": .crashes,
    ]

    package var emptyAttempt: Attempt {
        canonicalAttempt(initialScene.scenario, crashes: [], drops: [])
    }

    /// The nodes at which the puzzle's own cues broadcast a value; empty if the puzzle tries every
    /// node in turn.
    var origins: [NodeID] {
        guard !triesEveryOrigin else { return [] }
        return initialScene.cues.compactMap { cue in
            if case .broadcast(let node) = cue.command { node } else { nil }
        }
    }

    // MARK: Moves as text

    /// Returns the attempt in `line`, whose moves are separated by commas:
    /// `link n0 n8, kill n3, batch-interval 50ms`.
    ///
    /// Throws a `ValidationError` if a move is malformed, or if the puzzle does not allow it.
    package func attempt(_ line: String, within budget: WorkBudget = WorkBudget()) throws -> Attempt
    {
        try budget.withChapterBudget { chapterBudget in
            try chapterBudget.spend(WorkBudget.work(ofReading: line))
            let texts = try Self.moveTexts(in: line)
            try Self.check(moveCount: texts.count)
            let moves = try texts.map { Move(text: $0, command: try allowedCommand(in: $0)) }

            // Somebody's solution must not read files.
            return try FileScope.$current.withValue(.nowhere) {
                try makeMoves(moves, within: chapterBudget)
            }
        }
    }

    /// Applies all settings first, and then the other moves in their order.
    private func makeMoves(_ moves: [Move], within budget: WorkBudget) throws -> Attempt {
        let arguments = moves.flatMap { $0.settingArguments ?? [] }
        let configured = try scenario(with: arguments)
        let otherMoves = moves.filter { $0.settingArguments == nil }

        // A move that changes a link or drops a message may build the whole topology, to see
        // which links there are. Charge that work to the budget first.
        let linkBuildCount = otherMoves.count { !$0.isCrash }
        if linkBuildCount > 0 {
            let linkWork = configured.topology.work(nodeCount: configured.nodeCount)
            try budget.spend(linkBuildCount * linkWork)
        }

        var draft = DraftAttempt(scenario: configured)
        for move in otherMoves { try draft.apply(move) }

        if let origin = origins.first(where: draft.crashes.contains) {
            throw ValidationError(
                draft.scenario.substitutingNames("\(origin) gets the value: crash other nodes"))
        }
        // Count the moves again, since in the canonical form, `kill n1-n9` is one move per node.
        try Self.check(moveCount: draft.crashes.count + moves.count { !$0.isCrash })
        return canonicalAttempt(draft.scenario, crashes: Array(draft.crashes), drops: draft.drops)
    }

    private static func check(moveCount: Int) throws {
        guard moveCount > maxMoveCount else { return }
        throw ValidationError("a solution has at most \(maxMoveCount) moves")
    }

    /// Parses one move, such as `drop n1>n0`. Throws a `ValidationError` unless it changes
    /// settings, or the puzzle allows its verb. Settings are checked in `scenario(with:)`.
    private func allowedCommand(in move: String) throws -> Command {
        let words = CommandWord.split(move).map(\.text)
        guard let verb = words.first, let change = Self.changeOfVerb[verb],
            allowedChanges.contains(change)
        else {
            // The move has no allowed verb, so only a change of settings is left.
            if let command = try? Command(move), case .settings = command { return command }
            throw ValidationError(
                "'\(move.shortened(to: 40))' is not allowed: \(disallowedMoveMessage)")
        }

        let hasSecondVerb = words.dropFirst().contains { Self.changeOfVerb[$0] != nil }
        guard !hasSecondVerb else {
            throw ValidationError("separate the moves in '\(move.shortened(to: 40))' with commas")
        }
        if change == .drops, !move.contains(">") {
            throw ValidationError("'\(move)' must name nodes, as in 'drop n0>n1'")
        }
        return try Command(move)
    }

    // MARK: Dividing a solution into moves
    //
    // Solutions are typed by hand, so the punctuation is read leniently: `Kill n2,n5; link n0 n8.`
    // becomes `kill n2,n5` and `link n0 n8`.

    /// Returns the text of each move. A comma, a semicolon or the time `@0` separates two moves,
    /// but a list of nodes stays whole:
    ///
    ///     kill n2,n5; link n0 n8       `kill n2,n5` and `link n0 n8`
    ///     link n0 n8@0 unlink n0 n1    `link n0 n8` and `unlink n0 n1`
    ///
    /// Throws a `ValidationError` for any other time, such as `@2`.
    static func moveTexts(in line: String) throws -> [String] {
        // Split at every comma and semicolon. That also cuts up a list such as `n2,n5`, which
        // `append` joins again.
        let words = CommandWord.split(normalized(line), punctuation: ",;")
        var moves: [String] = []
        for part in words.split(whereSeparator: { $0.text == "," || $0.text == ";" }) {
            // A part may have several commands with times: `link n0 n8@0 unlink n0 n1`.
            for timed in try TimedCommandText.parseSeries(part.text) where !timed.command.isEmpty {
                if let time = timed.time, time.start > .zero || time.end != nil {
                    throw ValidationError(
                        "every move takes effect at the start: leave out the time '\(time.text)'")
                }
                append(timed.command, to: &moves)
            }
        }
        return moves
    }

    /// Returns `line` with ASCII punctuation and single spaces, without any `--`, and without a
    /// final full stop: `--batch-interval  50ms.` becomes `batch-interval 50ms`.
    private static func normalized(_ line: String) -> String {
        var text = line.withASCIIPunctuation.replacing("--", with: "")
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
        if text.last == "." { text.removeLast() }
        return text
    }

    /// Adds `text` as a new move, or to the last move if it continues a list, as `n2` does in
    /// `kill n1,n2`.
    private static func append(_ text: String, to moves: inout [String]) {
        let firstWord = CommandWord.split(text).first?.text ?? ""
        let rest = text.dropFirst(firstWord.count)
        // Phones write the first letter as a capital.
        let verb = firstWord.lowercased()

        // A single word continues the list that the last move's argument has begun, unless the word
        // can begin a command of its own, as in `kill n1, heal`.
        let lastMoveHasArgument = moves.last?.contains(" ") ?? false
        let continuesList = rest.isEmpty && lastMoveHasArgument && !Command.canBegin(with: verb)
        if continuesList {
            moves[moves.count - 1] += "," + firstWord
        } else {
            moves.append(verb + rest)
        }
    }

    // MARK: Settings

    /// Returns the initial scenario, changed by options such as `--batch-interval 50ms`.
    ///
    /// Throws a `ValidationError` if an option is malformed, or if the puzzle does not allow it.
    func scenario(with arguments: [String]) throws -> Scenario {
        guard !arguments.isEmpty else { return initialScene.scenario }

        // The option `--fanout` stands for a different setting in each protocol, and the protocol
        // is not known yet. So for now, it passes if the puzzle allows any of these settings.
        try checkAllows(arguments, in: nil)
        let given = try GivenSettings(arguments: arguments)
        let namesProtocolFile = given.contains(Setting.protocolFile.name)
        guard !namesProtocolFile else {
            throw ValidationError("a protocol must be built in here, such as flood or hub")
        }

        let scenario = try given.scenario(base: initialScene.scenario)
        // Now the protocol is known, so check the one setting for which `--fanout` stands.
        try checkAllows(arguments, in: scenario)

        // A new topology must be built in, and come without edits: `heap`, but not `heap+n0-n8`.
        let topology = scenario.topology
        let isPlainTopology = topology.edits.isEmpty && topology.givenGraph == nil
        guard isPlainTopology || topology == initialScene.scenario.topology else {
            throw ValidationError("a topology must be a plain name here, such as heap")
        }
        return scenario
    }

    /// Throws a `ValidationError` if an option stands for no setting that the puzzle allows.
    private func checkAllows(_ arguments: [String], in scenario: Scenario?) throws {
        for option in arguments.compactMap(Setting.init(option:)) {
            let names = Setting.canonicalNames(for: option.name, in: scenario)
            let isAllowed = names.contains { allowedChanges.contains(.setting($0)) }
            if isAllowed { continue }

            // An option that may stand for several settings is reported under its own name.
            let name = names.count == 1 ? names[0] : option.name
            throw ValidationError("\(disallowedMoveMessage), not \(Setting.usualName(of: name))")
        }
    }

    // MARK: Changes on the screen

    /// Returns the attempt with the settings and links of `scenario`.
    ///
    /// Throws a `ValidationError` if the puzzle does not allow the change.
    package func attempt(_ current: Attempt, changedTo scenario: Scenario) throws -> Attempt {
        let keepsTopology = scenario.topology.base == current.scenario.topology.base
        guard scenario.nodeCount == current.scenario.nodeCount,
            keepsTopology || allowedChanges.contains(.setting("topology"))
        else {
            throw ValidationError(disallowedMoveMessage)
        }

        let wanted = canonicalAttempt(scenario, crashes: current.crashes, drops: current.drops)
        let next = try attempt(wanted.movesText)
        // Only allowed settings become moves. So if the attempt is the same as before, the setting
        // that was changed is not allowed.
        guard next != current else { throw ValidationError(disallowedMoveMessage) }
        return next
    }

    /// Returns the attempt after a command on the screen. Repeating a crash or a drop takes it
    /// back, and cutting a link counts as the move `unlink`.
    ///
    /// Throws a `ValidationError` if the puzzle does not allow the command.
    package func attempt(_ current: Attempt, applying command: ClusterCommand) throws -> Attempt {
        var scenario = current.scenario
        switch command {
        case .change(let change):
            change.apply(to: &scenario)
            return try attempt(current, changedTo: scenario)
        case .strike(.cut(let link)) where allowedChanges.contains(.links):
            let line = scenario.disambiguatingNodeNames("unlink \(link)")
            return try attempt(current, applying: ClusterCommand(line: line, over: scenario))
        case .restart(let node):
            // Restarting a node takes its crash back, just as repeating the crash does.
            return try attempt(current, applying: .kill(node))
        default:
            return try toggle(Self.moveText(of: command, over: scenario), in: current)
        }
    }

    private func toggle(_ move: String, in current: Attempt) throws -> Attempt {
        var moves = current.moves
        if moves.contains(move) {
            moves.removeAll { $0 == move }
        } else {
            moves.append(move)
        }
        return try attempt(moves.joined(separator: ","))
    }
}

/// A move as the learner wrote it, and what it means.
private struct Move {
    let text: String
    let command: Command

    /// The settings as command-line arguments; nil for any other move.
    var settingArguments: [String]? {
        if case .settings(let arguments) = command { arguments } else { nil }
    }

    var isCrash: Bool { if case .fault(.kill) = command { true } else { false } }
}

/// The effect of the moves so far.
private struct DraftAttempt {
    var scenario: Scenario
    var crashes = NodeSet()
    var drops: [MessageCommand] = []

    mutating func apply(_ move: Move) throws {
        if case .link(_, _, isOneWay: true) = move.command, scenario.topology.isUndirected {
            throw ValidationError("links go both ways here: leave out the '>' in '\(move.text)'")
        }

        for command in try ClusterCommand.commands(in: move.text, over: scenario) {
            switch command {
            case .change(let change):
                change.apply(to: &scenario)
            case .strike(.kill(.nodes(.nodes(let nodes)))):
                // A kill of an explicit set of nodes, as in `kill n3`.
                crashes = crashes.union(nodes)
            case .message(let drop):
                try checkHasLink(for: drop)
                // A repeated drop counts once, in its last place.
                drops.removeAll { $0 == drop }
                drops.append(drop)
            default:
                throw ValidationError("'\(move.text)' must name nodes, as in 'kill n3'")
            }
        }
    }

    /// Throws if the message to drop has no link to travel on. This is checked only if the nodes do
    /// nothing but flood.
    private func checkHasLink(for drop: MessageCommand) throws {
        let spreading = scenario.broadcastProtocol
        let gossipsPeriodically = spreading.antiEntropy != nil
        let onlyFloods = spreading.rule.floods && !gossipsPeriodically
        guard onlyFloods, case .next(let source, let destination) = drop.target else { return }

        let neighbors = scenario.topology.neighbors(nodeCount: scenario.nodeCount)
        guard neighbors[source.index].contains(destination) else {
            throw ValidationError(
                scenario.substitutingNames(
                    "\(source) has no link to \(destination): choose a neighbour"))
        }
    }
}
