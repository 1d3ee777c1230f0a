import Drawing
import Engine

/// Carries out a `MessageAction` as far as the state of the screen allows. Only `DashboardModel`
/// has the messages of the run, so most actions end in an effect (`.perform`) for the model.
///
/// A message has two identifiers. Its `eventNumber` is that of the event that sent it, and orders
/// all messages. Its `number` counts only the messages between nodes; those of clients have none.
extension MessagesView {
    /// Returns the area of the diagram's pane; nil if it is not on the screen.
    static func area(in state: DashboardState) -> Rect? {
        guard state.run.views.current == .messages else { return nil }
        return ScreenLayout(state).frame(of: .messages).map(PaneFrame.contentArea(of:))
    }

    static func showsDiagram(in state: DashboardState) -> Bool { area(in: state) != nil }

    /// Returns the number of messages that the diagram has room for; 0 if it is not on the screen.
    static func rowCount(in state: DashboardState) -> Int {
        area(in: state).map { MessagesPane.parts(of: $0, in: state.run.mode).arrows.rows } ?? 0
    }

    /// Applies `action` to `state`, and returns the effect or the notice that follows from it.
    static func apply(_ action: MessageAction, in state: inout DashboardState) -> ActionResult {
        switch action {
        case .filter(let scope):
            return showMessages(of: scope ?? nextScope(in: state.run), in: &state)
        case .move(let step):
            guard showsDiagram(in: state) else { return selectOnMap(step, in: state.run) }
            return .perform(.message(.move(step)))
        case .page(let count):
            // Consecutive pages overlap by one row.
            let rowsPerPage = max(1, rowCount(in: state) - 1)
            return apply(.move(count * rowsPerPage), in: &state)
        case .alter(let alteration, nil):
            return alterSelectedMessage(by: alteration, in: state)
        case .alter(let alteration, let target?):
            return .perform(.message(.alter(MessageCommand(alteration, target))))
        case .selectEvent(let event): return .perform(.message(.selectEvent(event)))
        case .selectNumber(let number): return .perform(.message(.selectNumber(number)))
        case .export(let path): return .perform(.message(.export(path)))
        }
    }

    /// Opens the diagram with the messages of `scope`, which is the user's choice of a filter.
    private static func showMessages(
        of scope: MessageBrowser.Scope, in state: inout DashboardState
    ) -> ActionResult {
        state.run.views.mainPane = .messages
        state.run.views.messages = MessageBrowser(scope: scope)

        let lacksValue = scope == .followedValue && state.run.selection.value == nil
        return .perform(
            .message(.fetch),
            notice: lacksValue ? "no value is followed, so all messages are shown" : nil)
    }

    /// Returns the effect that alters the selected message, such as by a drop or a delay, or else
    /// a notice that says why it cannot be altered.
    private static func alterSelectedMessage(
        by alteration: MessageCommand.Effect, in state: DashboardState
    ) -> ActionResult {
        guard let selected = state.run.selectedMessage else {
            let key = state.keys.label(for: .message(.move(1)))
            return .notice("no message is selected: press \(key), or click one")
        }
        guard let number = selected.number else {
            return .notice("this works on messages between nodes, not on those of clients")
        }
        return .perform(.message(.alter(MessageCommand(alteration, .number(number)))))
    }

    /// Returns the next scope in the cycle: the messages of the followed value, all messages, those
    /// of the selected node, those in flight. If the workload broadcasts no values, the first scope
    /// already shows all messages, so the second is skipped.
    private static func nextScope(in run: RunState) -> MessageBrowser.Scope {
        let broadcastsValues = run.cluster.snapshot.hasSpreadingWorkload
        return switch run.views.messages.scope {
        case .followedValue where broadcastsValues: .all
        case .followedValue, .all: .nodes(NodeSet([run.selection.node]))
        case .nodes: .inFlight
        case .inFlight: .followedValue
        }
    }

    /// Selects the next of the snapshot's messages in the order of sending if `step` is positive,
    /// or else the previous one. It wraps around at both ends. A first selection prefers useful
    /// ones.
    private static func selectOnMap(_ step: Int, in run: RunState) -> ActionResult {
        let numbers = run.cluster.snapshot.messages.map(\.number).sorted()
        guard let first = numbers.first, let last = numbers.last else {
            return .notice("no message is in flight; the messages view has the earlier ones")
        }

        let isForward = step > 0
        let candidates: [Int]
        if let current = run.selectedMessage?.number {
            candidates = numbers.filter { isForward ? $0 > current : $0 < current }
        } else {
            candidates = numbersOfUsefulMessages(in: run)
        }
        let next = isForward ? (candidates.min() ?? first) : (candidates.max() ?? last)
        return .perform(.message(.selectNumber(next)))
    }

    /// Returns the messages that the first selection prefers: those in flight that are not
    /// redundant, and that carry the followed value if there is one.
    private static func numbersOfUsefulMessages(in run: RunState) -> [Int] {
        run.cluster.snapshot.messages.filter { message in
            guard message.role != .redundant else { return false }
            guard let followed = run.selection.value else { return true }
            return message.content.carries(followed)
        }.map(\.number)
    }
}

/// Fetches the messages that the screen shows.
extension WatchedRun {
    /// Returns the rows of the diagram, if it is open, and the selected message.
    func messageWindow(for state: DashboardState) -> MessageWindow {
        var window = MessageWindow(filter: state.run.messageFilter)
        window.selected = state.run.views.messages.selection.flatMap(message(event:))
        // The time for which the selected message's oldest value had waited at its sender.
        window.batchWait = window.selected.flatMap(batchWait)
        window.hasForgottenMessages = hasForgottenMessages

        let count = MessagesView.rowCount(in: state)
        guard count > 0 else { return window }
        window.rows = messages(count, near: state.run.firstMessageRow, window.filter)
        if let top = window.rows.first, let bottom = window.rows.last {
            window.hasEarlier = !messages(1, before: top.eventNumber, window.filter).isEmpty
            window.hasLater = !messages(1, from: bottom.eventNumber + 1, window.filter).isEmpty
        }
        return window
    }

    /// Returns `count` messages from the event `first` on. If `first` is nil, or too few messages
    /// follow it, returns the newest `count` messages instead, so that the diagram stays full.
    func messages(_ count: Int, near first: Int?, _ filter: MessageFilter) -> [MessageRecord] {
        let following = first.map { messages(count, from: $0, filter) } ?? []
        return following.count == count ? following : messages(count, before: .max, filter)
    }

    /// Returns the message that `event` sent; nil if there is none, or if it is no longer kept.
    func message(event: Int) -> MessageRecord? {
        messages(1, from: event, .all).first { $0.eventNumber == event }
    }
}
