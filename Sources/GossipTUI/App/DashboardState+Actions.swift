import Drawing
import Engine
import Lessons

/// Passing each action to the parts of the state that it concerns.
///
/// An `Action` is the meaning of a key, a click or a typed line. The state changes only what the
/// screen shows. Its `ActionResult` may have a notice for the user, and an `Effect` on clusters or
/// files, which `DashboardModel` then performs.
extension DashboardState {
    /// Applies `action`, and shows its notice in place of the last. The model performs its effect.
    mutating func perform(_ action: Action, at now: ContinuousClock.Instant) -> ActionResult {
        // A redraw changes only the terminal, which the main loop owns.
        if action == .display(.redraw) { return .done }

        let result = apply(action)
        // A command that the notice suggests stays in sight while the user types it.
        if input.popup.commandLine != nil, result == .done {
            notice.keepOnlyAdvice()
        } else {
            notice.show(result.response, at: now)
        }
        return result
    }

    /// Applies `action`. The mode gets it first, and then, unless it is refused, the view.
    mutating func apply(_ action: Action) -> ActionResult {
        if let result = run.mode.behavior.respond(to: action, in: &self) { return result }
        if let reason = context.refusal(of: action) { return .notice(reason) }
        if let own = run.views.current.definition.respond(to: action, in: &self) { return own }

        switch action {
        case .quit: return .perform(.quit)
        case .close: return close()
        case .point(let mouse): return point(mouse)
        case .help(let action): input.apply(action, overflow: HelpOverlay(state: self).overflow)
        case .menu(let action): return useMenu(action)
        case .input(let action): return takeInput(action)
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
        case .pareto(.run): return runCombination()
        case .output(.export(let path)): return .perform(.export(path))
        case .output(.saveTopology(let path)): return .perform(.saveTopology(path))
        case .output(.share): return .perform(.share(nil))
        }
        return .done
    }

    /// Closes one thing, the first of these that is open: a popup, a half-made link, the selected
    /// message, the uplink pane, the chosen node's path, the run that a change in the past has
    /// replaced, the zoom, and last of all the mode.
    private mutating func close() -> ActionResult {
        if input.popup.isOpen {
            input.popup = .closed
            return .done
        }
        if run.selection.linkStart.take() != nil { return .notice("no link is changed") }

        // After a rewind, the selected message may not have been sent yet. It is deselected too,
        // but nothing visible has then been closed, so the key goes on to the next thing.
        let showsMessage = run.selectedMessage != nil
        run.views.messages.deselect()
        if showsMessage { return .done }

        if run.views.mainPane == .uplink {
            run.views.current = .map
        } else if run.cluster.details.path?.isChosen == true, run.views.spread.followsSelection {
            run.views.spread.followsSelection = false
        } else if run.cluster.details.earlierRun != nil {
            // A comparison that covers the earlier run closes first.
            if let comparison = run.cluster.comparison, comparison.coversEarlierRun {
                return .perform(.closeComparison(comparison.change.id))
            }
            return .perform(.hideEarlierRun)
        } else if run.views.isZoomed {
            run.views.isZoomed = false
        } else {
            return run.mode.behavior.close(in: &self)
        }
        return .done
    }

    private mutating func changeView(_ action: ViewAction) -> ActionResult {
        let opensUplink = action == .toggleUplink && run.views.mainPane != .uplink
        if opensUplink { run.selection.isMarked = true }
        return run.views.apply(action, in: context, showsLog: ScreenLayout(self).includes(.log))
    }

    mutating func select(_ action: SelectionAction) -> ActionResult {
        // A marked node may get a pane of its own, which moves the nodes on the map.
        if case .move = action { run.selection.isMarked = true }
        let geometry = ScreenGeometry(state: self)
        return run.selection.apply(action, in: context, &run.views, neighbor: geometry.neighbor)
    }

    private mutating func controlTime(_ action: TimeAction) -> ActionResult {
        if stepsThroughUplink {
            let node = run.selection.node
            if action == .step(nil) { return run.clock.stepInUplink(of: node, in: context) }
            if action == .stepBack(nil) { return run.clock.stepBackInUplink(of: node, in: context) }
        }

        var result = run.clock.apply(action, in: context, &preferences)
        result.notice = result.notice ?? run.cluster.realNodes?.paceNotice(after: action)
        return result
    }

    /// Returns the result of a key that acts on the cluster, usually commands for the model.
    mutating func changeCluster(_ action: ClusterAction) -> ActionResult {
        switch action {
        case .nextTopology: return clusterCommands.switchTopology(by: 1, in: run.exploration)
        case .previousTopology: return clusterCommands.switchTopology(by: -1, in: run.exploration)
        case .cycleBatchInterval: return clusterCommands.cycleBatchInterval(in: &run.exploration)
        case .toggleCut: return clusterCommands.toggleCut()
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
            run.selection.mark(node ?? run.selection.node)
            return clusterCommands.broadcast(at: run.selection.node)
        case .killOrRestart, .pauseOrResume:
            run.selection.isMarked = true
            return clusterCommands.toggleOutage(
                of: run.selection.node, kills: action == .killOrRestart)
        case .toggleLink: return markOrToggleLink()
        case .addNode, .removeNode: return addOrRemoveNode(isAdded: action == .addNode)
        case .commands(let commands): return .perform(.commands(commands))
        }
    }

    /// Marks the selected node as one end of a link, or adds or removes the link to it.
    private mutating func markOrToggleLink() -> ActionResult {
        let node = run.selection.node
        run.selection.isMarked = true

        // The second press chooses the other end.
        if let start = run.selection.linkStart.take() {
            return start == node
                ? .notice("no link is changed") : clusterCommands.toggleLink(start, node)
        }

        // The first press marks the start, if links can be changed at all.
        guard run.cluster.snapshot.neighbors.count > 1 else {
            return .notice(
                "a link needs two nodes: \(keys.label(for: .cluster(.addNode))) adds one")
        }
        if let refusal = context.whileRunning(.commands([])).notice { return .notice(refusal) }

        // The user needs the map, to choose the other end.
        run.selection.linkStart = node
        run.views.mainPane = .cluster
        input.popup = .closed
        return .done
    }

    /// Starts or stops the search for the settings with the best trade-off of cost and latency.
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
        case .chapter(let index):
            let latest = preferences.catalog.resumption
            guard let index else { return .perform(.openLesson(latest)) }
            return .perform(.openLesson(LessonStep(latest.lesson, index: index)))
        case .open(let lesson, let index):
            return .perform(.openLesson(preferences.catalog.step(in: lesson, chapter: index)))
        case .step(let step): return .perform(.openLesson(step))
        case .showContents, .answer, .forward, .back, .returnTo, .toggleMore, .toggleHelp:
            return .done
        }
    }
}
