import Engine

/// Builds a script, such as `kill n3@2 end@9`, and gives each of its commands one spelling.
///
/// The text identifies a run in reports, so `kill n3 at 2000ms` and `kill n3@2` get the same text.
/// That text depends neither on the seed nor on the size of the cluster.
///
/// The writer keeps each command in three forms:
///
///     lines     the text                        kill 30%@2
///     steps     the command for any run         kill 30 % of the nodes
///     entries   the commands for this one run   kill n2, n5 and n7
struct ScriptWriter {
    let initialScenario: Scenario
    private(set) var currentScenario: Scenario
    /// The commands so far, as a run of `initialScenario` gets them. One command may give several
    /// entries: `restart` gives one for each node.
    private(set) var entries: [RunHistory.Entry] = []
    /// The commands so far, before a run has chosen their nodes.
    private var steps: [Script.Step] = []
    /// The texts of the commands with their times, such as `kill n3@2`. A word such as `origin=n0`
    /// may precede them.
    private var lines: [String] = []

    /// Begins a script for `scenario`. Its `firstBroadcast`, if any, goes to `origin` or, if that
    /// is nil, to the scenario's `defaultOrigin`.
    init(_ scenario: Scenario, origin: NodeID?) {
        initialScenario = scenario
        currentScenario = scenario
        guard scenario.firstBroadcast != nil else { return }

        // The text needs `origin=` if the node is not the default. It also needs it if the default
        // depends on the seed, so that all seeds use this node.
        if let origin, origin != scenario.defaultOrigin || scenario.hasRandomOrigin {
            lines.append("\(SessionLine.originPrefix)\(origin)")
            append(.fixed(.broadcast(at: origin)), at: .start)
        } else {
            append(.firstBroadcast, at: .start)
        }
    }

    /// Adds `command` after the events of `instant`. If it changes settings, `typedSettings` are
    /// the names of those that the user gave.
    mutating func add(_ command: ScriptCommand, at instant: Instant, typedSettings: [String] = []) {
        let line = line(of: command, typedSettings: typedSettings)
        lines.append("\(line)@\(instant.secondsText)")

        let afterAllEvents = WatchedRun.Moment(instant: instant, eventCount: .max)
        append(command, at: afterAllEvents)
    }

    /// Returns the script, which stops the run at `end` unless that is nil. An example of its text
    /// is `engine=4 endless kill n3@2 end@9`.
    func script(endingAt end: Instant?) -> Script {
        var lines = lines
        if let end { lines.append("end@\(end.secondsText)") }

        var prefixWords = ["\(SessionLine.enginePrefix)\(EngineVersion.current.number)"]
        if initialScenario.workload.timeLimit == nil {
            prefixWords.append(SessionLine.endlessKeyword)
        }

        let text = (prefixWords + lines).joined(separator: " ")
        return Script(text, lines: lines, steps: steps, end: end)
    }

    private mutating func append(_ command: ScriptCommand, at moment: WatchedRun.Moment) {
        steps.append(Script.Step(command, at: moment.instant))
        for resolved in command.resolved(in: currentScenario) {
            if case .change(let change) = resolved { change.apply(to: &currentScenario) }
            entries.append(RunHistory.Entry(moment: moment, command: resolved))
        }
    }

    private func line(of command: ScriptCommand, typedSettings: [String]) -> String {
        switch command {
        case .fixed(let command):
            command.line(over: currentScenario, typedSettings: typedSettings)
        case .firstBroadcast:
            ClusterCommand.broadcast(at: currentScenario.defaultOrigin).line(over: currentScenario)
        case .edit(let edit):
            currentScenario.commandText(for: edit)
        case .strike(let fault, let share):
            currentScenario.disambiguatingNodeNames(fault.text(with: share))
        case .heal(let links, let share):
            currentScenario.disambiguatingNodeNames("heal \(share.targetText(in: links))")
        case .restart(let nodes, let share):
            line(verb: "restart", nodes: nodes, share: share)
        case .resume(let nodes, let share):
            line(verb: "resume", nodes: nodes, share: share)
        }
    }

    /// Returns a line such as `restart 10%`, `restart` or `restart n1-n2`.
    private func line(verb: String, nodes: NodeGroup, share: FaultShare?) -> String {
        if let share { return "\(verb) \(share.targetText(in: nil))" }
        if nodes == .everyone { return verb }
        return currentScenario.disambiguatingNodeNames("\(verb) \(nodes)")
    }
}
