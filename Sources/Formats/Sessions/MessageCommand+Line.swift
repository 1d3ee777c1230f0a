import ArgumentParser
package import Engine
import Text

/// Commands for single messages as text: `drop message 17`, `delay next n1>n4 500ms`.
extension MessageCommand {
    package var line: String {
        let object =
            switch target {
            case .number(let number): "message \(number)"
            case .next(let source, let destination): "next \(source)>\(destination)"
            }
        return switch effect {
        case .drop: "drop \(object)"
        case .duplicate: "duplicate \(object)"
        case .delay(let span): "delay \(object) \(span)"
        }
    }
}

extension Session {
    /// The time for which an endless session is searched for a message that a command names.
    private static let searchTime = TimeSpan.seconds(60)

    /// Throws a `ValidationError` if a command names the number of a message that has already
    /// arrived, or is never sent. Only a run can tell, so this runs up to the last such message.
    func checkMessageCommands() throws {
        let commands = entries.map(\.liveCommand)
        guard let highest = commands.compactMap(\.messageNumber).max() else { return }
        var run = WatchedRun(scenario)
        for entry in entries {
            run.run(until: entry.moment.instant)
            try run.check(entry.liveCommand)
            run.apply(entry.liveCommand)
        }
        let limit = scenario.workload.timeLimit.map { Instant.zero + $0 + scenario.recovery }
        let last = end?.instant ?? limit ?? run.now + Self.searchTime
        while run.messageCount <= highest, run.now < last, run.phase != .finished {
            run.run(until: min(last, run.now + .milliseconds(100)))
        }
        try run.checkHasSent(messagesOf: commands)
    }
}

extension WatchedRun {
    /// Throws a `ValidationError` if `command` names a message that is no longer in flight.
    package func check(_ command: LiveCommand) throws {
        guard let number = command.messageNumber, number < messageCount,
            !isInFlight(message: number)
        else { return }
        let time = now.sinceStart.inSeconds.compactText
        guard let record = message(number: number), let end = record.endedAt else {
            throw ValidationError(
                "message \(number) is no longer in flight at \(time) s: give an earlier time")
        }
        let fate = record.fate == .delivered ? "has already arrived" : "is already lost"
        throw ValidationError(
            "message \(number) \(fate) at \(time) s: give a time before "
                + "\(end.sinceStart.inSeconds.compactText) s")
    }

    /// Throws a `ValidationError` if one of `commands` names a message that has not been sent.
    package func checkHasSent(messagesOf commands: [LiveCommand]) throws {
        guard let highest = commands.compactMap(\.messageNumber).max(), messageCount <= highest
        else { return }
        throw ValidationError(
            "there is no message \(highest): by \(now.sinceStart.inSeconds.compactText) s, the nodes "
                + "have sent \(messageCount.withNoun("message")), numbered from 0")
    }
}

extension LiveCommand {
    fileprivate var messageNumber: Int? {
        if case .message(let command) = self { command.number } else { nil }
    }
}
