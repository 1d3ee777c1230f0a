import Drawing
import Engine

/// The view `messages`: the sequence diagram, beside a small map on a wide screen.
///
/// It translates general keys and the mouse into a `MessageAction`, and carries that out as far as
/// the state of the screen allows. Only `DashboardModel` has the messages of the run, so most
/// actions end in an effect (`.perform`) for the model.
enum MessagesView: DashboardView {
    static let kind = ViewKind.messages

    private static let rowsPerWheelStep = 3
    private static let minColumnsWithMap = 140

    static let panes = [
        PaneFactory(.messages) { state, _ in
            let run = state.run
            // Other views show a list of the messages in flight instead of the diagram.
            guard run.views.current == .messages else {
                return InFlightPane(snapshot: run.cluster.snapshot, glyphs: state.glyphs)
            }
            return MessagesPane(
                cluster: run.cluster, selected: run.selectedMessage, mode: run.mode,
                preferences: state.preferences)
        }
    ]

    static func layOut(_ layout: inout ScreenLayout) {
        layout.layOutBesideMap(.messages, from: minColumnsWithMap)
    }

    /// Returns the keys of the footer. An action that is listed twice has the priority of its first
    /// mention.
    static func footer(in state: DashboardState) -> FooterKeys {
        let pauseAndFilter: [Action] = [.time(.togglePause), .view(.filterLog(nil))]
        var actions: [Action] = [.view(.next), .message(.move(1))]

        // The commands for a message, such as dropping it, need a selection. Until there is one,
        // it is more useful to pause the scrolling diagram, or to filter it.
        if state.run.selectedMessage == nil { actions += pauseAndFilter }
        actions += FooterKeys.messageCommands
        actions += pauseAndFilter
        actions.append(.time(.step(nil)))
        return FooterKeys(actions: actions)
    }

    /// Applies a general action, such as an arrow key or a click, to the diagram. Returns nil if
    /// the action has no meaning there, or if the diagram is not on the screen.
    static func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        // A nil argument stands for a bare key press. `.filter(nil)` chooses the next filter.
        let messageAction: MessageAction? =
            switch action {
            case .selection(.move(.up)): .move(-1)
            case .selection(.move(.down)): .move(1)
            case .view(.scroll(let lines)): .page(lines.signum())
            case .view(.filterLog(nil)): .filter(nil)
            case .output(.export(nil)): .export(nil)
            case .mouse(let mouse) where !state.input.popup.isOpen:
                Self.messageAction(for: mouse, in: state)
            case .quit, .close, .mouse, .help, .menu, .input, .display, .view, .selection, .message,
                .time, .cluster, .run, .lesson, .puzzle, .pareto, .output:
                nil
            }
        guard let messageAction, showsDiagram(in: state) else { return nil }
        return apply(messageAction, in: &state)
    }

    private static func messageAction(for mouse: Mouse, in state: DashboardState) -> MessageAction?
    {
        guard let area = area(in: state), area.contains(mouse.point) else { return nil }
        switch mouse.gesture {
        case .wheelUp: return .move(-rowsPerWheelStep)
        case .wheelDown: return .move(rowsPerWheelStep)
        case .drag, .release: return nil
        case .press:
            let arrowArea = MessagesPane.parts(of: area, in: state.run.mode).arrows
            let records = state.run.cluster.details.messageWindow.rows
            let index = mouse.row - arrowArea.row
            guard arrowArea.contains(mouse.point), index < records.count else { return nil }
            return .selectEvent(records[index].eventNumber)
        }
    }

    // MARK: Actions

    /// Returns the area of the diagram's pane; nil if it is not on the screen.
    static func area(in state: DashboardState) -> Rect? {
        guard state.run.views.current == .messages else { return nil }
        return ScreenLayout(state).frame(of: .messages).map(PaneFrame.contentArea(of:))
    }

    private static func showsDiagram(in state: DashboardState) -> Bool { area(in: state) != nil }

    /// Returns the number of messages that the diagram has room for; 0 if it is not on the screen.
    static func rowCount(in state: DashboardState) -> Int {
        area(in: state).map { MessagesPane.parts(of: $0, in: state.run.mode).arrows.rows } ?? 0
    }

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

extension ViewKind {
    static let messages = ViewKind(named: "messages")
}

extension PaneKind {
    /// The sequence diagram, or in other views the messages in flight.
    static let messages = PaneKind("in flight", in: .messages)
}

extension WatchedRun {
    /// Returns the rows of the diagram, if it is open, and the selected message.
    func messageWindow(for state: DashboardState) -> MessageWindow {
        var window = MessageWindow(filter: state.run.messageFilter)
        window.selected = state.run.views.messages.selection.flatMap(message(event:))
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
