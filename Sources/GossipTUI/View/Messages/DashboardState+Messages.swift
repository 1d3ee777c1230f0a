import Drawing
import Engine

/// The effects of actions about messages on the screen. The model has the messages themselves.
extension DashboardState {
    /// The area of the diagram's pane; nil if it is not on the screen.
    var messagesArea: Rect? {
        guard run.views.current == .messages else { return nil }
        return ScreenLayout(self).frame(of: .messages).map(PaneFrame.inside(of:))
    }

    /// The number of messages that the diagram has room for.
    var messageRowCount: Int {
        messagesArea.map { MessagesPane(state: self).parts(of: $0).rows.rows } ?? 0
    }

    /// Applies `action`, and returns the work for the model; nil if there is none.
    mutating func browse(_ action: MessageAction) -> Effect? {
        switch action {
        case .filter(let scope):
            run.views.mainPane = .messages
            run.views.messages = MessageBrowser(scope: scope ?? nextScope)
            if run.views.messages.scope == .followedValue, run.selection.value == nil {
                notice = "no value is followed, so all messages are shown"
            }
            return .message(.fetch)
        case .move(let step) where messagesArea == nil: return selectOnMap(step)
        case .move(let step): return .message(.move(step))
        case .page(let count): return browse(.move(count * max(1, messageRowCount - 1)))
        case .alter(let effect, nil):
            guard let selected = run.selectedMessage else {
                let key = keys.label(for: .message(.move(1)))
                return refuse("no message is selected: press \(key), or click one")
            }
            guard let number = selected.number else {
                return refuse("this works on messages between nodes, not on those of clients")
            }
            return .message(.alter(MessageCommand(effect, .number(number))))
        case .alter(let effect, let target?):
            return .message(.alter(MessageCommand(effect, target)))
        case .selectEvent(let event): return .message(.selectEvent(event))
        case .selectNumber(let number): return .message(.selectNumber(number))
        case .export(let path): return .message(.export(path))
        }
    }

    private var nextScope: MessageBrowser.Scope {
        switch run.views.messages.scope {
        case .followedValue where run.cluster.snapshot.answers == nil: .all
        case .followedValue, .all: .nodes(NodeSet([run.selection.node]))
        case .nodes: .inFlight
        case .inFlight: .followedValue
        }
    }

    /// Selects another message in flight, in the order of sending. The first selection prefers a
    /// useful message of the followed value.
    private mutating func selectOnMap(_ step: Int) -> Effect? {
        let numbers = run.cluster.snapshot.messages.map(\.number).sorted()
        guard let first = numbers.first, let last = numbers.last else {
            return refuse("no message is in flight; the messages view has the earlier ones")
        }
        guard let current = run.selectedMessage?.number else {
            let useful = run.cluster.snapshot.messages.filter {
                $0.role != .redundant && run.selection.value.map($0.content.carries) ?? true
            }.map(\.number)
            return .message(.selectNumber(step > 0 ? useful.min() ?? first : useful.max() ?? last))
        }
        let next =
            step > 0
            ? numbers.first { $0 > current } ?? first : numbers.last { $0 < current } ?? last
        return .message(.selectNumber(next))
    }

    /// Clears the selection, and returns false if there was none.
    mutating func deselectMessage() -> Bool {
        defer { run.views.messages = MessageBrowser(scope: run.views.messages.scope) }
        return run.selectedMessage != nil
    }
}

extension WatchedRun {
    /// Returns the rows of the diagram, if it is open, and the selected message.
    func messageWindow(for state: DashboardState) -> MessageWindow {
        var window = MessageWindow(filter: state.run.messageFilter)
        window.selected = state.run.views.messages.selection.flatMap(message(event:))
        window.batchWait = window.selected.flatMap(batchWait)
        window.hasForgottenMessages = hasForgottenMessages
        let count = state.messageRowCount
        guard count > 0 else { return window }
        window.rows = messages(count, near: state.run.firstMessageRow, window.filter)
        if let top = window.rows.first, let bottom = window.rows.last {
            window.hasEarlier = !messages(1, before: top.event, window.filter).isEmpty
            window.hasLater = !messages(1, from: bottom.event + 1, window.filter).isEmpty
        }
        return window
    }

    /// Returns `count` messages from the event `first` on; the newest if it is nil, or if too few
    /// follow it.
    func messages(_ count: Int, near first: Int?, _ filter: MessageFilter) -> [MessageRecord] {
        let following = first.map { messages(count, from: $0, filter) } ?? []
        return following.count == count ? following : messages(count, before: .max, filter)
    }

    func message(event: Int) -> MessageRecord? {
        messages(1, from: event, .all).first { $0.event == event }
    }
}
