/// The commands of a session as a part of its scenario, so that it can be traced and swept.
package struct Script: Hashable, Sendable {
    /// The commands as `--do` takes them.
    package let text: String
    /// The commands in order. Each follows the events of its instant.
    let commands: [(instant: Instant, command: LiveCommand)]
    /// The time at which the run stops, without final reads; nil if it has its usual end.
    package let end: Instant?

    package init(_ text: String, commands: [(Instant, LiveCommand)], end: Instant?) {
        (self.text, self.commands, self.end) = (text, commands, end)
    }

    /// Returns the time of the next command, or of the end; nil if neither follows.
    func instant(afterCommands count: Int) -> Instant? {
        count < commands.count ? commands[count].instant : end
    }

    /// The commands without their times.
    package var liveCommands: [LiveCommand] { commands.map(\.command) }

    /// Returns the script for a variant of the run, whose `text` stays that of the original.
    func compactMap(_ transform: (LiveCommand) -> LiveCommand?) -> Script {
        let changed = commands.compactMap { instant, command in
            transform(command).map { (instant, $0) }
        }
        return Script(text, commands: changed, end: end)
    }

    package static func == (left: Self, right: Self) -> Bool { left.text == right.text }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }
}
