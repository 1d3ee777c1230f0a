package import Engine
package import JSON

/// The one step that brings what an earlier release has stored into today's form.
///
/// A stored file keeps its scenario and its commands, and runs with today's simulation. Each reader
/// passes the file through `file(_:)` first, which makes two kinds of change:
///
/// - It drops the options that only earlier releases had, such as `legacy-restarts`.
/// - It writes out the defaults that the file's release implied, such as `"probes":false`.
///
/// So the other code reads only one form. It uses a file's version only for the notice that a run
/// may differ.
package enum Migration {
    /// A rule of the simulation that was wrong, and that the flag `option` could restore.
    private struct RemovedModel: Sendable {
        let option: String
        /// The last release whose files can follow the rule without stating the flag.
        let lastRelease: ReleaseNumber
        let affects: @Sendable (PlannedRun) -> Bool
    }

    private static let removedModels: [RemovedModel] = [
        // Values reached nodes that memberlist had declared dead.
        RemovedModel(
            option: "legacy-memberlist", lastRelease: ReleaseNumber(0, 10), affects: \.hasProbes),
        // Nodes that were down counted in the verdict.
        RemovedModel(option: "legacy-convergence", lastRelease: ReleaseNumber(0, 7)) {
            $0.scenario.endsAtConvergence && $0.hasFaults
        },
        // A Python node's fields were copied after each event.
        RemovedModel(option: "legacy-copying", lastRelease: ReleaseNumber(0, 8)) {
            $0.scenario.protocolFile != nil
        },
        // A restarted node of the hub protocol did not announce itself.
        RemovedModel(
            option: "legacy-restarts", lastRelease: ReleaseNumber(0, 10),
            affects: \.needsRestartAnnouncements),
    ]

    /// The last release whose memberlist had no failure detector.
    private static let lastWithoutProbes = ReleaseNumber(0, 5)
    /// The last release whose preset `default-node` had no hand-off.
    private static let lastWithoutHandOff = ReleaseNumber(0, 15)
    /// The last release in which `--do` selected the load and the anti-entropy of
    /// `Scenario.dashboardBase`.
    private static let lastWithDefaultsOfDo = ReleaseNumber(0, 15)

    // MARK: Files

    /// Returns a session, a report, a line of a sweep, or the first line of a trace or of a test's
    /// log, in today's form. Anything that is malformed stays, for the reader to report.
    package static func file(_ json: JSONValue) -> JSONValue {
        guard case .object(var object) = json else { return json }
        let release = ReleaseNumber(of: json)

        for key in ["scenario", "predecessor"] {
            guard case .object(let stored)? = object[key] else { continue }
            object[key] = .object(scenario(stored, of: release))
        }

        // A session.
        if case .array(let entries)? = object["commands"] {
            object["commands"] = .array(entries.compactMap { sessionEntry($0, of: release) })
        }
        if case .string(let text)? = object["do"] {
            object["do"] = .string(commands(text, of: release))
        }

        // A line of a sweep.
        if case .object(var sweep)? = object["sweep"], let words = sweep["arguments"]?.words {
            let migrated = sweepArguments(words, storedIn: json)
            sweep["arguments"] = .array(migrated.map(JSONValue.string))
            object["sweep"] = .object(sweep)
        }

        // A test's log, with the command of its nodes and the arguments of the test.
        if let words = object["command"]?.words {
            object["command"] = .array(arguments(words).map(JSONValue.string))
        }
        if let words = object["arguments"]?.words {
            let migrated = latencyOptions(missingFrom: words, storedIn: json) + testArguments(words)
            object["arguments"] = .array(migrated.map(JSONValue.string))
        }
        return .object(object)
    }

    private static func scenario(_ stored: JSONObject, of release: ReleaseNumber) -> JSONObject {
        var scenario = stored
        // `.none` removes a member, where `nil` would be JSON's null.
        for model in removedModels { scenario[model.option] = .none }

        let isMemberlist = scenario["dissemination"] == "memberlist"
        if release <= lastWithoutProbes, isMemberlist, scenario["probes"] == .none {
            scenario["probes"] = false
        }

        if case .string(let text)? = scenario["do"] {
            scenario["do"] = .string(commands(text, of: release))
        }
        return scenario
    }

    /// Migrates `{"us":0,"events":0,"do":"…"}`; nil if the command only selected a removed model.
    private static func sessionEntry(_ entry: JSONValue, of release: ReleaseNumber) -> JSONValue? {
        guard case .object(var object) = entry, case .string(let text)? = object["do"] else {
            return entry
        }
        if isRemovedOption(text) { return .none }

        object["do"] = .string(commands(text, of: release))
        return .object(object)
    }

    /// Returns the arguments with which `gossip-lab sweep` makes the same runs today.
    private static func sweepArguments(_ stored: [String], storedIn file: JSONValue) -> [String] {
        let release = ReleaseNumber(of: file)
        // `--do` and its text are always last.
        var options = arguments(Array(stored.prefix { $0 != "--do" }))

        let namesDefaultNode = options.contains { $0.contains(NamedScenario.defaultNode.name) }
        if release <= lastWithoutHandOff, namesDefaultNode { options.append("--no-hand-off") }

        guard stored.contains("--do"), var text = stored.last else {
            return options + latencyOptions(missingFrom: options, storedIn: file)
        }
        if release <= lastWithDefaultsOfDo, !text.contains(ReleaseNumber.wordPrefix) {
            text = "\(ReleaseNumber.wordPrefix)\(release) \(text)"
        }
        return options + ["--do", commands(text)]
    }

    /// Returns the arguments with which `gossip-lab test` makes the same test today.
    private static func testArguments(_ stored: [String]) -> [String] {
        arguments(stored)
            .filter { $0 != "--skip-idle" && $0 != "--no-skip-idle" }
            .map { $0 == "--seeds" ? "--runs" : $0 }
    }

    // MARK: Words

    /// Returns true for a flag that selected a removed model, with or without `--` and `no-`.
    private static func isRemovedOption(_ word: some StringProtocol) -> Bool {
        let name = Substring(word).trimmingPrefix("--").trimmingPrefix("no-")
        return removedModels.contains { $0.option == name }
    }

    /// Returns stored options, such as those of a lesson or a configuration, in today's form.
    package static func arguments(_ words: [String]) -> [String] {
        words.filter { !isRemovedOption($0) }
    }

    /// Returns stored commands in today's form: `probes legacy-memberlist@2` becomes `probes@2`.
    package static func commands(_ text: String, of release: ReleaseNumber = .current) -> String {
        var text = text
        if release <= lastWithoutProbes {
            text.replace("dissemination memberlist", with: "dissemination memberlist no-probes")
        }
        guard text.contains("legacy-") else { return text }

        var words: [Substring] = []
        for word in text.split(separator: " ") {
            let name = word.prefix { $0 != "@" }
            guard isRemovedOption(name) else {
                words.append(word)
                continue
            }

            // The flag's time passes to the rest of its command, if there is any.
            guard let previous = words.last else { continue }
            let isBeforeCommands = previous.contains(/^(endless$|(engine|origin|version)=)/)
            let isInSameCommand = !previous.contains("@") && !isBeforeCommands
            if isInSameCommand { words[words.count - 1] += word.dropFirst(name.count) }
        }
        return words.joined(separator: " ")
    }

    // MARK: Lines with a version

    /// Returns the scenario to which the options beside `--do 'version=…'` apply; nil if `release`
    /// had today's defaults.
    static func defaults(ofLineFrom release: ReleaseNumber) -> Scenario? {
        release <= lastWithDefaultsOfDo ? .dashboardBase : nil
    }

    /// Returns `scenario` without the features that `release` lacked, unless they are `given`.
    static func scenario(
        _ scenario: Scenario, ofLineFrom release: ReleaseNumber, given: GivenSettings
    ) -> Scenario {
        var scenario = scenario
        for (name, lastRelease) in [
            ("probes", lastWithoutProbes), ("hand-off", lastWithoutHandOff),
        ]
        where release <= lastRelease && !given.contains(name) {
            let flag = Setting.requireNamed(name)
            guard flag.value(scenario) == .flag(true) else { continue }
            flag.givenSetting(.flag(false))?.apply(&scenario)
        }
        return scenario
    }

    // MARK: Stored results

    /// Returns true if the results in `stored`, a file before its migration, come from a removed
    /// model. `scenario` was read from that file.
    package static func hasRemovedModel(_ stored: JSONValue, in scenario: Scenario) -> Bool {
        let release = ReleaseNumber(of: stored)
        return removedModels.contains { model in
            let flag = stored.value(at: "scenario", model.option)
            let isSelected = flag.map { $0 == true } ?? (release <= model.lastRelease)
            return isSelected && model.affects(PlannedRun(scenario))
        }
    }
}

extension JSONValue {
    /// The elements of an array of strings; nil for any other value.
    fileprivate var words: [String]? {
        guard case .array(let elements) = self else { return nil }

        var words: [String] = []
        for case .string(let word) in elements { words.append(word) }
        return words.count == elements.count ? words : nil
    }
}
