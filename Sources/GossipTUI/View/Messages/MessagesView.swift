import Drawing
import Engine

/// The sequence diagram, beside a small map on a wide screen.
enum MessagesView: DashboardView {
    static let kind = ViewKind.messages

    static let panes = [
        PaneSource(.messages) { state, _ in
            let run = state.run
            guard run.views.current == .messages else {
                return InFlightPane(snapshot: run.cluster.snapshot, glyphs: state.glyphs)
            }
            return MessagesPane(
                cluster: run.cluster, selected: run.selectedMessage, mode: run.mode,
                preferences: state.preferences)
        }
    ]

    static func layOut(_ layout: inout ScreenLayout) {
        layout.layOutBesideMap(.messages, from: 140)
    }

    static func footer(in state: DashboardState) -> FooterKeys {
        var actions: [Action] = [.view(.next), .message(.move(1))]
        // The actions on a message need a selection, and the diagram scrolls until it is paused.
        if state.run.selectedMessage == nil {
            actions += [.time(.togglePause), .view(.filterLog(nil))]
        }
        actions += FooterKeys.messageCommands + [.time(.togglePause)]
        actions += [.view(.filterLog(nil)), .time(.step(nil))]
        return FooterKeys(actions: actions)
    }

    /// While the diagram is on the screen, general actions apply to it.
    static func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        let meaning: MessageAction? =
            switch action {
            case .selection(.move(.up)): .move(-1)
            case .selection(.move(.down)): .move(1)
            case .view(.scroll(let lines)): .page(lines.signum())
            case .view(.filterLog(nil)): .filter(nil)
            case .output(.export(nil)): .export(nil)
            case .point(let mouse) where !state.input.popup.isOpen:
                Self.meaning(of: mouse, in: state)
            case .quit, .close, .point, .help, .menu, .input, .display, .view, .selection, .message,
                .time, .cluster, .run, .lesson, .puzzle, .pareto, .output:
                nil
            }
        guard let meaning, area(in: state) != nil else { return nil }
        return apply(meaning, in: &state)
    }

    /// Returns the action of a click or of the wheel in the diagram; nil if there is none.
    private static func meaning(of mouse: Mouse, in state: DashboardState) -> MessageAction? {
        guard let area = area(in: state), area.contains(mouse.point) else { return nil }
        switch mouse.action {
        case .wheelUp: return .move(-3)
        case .wheelDown: return .move(3)
        case .drag, .release: return nil
        case .press:
            let rows = MessagesPane.parts(of: area, in: state.run.mode).rows
            let records = state.run.cluster.details.messageWindow.rows
            let index = mouse.row - rows.row
            guard rows.contains(mouse.point), index < records.count else { return nil }
            return .selectEvent(records[index].event)
        }
    }
}

extension ViewKind {
    static let messages = ViewKind(named: "messages")
}

extension PaneKind {
    /// The sequence diagram, or in other views the messages in flight.
    static let messages = PaneKind("in flight", in: .messages)
}
