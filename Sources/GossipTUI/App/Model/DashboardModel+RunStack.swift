import Drawing
import Engine

/// The stack of previous runs, to which the user can return.
///
/// An action that replaces the run usually pushes the old run on `runStack` first. The user's undo
/// key pops it.
extension DashboardModel {
    /// The number of previous runs that are kept. Large runs use a lot of memory.
    private static let maxRunStackDepth = 5

    /// Returns true if undo should return to the `previous` run after `action` and its `effect`.
    func canUndo(_ action: Action, with effect: Effect, to previous: RunState) -> Bool {
        // Trying a result of the Pareto search for good settings counts, whatever its effect.
        let isWorthKeeping = action == .pareto(.run) || effect.canBeUndone(in: previous.cluster)

        // The mode has a say too. A lesson does not keep a chapter's run when the next chapter
        // opens, so that undo returns to the run from before the lesson.
        return isWorthKeeping && previous.mode.behavior.keepsRun(after: effect)
    }

    /// Keeps the clusters and their `run`, so that the user can return to them.
    mutating func pushRun(_ run: RunState) {
        runStack = runStack.suffix(Self.maxRunStackDepth - 1) + [(clusters, run)]
    }

    /// Returns to the previous run. If there is none, the user's own run stays, and any other mode,
    /// such as a lesson, gives way to the playground, the default cluster.
    @discardableResult
    mutating func popRun() -> Notice? {
        if let entry = runStack.popLast() {
            clusters = entry.clusters
            state.run = entry.run
            state.input.popup = .closed
            return Notice("back to your cluster")
        }

        if state.run.mode.traits.isUserRun {
            var notice = Notice("there is no previous run")
            let canReset = state.context.refusal(of: .run(.reset)) == nil
            if canReset { notice.advice = adviceOnUndoing }
            return notice
        }

        // Bypass the model's own `perform`, which would push the run that the user is leaving.
        let previous = state.run
        let result = state.perform(.run(.startPlayground), at: wallClock.now)
        guard let effect = result.effect else { return nil }
        return execute(PreparedEffect(effect: effect), notice: result.fullNotice, from: previous)
    }

    /// Returns to the user's own run from a prepared one, such as a lesson's.
    mutating func returnToUserRun() {
        while !state.run.mode.traits.isUserRun, !runStack.isEmpty { popRun() }
    }
}
