import ArgumentParser
import Engine
import Text

/// The text of `--do`, split into its parts, from which it builds a `Session`:
///
///     [version=0.9.0] [engine=4] [endless] [origin=n0] COMMAND@TIME … [end@TIME]
///
/// An example is `origin=n0 heap@2s kill n3@5s end@9s`. A line of an earlier release runs with that
/// release's *models*: the behaviour that has since been corrected (see `LegacyModel`).
struct SessionLine {
    /// The word that lifts the time limit of a preset.
    static let endlessKeyword = "endless"
    static let versionPrefix = "version="
    static let enginePrefix = "engine="
    static let originPrefix = "origin="

    /// The release whose models the line asks for; nil if it does not say.
    private(set) var release: ReleaseNumber?
    /// The engine of the run that the line repeats; nil if it does not say.
    private(set) var engine: EngineVersion?
    private(set) var isEndless = false
    /// The word that names the node of the first broadcast; nil for the usual node.
    private(set) var originWord: String?
    let timedCommands: [TimedCommandText]
    /// True if a comma follows a time, as in `kill n3@2, end@20`.
    let hasCommas: Bool

    /// Splits `text`. Throws a `ValidationError` that says what is wrong.
    init(_ text: String) throws {
        // The words before the commands may come in any order, but each only once.
        var words = CommandWord.split(text)[...]
        while let word = words.first?.text {
            if word.hasPrefix(Self.versionPrefix), release == nil {
                release = try Self.release(in: word)
            } else if word.hasPrefix(Self.enginePrefix), engine == nil {
                engine = try Self.engine(in: word)
            } else if word.hasPrefix(Self.originPrefix), originWord == nil {
                originWord = word
            } else if word == Self.endlessKeyword, !isEndless {
                isEndless = true
            } else {
                break
            }
            words.removeFirst()
        }

        timedCommands = try TimedCommandText.parseSeries(words.text)
        hasCommas = text.contains(/@[\d.]+\s*,/)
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

    // MARK: Building the session

    /// The release that `version=` names, or else the only one that had the line's `engine=`.
    private var namedRelease: ReleaseNumber? {
        release ?? engine.flatMap(ReleaseNumber.init(having:))
    }

    /// Returns the session, under the models of the first release that applies:
    ///
    /// 1. The release that the line names.
    /// 2. An earlier release that seems to have printed the line. This is tried only if
    ///    `mayBePrinted` is true, which says that the line may have been copied from a report.
    /// 3. Today's release.
    ///
    /// The `given` settings may overrule a model. Throws a `ValidationError`.
    func session(in scenario: Scenario, given: GivenSettings, mayBePrinted: Bool) throws -> Session
    {
        let today = try session(in: scenario, with: [])

        func models(of release: ReleaseNumber) -> [LegacyModel] {
            LegacyModel.modelsForLine(from: release, in: today.plannedRun)
                .filter { !$0.isOverruled(by: given) }
        }
        func makeSession(with models: [LegacyModel]) throws -> Session {
            models.isEmpty ? today : try self.session(in: scenario, with: models)
        }

        if let namedRelease {
            var session = try makeSession(with: models(of: namedRelease))
            session.protocolWarning = namedRelease.correctionNotice(for: today.plannedRun)
            return session
        }

        guard mayBePrinted else { return today }
        let detector = LegacyLineDetector(line: self, given: given, session: today)
        guard let guessedRelease = detector.printingRelease else { return today }

        let assumedModels = models(of: guessedRelease)
        var session = try makeSession(with: assumedModels)
        session.assumedLegacyModel = assumedModels.first
        return session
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
            let line = timed.command
            let instant = try Self.instant(of: timed, in: writer.currentScenario)
            guard end == nil else {
                throw ValidationError("'\(line)' comes after the end: nothing can follow that")
            }
            guard instant >= previousInstant else {
                throw ValidationError(
                    "'\(line)' is at \(instant.secondsText) s, after a later time: "
                        + "write commands in the order of their times")
            }
            previousInstant = instant

            if line == "end" {
                // The run ends after all events of that instant.
                end = WatchedRun.Moment(instant: instant, eventCount: .max)
                continue
            }
            let outcome = try writer.add(line, at: instant, with: models)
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

    /// Returns an empty script for `scenario`. It ignores an `origin` that is no longer in the
    /// cluster, as may happen after `remove-node`.
    private static func makeWriter(
        for scenario: Scenario, origin: NodeID?, models: [LegacyModel]
    ) -> ScriptWriter {
        if let origin, origin.index < scenario.nodeCount {
            return ScriptWriter(scenario, origin: origin)
        }
        return ScriptWriter(scenario, origin: models.origin(in: scenario))
    }

    /// Returns the node that a word such as `origin=n0` names; nil if there is no such word.
    private func originNode(in scenario: Scenario) throws -> NodeID? {
        guard let originWord else { return nil }
        guard scenario.firstBroadcast != nil else {
            throw ValidationError(
                "'\(originWord)' needs a run that begins with a value: write 'broadcast n0@0' instead"
            )
        }

        let name = originWord.dropFirst(Self.originPrefix.count)
        guard name.first == "n", let index = Int(digits: name.dropFirst()),
            index < scenario.nodeCount
        else {
            throw ValidationError(
                "'\(originWord)' must name a node from n0 to n\(scenario.nodeCount - 1), such as origin=n0"
            )
        }
        return NodeID(index)
    }

    // MARK: Times

    /// Returns the time of a command. Throws a `ValidationError` if it has none, or a duration.
    ///
    /// Only `--fault` takes a duration. Here, `for` would have to become a later `heal` or
    /// `restart`. That would change its meaning, because these commands also end other faults on
    /// the same links or nodes.
    private static func instant(of timed: TimedCommandText, in scenario: Scenario) throws -> Instant
    {
        let line = timed.command
        if let word = line.split(separator: " ").first, word.hasPrefix(versionPrefix) {
            throw ValidationError("'\(word)' must stand once, before the first command")
        }
        guard let time = timed.time else { throw missingTimeError(for: line, in: scenario) }

        let start = Instant.zero + time.start
        if let end = time.end {
            let commands = try separateCommands(
                for: line, from: start, to: .zero + end, in: scenario)
            throw ValidationError("only '--fault' takes 'for' and 'until': write \(commands)")
        }
        return start
    }

    private static func missingTimeError(for line: String, in scenario: Scenario) -> ValidationError
    {
        // The suggested time has a unit. No release has printed that form, so a user who follows
        // the advice does not get the models of an earlier release by accident.
        let isOneCommand = (try? CommandEffect(line: line, in: scenario)) != nil || line == "end"
        let advice =
            isOneCommand ? "add one, as in '\(line)@3.2s'" : "end each command with '@' and a time"
        return ValidationError("'\(line)' has no time: \(advice)")
    }

    /// Returns the commands to suggest in place of one with a duration. For `kill n3@2s for 4s`,
    /// they are `'kill n3@2s' and 'restart n3@6s'`.
    private static func separateCommands(
        for line: String, from start: Instant, to end: Instant, in scenario: Scenario
    ) throws -> String {
        let beginning = "'\(line)@\(start.secondsText)s'"
        guard case .fault(let command) = try Command(line),
            case .begin(let fault) = try command.resolvedChange(NodeResolver(scenario))
        else { return beginning }

        // Nodes that were chosen at random cannot be named.
        let exactEnd = FaultEnd(of: fault)
        let canNameTarget = (try? FaultChange.end(exactEnd).scriptCommand(share: nil)) != nil
        let faultEnd = canNameTarget ? exactEnd : exactEnd.withoutTarget

        let ending = scenario.disambiguatingNodeNames("\(faultEnd)")
        return "\(beginning) and '\(ending)@\(end.secondsText)s'"
    }
}

extension ScriptWriter {
    /// The result of giving the writer the text of a command.
    fileprivate enum Outcome {
        case added
        /// The command adds or removes a node before anything has happened. It is not added:
        /// instead, the run must begin with this scenario.
        case beginAgain(with: Scenario)
    }

    /// Adds the command in `line`, with its meaning under `models`.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    fileprivate mutating func add(
        _ line: String, at instant: Instant, with models: [LegacyModel]
    ) throws -> Outcome {
        if let command = try ScriptCommand(runDependentLine: line, in: currentScenario) {
            add(command, at: instant)
            return .added
        }

        let effect = try CommandEffect(line: line, in: currentScenario)
        if case .edit(let edited) = effect, edited.nodeCount != currentScenario.nodeCount,
            instant == .zero, hasOnlyChangedTopology
        {
            return .beginAgain(with: edited)
        }

        let typedSettings = models.settingNames(typedAs: effect.namedSettings.map(\.name))
        for typed in try LiveCommand.commands(with: effect, of: line, over: currentScenario) {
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
