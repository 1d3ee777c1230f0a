/// Commands that a cluster gets at fixed times, such as `--do 'kill 30%@0s'`, or the commands of a
/// stored session of the dashboard.
///
/// A script keeps the commands as they were typed, and is the same for every seed. Each run
/// *resolves* them for itself, in `Scenario.scriptedCommands`:
///
///     as typed   a `ScriptCommand`, such as "kill 30 % of the nodes"
///     resolved   a `ClusterCommand`, which the cluster can carry out, such as "kill n2, n5 and n7"
package struct Script: Hashable, Sendable {
    /// A command with its time. It is given after all events of that instant.
    package struct Step: Sendable {
        package let instant: Instant
        package let command: ScriptCommand

        package init(_ command: ScriptCommand, at instant: Instant) {
            self.instant = instant
            self.command = command
        }
    }

    /// The whole script, as a file stores it. Only this text counts for equality and hashing.
    package let text: String
    /// The commands and the end as text, one per entry and each with its time, for listing them.
    /// Empty if the script was created without this list.
    package let lines: [String]
    /// The commands in order.
    package var steps: [Step]
    /// The time at which the run stops, unless it is over by then; nil if it has its usual end.
    package var end: Instant?
    /// The number of events after which the run stops, even if more are due at its `end`; nil to
    /// run them all. A stored session may have ended between two events of one instant.
    package var eventCountAtEnd: Int?
    /// The time after which the run treats the faults of commands as permanent; nil if it never
    /// does. A run that waits for a value to spread then stops waiting for those faults to end.
    ///
    /// It is initially the time of the last step, since no later command can heal a fault. A script
    /// that is created with an `end` starts with nil. A session of the dashboard keeps waiting,
    /// because the user may heal a fault at any time, and its replay must do the same.
    /// `Session.replayScenario()` and `RunFile` adjust the value to match the stored run.
    package var faultsPermanentAfter: Instant?

    package init(_ text: String, lines: [String] = [], steps: [Step], end: Instant?) {
        self.text = text
        self.lines = lines
        self.steps = steps
        self.end = end
        faultsPermanentAfter = end == nil ? steps.last?.instant : nil
    }

    /// True if the seed chooses the nodes or links of a command.
    package var dependsOnSeed: Bool { steps.contains(where: \.command.dependsOnSeed) }

    /// The last instant whose events all run; nil if there is no `end`. With an `eventCountAtEnd`,
    /// only some of the events at `end` may run, so this is the instant before it.
    var lastWholeInstant: Instant? {
        guard let end else { return nil }
        return eventCountAtEnd == nil ? end : end - .microseconds(1)
    }

    package static func == (left: Self, right: Self) -> Bool { left.text == right.text }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }
}

/// A command for the cluster of one run, with its time.
package typealias TimedLiveCommand = (instant: Instant, command: ClusterCommand)

extension Scenario {
    /// The commands of the script, with the nodes and links that they have in this run. O(nodes)
    /// for each percentage, and for each command that restarts or resumes all nodes.
    package var scriptedCommands: [TimedLiveCommand] {
        guard let script else { return [] }

        // A command is resolved under the settings that the earlier commands have left. For
        // example, an edit applies to the topology of that moment.
        var current = self
        var resolved: [TimedLiveCommand] = []
        for step in script.steps {
            for command in step.command.resolved(in: current) {
                if case .change(let change) = command { change.apply(to: &current) }
                resolved.append((step.instant, command))
            }
        }
        return resolved
    }

    /// True if the script starts faults that the run treats as permanent after the last command.
    /// This applies only to a run that ends when its value has reached the live nodes.
    package var hasPermanentScriptedFaults: Bool {
        guard endsAtConvergence, let script else { return false }
        return script.faultsPermanentAfter != nil && script.steps.contains(where: \.command.isFault)
    }

    /// Returns the script for a variant of this run with the same seed. Each resolved command is
    /// replaced by the result of `transform`, or left out if that is nil. The `text` stays that of
    /// the original, so the two scripts compare as equal although their steps may differ.
    func script(transformedBy transform: (ClusterCommand) -> ClusterCommand?) -> Script? {
        var variant = script
        variant?.steps = scriptedCommands.compactMap { instant, command in
            transform(command).map { Script.Step(.fixed($0), at: instant) }
        }
        // The variant may have other events, so the original's count does not apply.
        variant?.eventCountAtEnd = nil
        return variant
    }
}

/// The record of how one run followed its script. It is empty if the scenario has no script.
package struct ScriptResult: Sendable {
    /// Entry i is the number of events before command i. Commands not given have no entry.
    package var eventCountsAtCommands: [Int] = []
    /// True if the script's end stopped the run before it was over.
    package var endsEarly = false
    /// The commands that had no effect, because the message that they name was never sent.
    package var unusedCommands: [MessageCommand] = []

    var givenCommandCount: Int { eventCountsAtCommands.count }
}
