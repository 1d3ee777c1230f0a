import Drawing
import Engine
import Formats
import Text

/// Free play with one cluster, of simulated or real nodes: the main screen.
///
/// A failed run can be *shrunk*: a search in the background looks for a minimal run that still
/// fails. One key starts the search, stops it, and shows its result:
///
///     idle ── key ─▶ searching ── success ─▶ found ── key ─▶ MinimalRunMode
///       ▲──── key ──────┘
struct PlaygroundMode: ModeBehavior, Hashable {
    @Indirect var shrinking = ShrinkState.idle

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        action == .run(.shrink) ? shrink(in: &state) : nil
    }

    /// Closes the first of these that is open: the comparison after a change, the selected node's
    /// uplink beside the map, or the cluster of a thousand nodes (the "wave").
    func close(in state: inout DashboardState) -> ActionResult {
        if let comparison = state.run.cluster.comparison {
            return .perform(.closeComparison(comparison.change.id))
        }
        if state.run.hasUplinkBesideMap {
            state.run.selection.isMarked = false
            return .done
        }
        let isWave = state.run.cluster.snapshot.scenario == .wave
        return isWave && state.run.cluster.hasPreviousRun ? .perform(.popRun()) : .done
    }

    func footer(in state: DashboardState) -> FooterKeys {
        FooterKeys.usual(in: state).calling(.run(.shrink), shrinkWord(in: state))
    }

    /// Playback must not step over the moment at which the automatic speed turns to slow motion.
    func nextStop(in state: DashboardState) -> PlaybackStop? {
        AutomaticSpeed(state.run.cluster, state.preferences)?.slowMotionStop
    }

    func speed(in state: DashboardState) -> Speed? {
        AutomaticSpeed(state.run.cluster, state.preferences)?.speed
    }

    // MARK: Shrinking

    /// Starts or stops the search, or shows the run that it found.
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
        if snapshot.scenario.workload.timeLimit == nil {
            return "\(key) needs a run with an end: :time-limit 20 starts one"
        }
        let hasLostValues =
            !snapshot.outdatedNodes.isEmpty || snapshot.statistics.incompleteCount > 0
        return snapshot.phase == .finished && hasLostValues
            ? nil
            : "\(key) needs a run that has lost values at its end, and shrinks it to a minimal run"
    }

    /// Returns the footer's word for the shrink key; nil if the key currently does nothing.
    private func shrinkWord(in state: DashboardState) -> String? {
        switch shrinking {
        case .searching(let progress):
            "stop: \(state.columns >= 70 ? progress.words : "\(progress.seconds) s")"
        case .found: "minimal run"
        case .idle: shrinkingObstacle(in: state) == nil ? "minimal run" : nil
        }
    }

    /// Returns the hint beside the outcome of a failed run; nil while it is being shrunk.
    func shrinkHint(in state: DashboardState) -> StyledText? {
        guard !shrinking.isSearching, let word = shrinkWord(in: state) else { return nil }
        return StyledText(state.keys.label(for: .run(.shrink)), .key) + .label(" \(word)")
    }
}
