import ArgumentParser
import Engine
import Text

/// A *line*, the text of `--do`, split into its parts:
///
///     [version=0.9.0] [engine=4] [endless] [origin=n0] COMMAND@TIME … [end@TIME]
///
/// An example is `origin=n0 heap@2s kill n3@5s end@9s`.
struct SessionLine {
    /// The word that lifts the time limit of a preset.
    static let endlessKeyword = "endless"
    static let versionPrefix = ReleaseNumber.wordPrefix
    static let enginePrefix = "engine="
    static let originPrefix = "origin="

    /// The release that has printed the line, and whose defaults it has; nil if it does not say.
    private(set) var release: ReleaseNumber?
    private(set) var isEndless = false
    /// The word after `origin=`, which names the node of the automatic broadcast that begins a run
    /// without a time limit; nil for the default node.
    private(set) var origin: NodeReference?
    let timedCommands: [TimedCommandText]

    /// Throws a `ValidationError` that says what is wrong.
    init(_ text: String) throws {
        // The words before the commands may come in any order, but each only once.
        var engine: EngineVersion?
        var words = CommandWord.split(text)[...]
        while let word = words.first?.text {
            if word.hasPrefix(Self.versionPrefix), release == nil {
                release = try Self.release(in: word)
            } else if word.hasPrefix(Self.enginePrefix), engine == nil {
                engine = try Self.engine(in: word)
            } else if word.hasPrefix(Self.originPrefix), origin == nil {
                // Split again, because a quotation must begin a word, as in `origin="New York"`.
                words =
                    CommandWord.split(String(words.text.dropFirst(Self.originPrefix.count)))[...]
                guard let name = words.first, !name.isAfterSpace else {
                    throw ValidationError("'\(word)' must name a node, such as origin=n0")
                }
                origin = NodeReference(name.text)
            } else if word == Self.endlessKeyword, !isEndless {
                isEndless = true
            } else {
                break
            }
            words.removeFirst()
        }

        timedCommands = try TimedCommandText.parseSeries(words.text)
        release = release ?? engine.flatMap(ReleaseNumber.init(having:))
    }

    /// Parses `version=0.9.0`.
    private static func release(in word: String) throws -> ReleaseNumber {
        guard let release = ReleaseNumber(word.dropFirst(versionPrefix.count)) else {
            throw ValidationError(
                "'\(word)' must have a version number, such as version=\(ReleaseNumber.current)")
        }
        return release
    }

    /// Parses `engine=4`.
    private static func engine(in word: String) throws -> EngineVersion {
        guard let number = Int(digits: word.dropFirst(enginePrefix.count)), number > 0 else {
            throw ValidationError("'\(word)' must have a whole number from 1, such as engine=2")
        }
        return EngineVersion(number)
    }
}

// MARK: - Building the session

extension SessionLine {
    /// Returns the scenario to which the options beside the line apply, in a program that has these
    /// `defaults`. Commands change no default, except that an `end` replaces the time limit. A run
    /// until convergence keeps its limit, because it would otherwise get a load of clients.
    func base(in defaults: Scenario, given: GivenSettings) -> Scenario {
        if let release, let earlier = Migration.defaults(ofLineFrom: release) { return earlier }

        var base = defaults
        let hasEnd = timedCommands.contains { $0.command == "end" }
        let isUntilConverged = given.text(of: Setting.untilConverged.name) == "on"
        if hasEnd, !isUntilConverged { base.workload.timeLimit = nil }
        return base
    }

    /// Returns the session of `scenario`, which the `given` options describe. Without an `end`, it
    /// is open-ended.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    func session(in scenario: Scenario, given: GivenSettings = GivenSettings()) throws -> Session {
        guard let release, release != .current else { return try readCommands(in: scenario) }

        // A line has no digest that could show whether a correction has changed its run.
        let migrated = Migration.scenario(scenario, ofLineFrom: release, given: given)
        return try readCommands(in: migrated).warning(ofChange: release.uncheckedNotice)
    }

    private func readCommands(in scenario: Scenario) throws -> Session {
        var scenario = scenario
        if isEndless { scenario.workload.timeLimit = nil }

        let origin = try originNode(in: scenario)
        var writer = Self.makeWriter(for: scenario, origin: origin)
        var end: WatchedRun.Moment?
        var previousInstant = Instant.zero
        for timed in timedCommands {
            let commandText = timed.command
            let instant = try Self.instant(of: timed, in: writer.currentScenario)
            guard end == nil else {
                throw ValidationError(
                    "'\(commandText)' comes after the end: nothing can follow that")
            }
            guard instant >= previousInstant else {
                throw ValidationError(
                    "'\(commandText)' is at \(instant.secondsText) s, after a later time: "
                        + "write commands in the order of their times")
            }
            previousInstant = instant

            if commandText == "end" {
                // The run ends after all events of that instant.
                end = WatchedRun.Moment(instant: instant, eventCount: .max)
                continue
            }
            let migrated = release.map { Migration.commands(commandText, of: $0) } ?? commandText
            let outcome = try writer.add(migrated, at: instant)
            // An `add-node` or `remove-node` at time 0 changes the cluster with which the run
            // begins. Any earlier commands have only changed the topology, and `resized` already
            // has their effect, so the new writer starts without them.
            if case .beginAgain(let resized) = outcome {
                writer = Self.makeWriter(for: resized, origin: origin)
            }
        }

        var session = Session(scenario: writer.initialScenario, entries: writer.entries, end: end)
        session.scriptAsTyped = writer.script(endingAt: end?.instant)
        return session
    }

    /// Returns a writer without commands of the user. If `origin` is nil, or `remove-node` has put
    /// it beyond the last node, the scenario chooses the node of the first broadcast.
    private static func makeWriter(for scenario: Scenario, origin: NodeID?) -> ScriptWriter {
        let existingOrigin = origin.flatMap { $0.index < scenario.nodeCount ? $0 : nil }
        return ScriptWriter(scenario, origin: existingOrigin)
    }

    private func originNode(in scenario: Scenario) throws -> NodeID? {
        guard let origin else { return nil }
        let node = try Self.node(named: origin, in: scenario)
        guard scenario.firstBroadcast != nil else {
            throw ValidationError(
                "'\(Self.originPrefix)\(origin.text)' needs a run that begins with a value: "
                    + "write 'broadcast \(origin.text)@0' instead")
        }
        return node
    }

    private static func node(named origin: NodeReference, in scenario: Scenario) throws -> NodeID {
        // Printed lines give the origin as a position, even if the graph calls another node so. A
        // position therefore comes first here, and such a name needs quotes: `origin="n1"`.
        let name = origin.text
        if name.first == "n", let index = Int(digits: name.dropFirst()), index < scenario.nodeCount
        {
            return NodeID(index)
        }
        return try NodeResolver(scenario).node(origin)
    }

    // MARK: Times

    /// Returns the time of a command. Throws a `ValidationError` if it has none, or a duration.
    ///
    /// Only `--fault` takes a duration, such as `for 4s`. In a line, the duration would have to
    /// become a later `heal` or `restart`. That would change its meaning, because these commands
    /// also end other faults on the same links or nodes.
    private static func instant(of timed: TimedCommandText, in scenario: Scenario) throws -> Instant
    {
        let commandText = timed.command
        if let word = commandText.split(separator: " ").first, word.hasPrefix(versionPrefix) {
            throw ValidationError("'\(word)' must stand once, before the first command")
        }
        guard let time = timed.time else { throw missingTimeError(for: commandText, in: scenario) }

        let start = Instant.zero + time.start
        if let end = time.end {
            let commands = try separateCommands(
                for: commandText, from: start, to: .zero + end, in: scenario)
            throw ValidationError("only '--fault' takes 'for' and 'until': write \(commands)")
        }
        return start
    }

    private static func missingTimeError(for commandText: String, in scenario: Scenario)
        -> ValidationError
    {
        let isOneCommand =
            (try? CommandEffect(line: commandText, in: scenario)) != nil || commandText == "end"
        let advice =
            isOneCommand
            ? "add one, as in '\(commandText)@3.2s'" : "end each command with '@' and a time"
        return ValidationError("'\(commandText)' has no time: \(advice)")
    }

    /// Returns the commands to suggest in place of one with a duration. For `kill n3@2s for 4s`,
    /// they are `'kill n3@2s' and 'restart n3@6s'`.
    private static func separateCommands(
        for commandText: String, from start: Instant, to end: Instant, in scenario: Scenario
    ) throws -> String {
        let beginning = "'\(commandText)@\(start.secondsText)s'"
        guard case .fault(let command) = try Command(commandText),
            case .begin(let fault) = try command.resolvedChange(NodeResolver(scenario))
        else { return beginning }

        // No command can restart or resume a target such as `minority`, and `scriptCommand` throws
        // for it. Then suggest the verb alone, such as `restart`.
        let exactEnd = FaultEnd(of: fault)
        let canNameTarget = (try? FaultChange.end(exactEnd).scriptCommand(share: nil)) != nil
        let faultEnd = canNameTarget ? exactEnd : exactEnd.withoutTarget

        let ending = scenario.disambiguatingNodeNames("\(faultEnd)")
        return "\(beginning) and '\(ending)@\(end.secondsText)s'"
    }
}

extension ScriptWriter {
    fileprivate enum Outcome {
        case added
        /// The command adds or removes a node before anything has happened. It is not added:
        /// instead, the run must begin with this scenario.
        case beginAgain(with: Scenario)
    }

    /// Adds the command in `commandText`.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    fileprivate mutating func add(_ commandText: String, at instant: Instant) throws -> Outcome {
        // A command whose effect may depend on the run, such as `kill 30%`, is kept unresolved.
        if let command = try ScriptCommand(runDependentLine: commandText, in: currentScenario) {
            add(command, at: instant)
            return .added
        }

        // An `.edit` of the topology may resize the cluster before anything has happened.
        let effect = try CommandEffect(line: commandText, in: currentScenario)
        if case .edit(let edited) = effect, edited.nodeCount != currentScenario.nodeCount,
            instant == .zero, hasOnlyChangedTopology
        {
            return .beginAgain(with: edited)
        }

        let commands = try ClusterCommand.commands(
            with: effect, of: commandText, over: currentScenario)
        for command in commands {
            add(.fixed(command), at: instant, typedSettings: effect.namedSettings.map(\.name))
        }
        return .added
    }

    /// True if the user's commands so far, if any, are all changes of the topology.
    private var hasOnlyChangedTopology: Bool {
        entries.dropFirst(initialScenario.firstBroadcastCount)
            .allSatisfy(\.command.changesTopology)
    }
}

extension ClusterCommand {
    fileprivate var changesTopology: Bool {
        if case .change(let change) = self { change.topology != nil } else { false }
    }
}

extension Instant {
    /// The seconds since the start, as a line has them: `8.2`.
    var secondsText: String {
        let (seconds, fraction) = microseconds.quotientAndRemainder(dividingBy: 1_000_000)

        // Adding a million and dropping its 1 pads the fraction to six digits.
        var digits = "\(1_000_000 + fraction)".dropFirst()
        while digits.last == "0" { digits.removeLast() }
        return digits.isEmpty ? "\(seconds)" : "\(seconds).\(digits)"
    }
}
