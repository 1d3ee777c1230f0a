import Engine
import Formats

/// The commands of a run in a form that suits another version of its protocol file.
///
/// A recorded command may name a message by its number. Another version of the file sends other
/// messages, so that number would mean something else there. This type therefore remembers the
/// message's link and content, and looks for a similar message in the new run. The events differ
/// too, so a command keeps only its time, and not its place among them.
struct PortableCommands: Sendable {
    private struct TimedCommand: Sendable {
        let instant: Instant
        let command: ClusterCommand
        /// The message that the command names by its number; nil if it names none, or if that
        /// message is unknown.
        let message: MessageRecord?
    }

    private let timedCommands: [TimedCommand]
    /// The time up to which the new run is simulated.
    private let end: Instant

    /// The simulated time between checks for cancellation.
    private static let slice = TimeSpan.milliseconds(100)

    init(_ history: RunHistory) { self.init(history.entries, to: history.end.instant, in: history) }

    /// Takes all commands of a saved session, although a mistake in the protocol file has ended
    /// its `history` early.
    init(_ session: Session, failedIn history: RunHistory) {
        // A session need not state its end. Then take the time of its last command.
        let last = session.end ?? session.entries.last?.moment ?? .start
        self.init(session.entries, to: max(last.instant, history.end.instant), in: history)
    }

    private init(_ entries: [RunHistory.Entry], to end: Instant, in history: RunHistory) {
        var past = history
        timedCommands = entries.map { entry in
            var message: MessageRecord?
            if case .message(let command) = entry.command, let number = command.number {
                past.seek(to: entry.moment.instant)
                message = past.run.message(number: number)
            }
            return TimedCommand(
                instant: entry.moment.instant, command: entry.command, message: message)
        }
        self.end = end
    }

    /// Returns a new run of `scenario` with these commands, simulated up to `end`. It stops earlier
    /// if it finishes or fails, or if `isCancelled` returns true.
    func history(of scenario: Scenario, unless isCancelled: () -> Bool) -> RunHistory {
        var history = RunHistory(scenario)

        // Runs to `instant`. Returns false if the run has finished or was cancelled.
        func reach(_ instant: Instant) -> Bool {
            repeat {
                history.advance(to: min(instant, history.run.now + Self.slice))
                if history.run.phase == .finished || isCancelled() { return false }
            } while history.run.now < instant
            return true
        }

        for timed in timedCommands {
            guard reach(timed.instant) else { return history }
            history.apply(Self.command(of: timed, in: history.run))
        }
        _ = reach(end)
        return history
    }

    private static func command(of timed: TimedCommand, in run: WatchedRun) -> ClusterCommand {
        // A command that changes the protocol's settings carries the whole protocol, including the
        // old version of the file. Put the new version in its place.
        if case .change(.broadcastProtocol(let spreading)) = timed.command {
            let file = run.scenario.protocolFile
            return .change(.broadcastProtocol(spreading.replacingFile(with: file)))
        }

        guard case .message(let command) = timed.command, let old = timed.message else {
            return timed.command
        }
        return .message(MessageCommand(command.effect, target(like: old, in: run)))
    }

    /// Returns the message of `run` that takes the place of `old`. Among the messages in flight on
    /// the same link, that is the first of these that exists:
    ///
    /// 1. The last message with the same content that was sent no later than `old`.
    /// 2. The first message that carries one of the same values.
    /// 3. If `old` had no values, the first message without values.
    ///
    /// Otherwise it is the oldest message in flight on that link, or else the next one sent there.
    private static func target(like old: MessageRecord, in run: WatchedRun) -> MessageCommand.Target
    {
        // Only the messages are needed, so the snapshot lists none of the newest values.
        let messagesInFlight = run.snapshot(newest: 0).messages
        let candidates = messagesInFlight.filter {
            $0.source == old.source && $0.destination == old.destination
        }
        let match =
            candidates.last { $0.content == old.content && $0.message.sentAt <= old.sentAt }
            ?? candidates.first { old.content.values.contains(where: $0.content.carries) }
            ?? candidates.first { old.content.valueCount == 0 && $0.content.valueCount == 0 }

        guard let match else { return .next(from: old.source, to: old.destination) }
        return .number(match.number)
    }
}
