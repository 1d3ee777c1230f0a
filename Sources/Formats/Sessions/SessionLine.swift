import ArgumentParser
import Engine
import Text

/// The text of `--do`:
///
///     [version=0.9.0] [engine=4] [endless] [origin=n0] COMMAND@TIME … [end@TIME]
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
    /// True if a comma follows a time.
    let hasCommas: Bool

    /// Splits `text`. Throws a `ValidationError` that says what is wrong.
    init(_ text: String) throws {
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

    private static func release(in word: String) throws -> ReleaseNumber {
        guard let release = ReleaseNumber(word.dropFirst(versionPrefix.count)) else {
            throw ValidationError(
                "'\(word)' must have a version number, such as version=\(ReleaseNumber.current)")
        }
        return release
    }

    private static func engine(in word: String) throws -> EngineVersion {
        guard let number = Int(digits: word.dropFirst(enginePrefix.count)), number > 0 else {
            throw ValidationError("'\(word)' must have a whole number from 1, such as engine=2")
        }
        return EngineVersion(number)
    }

    /// Returns the session under the models of the release that the line names, unless the `given`
    /// settings overrule them. Without a name, the models are today's.
    ///
    /// If `mayBePrinted` is true, a line that an earlier release could have printed gets the models
    /// of that release. Throws a `ValidationError`.
    func session(in scenario: Scenario, given: GivenSettings, mayBePrinted: Bool) throws -> Session
    {
        let today = try session(in: scenario, with: [])
        let named = release ?? engine.flatMap(ReleaseNumber.init(having:))
        let printed = LegacyLineDetector(line: self, given: given, session: today)
        guard let release = named ?? (mayBePrinted ? printed.printingRelease : nil) else {
            return today
        }

        let models = LegacyModel.modelsForLine(from: release, in: today.plannedRun)
            .filter { !$0.isOverruled(by: given) }
        var session = models.isEmpty ? today : try session(in: scenario, with: models)
        if named == nil {
            session.assumedLegacyModel = models.first
        } else {
            session.protocolWarning = release.correctionNotice(for: today.plannedRun)
        }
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
        let begin = { (scenario: Scenario) in
            let named = origin.flatMap { $0.index < scenario.nodeCount ? $0 : nil }
            return ScriptWriter(scenario, origin: named ?? models.origin(in: scenario))
        }

        var writer = begin(scenario)
        var end: WatchedRun.Moment?
        var last = Instant.zero
        for timed in timedCommands {
            let line = timed.command
            let instant = try Self.instant(of: timed, in: writer.currentScenario)
            guard end == nil else {
                throw ValidationError("'\(line)' comes after the end: nothing can follow that")
            }
            guard instant >= last else {
                throw ValidationError(
                    "'\(line)' is at \(instant.secondsText) s, after a later time: write commands in the order "
                        + "of their times")
            }
            last = instant

            if line == "end" {
                end = WatchedRun.Moment(instant: instant, eventCount: .max)
            } else if let resized = try writer.add(line, at: instant, with: models) {
                writer = begin(resized)
            }
        }

        var session = Session(
            scenario: writer.initialScenario, entries: writer.entries, end: end,
            engine: engine ?? .current)
        session.scriptAsTyped = writer.script(endingAt: end?.instant)
        return session
    }

    /// Returns the node that `origin` names; nil if there is no such word.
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
        // No release has printed a time with its unit, so this advice never leads to an old model.
        guard let time = timed.time else {
            let isWhole = (try? CommandEffect(line: line, in: scenario)) != nil || line == "end"
            let advice =
                isWhole ? "add one, as in '\(line)@3.2s'" : "end each command with '@' and a time"
            throw ValidationError("'\(line)' has no time: \(advice)")
        }
        guard let end = time.end else { return .zero + time.start }
        var advice = "write '\(line)@\((Instant.zero + time.start).secondsText)s'"
        if case .fault(let command) = try Command(line),
            case .begin(let fault) = try command.resolvedChange(NodeResolver(scenario))
        {
            var undo = FaultEnd(of: fault)
            // Nodes that were chosen at random cannot be named.
            if (try? FaultChange.end(undo).scriptCommand(share: nil)) == nil {
                undo = undo.withoutTarget
            }
            advice +=
                " and '\(scenario.disambiguatingNodeNames("\(undo)"))@\((Instant.zero + end).secondsText)s'"
        }
        throw ValidationError("only '--fault' takes 'for' and 'until': \(advice)")
    }
}

extension ScriptWriter {
    /// Adds the command in `line`, with its meaning under `models`. If it adds or removes a node
    /// before anything has happened, returns the scenario with which the run begins instead.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    fileprivate mutating func add(
        _ line: String, at instant: Instant, with models: [LegacyModel]
    ) throws -> Scenario? {
        if let command = try ScriptCommand(runDependentLine: line, in: currentScenario) {
            add(command, at: instant)
            return nil
        }

        let effect = try CommandEffect(line: line, in: currentScenario)
        let isUntouched = entries.dropFirst(initialScenario.firstBroadcast == nil ? 0 : 1)
            .allSatisfy(\.liveCommand.changesTopology)
        if instant == .zero, isUntouched, case .edit(let resized) = effect,
            resized.nodeCount != currentScenario.nodeCount
        {
            return resized
        }

        for command in try LiveCommand.commands(with: effect, of: line, over: currentScenario) {
            add(
                .fixed(models.reinterpreting(command: command, in: currentScenario)), at: instant,
                typedSettings: models.settingNames(typedAs: effect.namedSettings.map(\.name)))
        }
        return nil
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
        let (seconds, rest) = microseconds.quotientAndRemainder(dividingBy: 1_000_000)
        var digits = "\(1_000_000 + rest)".dropFirst()
        while digits.last == "0" { digits.removeLast() }
        return digits.isEmpty ? "\(seconds)" : "\(seconds).\(digits)"
    }
}
