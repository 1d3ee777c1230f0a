import Charts
import Engine
import Files
import Formats
import Text

/// Selecting, altering and exporting messages.
extension DashboardModel {
    private var run: WatchedRun { clusters.first.history.run }

    /// Performs `effect`; `previous` is the run before its action. Returns its notice.
    mutating func execute(_ effect: MessageEffect, from previous: RunState) -> String? {
        switch effect {
        case .fetch: break
        case .move(let step): return moveSelection(by: step)
        case .selectEvent(let event): run.message(event: event).map { select($0) }
        case .selectNumber(let number):
            guard let record = run.message(number: number) else { return absence(of: number) }
            select(record)
        case .alter(let command): return alter(command, from: previous)
        case .export(let path): return exportDiagram(to: path)
        }
        return nil
    }

    private func absence(of number: Int) -> String {
        if number < run.messageCount { return "message \(number) is no longer kept: rewind to it" }
        return run.messageCount == 0
            ? "no message has been sent yet"
            : "no message \(number) yet: the newest is \(run.messageCount - 1)"
    }

    // MARK: Selection

    /// Selects a message and pauses, so that it can be read. The diagram scrolls as little as
    /// possible.
    private mutating func select(_ record: MessageRecord) {
        let rows = state.run.cluster.details.messageWindow.rows
        let count = MessagesView.rowCount(in: state)
        var first = min(record.event, rows.first?.event ?? .max)
        if record.event > rows.last?.event ?? .max {
            let page = run.messages(count, before: record.event + 1, state.run.messageFilter)
            first = page.first?.event ?? record.event
        }
        state.run.views.messages.selection = record.event
        state.run.views.messages.firstRow = first
        state.run.clock.playback = .paused
    }

    /// Moves the selection in the diagram. Without one, the last row is selected, and so it is
    /// while the run plays, which leaves the old selection behind.
    private mutating func moveSelection(by step: Int) -> String? {
        let filter = state.run.messageFilter
        guard let current = state.run.selectedMessage?.event, state.run.clock.playback != .playing
        else {
            guard let last = state.run.cluster.details.messageWindow.rows.last else {
                return "there is no message to select"
            }
            select(last)
            return nil
        }

        let next =
            step < 0
            ? run.messages(-step, before: current, filter).first
            : run.messages(step, from: current + 1, filter).last
        if let next { select(next) }
        guard next == nil, step < 0, run.hasForgottenMessages else { return nil }
        return
            "to see older messages, rewind with \(state.keys.label(for: .time(.skip(.seconds(-1)))))"
    }

    // MARK: Commands

    private mutating func alter(_ command: MessageCommand, from previous: RunState) -> String? {
        if let reason = obstacle(to: command) { return reason }

        var changed = clusters
        changed.reachRoundTime(of: state)
        let now = changed.now
        guard changed.first.alter(command) else {
            return "this message took no time, at the very start: use some latency"
        }

        pushRun(previous)
        clusters = changed
        state.run.clock.sessionEnd = nil
        if case .delay = command.effect, let selected = state.run.selectedMessage,
            command.number == selected.number
        {
            state.run.views.messages.keepInView(selected, under: state.run.messageFilter)
        }
        state.run.mode.behavior.noteCommand(in: &state)

        let done =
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
        let start = clusters.now < now ? "back at \(clusters.now.timestamp) s: " : ""
        let resume =
            state.run.clock.playback == .paused
            ? "\(state.keys.label(for: .time(.togglePause))) resumes, " : ""
        return
            "\(start)\(subject) is \(done); \(resume)\(state.keys.label(for: .run(.back))) undoes it"
    }

    private func obstacle(to command: MessageCommand) -> String? {
        guard let number = command.number else {
            return run.phase == .finished ? "the run is over: no message will be sent" : nil
        }
        guard let record = run.message(number: number) else {
            return run.isInFlight(message: number) && run.phase != .finished
                ? nil : absence(of: number)
        }
        guard case .dropped = record.fate else { return nil }
        return "message \(number) is already lost"
    }

    // MARK: Export

    private mutating func exportDiagram(to path: String?) -> String? {
        let filter = state.run.messageFilter
        let names = state.run.cluster.snapshot.names
        let first = state.run.firstMessageRow
        let records = run.messages(DiagramExport.maxMessages, near: first, filter)
        guard let top = records.first, let bottom = records.last else {
            return "there are no messages to export"
        }
        var diagram = SequenceDiagram(
            title: "Messages: \(filter.words(names))", records, names: names)
        let hasEarlier =
            !run.messages(1, before: top.event, filter).isEmpty
            || run.hasForgottenMessages && filter != .inFlight && top.number != nil
        let hasLater = !run.messages(1, from: bottom.event + 1, filter).isEmpty
        let missing = [(hasEarlier, "earlier"), (hasLater, "later")].filter(\.0).map(\.1)
        if !missing.isEmpty {
            diagram.omission =
                "\(diagram.extent), without \(missing.joined(separator: " and ")) ones."
        }
        let export = DiagramExport(
            diagram: diagram, keepsNewest: first == nil, ownFiles: exportedFiles)
        let receipt = export.write(to: path)
        exportedFiles.formUnion(receipt.versions)
        return receipt.notice
    }
}
