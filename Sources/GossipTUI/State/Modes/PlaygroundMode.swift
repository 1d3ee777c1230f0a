import Drawing
import Engine
import Formats
import Text

/// Free play with one cluster, of simulated or real nodes. A failed run can be shrunk.
struct PlaygroundMode: ModeBehavior, Hashable {
    @Indirect var shrinking = ShrinkState.idle

    func respond(to action: Action, in state: inout DashboardState) -> Response {
        action == .run(.shrink) ? .handled(shrink(in: &state)) : .ignored
    }

    func close(in state: inout DashboardState) -> Effect? {
        if let comparison = state.run.cluster.latestChange.comparison {
            return .closeComparison(comparison.id)
        }
        if state.run.hasUplinkBesideMap {
            state.run.selection.isMarked = false
            return nil
        }
        return state.run.cluster.hasPreviousRun && state.run.cluster.snapshot.scenario == .wave
            ? .popRun() : nil
    }

    func footer(in state: DashboardState) -> FooterKeys {
        state.usualFooter.calling(.run(.shrink), shrinkWord(in: state))
    }

    func nextStop(in state: DashboardState) -> PlaybackStop? { state.slowMotionStop }

    func speed(in state: DashboardState) -> Speed? { state.automaticSpeed }

    // MARK: Shrinking

    /// Starts or stops the search, or shows the run that it found.
    private func shrink(in state: inout DashboardState) -> Effect? {
        var next = self
        switch shrinking {
        case .found(let run): return .showMinimalRun(run)
        case .searching:
            next.shrinking = .idle
            state.notice =
                "the search has stopped; \(state.keys.label(for: .run(.shrink))) starts it again"
        case .idle:
            if let obstacle = shrinkingObstacle(in: state) { return state.refuse(obstacle) }
            next.shrinking = .searching(ShrinkState.Progress())
        }
        state.run.mode = .playground(next)
        return nil
    }

    /// Returns the reason why the run cannot be shrunk; nil if it can.
    private func shrinkingObstacle(in state: DashboardState) -> String? {
        let (key, snapshot) = (state.keys.label(for: .run(.shrink)), state.run.cluster.snapshot)
        if let realNodes = state.run.cluster.realNodes {
            return realNodes.hasFailed
                ? nil : "\(key) needs a run that has failed, and shrinks it to a minimal run"
        }
        if snapshot.scenario.workload.timeLimit == nil {
            return "\(key) needs a run with an end: :time-limit 20 starts one"
        }
        let hasLost = !snapshot.outdatedNodes.isEmpty || snapshot.statistics.incompleteCount > 0
        return snapshot.phase == .finished && hasLost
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

/// Starting runs in the playground.
extension DashboardState {
    /// Starts the first cluster.
    mutating func play() -> Effect {
        run = run.next(.playground)
        run.selection.node = NodeID(Scenario.playground.nodeCount / 2)
        run.clock.speed = .opening
        run.views.current = .map
        notice =
            "Your turn: \(keys.label(for: TourStep.heap.action)) \(TourStep.heap.words), "
            + "\(keys.label(for: .cluster(.toggleCut))) partitions, "
            + "\(keys.label(for: .lesson(.chapter(nil)))) is a lesson."
        run.experiment.defersAntiEntropy = true
        return .restart(.playground.withoutAntiEntropy)
    }

    mutating func startWave() -> Effect {
        run = run.next(.wave)
        run.clock.speed = .real
        run.views.current = .map
        notice =
            "a wave through \(Scenario.wave.nodeCount.grouped) nodes; a partition starts at 6 s, and "
            + "\(keys.label(for: .run(.back))) goes back"
        return .start([Intro.wave])
    }

    /// Starts the cluster's scenario again with `seed`.
    mutating func again(seed: UInt64) -> Effect {
        var scenario = run.cluster.snapshot.scenario
        scenario.seed = seed
        run = run.next(scenario, isVariation: true)
        notice = "new run, seed \(seed)"
        return .restart(scenario)
    }
}
