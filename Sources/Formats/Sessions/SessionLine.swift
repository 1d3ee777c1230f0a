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
    static let versionPrefix = "version="
    static let enginePrefix = "engine="
    static let originPrefix = "origin="

    /// The release whose behaviour the line asks for; nil if it does not say.
    private(set) var release: ReleaseNumber?
    /// The revision of the simulator that made the run which the line repeats; nil if it does not
    /// say.
    private(set) var engine: EngineVersion?
    private(set) var isEndless = false
    /// The word after `origin=`, which names the node of the automatic broadcast that begins a run
    /// without a time limit; nil for the default node.
    private(set) var origin: NodeReference?
    let timedCommands: [TimedCommandText]
    /// True if a comma follows a time, as in `kill n3@2, end@20`. No release has printed such
    /// commas, so they tell `LegacyLineDetector` that a person has typed the line.
    let hasCommaAfterTime: Bool

    /// Throws a `ValidationError` that says what is wrong.
    init(_ text: String) throws {
        // The words before the commands may come in any order, but each only once.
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
        hasCommaAfterTime = text.contains(/@[\d.]+\s*,/)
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

/// A line of an earlier release runs with that release's `LegacyModel`s. So there are two steps:
/// `sessionChoosingModels` chooses the models, and `session(in:with:)` reads the commands under
/// them.
extension SessionLine {
    /// The release that a word such as `version=0.9.0` names. Without it, a word such as `engine=3`
    /// names a release if only one release had that engine.
    private var namedRelease: ReleaseNumber? {
        release ?? engine.flatMap(ReleaseNumber.init(having:))
    }

    /// Returns the session, under the models of the first release that applies:
    ///
    /// 1. The release that the line names.
    /// 2. An earlier release that seems to have printed the line. This is tried only if
    ///    `mayGuessRelease` is true.
    /// 3. Today's release.
    ///
    /// The options that were `given` with the line overrule a model if they set its flag. Throws a
    /// `ValidationError`.
    func sessionChoosingModels(in scenario: Scenario, given: GivenSettings, mayGuessRelease: Bool)
        throws -> Session
    {
        let todaysSession = try session(in: scenario, with: [])
        func sessionUnder(_ models: [LegacyModel]) throws -> Session {
            models.isEmpty ? todaysSession : try session(in: scenario, with: models)
        }

        if let namedRelease {
            let models = Self.models(of: namedRelease, for: todaysSession, given: given)
            let result = try sessionUnder(models)
            guard namedRelease != .current else { return result }

            // Most corrections cannot be undone by a model, and a line has no digest to compare.
            return result.warning(ofChange: namedRelease.uncheckedNotice)
        }

        if mayGuessRelease {
            let detector = LegacyLineDetector(line: self, given: given, session: todaysSession)
            if let guessedRelease = detector.printingRelease {
                let models = Self.models(of: guessedRelease, for: todaysSession, given: given)
                return try sessionUnder(models).warning(ofAssumed: models)
            }
        }

        return todaysSession
    }

    private static func models(
        of release: ReleaseNumber, for session: Session, given: GivenSettings
    ) -> [LegacyModel] {
        LegacyModel.modelsForLine(from: release, in: session.plannedRun)
            .filter { !$0.isOverruled(by: given) }
    }

    /// Returns the session of `scenario` under `models`. Without an `end`, it is open-ended.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    func session(in scenario: Scenario, with models: [LegacyModel]) throws -> Session {
        var scenario = scenario
        if isEndless { scenario.workload.timeLimit = nil }
        for model in models { model.apply(to: &scenario) }

        let origin = try originNode(in: scenario)
        var writer = Self.makeWriter(for: scenario, origin: origin, models: models)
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
            let outcome = try writer.add(commandText, at: instant, with: models)
            // An `add-node` or `remove-node` at time 0 changes the cluster with which the run
            // begins. Any earlier commands have only changed the topology, and `resized` already
            // has their effect, so the new writer starts without them.
            if case .beginAgain(let resized) = outcome {
                writer = Self.makeWriter(for: resized, origin: origin, models: models)
            }
        }

        var session = Session(
            scenario: writer.initialScenario, entries: writer.entries, end: end,
            engine: engine ?? .current)
        session.scriptAsTyped = writer.script(endingAt: end?.instant)
        return session
    }

    /// Returns a writer without commands of the user. If `origin` is nil, or `remove-node` has put
    /// it beyond the last node, the models or the scenario choose the node of the first broadcast.
    private static func makeWriter(
        for scenario: Scenario, origin: NodeID?, models: [LegacyModel]
    ) -> ScriptWriter {
        if let origin, origin.index < scenario.nodeCount {
            return ScriptWriter(scenario, origin: origin)
        }
        return ScriptWriter(scenario, origin: models.origin(in: scenario))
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
        // Earlier releases printed times without a unit, as in `@3.2`. The advice has `@3.2s`, so
        // that the corrected line is not guessed to come from such a release.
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

    /// Adds the command in `commandText`, with its meaning under `models`.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    fileprivate mutating func add(
        _ commandText: String, at instant: Instant, with models: [LegacyModel]
    ) throws -> Outcome {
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

        // Any other command is read as if the user had typed the models' flags too. For `protocol
        // memberlist` under the model `--legacy-memberlist`:
        //
        //     typed           the switch to today's memberlist
        //     command         the switch to the old memberlist
        //     typedSettings   ["dissemination", "legacy-memberlist"], for writing `command` as text
        let typedSettings = models.settingNames(typedAs: effect.namedSettings.map(\.name))
        for typed in try LiveCommand.commands(with: effect, of: commandText, over: currentScenario)
        {
            let command = models.reinterpreting(command: typed, in: currentScenario)
            add(.fixed(command), at: instant, typedSettings: typedSettings)
        }
        return .added
    }

    /// True if the user's commands so far, if any, are all changes of the topology.
    private var hasOnlyChangedTopology: Bool {
        entries.dropFirst(initialScenario.firstBroadcastCount)
            .allSatisfy(\.liveCommand.changesTopology)
    }
}

extension LiveCommand {
    fileprivate var changesTopology: Bool {
        if case .change(let change) = self { change.overlay != nil } else { false }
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
