import Drawing
import Engine
import Formats
import Text

/// Free play with one cluster of simulated or real nodes: the main screen.
///
/// A failed run can be shrunk. One key starts the search, stops it, and shows its result:
///
///     idle ── key ─▶ searching ── success ─▶ found ── key ─▶ MinimalRunMode
///       ▲──── key ──────┘
struct PlaygroundMode: ModeBehavior, Hashable {
    @Indirect var shrinking = ShrinkState.idle

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        action == .run(.shrink) ? shrink(in: &state) : nil
    }

    /// Closes the first of these that is open:
    ///
    /// 1. The comparison that shows the effect of the user's latest change.
    /// 2. The pane with the selected node's uplink.
    /// 3. The "wave", a demonstration with 1,024 nodes. The run before it returns.
    func close(in state: inout DashboardState) -> ActionResult {
        if let comparison = state.run.cluster.comparison {
            return .perform(.closeComparison(comparison.change.id))
        }
        if state.run.hasUplinkBesideMap {
            // Taking the highlight off the selected node hides its pane.
            state.run.selection.isNodeHighlighted = false
            return .done
        }
        let isWave = state.run.cluster.snapshot.scenario == .wave
        return isWave && state.run.cluster.hasPreviousRun ? .perform(.popRun()) : .done
    }

    func footer(in state: DashboardState) -> FooterKeys {
        FooterKeys.usual(in: state).relabeling(.run(.shrink), shrinkWord(in: state))
    }

    /// Returns the moment, just before the next value starts, at which `AutomaticSpeed` turns to
    /// slow motion. A fast frame must end there, or it would skip the start of that value.
    func nextStop(in state: DashboardState) -> PlaybackStop? {
        AutomaticSpeed(state.run.cluster, state.preferences)?.slowMotionStop
    }

    func speed(in state: DashboardState) -> Speed? {
        if state.fitsSpeedToValues { return LargeFlood(state.run.cluster)?.speed ?? .opening }
        return AutomaticSpeed(state.run.cluster, state.preferences)?.speed
    }

    // MARK: Shrinking

    private func shrink(in state: inout DashboardState) -> ActionResult {
        switch shrinking {
        case .found(let run): return .perform(.showMinimalRun(run))
        case .searching:
            state.run.mode = .playground(PlaygroundMode(shrinking: .idle))
            return .notice(
                "the search has stopped; \(state.keys.label(for: .run(.shrink))) starts it again")
        case .idle:
            if let obstacle = shrinkingObstacle(in: state) { return .notice(obstacle) }
            state.run.mode = .playground(
                PlaygroundMode(shrinking: .searching(ShrinkState.Progress())))
            return .done
        }
    }

    /// Returns the reason why the run cannot be shrunk; nil if it can.
    private func shrinkingObstacle(in state: DashboardState) -> String? {
        let key = state.keys.label(for: .run(.shrink))
        let snapshot = state.run.cluster.snapshot
        if let realNodes = state.run.cluster.realNodes {
            return realNodes.hasFailed
                ? nil : "\(key) needs a run that has failed, and shrinks it to a minimal run"
        }

        // A simulated run has failed if nodes still lack values at its end.
        let isEndless = snapshot.scenario.workload.timeLimit == nil
        if isEndless {
            return "\(key) needs a run with an end: :time-limit 20 starts one"
        }
        let hasLostValues =
            !snapshot.outdatedNodes.isEmpty || snapshot.statistics.incompleteCount > 0
        return snapshot.phase == .finished && hasLostValues
            ? nil
            : "\(key) needs a run that has lost values at its end, and shrinks it to a minimal run"
    }

    /// The narrowest screen whose footer gives the search's whole progress, such as `24 runs in
    /// 35 s of up to 2 min`. A narrower footer gives only the seconds.
    private static let minColumnsForFullProgress = 70

    /// Returns the footer's word for the shrink key; nil if the key currently does nothing.
    private func shrinkWord(in state: DashboardState) -> String? {
        switch shrinking {
        case .searching(let progress):
            let hasRoom = state.columns >= Self.minColumnsForFullProgress
            return hasRoom ? "stop: \(progress.words)" : "stop: \(progress.seconds) s"
        case .found: return "minimal run"
        case .idle:
            let canShrink = shrinkingObstacle(in: state) == nil
            return canShrink ? "minimal run" : nil
        }
    }

    /// Returns the hint `S minimal run`, for the line with a failed run's outcome; nil if the run
    /// cannot be shrunk, and while the search is under way.
    func shrinkHint(in state: DashboardState) -> StyledText? {
        guard !shrinking.isSearching, let word = shrinkWord(in: state) else { return nil }
        return StyledText(state.keys.label(for: .run(.shrink)), .key) + .label(" \(word)")
    }
}
