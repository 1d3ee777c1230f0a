import ArgumentParser
package import Engine

/// Sessions as arguments of a command line: options of a scenario, and `--do` with the commands and
/// their times, such as `heap@2 cut n0-n9|n10-n24@5.1 heal@8 end@9`.
extension Session {
    /// The arguments that repeat the session in any of our programs; nil if arguments cannot
    /// express it.
    package var arguments: [String]? {
        let preset = scenario.endlessPresetArguments
        guard let options = preset ?? scenario.shortestArguments() else { return nil }
        guard var commands = timedLines, commands.allSatisfy({ !$0.isLongGraph }) else {
            return nil
        }
        if preset != nil { commands.insert(Self.endless, at: 0) }
        // A command line has no digest, so name the engine only if the first engine would behave
        // differently.
        let skipsDownNodes =
            planned.hasFaults && scenario.judgesLiveNodes
            || scenario.firstBroadcast != scenario.broadcastInTheMiddle
        if planned.hasProbes || skipsDownNodes || !engine.hasSameEvents(as: .unnamed) {
            commands.insert("engine=\(engine.number)", at: 0)
        }
        return scenario.usualSpelling(of: options + planned.restartArguments)
            + (commands.isEmpty ? [] : ["--do", commands.joined(separator: " ")])
    }

    /// The commands and the end with their times. Of the first broadcast of an endless run, only an
    /// unusual origin is given. Nil if that broadcast is missing.
    package var timedLines: [String]? {
        var commands = zip(entries, lines).map { "\($1)@\($0.moment.instant.inSeconds)" }
        if let first = scenario.firstBroadcast {
            // The scenes of a lesson begin in another way.
            guard let entry = entries.first, case .broadcast(let origin) = entry.liveCommand,
                entry.moment.instant == .zero
            else { return nil }
            commands.removeFirst()
            if entry.liveCommand != first {
                commands.insert("\(Self.originPrefix)\(origin)", at: 0)
            }
        }
        return commands + (end.map { ["end@\($0.instant.inSeconds)"] } ?? [])
    }

    /// Throws a `ValidationError` if the session would run for ever.
    package func checkEnd() throws {
        guard end == nil, scenario.length == nil else { return }
        throw ValidationError(
            "the session has no end: add one, such as end@20 after the commands, or '--time-limit 20'."
        )
    }

    /// Returns the scenario with the session's commands as its script. Throws a `ValidationError`.
    package func scripted() throws -> Scenario {
        try checkEnd()
        guard isRecorded else { return scenario }
        guard let lines = timedLines, scenario.script == nil else {
            throw ValidationError(
                "only 'gossip-lab run' and the dashboard can repeat this session.")
        }
        let start =
            ["engine=\(EngineVersion.current.number)"]
            + (scenario.workload.timeLimit == nil ? [Self.endless] : [])
        var scripted = scenario
        scripted.script = Script(
            (start + lines).joined(separator: " "),
            commands: entries.map { ($0.moment.instant, $0.liveCommand) }, end: end?.instant)
        return scripted
    }

    /// The word before the first command that lifts the time limit of a preset.
    private static let endless = "endless"
    /// The start of the word after that, which names the node of the first broadcast: `origin=n0`.
    private static let originPrefix = "origin="

    /// Returns the node that a word such as `origin=n0` names; nil for any other kind of word.
    private static func origin(named word: String, in scenario: Scenario) throws -> NodeID? {
        guard word.hasPrefix(originPrefix) else { return nil }
        guard scenario.firstBroadcast != nil else {
            throw ValidationError(
                "'\(word)' needs a run that begins with a value: write 'broadcast n0@0' instead")
        }

        let name = word.dropFirst(originPrefix.count)
        guard name.first == "n", let index = Int(digits: name.dropFirst()),
            index < scenario.nodeCount
        else {
            throw ValidationError(
                "'\(word)' must name a node from n0 to n\(scenario.nodeCount - 1), such as origin=n0"
            )
        }
        return NodeID(index)
    }

    /// Returns the broadcast that starts an endless run at `origin` or, if that is nil, at the
    /// usual node. `isEarlier` is true for a line that an earlier version may have printed.
    private static func opening(of scenario: Scenario, at origin: NodeID?, isEarlier: Bool)
        -> [RunHistory.Entry]
    {
        guard var command = isEarlier ? scenario.broadcastInTheMiddle : scenario.firstBroadcast
        else { return [] }
        if let origin, origin.index < scenario.nodeCount { command = .broadcast(at: origin) }
        return [RunHistory.Entry(moment: .start, command: command)]
    }

    /// Creates a session of `scenario` from the text of `--do`. Without an `end`, the session is
    /// open-ended.
    ///
    /// `engine=2` at the start names the engine of the run that is repeated. Engines before 3 have
    /// no probes, and engine 3 has the legacy memberlist, unless the `given` options say otherwise.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    init(doing text: String, in scenario: Scenario, given: GivenSettings = GivenSettings()) throws {
        var words = CommandWord.split(text)[...]
        let named = try words.first.flatMap { try EngineVersion(word: $0.text) }
        if named != nil { words.removeFirst() }
        var scenario = scenario
        if words.first?.text == Self.endless {
            scenario.workload.timeLimit = nil
            words.removeFirst()
        }
        let origin = try words.first.flatMap { try Self.origin(named: $0.text, in: scenario) }
        if origin != nil { words.removeFirst() }

        let series = try TimedText.series(words.text)
        let hasNewOptions =
            Setting.sinceEngine4.contains(where: given.contains)
            || scenario.faults.contains { $0.share != nil }
        // Only the programs write `end@`, so a line without it does not come from an earlier run.
        let isEarlier = named == nil && !hasNewOptions && series.contains { $0.command == "end" }
        let engine = named ?? (isEarlier ? .firstWithProbes : .current)
        if !engine.hasProbes && !given.contains("probes") {
            scenario.broadcastProtocol = scenario.broadcastProtocol.withoutProbes
        }
        if engine.hasLegacyMemberlist && !hasNewOptions { scenario.makeLegacy() }
        var entries = Self.opening(of: scenario, at: origin, isEarlier: isEarlier)
        var end: WatchedRun.Moment?
        var live = scenario
        var last = Instant.zero
        for timed in series {
            let (line, instant) = (timed.command, try Self.instant(of: timed, in: live))
            guard end == nil else {
                throw ValidationError("'\(line)' comes after the end: nothing can follow that")
            }
            guard instant >= last else {
                throw ValidationError(
                    "'\(line)' is at \(instant.inSeconds) s, after a later time: write commands in the order "
                        + "of their times")
            }
            last = instant
            let moment = WatchedRun.Moment(instant: instant, eventCount: .max)
            if line == "end" {
                end = moment
                continue
            }
            // Before anything has happened, the run can still begin with other nodes.
            let isUntouched = entries.dropFirst(scenario.firstBroadcast == nil ? 0 : 1)
                .allSatisfy(\.liveCommand.changesTopology)
            let effect = try CommandEffect(of: line, in: live)
            if instant == .zero, isUntouched, case .edit(let resized) = effect,
                resized.nodeCount != live.nodeCount
            {
                (scenario, live) = (resized, resized)
                entries = Self.opening(of: scenario, at: origin, isEarlier: isEarlier)
                continue
            }
            for typed in try LiveCommand.commands(with: effect, of: line, over: live) {
                let command = typed.meaning(in: engine)
                if case .change(let change) = command { change.apply(to: &live) }
                entries.append(RunHistory.Entry(moment: moment, command: command))
            }
        }
        self.init(scenario: scenario, entries: entries, end: end, engine: engine)
        if isEarlier { assumeEarlierVersion(given: given) }
    }

    /// Gives the session the meaning of a line that a version before 0.8.0 has printed.
    private mutating func assumeEarlierVersion(given: GivenSettings) {
        if !planned.hasProbes { engine = .unnamed }
        isEngineAssumed = planned.hasProbes
        isConvergenceAssumed =
            planned.hasFaults && scenario.endsAtConvergence
            && !given.contains(Setting.legacyConvergence.name)
        if isConvergenceAssumed { scenario.workload.hasLegacyConvergence = true }
    }

    /// Gives a line that version 0.9.0 may have printed the restarts of that version.
    mutating func assumeEarlierRestarts(given: GivenSettings) {
        areRestartsAssumed =
            end != nil && planned.hadOtherRestarts
            && !given.contains(Setting.legacyRestarts.name)
        if areRestartsAssumed { scenario.hasLegacyRestarts = true }
    }

    /// Returns the time of a command. Throws a `ValidationError` if it has none, or a duration.
    private static func instant(of timed: TimedText, in scenario: Scenario) throws -> Instant {
        let line = timed.command
        guard let time = timed.time else {
            throw ValidationError("'\(line)' has no time: add one in seconds, as in '\(line)@3.2'")
        }
        guard let end = time.end else { return .zero + time.start }
        var advice = "write '\(line)@\((Instant.zero + time.start).inSeconds)'"
        if case .fault(let command) = try Command(line),
            case .begin(let fault) = try command.change(NodeResolver(scenario))
        {
            var undo = FaultEnd(of: fault)
            // Nodes that were chosen at random cannot be named.
            if (try? FaultChange.end(undo).commands(nodeCount: 1)) == nil { undo = undo.everywhere }
            advice += " and '\(scenario.unambiguous("\(undo)"))@\((Instant.zero + end).inSeconds)'"
        }
        throw ValidationError("only '--fault' takes 'for' and 'until': \(advice)")
    }
}

extension Session {
    /// Returns the commands in the text of `--do`, for the present engine and without the first
    /// broadcast of an endless run.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    package static func script(_ text: String, in scenario: Scenario) throws -> Session {
        let named = "engine=\(EngineVersion.current.number) \(text)"
        let session = try Session(doing: named, in: scenario)
        let entries = session.entries.dropFirst(session.scenario.firstBroadcast == nil ? 0 : 1)
        return Session(scenario: session.scenario, entries: Array(entries), end: session.end)
    }
}

extension EngineVersion {
    /// Creates the engine from a word such as `engine=2`; nil for any other kind of word.
    fileprivate init?(word: String) throws {
        guard word.hasPrefix("engine=") else { return nil }
        guard let number = Int(digits: word.dropFirst("engine=".count)), number > 0 else {
            throw ValidationError("'\(word)' must have a whole number from 1, such as engine=2")
        }
        self.init(number)
    }
}

extension Scenario {
    /// Returns the scenario with the script in `text`. Throws a `ValidationError`.
    func following(_ text: String) throws -> Scenario {
        var plain = self
        plain.script = nil
        return try Session(doing: text, in: plain).scripted()
    }

    /// The options of a preset with a failure detector that the dashboard runs without its time
    /// limit; nil for any other scenario.
    fileprivate var endlessPresetArguments: [String]? {
        guard detectsFailures, workload.timeLimit == nil else { return nil }
        var limited = self
        limited.workload.timeLimit = Workload().timeLimit
        return limited.shortestArguments().flatMap { $0.first == "--preset" ? $0 : nil }
    }

    /// The shortest options that describe the scenario, relative to `opening` or to a preset. Nil
    /// if there are none, as with a latency map, which needs a file.
    /// With a `preset`, only that is tried.
    package func shortestArguments(preset: String? = nil) -> [String]? {
        guard network.latencyMap == nil else { return nil }
        let inline = overlay.text
        let needsFile = inline.isLongGraph || network.linkLatencies != nil
        let topology = needsFile ? overlay.argument : inline
        guard !topology.isLongGraph else { return nil }
        let presets = NamedScenario.all.map { (["--preset", $0.name], $0.scenario) }
        let candidates = ([([], .opening)] + presets).filter {
            preset == nil || $0.0.last == preset
        }.map { start, base in
            start + arguments(over: base, topology: topology)
        }
        // With the protocol file in the base, checking the options starts no code.
        var base = Scenario.opening
        if var file = protocolFile {
            file.settings = []
            file.hasLegacyCopying = false
            base.broadcastProtocol.adopt(DisseminationRule(file))
        }
        return candidates.filter {
            (try? ScenarioOptions.parse(reading: $0).scenario(base: base)) == self
        }.min { $0.joined(separator: " ").count < $1.joined(separator: " ").count }
    }

    /// Returns the options that turn `base` into this scenario, without those that earlier options
    /// imply, such as the defaults of a protocol.
    private func arguments(over base: Scenario, topology: String) -> [String] {
        var implied = base
        var arguments: [String] = []
        for setting in Setting.all.dropFirst() {
            let value = setting.value(self)
            switch setting.name {
            case "node-count" where overlay.fixedNodeCount != nil: continue
            case Setting.topologyFormat.name where topology.hasPrefix(InlineGraph.prefix): continue
            case "recovery" where broadcastProtocol.traits.missesNodes:
                implied.recovery = recoveryForExchanges
            default: break
            }
            guard value != setting.value(implied) else { continue }
            if let text = setting.name == Setting.topology.name
                ? topology : fileArgument(of: setting.name)
            {
                arguments += ["--\(setting.name)", text]
                continue
            }
            arguments += value.arguments(of: setting.name)
            if setting.name == Setting.protocolFile.name {
                implied.broadcastProtocol.antiEntropy = nil
            } else if !setting.isRepeatable {
                setting.given(value)?.apply(&implied)
            }
        }
        return arguments
    }
}

extension String {
    /// True if the text has an inline graph that is too long for a line that people pass on.
    fileprivate var isLongGraph: Bool { hasPrefix(InlineGraph.prefix) && utf8.count > 2_500 }
}

extension LiveCommand {
    fileprivate var changesTopology: Bool {
        if case .change(let change) = self { change.overlay != nil } else { false }
    }
}

extension Instant {
    /// The seconds since the start, as `init(text:)` reads them: `8.2`.
    fileprivate var inSeconds: String {
        let (seconds, rest) = microseconds.quotientAndRemainder(dividingBy: 1_000_000)
        var digits = "\(1_000_000 + rest)".dropFirst()
        while digits.last == "0" { digits.removeLast() }
        return digits.isEmpty ? "\(seconds)" : "\(seconds).\(digits)"
    }
}
