import Drawing
import Engine
import Lessons

/// Passing each action to the parts of the state that it concerns.
extension DashboardState {
    /// Applies `action`, and shows its notice in place of the last. The model performs its effect.
    mutating func perform(_ action: Action, at now: ContinuousClock.Instant) -> ActionResult {
        // A redraw changes only the terminal, which the main loop owns.
        if action == .display(.redraw) { return .done }

        let result = apply(action)
        // A notice may advise the user to type a command. That advice stays in sight during typing.
        let isTypingCommand = input.popup.commandLine != nil
        if isTypingCommand, result == .done {
            notice.keepOnlyAdvice()
        } else {
            notice.show(result.fullNotice, at: now)
        }
        return result
    }

    /// Applies `action`. First the mode may handle it in its own way, then it may be refused, and
    /// then the view may handle it. Otherwise it has its usual meaning.
    mutating func apply(_ action: Action) -> ActionResult {
        if let result = run.mode.behavior.respond(to: action, in: &self) { return result }
        if let reason = context.refusal(of: action) { return .notice(reason) }
        if let own = run.views.current.definition.respond(to: action, in: &self) { return own }

        switch action {
        case .quit: return .perform(.quit)
        case .close: return close()
        case .mouse(let mouse): return handleMouse(mouse)
        case .help(let action):
            input.apply(action, overflow: HelpOverlay(state: self).overflowLineCount)
        case .menu(let action): return handleMenuAction(action)
        case .input(let action): return handleInput(action)
        case .display(let action): return preferences.apply(action, on: display, in: context)
        case .view(let action): return changeView(action)
        case .selection(let action): return select(action)
        case .message(let action): return MessagesView.apply(action, in: &self)
        case .time(let action): return controlTime(action)
        case .cluster(let action): return changeCluster(action)
        case .run(let action): return startRun(action)
        case .lesson(let action): return enterLesson(action)
        case .puzzle(let action): return .perform(.puzzle(action))
        case .pareto(.toggleSearch): return toggleParetoSearch()
        case .pareto(.choose(let step)): paretoSearch.choose(step)
        case .pareto(.run): return applyParetoChoice()
        case .output(.export(let path)): return .perform(.export(path))
        case .output(.saveTopology(let path)): return .perform(.saveTopology(path))
        case .output(.share): return .perform(.share(nil))
        }
        return .done
    }

    // MARK: Closing

    /// Closes one thing: a popup, an unfinished link, the selected message, or a part of the
    /// view. If none of these is open, the mode decides: a race ends, for example.
    private mutating func close() -> ActionResult {
        if input.popup.isOpen {
            input.popup = .closed
            return .done
        }

        if run.selection.linkStart != nil {
            run.selection.linkStart = nil
            return .notice("no link is changed")
        }

        if isSelectedMessageVisible {
            run.views.messages.deselect()
            return .done
        }

        // After a rewind, a selected message may not have been sent yet. Deselecting it has no
        // visible effect, so a part of the view is closed as well.
        run.views.messages.deselect()
        return closePartOfView()
    }

    private var isSelectedMessageVisible: Bool { run.selectedMessage != nil }

    /// Closes the first thing, in the order below, that is open. If nothing is, the mode decides
    /// what to close.
    private mutating func closePartOfView() -> ActionResult {
        if run.views.mainPane == .uplink {
            run.views.current = .map
            return .done
        }

        // The path by which the value reached the selected node.
        let isPathChosen = run.cluster.details.path?.isChosen ?? false
        if isPathChosen, run.views.spread.followsSelection {
            run.views.spread.followsSelection = false
            return .done
        }

        // The charts still show the `EarlierRun`, unless they show a comparison instead, which is
        // then closed first.
        if run.cluster.details.earlierRun != nil {
            if let comparison = run.cluster.comparison, comparison.isShownInsteadOfEarlierRun {
                return .perform(.closeComparison(comparison.change.id))
            }
            return .perform(.discardEarlierRun)
        }

        if run.views.isZoomed {
            run.views.isZoomed = false
            return .done
        }
        return run.mode.behavior.close(in: &self)
    }

    // MARK: The view, the selection and time

    private mutating func changeView(_ action: ViewAction) -> ActionResult {
        let opensUplink = action == .toggleUplink && run.views.mainPane != .uplink
        if opensUplink { run.selection.isNodeHighlighted = true }
        return run.views.apply(action, in: context, showsLog: ScreenLayout(self).isVisible(.log))
    }

    mutating func select(_ action: SelectionAction) -> ActionResult {
        // Highlight the node before the geometry is computed. It may then get a pane beside the
        // map, which moves the nodes, and `neighbor` must find the next node in that new layout.
        if case .move = action { run.selection.isNodeHighlighted = true }
        let geometry = ScreenGeometry(state: self)
        return run.selection.apply(action, in: context, &run.views, neighbor: geometry.neighbor)
    }

    private mutating func controlTime(_ action: TimeAction) -> ActionResult {
        // In the uplink pane, a step of the default length (nil) follows the copies that the
        // selected node uploads.
        if stepsThroughUplink {
            let node = run.selection.node
            if action == .step(nil) { return run.clock.stepInUplink(of: node, in: context) }
            if action == .stepBack(nil) { return run.clock.stepBackInUplink(of: node, in: context) }
        }

        var result = run.clock.apply(action, in: context, &preferences)
        result.notice = result.notice ?? run.cluster.realNodes?.paceNotice(after: action)
        return result
    }

    // MARK: The cluster

    mutating func changeCluster(_ action: ClusterAction) -> ActionResult {
        switch action {
        case .nextTopology: return clusterCommands.switchTopology(by: 1, in: run.exploration)
        case .previousTopology: return clusterCommands.switchTopology(by: -1, in: run.exploration)
        case .cycleBatchInterval: return clusterCommands.cycleBatchInterval(in: &run.exploration)
        case .togglePartition: return clusterCommands.togglePartition()
        case .openPartitionMenu:
            input.popup = .partitionMenu
            return .done
        case .cutInHalves:
            input.popup = .closed
            return clusterCommands.cutInHalves()
        case .partition(let kind):
            input.popup = .closed
            return clusterCommands.partition(kind)
        case .heal:
            input.popup = .closed
            return clusterCommands.request([.heal], notice: "healed: all links work again")
        case .broadcast(let node):
            let origin = node ?? run.selection.node
            run.selection.highlight(origin)
            return clusterCommands.broadcast(at: origin)
        case .killOrRestart, .pauseOrResume:
            run.selection.isNodeHighlighted = true
            return clusterCommands.toggleOutage(
                of: run.selection.node, kills: action == .killOrRestart)
        case .pickLinkEnd: return pickLinkEnd()
        case .addNode: return addNode()
        case .removeNode: return removeNode()
        case .commands(let commands): return .perform(.commands(commands))
        }
    }

    private mutating func pickLinkEnd() -> ActionResult {
        let node = run.selection.node
        run.selection.isNodeHighlighted = true

        // The second press chooses the other end.
        if let start = run.selection.linkStart.take() {
            return start == node
                ? .notice("no link is changed") : clusterCommands.pickPair(start, node)
        }

        // The first press chooses the start, if links can be changed at all.
        guard run.cluster.snapshot.neighbors.count > 1 else {
            return .notice(
                "a link needs two nodes: \(keys.label(for: .cluster(.addNode))) adds one")
        }
        if let reason = context.refusalIfOver { return .notice(reason) }

        // The user needs the map, to choose the other end.
        run.selection.linkStart = node
        run.views.mainPane = .cluster
        input.popup = .closed
        return .done
    }

    // MARK: The Pareto search and lessons

    private mutating func toggleParetoSearch() -> ActionResult {
        if paretoSearch.isSearching {
            paretoSearch.stop()
            return .notice(
                "the search has stopped; \(keys.label(for: .pareto(.toggleSearch))) resumes it")
        }

        let scenario = run.cluster.snapshot.scenario
        if let obstacle = ParetoPlan.obstacle(for: scenario) { return .notice(obstacle) }
        paretoSearch.search(for: scenario)
        run.views.mainPane = .tradeOff
        return .done
    }

    /// Opens a lesson from another mode. Actions that only make sense in a lesson do nothing.
    private func enterLesson(_ action: LessonAction) -> ActionResult {
        switch action {
        case .openChapter(let index):
            let latest = preferences.catalog.stepToResume
            guard let index else { return .perform(.openLesson(latest)) }
            return .perform(.openLesson(LessonStep(latest.lesson, index: index)))
        case .openLesson(let lesson, let index):
            return .perform(.openLesson(preferences.catalog.step(in: lesson, chapter: index)))
        case .openStep(let step): return .perform(.openLesson(step))
        case .showContents, .answer, .forward, .back, .returnToStep, .toggleMore, .toggleHelp:
            return .done
        }
    }
}
