import Engine

/// Dropping, delaying or duplicating a single message.
///
/// Such a command works on a message in flight. If the user picks a message whose flight is over,
/// the run goes back to its sending, and the command replaces the rest of the run from there.
extension ClusterRun {
    /// Applies a command to a message. Returns false if there is no moment to go back to, because
    /// the message arrived at time zero.
    mutating func alter(_ command: MessageCommand) -> Bool {
        // Process the events that are due now, so that the message's fate is up to date.
        advance(to: now)

        if let number = command.number, let record = history.run.message(number: number) {
            let canStillArrive = record.fate == .inFlight && history.run.phase != .finished
            if !canStillArrive { return alterInPast(record, with: command) }
        }
        apply(.message(command))
        return true
    }

    /// Goes back to the sending of the message in `record`, and applies `command` there. Returns
    /// false if the message was sent and arrived at time zero.
    private mutating func alterInPast(_ record: MessageRecord, with command: MessageCommand) -> Bool
    {
        let sentAt = record.sentAt
        let hadLatency = record.endedAt != sentAt
        guard hadLatency else { return alterBeforeSending(at: sentAt, with: command) }

        seek(to: sentAt)
        apply(.message(command))
        processEvents(dueBy: sentAt)
        return true
    }

    /// Applies `command` a microsecond before `sentAt`, for a message that had no latency and so
    /// was never seen in flight. Returns false if there is no such earlier moment.
    private mutating func alterBeforeSending(at sentAt: Instant, with command: MessageCommand)
        -> Bool
    {
        guard sentAt > .zero else { return false }

        // Replacing the rest of the run discards these commands, which may have caused the message.
        let commandsAtSending = history.entries.filter { $0.moment.instant == sentAt }

        seek(to: sentAt - .microseconds(1))
        apply(.message(command))
        processEvents(dueBy: sentAt)

        for entry in commandsAtSending { history.apply(entry.liveCommand) }
        processEvents(dueBy: sentAt)
        return true
    }

    /// Processes the events up to and including `instant`, which may be the present instant.
    private mutating func processEvents(dueBy instant: Instant) { history.advance(to: instant) }
}
