import Charts
import Engine
import Formats
import Text

/// Selecting and altering the messages of the messages view.
///
/// A message has two identifiers. The user types and sees its `number`. The diagram orders and
/// selects its rows by their `eventNumber`, that of the event that sent the message. The requests
/// and replies of clients have an `eventNumber`, but no `number`.
extension DashboardModel {
    /// The simulation or recording that has the messages.
    private var messageSource: WatchedRun { clusters.first.history.run }

    /// Performs `effect`; `previous` is the run before its action. Returns its notice.
    mutating func executeMessageEffect(_ effect: MessageEffect, from previous: RunState) -> String?
    {
        switch effect {
        // The update of the state that follows each effect fetches the rows.
        case .fetch: break
        case .move(let step): return moveSelection(by: step)
        case .selectEvent(let event):
            if let record = messageSource.message(event: event) { select(record) }
        case .selectNumber(let number):
            guard let record = messageSource.message(number: number) else {
                return reasonForAbsence(of: number)
            }
            select(record)
        case .alter(let command): return alter(command, from: previous)
        case .export(let path):
            return exporter.exportDiagram(of: messageSource, shownAs: state.run, to: path)
        }
        return nil
    }

    private func reasonForAbsence(of number: Int) -> String {
        let hasBeenSent = number < messageSource.messageCount
        if hasBeenSent { return "message \(number) is no longer kept: rewind to it" }
        return messageSource.messageCount == 0
            ? "no message has been sent yet"
            : "no message \(number) yet: the newest is \(messageSource.messageCount - 1)"
    }

    // MARK: Selection

    /// Selects a message and pauses, so that it can be read. The diagram scrolls as little as
    /// possible.
    private mutating func select(_ record: MessageRecord) {
        state.run.views.messages.firstRow = eventOfFirstRow(revealing: record)
        state.run.views.messages.selection = record.eventNumber
        state.run.clock.playback = .paused
    }

    private func eventOfFirstRow(revealing record: MessageRecord) -> Int {
        let rows = state.run.cluster.details.messageWindow.rows
        guard let top = rows.first, let bottom = rows.last else { return record.eventNumber }

        // A message below the visible rows becomes the last row of a screenful.
        if record.eventNumber > bottom.eventNumber {
            let rowCount = MessagesView.rowCount(in: state)
            let page = messageSource.messages(
                rowCount, before: record.eventNumber + 1, state.run.messageFilter)
            return page.first?.eventNumber ?? record.eventNumber
        }

        // A message above them becomes the first row. A message among them leaves them in place.
        return min(top.eventNumber, record.eventNumber)
    }

    /// Moves the selection by `step` rows, upwards if it is negative. Returns a notice, or nil.
    ///
    /// If nothing is selected, it selects the last row. It also does so while the run plays,
    /// because the diagram has then usually scrolled away from the old selection.
    private mutating func moveSelection(by step: Int) -> String? {
        let filter = state.run.messageFilter
        let isPlaying = state.run.clock.playback == .playing
        guard let current = state.run.selectedMessage?.eventNumber, !isPlaying else {
            return selectLastRow()
        }

        // If fewer than `step` rows are left in that direction, go to the farthest of them.
        let isUpwards = step < 0
        let next =
            isUpwards
            ? messageSource.messages(-step, before: current, filter).first
            : messageSource.messages(step, from: current + 1, filter).last
        if let next {
            select(next)
            return nil
        }

        guard isUpwards, messageSource.hasForgottenMessages else { return nil }
        let rewindKey = state.keys.label(for: .time(.skip(.seconds(-1))))
        return "to see older messages, rewind with \(rewindKey)"
    }

    /// Selects the last visible row. Returns a notice if there is none.
    private mutating func selectLastRow() -> String? {
        guard let last = state.run.cluster.details.messageWindow.rows.last else {
            return "there is no message to select"
        }
        select(last)
        return nil
    }

    // MARK: Commands

    /// Drops, duplicates or delays a message, and returns the notice. The `previous` run is kept,
    /// so that the user can undo the command.
    private mutating func alter(_ command: MessageCommand, from previous: RunState) -> String? {
        if let reason = obstacle(to: command) { return reason }

        // Work on a copy, so that a failure changes nothing.
        var changed = clusters
        changed.advanceToRoundedTime(of: state)
        let commandTime = changed.now

        // A message that has arrived is altered by rewinding to a moment before its arrival. There
        // is no such moment if it was sent at time zero, and arrived at once.
        guard changed.first.alter(command) else {
            return "this message took no time, at the very start: use some latency"
        }

        runStack.push(clusters, shownAs: previous)
        clusters = changed
        // The run has left the stored session, so playback no longer pauses at that session's end.
        state.run.clock.sessionEnd = nil

        // Keep a delayed message on the screen if it is selected, so that its delay can be seen.
        if case .delay = command.effect, let selected = state.run.selectedMessage,
            command.number == selected.number
        {
            state.run.views.messages.keepInView(selected, under: state.run.messageFilter)
        }
        state.run.mode.behavior.noteCommand(in: &state)

        return notice(for: command, givenAt: commandTime)
    }

    /// Returns the notice for a `command` that has just been applied. It says if the run has been
    /// rewound from `commandTime`.
    private func notice(for command: MessageCommand, givenAt commandTime: Instant) -> String {
        let participle =
            switch command.effect {
            case .drop: "dropped"
            case .duplicate: "duplicated"
            case .delay(let span): "delayed by \(span.spaced)"
            }
        let subject =
            switch command.target {
            case .number(let number): "message \(number)"
            case .next(let source, let destination):
                "the next message from \(state.run.cluster.snapshot.names[source]) to "
                    + state.run.cluster.snapshot.names[destination]
            }

        let rewind = clusters.now < commandTime ? "back at \(clusters.now.timestamp) s: " : ""
        let resume =
            state.run.clock.playback == .paused
            ? "\(state.keys.label(for: .time(.togglePause))) resumes, " : ""
        let undo = "\(state.keys.label(for: .run(.returnToPrevious))) undoes it"
        return "\(rewind)\(subject) is \(participle); \(resume)\(undo)"
    }

    /// Returns the reason why `command` cannot be applied; nil if it can.
    private func obstacle(to command: MessageCommand) -> String? {
        guard let number = command.number else {
            // The command names a link, and so may apply to a message that is yet to be sent.
            return messageSource.phase == .finished
                ? "the run is over: no message will be sent" : nil
        }
        guard let record = messageSource.message(number: number) else {
            // The record may have been forgotten while the message itself is still in flight.
            let canStillArrive =
                messageSource.isInFlight(message: number) && messageSource.phase != .finished
            return canStillArrive ? nil : reasonForAbsence(of: number)
        }
        guard case .dropped = record.fate else { return nil }
        return "message \(number) is already lost"
    }
}
