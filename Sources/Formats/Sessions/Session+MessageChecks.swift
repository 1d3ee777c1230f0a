import ArgumentParser
package import Engine
import Text

/// Checks the commands that name a message by its number, such as `drop message 17`.
///
/// A run numbers its messages from 0, in the order in which it sends them. A command may name a
/// message that is in flight, or that will be sent later.
extension Session {
    /// The simulated time for which a session without an end waits for a message to be sent.
    private static let searchTime = TimeSpan.seconds(60)
    /// The simulated time between two checks of whether the message has been sent.
    private static let searchStep = TimeSpan.milliseconds(100)

    /// Throws a `ValidationError` if a command names the number of a message that is no longer
    /// in flight, or is not sent in time. Only a run can tell, so this simulates the session.
    func checkMessageCommands() throws {
        let commands = entries.map(\.command)
        guard let highestNumber = commands.highestMessageNumber else { return }

        // No command may come too late for its message.
        var run = WatchedRun(scenario)
        for entry in entries {
            run.run(until: entry.moment.instant)
            try run.check(entry.command)
            run.apply(entry.command)
        }

        // The remaining messages must be sent before the run ends. A run with a time limit goes on
        // for a recovery period after that limit.
        let endOfRecovery = scenario.workload.timeLimit.map {
            Instant.zero + $0 + scenario.recovery
        }
        let deadline = end?.instant ?? endOfRecovery ?? (run.now + Self.searchTime)
        while run.messageCount <= highestNumber, run.now < deadline, run.phase != .finished {
            run.run(until: min(deadline, run.now + Self.searchStep))
        }
        try run.checkHasSent(messagesOf: commands)
    }
}

extension WatchedRun {
    /// Throws a `ValidationError` if `command` names a message that is no longer in flight.
    package func check(_ command: ClusterCommand) throws {
        guard let number = command.messageNumber else { return }
        let hasBeenSent = number < messageCount
        guard hasBeenSent, !isInFlight(message: number) else { return }

        let time = now.sinceStart.inSeconds.compactText
        guard let record = message(number: number), let end = record.endedAt else {
            throw ValidationError(
                "message \(number) is no longer in flight at \(time) s: give an earlier time")
        }

        let fate = record.fate == .delivered ? "has already arrived" : "is already lost"
        let endTime = end.sinceStart.inSeconds.compactText
        throw ValidationError(
            "message \(number) \(fate) at \(time) s: give a time before \(endTime) s")
    }

    /// Throws a `ValidationError` if one of `commands` names a message that has not been sent.
    package func checkHasSent(messagesOf commands: [ClusterCommand]) throws {
        guard let number = commands.highestMessageNumber, number >= messageCount else { return }

        let time = now.sinceStart.inSeconds.compactText
        throw ValidationError(
            "there is no message \(number): by \(time) s, the nodes "
                + "have sent \(messageCount.withNoun("message")), numbered from 0")
    }
}

extension ClusterCommand {
    fileprivate var messageNumber: Int? {
        if case .message(let command) = self { command.number } else { nil }
    }
}

extension [ClusterCommand] {
    fileprivate var highestMessageNumber: Int? { compactMap(\.messageNumber).max() }
}
