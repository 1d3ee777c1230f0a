import ArgumentParser
package import Engine
package import JSON

/// Reads a session from the JSON that `Session+JSON` describes, or from the report of a run.
///
/// Of a protocol file, the JSON has the name and the hash. Its code must be reloaded, and may have
/// changed.
extension Session {
    /// About thirty years in microseconds, a limit that keeps times from overflowing.
    private static let maxMicroseconds = 1_000_000_000_000_000

    /// Reads a session, or the report of a run, from the file at `path`. If the run needs a
    /// protocol file, its code comes from the `--protocol` in `given`.
    ///
    /// Throws a `ValidationError` that names the file and says what is wrong.
    init(fileAt path: String, loading given: GivenSettings = GivenSettings()) throws {
        do {
            let json = try JSONValue(scenarioFileAt: path)
            try self.init(json, traceEnd: JSONValue(endOfTraceAt: path, head: json)) {
                try $0.loadingProtocol(from: given)
            }
            try checkEstimate()
        } catch {
            let message = "'--scenario \(path)': \(error)"
            let endsSentence = message.last.map(".?!".contains) ?? false
            throw ValidationError(endsSentence ? message : message + ".")
        }
    }

    /// Creates a session from its JSON. If that has no `commands`, as in the report of an ordinary
    /// run, the session has no entries and no `end`.
    ///
    /// If `file` is the first line of a trace, `traceEnd` is the last, which has the digest. `load`
    /// may give the stored scenario the code of its protocol file. Throws a `ValidationError` that
    /// says what is wrong.
    package init(
        _ file: JSONValue, traceEnd: JSONValue? = nil,
        loading load: (Scenario) throws -> Scenario = { $0 }
    ) throws {
        let json = Migration.file(file)
        guard let scenarioJSON = json.value(at: "scenario") else {
            throw ValidationError("it has no scenario")
        }
        let stored = try Scenario(scenarioJSON, allowsNoTimeLimit: true)
        let loaded = try load(stored)

        if let commands = json.value(at: "commands") {
            try self.init(session: json, commands: commands, stored: stored, loaded: loaded)
        } else {
            self.init(scenario: loaded, entries: [], engine: try EngineVersion(of: json))
        }
        challenge = json.challenge
        hasWholeChallenge = json.hasWholeChallenge

        if loaded.hasOtherProtocolCode(than: stored), let file = scenario.protocolFile {
            self = warning(
                ofChange: "\(file.name) has changed since this run was saved, so the run may differ"
            )
        } else {
            self = expecting(Self.result(in: json, traceEnd: traceEnd, of: scenario, by: engine))
        }
    }

    /// Returns the result in a session, a report or a trace; nil unless another release wrote it.
    private static func result(
        in json: JSONValue, traceEnd: JSONValue?, of scenario: Scenario, by engine: EngineVersion
    ) -> StoredResult? {
        // Early reports on a series name no version. Any other file without one was written by
        // hand, and has no result.
        let isStored = json.value(at: "version") != nil || json.value(at: "digests") != nil
        guard isStored else { return nil }

        // Only a session records the moment at which its run was interrupted.
        let hasUnknownEnd = json.value(at: "partial") != nil && json.value(at: "commands") == nil
        let origin = Provenance(version: "\(ReleaseNumber(of: json))", engine: engine)
        return StoredResult(hasUnknownEnd ? nil : traceEnd ?? json, of: scenario, by: origin)
    }

    /// Creates a session with `commands`. `stored` is the scenario in `json`, and `loaded` is the
    /// same with today's code of its protocol file.
    private init(
        session json: JSONValue, commands: JSONValue, stored: Scenario, loaded: Scenario
    ) throws {
        let engine = try EngineVersion(of: json)
        let hasFileChanged = loaded.hasOtherProtocolCode(than: stored)

        // Changed protocol code may give other events, so the stored counts of events do not hold.
        let hasSameEvents = !hasFileChanged
        let entries = try Self.entries(
            in: commands, startingFrom: loaded, hasSameEvents: hasSameEvents)
        let end = try Self.end(in: json, after: entries, hasSameEvents: hasSameEvents)
        let storedDigest = try Self.digest(in: json)

        // The digest identifies the stored run, which changed code need not repeat.
        let digest = hasFileChanged ? nil : storedDigest

        // A run without a time limit never finishes by itself.
        let wasStoppedEarly = json.value(at: "partial") != nil
        let isEndless = stored.workload.timeLimit == nil
        self.init(
            scenario: loaded, entries: entries, end: end, digest: digest, engine: engine,
            isFinished: !wasStoppedEarly && !isEndless)

        scriptAsTyped = typedScript(in: json, until: end.instant)
        hasPermanentFaults = json.value(at: "final-faults") == .bool(true)
        comparisonFacts = try ComparisonFacts(in: json, stored: stored, loaded: scenario)
    }

    /// Reads `[{"us": 0, "events": 0, "do": "broadcast n4"}, …]`.
    private static func entries(
        in commands: JSONValue, startingFrom scenario: Scenario, hasSameEvents: Bool
    ) throws -> [RunHistory.Entry] {
        guard case .array(let items) = commands else {
            throw ValidationError("'commands' must be an array")
        }

        var entries: [RunHistory.Entry] = []
        // Each command is parsed for the scenario that the earlier commands have left.
        var current = scenario
        for (index, item) in items.enumerated() {
            let name = "command \(index + 1)"
            let moment = try moment(in: item, of: name, hasSameEvents: hasSameEvents)
            let previousMoment = entries.last?.moment ?? .start
            guard moment >= previousMoment, case .string(let line)? = item.value(at: "do") else {
                throw ValidationError(
                    "\(name) must have 'us', 'events' and 'do', and come after the one before")
            }

            let command: ClusterCommand
            do {
                command = try ClusterCommand(line: line, over: current)
            } catch {
                // Drop a final full stop, which the caller adds.
                let reason = "\(error)".replacing(/\.$/, with: "")
                throw ValidationError("\(name), '\(line)': \(reason)")
            }

            if case .change(let change) = command { change.apply(to: &current) }
            entries.append(RunHistory.Entry(moment: moment, command: command))
        }
        return entries
    }

    /// Reads `"end": {"us": 9000000, "events": 5120}`. Without it, the session ends with its last
    /// command.
    private static func end(
        in json: JSONValue, after entries: [RunHistory.Entry], hasSameEvents: Bool
    ) throws -> WatchedRun.Moment {
        let lastMoment = entries.last?.moment ?? .start
        guard let member = json.value(at: "end") else { return lastMoment }

        let end = try moment(in: member, of: "'end'", hasSameEvents: hasSameEvents)
        guard end >= lastMoment else { throw ValidationError("'end' is before the last command") }
        return end
    }

    /// Reads `{"us": 9000000, "events": 5120}`. If `hasSameEvents` is false, the count is
    /// unreliable, so the moment is placed after all events of its time. A count of 0, before the
    /// first event, is kept.
    private static func moment(
        in json: JSONValue, of name: String, hasSameEvents: Bool
    ) throws -> WatchedRun.Moment {
        guard let microseconds = json.value(at: "us")?.integer,
            let eventCount = json.value(at: "events")?.integer,
            (0...maxMicroseconds).contains(microseconds), eventCount >= 0
        else {
            throw ValidationError(
                "\(name) must have 'us', at most \(maxMicroseconds) microseconds, and 'events'")
        }

        let moment = WatchedRun.Moment(
            instant: Instant(microseconds: Int64(microseconds)), eventCount: eventCount)
        return hasSameEvents ? moment : moment.byTimeOnly
    }

    /// Reads `"digest": "3f9c0a51d2e47b86"`.
    private static func digest(in json: JSONValue) throws -> UInt64 {
        guard case .string(let text)? = json.value(at: "digest"),
            let digest = UInt64(text, radix: 16)
        else { throw ValidationError("'digest' must be sixteen hexadecimal digits") }
        return digest
    }

    /// Reads `"do": "engine=4 endless kill 30%@1 end@9"`. Returns nil if there is no such script,
    /// or if its commands differ from the `entries`, which were read from `commands`.
    private func typedScript(in json: JSONValue, until end: Instant) -> Script? {
        guard case .string(let text)? = json.value(at: "do"),
            let typedSession = try? scenario.session(scriptText: text)
        else { return nil }

        let hasSameEntries = typedSession.entries.elementsEqual(entries) { typed, stored in
            // The commands after the end of a finished run are stored at its end.
            let expectedInstant = min(typed.moment.instant, end)
            return typed.command == stored.command
                && expectedInstant == stored.moment.instant
        }
        return hasSameEntries ? typedSession.scriptAsTyped : nil
    }
}

extension Scenario {
    fileprivate func hasOtherProtocolCode(than other: Scenario) -> Bool {
        protocolFile?.hash != other.protocolFile?.hash
    }
}
