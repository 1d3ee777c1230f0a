import ArgumentParser
package import Engine
package import JSON

/// A run in the dashboard, with everything needed to repeat it: its scenario, and the user's
/// commands with their times.
package struct Session: Equatable {
    /// The scenario at the start of the run.
    package private(set) var scenario: Scenario
    /// The commands with their moments, in order.
    package let entries: [RunHistory.Entry]
    /// The latest moment that the run has reached; nil if the session is open-ended.
    package let end: WatchedRun.Moment?
    /// The digest of the trace up to `end`; nil if it is not known.
    package let digest: UInt64?
    /// The engine of the run. Another engine may differ in details.
    package let engine: EngineVersion
    /// The commands as they were typed in `--do`, where `entries` has the nodes that this run chose
    /// for them; nil for a session of the dashboard.
    package var scriptAsTyped: Script?
    /// True if the run was over at `end`, and nobody stopped it there.
    private(set) var isFinished = false
    /// True if the stored run treated its faults as permanent after its last command. A session of
    /// the dashboard cannot do that, since another command may come. In JSON, this is
    /// `final-faults`.
    package var hasPermanentFaults = false
    /// The oldest model that a line got because it looks printed; nil if there is none.
    var assumedLegacyModel: LegacyModel?
    /// The challenge in which the run is judged; nil if there is none.
    package var challenge: BroadcastChallenge?
    package var comparisonFacts = ComparisonFacts()
    /// A warning that the protocol does not run as it did when the session was saved.
    var protocolWarning: String?
    /// The version that has saved the session; nil unless that is another version.
    private var otherVersion: String?
    /// The digest in the report of an ordinary run; nil for anything else.
    private var reportedDigest: JSONValue?

    /// Creates a session from a run of `scenario` up to `end`.
    package init(
        scenario: Scenario, entries: [RunHistory.Entry], end: WatchedRun.Moment? = nil,
        digest: UInt64? = nil, engine: EngineVersion = .current
    ) {
        self.scenario = scenario
        self.entries = entries
        self.end = end
        self.digest = digest
        self.engine = engine
    }

    /// The `remark`, and notes on commands that may not do what was meant.
    package var notes: [String] {
        let isolation = entries.map(\.liveCommand).isolationNote(in: scenario)
        let ofCommands = scriptAsTyped?.notes(in: scenario) ?? [isolation].compactMap(\.self)
        return [replayWarning].compactMap(\.self) + ofCommands
    }

    /// A warning that the run may differ from the one that was saved or meant; otherwise nil.
    package var replayWarning: String? {
        let assumption = assumedLegacyModel.map {
            "\($0.title); for today's, begin '--do' with "
                + "\(SessionLine.versionPrefix)\(ReleaseNumber.current)"
        }
        return protocolWarning ?? assumption ?? engine.replayWarning
    }

    /// The same commands at the same times, for a session of another version whose protocol
    /// gives other events today; nil for any other session.
    var approximateReplay: Session? {
        guard let versionRemark else { return nil }
        var session = Session(
            scenario: scenario,
            entries: entries.map {
                RunHistory.Entry(moment: $0.moment.byTimeOnly, command: $0.liveCommand)
            },
            end: end?.byTimeOnly, engine: engine)
        session.protocolWarning = versionRemark
        session.challenge = challenge
        session.comparisonFacts = comparisonFacts
        return session
    }

    /// Returns a warning if another version has saved the session or report with a different
    /// digest than `today`, and may have run its protocol differently; otherwise nil.
    package func mismatchWarning(forDigest today: UInt64) -> String? {
        let saved: JSONValue? = reportedDigest ?? digest.map { .string($0.digestText) }
        guard let saved, saved != .string(today.digestText) else { return nil }
        return versionRemark
    }

    private var correctionRemark: String? {
        guard let otherVersion, let release = ReleaseNumber(otherVersion) else { return nil }
        return release.correctionNotice(for: plannedRun)
            ?? (try? scriptedScenario()).flatMap { release.correctionNotice(for: PlannedRun($0)) }
    }

    private var versionRemark: String? {
        guard let otherVersion, let file = scenario.protocolFile else { return correctionRemark }
        return "this run differs from the saved run: version \(otherVersion), or its Python, "
            + "may have run \(file.name) differently"
    }

    var plannedRun: PlannedRun { PlannedRun(scenario, commands: entries.map(\.liveCommand)) }

    /// The repeated run, at the end of the session.
    package var history: RunHistory {
        let end = end ?? entries.last?.moment ?? .start
        if hasPermanentFaults, let scripted = try? scriptedScenario() {
            return RunHistory(scripted, repeating: [], to: end)
        }
        return RunHistory(scenario, repeating: entries, to: end)
    }

    /// The commands as text, each for the scenario in force at its moment.
    var commandTexts: [String] {
        var scenario = scenario
        return entries.map { entry in
            let line = entry.liveCommand.line(over: scenario)
            if case .change(let change) = entry.liveCommand { change.apply(to: &scenario) }
            return line
        }
    }
}

/// Sessions as JSON: the report that `gossip-lab run --format json` writes, with the commands and
/// their moments.
extension Session {
    /// Returns the session as JSON, including the report on its run.
    package func json(with report: RunReport) -> JSONValue {
        json(extending: report.json).withVerdict(in: challenge, on: [ChallengeEvidence(report)])
    }

    /// Returns the session as JSON, given that of the report on its run. It has the resolved
    /// `commands`, and the typed `do` if that says more.
    package func json(extending report: JSONValue) -> JSONValue {
        guard case .object(var object) = report else { return report }
        object["scenario"] = plannedRun.json
        // A session has its end.
        object[RunReport.earlyEndKey] = .none

        let commands = zip(entries, commandTexts).map {
            Self.json(of: $0.moment).appendingMember("do", .string($1))
        }
        let session = JSONValue.object(object).appendingMember("commands", .array(commands))
            .appendingMember("end", end.map(Self.json)).appendingMember(
                "do", scriptAsTyped.map { .string($0.text) }
            )
            .appendingMember("final-faults", hasPermanentFaults ? .some(true) : .none)
        return comparisonFacts.added(to: session)
    }

    /// Returns the session with the moments and the digest that its run had in `report`.
    package func recorded(by report: RunReport) -> Session {
        let end = WatchedRun.Moment(instant: .zero + report.duration, eventCount: report.eventCount)
        var moments = zip(entries, report.scriptResult.eventCountsAtCommands).map {
            WatchedRun.Moment(instant: $0.moment.instant, eventCount: $1)
        }
        // The commands after the end of a whole run have no effect.
        if !report.isInterrupted {
            moments += repeatElement(end, count: entries.count - moments.count)
        }

        let given = zip(moments, entries).map {
            RunHistory.Entry(moment: $0, command: $1.liveCommand)
        }
        // The counts would include the commands of the scenario's own script.
        let known = scenario.script == nil ? given : entries.filter { $0.moment <= end }
        var session = Session(scenario: scenario, entries: known, end: end, digest: report.digest)
        // The typed line is kept only if it says more than the entries.
        let derived = session.recordedScript(endingAt: report.isPartial ? end.instant : nil)
        if !report.isInterrupted, scriptAsTyped != derived { session.scriptAsTyped = scriptAsTyped }
        session.hasPermanentFaults = report.scenario.hasPermanentScriptedFaults && !report.isPartial
        session.challenge = challenge
        session.comparisonFacts = comparisonFacts
        return session
    }

    private static func json(of moment: WatchedRun.Moment) -> JSONValue {
        ["us": JSONValue(moment.instant.microseconds), "events": JSONValue(moment.eventCount)]
    }

    /// Creates a session from its JSON. If that has no `commands`, as in the report of an ordinary
    /// run, the session ends at its start.
    ///
    /// `load` may give the stored scenario the code of its protocol file. Throws a
    /// `ValidationError` that says what is wrong.
    package init(_ json: JSONValue, loading load: (Scenario) throws -> Scenario = { $0 }) throws {
        guard json.value(at: "scenario") != nil else {
            throw ValidationError("it has no scenario")
        }
        let stored = try Scenario(storedIn: json, allowsNoTimeLimit: true)
        self.scenario = try load(stored)
        let isChanged = self.scenario.protocolFile?.hash != stored.protocolFile?.hash
        if isChanged, let file = self.scenario.protocolFile {
            protocolWarning =
                "\(file.name) has changed since this run was saved, so the run may differ"
        }
        if case .string(let version)? = json.value(at: "version"), version != Release.version {
            otherVersion = version
        }
        let engine = try EngineVersion(of: json)
        self.engine = engine
        challenge = json.challenge
        guard let commands = json.value(at: "commands") else {
            (entries, end, digest) = ([], nil, nil)
            if !isChanged { reportedDigest = json.value(at: "digest") }
            // The head of a trace has no digest that could show a difference.
            if reportedDigest == nil, !isChanged { protocolWarning = correctionRemark }
            return
        }
        guard case .array(let list) = commands else {
            throw ValidationError("'commands' must be an array")
        }
        let hasSameEvents = engine.hasSameEvents(as: .current) && !isChanged
        let models = LegacyModel.models(forCommandsIn: json)
        var live = self.scenario
        var last = WatchedRun.Moment.start
        entries = try list.enumerated().map { index, entry in
            let name = "command \(index + 1)"
            let moment = try Self.moment(in: entry, of: name, hasSameEvents)
            guard moment >= last, case .string(let line)? = entry.value(at: "do") else {
                throw ValidationError(
                    "\(name) must have 'us', 'events' and 'do', and come after the one before")
            }
            do {
                let command = models.reinterpreting(
                    command: try LiveCommand(line: line, over: live), in: live)
                if case .change(let change) = command { change.apply(to: &live) }
                last = moment
                return RunHistory.Entry(moment: moment, command: command)
            } catch {
                // The caller adds the full stop.
                let reason = "\(error)".replacing(/\.$/, with: "")
                throw ValidationError("\(name), '\(line)': \(reason)")
            }
        }
        let end =
            try json.value(at: "end").map { try Self.moment(in: $0, of: "'end'", hasSameEvents) }
            ?? last
        self.end = end
        guard end >= last else { throw ValidationError("'end' is before the last command") }
        guard case .string(let text)? = json.value(at: "digest"),
            let digest = UInt64(text, radix: 16)
        else { throw ValidationError("'digest' must be sixteen hexadecimal digits") }
        self.digest = isChanged ? nil : digest
        self.scenario = try self.scenario.adoptingModels(
            impliedBy: json, commands: entries.map(\.liveCommand))
        isFinished = json.value(at: "partial") == nil && stored.workload.timeLimit != nil
        scriptAsTyped = typedScript(in: json, until: end.instant)
        hasPermanentFaults = json.value(at: "final-faults") == true
        comparisonFacts = try ComparisonFacts(in: json, stored: stored, loaded: scenario)
    }

    /// Returns the script in `json`; nil if it has none, or if that does not lead to the `entries`.
    private func typedScript(in json: JSONValue, until end: Instant) -> Script? {
        guard case .string(let text)? = json.value(at: "do"),
            let session = try? scenario.session(scriptText: text)
        else { return nil }

        // The commands after the end of a finished run are stored at its end.
        let isSame = session.entries.elementsEqual(entries) {
            $0.liveCommand == $1.liveCommand && min($0.moment.instant, end) == $1.moment.instant
        }
        return isSame ? session.scriptAsTyped : nil
    }

    /// True if the run has advanced, or the user has given commands or has changed an earlier run.
    package var hasActivity: Bool {
        end ?? .start > .start || !entries.isEmpty || scriptAsTyped?.steps.isEmpty == false
            || comparisonFacts.predecessor != nil
    }

    /// Returns the moment in `json`. Another engine or protocol may count events differently, so
    /// its event count is ignored unless it is 0.
    private static func moment(
        in json: JSONValue, of name: String, _ hasSameEvents: Bool
    ) throws -> WatchedRun.Moment {
        guard let microseconds = json.value(at: "us")?.integer,
            let events = json.value(at: "events")?.integer,
            (0...longest).contains(microseconds), events >= 0
        else {
            throw ValidationError(
                "\(name) must have 'us', at most \(longest) microseconds, and 'events'")
        }
        let moment = WatchedRun.Moment(
            instant: Instant(microseconds: Int64(microseconds)), eventCount: events)
        return hasSameEvents ? moment : moment.byTimeOnly
    }

    /// Thirty years in microseconds, a limit that keeps times from overflowing.
    private static let longest = 1_000_000_000_000_000

    /// Reads a session, or the report of a run, from the file at `path`.
    ///
    /// Throws a `ValidationError` that names the file and says what is wrong.
    init(fileAt path: String, loading given: GivenSettings = GivenSettings()) throws {
        do {
            try self.init(JSONValue(scenarioFileAt: path)) { try $0.loadingProtocol(from: given) }
        } catch {
            let text = "'--scenario \(path)': \(error)"
            throw ValidationError(text.last.map(".?!".contains) ?? false ? text : text + ".")
        }
    }
}

extension WatchedRun.Moment {
    /// The moment after all events of the same instant, unless it is before the first event.
    fileprivate var byTimeOnly: Self {
        Self(instant: instant, eventCount: eventCount == 0 ? 0 : .max)
    }
}
