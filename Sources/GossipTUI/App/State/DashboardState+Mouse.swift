import Drawing
import Engine
import Lessons

/// The meaning of clicks, drags and the wheel.
///
/// A gesture arrives as a press, any number of drags, and a release. `run.selection.drag` remembers
/// the press, so that the release can tell a click from a drag.
extension DashboardState {
    private static let linesPerWheelStep = 3

    private var geometry: ScreenGeometry { ScreenGeometry(state: self) }

    /// Returns the action of the footer key that was clicked; nil if there is none.
    func footerAction(at mouse: Mouse) -> Action? {
        let isFooterActive = !input.popup.isOpen || input.popup == .menu
        guard mouse.gesture == .press, isFooterActive, mouse.row == ScreenLayout(self).footerRow
        else { return nil }
        return Footer(self).action(atColumn: mouse.column, of: columns)
    }

    /// A click on a node starts a value there, in a race in all clusters. A drag from one node to
    /// another adds a link, or cuts the link between them; a drag across links cuts those links.
    mutating func handleMouse(_ mouse: Mouse) -> ActionResult {
        highlightSelectedNode(for: mouse)

        if input.popup == .menu {
            handleMouseInMenu(mouse)
            return .done
        }
        if input.popup == .partitionMenu { return handleMouseInPartitionMenu(mouse) }

        switch mouse.gesture {
        case .press: return press(mouse)
        case .drag: moveDrag(to: mouse)
        case .release: return release(mouse)
        case .wheelUp: wheel(mouse, by: -Self.linesPerWheelStep)
        case .wheelDown: wheel(mouse, by: Self.linesPerWheelStep)
        }
        return .done
    }

    /// Highlights the selected node, unless the user points at a value or clicks a message. A
    /// highlighted node may get rows in the pane of values, which would shift the values during a
    /// click, and it has nothing to do with the message.
    private mutating func highlightSelectedNode(for mouse: Mouse) {
        let isOverValue = geometry.value(at: mouse.point) != nil
        let clicksMessage = mouse.gesture != .drag && geometry.message(at: mouse.point) != nil
        if !isOverValue, !clicksMessage { run.selection.isNodeHighlighted = true }
    }

    /// A click selects a line, or closes the menu if it is outside. The wheel moves the selection.
    private mutating func handleMouseInMenu(_ mouse: Mouse) {
        let box = ParameterMenuBox(menu, in: ScreenLayout(self).popupArea)
        switch mouse.gesture {
        case .wheelUp: run.views.menuRow = menu.row(after: -1)
        case .wheelDown: run.views.menuRow = menu.row(after: 1)
        case .drag, .release: break
        case .press where !box.area.contains(mouse.point): input.popup = .closed
        case .press: run.views.menuRow = box.parameter(at: mouse.point) ?? run.views.menuRow
        }
    }

    /// A click chooses an entry, or closes the menu if it is outside.
    private mutating func handleMouseInPartitionMenu(_ mouse: Mouse) -> ActionResult {
        guard mouse.gesture == .press else { return .done }
        let menu = PartitionMenu(bindings: keys.partitionMenu, in: ScreenLayout(self).popupArea)
        guard menu.area.contains(mouse.point) else { return apply(.close) }
        return menu.action(at: mouse.point).map { apply($0) } ?? .done
    }

    /// Begins a gesture, and selects what is under the pointer: a node, a moment of the timeline, a
    /// view or a value.
    private mutating func press(_ mouse: Mouse) -> ActionResult {
        let node = geometry.node(at: mouse.point)
        let isInPicture = geometry.clusterArea?.contains(mouse.point) ?? false
        run.selection.drag.node = node
        // A node is also hit from a little way off, so a press just outside the picture can have a
        // `node` but no `pressInPicture`.
        run.selection.drag.pressInPicture = isInPicture ? mouse : nil

        if let node {
            run.selection.node = node
            // The spread then shows the path by which the value reached this node.
            if run.views.showsSpread { run.views.spread.followsSelection = true }
            return .done
        }

        if let moment = geometry.moment(at: mouse.point) {
            return run.clock.seek(to: moment, in: context)
        }
        if let view = ScreenLayout(self).viewBar?.view(at: mouse.point) {
            run.views.mainPane = view.defaultMainPane
        } else if let value = geometry.value(at: mouse.point) {
            return select(.follow(value))
        }
        return .done
    }

    /// Moves the end of the line that is drawn from the pressed node to the pointer.
    private mutating func moveDrag(to mouse: Mouse) {
        let hasStartedOnNode =
            run.selection.drag.node != nil && run.selection.drag.pressInPicture != nil
        guard hasStartedOnNode, let area = geometry.clusterArea else { return }

        run.selection.drag.pointer = mouse.point.relative(to: area)
        run.selection.drag.target = geometry.node(at: mouse.point)
    }

    /// Ends a gesture, by the first rule that applies:
    ///
    /// 1. A click on a message selects the message.
    /// 2. A gesture that begins and ends on the same node is a click on that node.
    /// 3. A drag in the spread is refused.
    /// 4. A drag from one node to another adds or cuts their link.
    /// 5. Any other drag cuts or heals the links that it crosses, if the mode allows that.
    private mutating func release(_ mouse: Mouse) -> ActionResult {
        let drag = run.selection.drag
        defer { run.selection.drag = Selection.Drag() }

        let isClickInPicture = drag.pressInPicture?.point == mouse.point
        if isClickInPicture, let message = geometry.message(at: mouse.point) {
            return .perform(.message(.selectNumber(message.number)))
        }

        let node = geometry.node(at: mouse.point)
        if let node, node == drag.node { return click(node) }

        let isDragFromPicture = drag.pressInPicture != nil && !isClickInPicture
        if run.views.showsSpread, isDragFromPicture {
            return .notice("the spread has no links to edit: drag on the map")
        }

        if let source = drag.node, let node {
            // Drop a link that the user may have begun with the keyboard.
            run.selection.linkStart = nil
            return clusterCommands.drag(from: source, to: node)
        }

        guard isDragFromPicture, let start = drag.pressInPicture?.point else { return .done }
        guard run.mode.traits.cutsAcrossLinks else {
            return .notice("start and end a drag on a node")
        }
        return clusterCommands.cutOrHeal(geometry.linksCrossed(from: start, to: mouse.point))
    }

    /// Handles a click on `node`, which the press has already selected.
    private mutating func click(_ node: NodeID) -> ActionResult {
        let isChoosingLinkEnd = run.selection.linkStart != nil
        if isChoosingLinkEnd { return changeCluster(.pickLinkEnd) }

        return switch run.mode.traits.click {
        // In the spread, a click shows the path of the present value to the node. It must not start
        // a new value, whose tree would replace that path.
        case .broadcast where !run.views.showsSpread && canStartValue(at: node):
            clusterCommands.broadcast(at: run.selection.node)
        case .crash: changeCluster(.killOrRestart)
        case .broadcast, .nothing: .done
        }
    }

    /// Returns true if a click may broadcast at `node`: the node is running, and the run takes
    /// broadcasts. In the past a click never broadcasts, because that would replace the rest of the
    /// run.
    private func canStartValue(at node: NodeID) -> Bool {
        !run.cluster.isRewound && !run.cluster.isOver
            && run.cluster.snapshot.nodeStates[node.index] == .running
            && context.refusal(of: .cluster(.broadcast(at: nil))) == nil
    }

    private mutating func wheel(_ mouse: Mouse, by lines: Int) {
        if ScreenLayout(self).frame(of: .values)?.contains(mouse.point) ?? false {
            run.views.values.scroll(by: lines, valueCount: run.cluster.snapshot.valueCount)
        } else if ScreenLayout(self).frame(of: .log)?.contains(mouse.point) ?? false {
            run.views.log.scroll(by: lines, eventCount: run.cluster.details.eventCount)
        }
    }
}
