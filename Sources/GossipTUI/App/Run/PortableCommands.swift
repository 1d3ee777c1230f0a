import Engine
import Formats

/// The commands of a run in a form that suits another version of its protocol file.
///
/// That version has other events and messages. So commands have only times, and a command on a
/// message knows the message's link and content.
struct PortableCommands: Sendable {
    private struct Step: Sendable {
        let instant: Instant
        let command: LiveCommand
        /// The message that the command names by its number; nil if it is unknown.
        let message: MessageRecord?
    }

    private let steps: [Step]
    private let end: Instant

    /// The simulated time between checks for cancellation.
    private static let slice = TimeSpan.milliseconds(100)

    /// Creates the script of everything that `history` has recorded.
    init(_ history: RunHistory) { self.init(history.entries, to: history.end.instant, in: history) }

    /// Creates the script of a session whose `history` has ended early.
    init(_ session: Session, failedIn history: RunHistory) {
        let last = session.end ?? session.entries.last?.moment ?? .start
        self.init(session.entries, to: max(last.instant, history.end.instant), in: history)
    }

    private init(_ entries: [RunHistory.Entry], to end: Instant, in history: RunHistory) {
        var past = history
        steps = entries.map { entry in
            var message: MessageRecord?
            if case .message(let command) = entry.liveCommand, let number = command.number {
                past.seek(to: entry.moment.instant)
                message = past.run.message(number: number)
            }
            return Step(instant: entry.moment.instant, command: entry.liveCommand, message: message)
        }
        self.end = end
    }

    /// Runs the script in `scenario`: to its end, to a failure, or until it is cancelled.
    func history(of scenario: Scenario, unless isCancelled: () -> Bool) -> RunHistory {
        var history = RunHistory(scenario)
        func reach(_ instant: Instant) -> Bool {
            repeat {
                history.advance(to: min(instant, history.run.now + Self.slice))
                if history.run.phase == .finished || isCancelled() { return false }
            } while history.run.now < instant
            return true
        }
        for step in steps {
            guard reach(step.instant) else { return history }
            history.apply(Self.command(of: step, in: history.run))
        }
        _ = reach(end)
        return history
    }

    /// Returns the command of `step` for `run`. If its message is not in flight there, it applies
    /// to the most similar message on the same link, or else to the next.
    private static func command(of step: Step, in run: WatchedRun) -> LiveCommand {
        if case .change(.broadcastProtocol(let spreading)) = step.command {
            let file = run.scenario.protocolFile
            return .change(.broadcastProtocol(spreading.replacingFile(with: file)))
        }
        guard case .message(let command) = step.command, let old = step.message else {
            return step.command
        }
        let candidates = run.snapshot(newest: 0).messages.filter {
            $0.source == old.source && $0.destination == old.destination
        }
        let match =
            candidates.last { $0.content == old.content && $0.message.sentAt <= old.sentAt }
            ?? candidates.first { old.content.values.contains(where: $0.content.carries) }
            ?? candidates.first { old.content.valueCount == 0 && $0.content.valueCount == 0 }
        let target: MessageCommand.Target =
            match.map { .number($0.number) } ?? .next(from: old.source, to: old.destination)
        return .message(MessageCommand(command.effect, target))
    }
}
