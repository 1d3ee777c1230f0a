/// The commands of a session as a part of its scenario, so that any runner can follow them.
package struct Script: Hashable, Sendable {
    /// The commands as a file stores them.
    package let text: String
    /// The commands and the end, each with its time, as `--do` takes them.
    package let lines: [String]
    /// The commands in order. Each follows the events of its instant.
    package let commands: [(instant: Instant, command: LiveCommand)]
    /// The time at which the run stops, unless it is over by then; nil if it has its usual end.
    package let end: Instant?
    /// The number of events after which the run stops, even if more are due at its `end`; nil to
    /// run them all. A stored session may have ended between two events of one instant.
    package var lastEventCount: Int?

    package init(
        _ text: String, lines: [String] = [], commands: [(Instant, LiveCommand)], end: Instant?
    ) {
        self.text = text
        self.lines = lines
        self.commands = commands
        self.end = end
    }

    /// Returns the time up to which all events run before the next command, or before the end; nil
    /// if neither follows.
    func instant(afterCommands count: Int) -> Instant? {
        guard count >= commands.count else { return commands[count].instant }
        return lastEventCount == nil ? end : end.map { $0 - .microseconds(1) }
    }

    /// The commands without their times.
    package var liveCommands: [LiveCommand] { commands.map(\.command) }

    /// Returns the script for a variant of the run, whose `text` stays that of the original.
    func compactMap(_ transform: (LiveCommand) -> LiveCommand?) -> Script {
        let changed = commands.compactMap { instant, command in
            transform(command).map { (instant, $0) }
        }
        return Script(text, lines: lines, commands: changed, end: end)
    }

    package static func == (left: Self, right: Self) -> Bool { left.text == right.text }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }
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
