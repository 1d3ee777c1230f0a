/// The commands of a session as a part of its scenario, so that any runner can follow them.
///
/// A script keeps the commands as they were typed, and is the same for every seed. Each run
/// resolves them for itself; see `Scenario.scriptedCommands`.
package struct Script: Hashable, Sendable {
    /// A command with its time. It follows the events of that instant.
    package struct Step: Sendable {
        package let instant: Instant
        package let command: ScriptCommand

        package init(_ command: ScriptCommand, at instant: Instant) {
            self.instant = instant
            self.command = command
        }
    }

    /// The commands as a file stores them. Scripts with the same text are equal.
    package let text: String
    /// The commands and the end, each with its time, as `--do` takes them.
    package let lines: [String]
    /// The commands in order.
    package var steps: [Step]
    /// The time at which the run stops, unless it is over by then; nil if it has its usual end.
    package var end: Instant?
    /// The number of events after which the run stops, even if more are due at its `end`; nil to
    /// run them all. A stored session may have ended between two events of one instant.
    package var lastEventCount: Int?
    /// The time after which no command can undo a fault; nil if the run waits for its `end`, as a
    /// session of the dashboard does.
    package var finalCommandTime: Instant?

    package init(_ text: String, lines: [String] = [], steps: [Step], end: Instant?) {
        self.text = text
        self.lines = lines
        self.steps = steps
        self.end = end
        finalCommandTime = end == nil ? steps.last?.instant : nil
    }

    /// True if the seed chooses the nodes or links of a command.
    package var dependsOnSeed: Bool { steps.contains(where: \.command.dependsOnSeed) }

    /// The time up to which all events run before the `end`; nil if there is no end.
    var lastWholeInstant: Instant? {
        lastEventCount == nil ? end : end.map { $0 - .microseconds(1) }
    }

    package static func == (left: Self, right: Self) -> Bool { left.text == right.text }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }
}

/// A command for the cluster of one run, with its time.
package typealias ScriptedCommand = (instant: Instant, command: LiveCommand)

extension Scenario {
    /// The commands of the script, with the nodes and links that they have in this run. O(nodes)
    /// for each percentage, and for each command that restarts or resumes all nodes.
    package var scriptedCommands: [ScriptedCommand] {
        guard let script else { return [] }
        var current = self
        return script.steps.flatMap { step in
            let commands = step.command.resolved(in: current)
            for case .change(let change) in commands { change.apply(to: &current) }
            return commands.map { (step.instant, $0) }
        }
    }

    /// True if the run may end sooner because nothing can undo the faults of its script.
    package var hasFinalScriptedFaults: Bool {
        guard judgesLiveNodes, let script, script.finalCommandTime != nil else { return false }
        return script.steps.contains(where: \.command.isFault)
    }

    /// Returns the script for a variant of this run with the same seed. Its `text` stays that of
    /// the original.
    func script(transformedBy transform: (LiveCommand) -> LiveCommand?) -> Script? {
        var variant = script
        variant?.steps = scriptedCommands.compactMap { instant, command in
            transform(command).map { Script.Step(.fixed($0), at: instant) }
        }
        variant?.lastEventCount = nil
        return variant
    }
}

/// The course of a script in one run. It is empty if the scenario has no script.
package struct ScriptResult: Sendable {
    /// The number of events before each command that was given.
    package var eventCounts: [Int] = []
    /// True if the script's end stopped the run before it was over.
    package var endsEarly = false
    /// The commands for single messages that were never sent.
    package var unusedCommands: [MessageCommand] = []
}
