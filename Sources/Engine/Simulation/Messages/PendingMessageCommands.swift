/// The commands to drop, delay or duplicate messages that have not been sent yet.
struct PendingMessageCommands: Sendable {
    /// The commands, in the order in which they were given.
    private(set) var all: [MessageCommand] = []

    mutating func append(_ command: MessageCommand) { all.append(command) }

    /// Removes the commands for `message`, and returns their effects.
    mutating func takeEffects(on message: QueuedMessage) -> [MessageCommand.Effect] {
        var effects = all.filter { $0.number == message.number }.map(\.effect)

        // Several commands for one link are meant for consecutive messages, so take only the first.
        let firstForLink = all.firstIndex {
            let namesLink = $0.number == nil
            return namesLink && $0.applies(to: message)
        }
        if let firstForLink {
            effects.append(all.remove(at: firstForLink).effect)
        }

        // Discard the commands for this number, and for earlier numbers, which will not be sent
        // again. Commands for a link have no number, and stay.
        all.removeAll { command in
            guard let number = command.number else { return false }
            return number <= message.number
        }
        return effects
    }
}
