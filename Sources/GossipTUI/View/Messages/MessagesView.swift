import Drawing
import Engine

/// The view `messages`: the sequence diagram, beside a small map on a wide screen.
///
/// This file has the view's pane, layout and footer, and translates general keys and the mouse into
/// a `MessageAction`. MessagesView+Actions.swift carries out such an action.
enum MessagesView: DashboardView {
    static let kind = ViewKind.messages

    private static let rowsPerWheelStep = 3
    /// The narrowest screen that has the small map beside the diagram.
    private static let minColumnsWithMap = 140

    /// The recipe for the view's only pane, which other views can show as well.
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

    /// Returns the keys that the footer offers, most important first. An action that is listed
    /// twice has the priority of its first mention.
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

    /// Returns the action of a click or of the wheel in the diagram; nil if there is none.
    private static func messageAction(for mouse: Mouse, in state: DashboardState) -> MessageAction?
    {
        guard let area = area(in: state), area.contains(mouse.point) else { return nil }
        switch mouse.gesture {
        case .wheelUp: return .move(-rowsPerWheelStep)
        case .wheelDown: return .move(rowsPerWheelStep)
        case .drag, .release: return nil
        case .press:
            // A click selects the message in its row.
            let arrowArea = MessagesPane.parts(of: area, in: state.run.mode).arrows
            let records = state.run.cluster.details.messageWindow.rows
            let index = mouse.row - arrowArea.row
            guard arrowArea.contains(mouse.point), index < records.count else { return nil }
            return .selectEvent(records[index].eventNumber)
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
