import Engine
import Search

/// Shrinking: the search for a minimal run that fails in the same way as the user's run.
///
/// The *playground* is the mode in which the user plays freely with a cluster. Its `shrinking` says
/// whether the user wants a search. The model starts a `BackgroundShrinker` for it, and polls that
/// whenever it updates the state.
extension DashboardModel {
    /// Starts or stops the shrinker to match the state, and shows the minimal run once it is found.
    mutating func pollShrinker() {
        guard case .playground(let playground) = state.run.mode, playground.shrinking.isSearching
        else {
            // Releasing a shrinker stops its search.
            shrinker = nil
            return
        }

        let running = shrinker ?? BackgroundShrinker(clusters.first)
        shrinker = running

        switch running.outcome {
        case nil:
            // The search goes on.
            state.run.mode = .playground(PlaygroundMode(shrinking: .searching(running.progress)))
        case .notFound(let reason)?:
            shrinker = nil
            state.run.mode = .playground(PlaygroundMode())
            announce(.long(reason))
        case .found(let cluster, let run)?:
            // Do not interrupt the user in a menu or on the command line. A later call shows the
            // run.
            guard !state.input.popup.isOpen else { return }

            shrinker = nil
            minimalClusterRun = cluster
            state.run.mode = .playground(PlaygroundMode(shrinking: .found(run)))
            // Now that the run is found, the action that started the search switches to that run.
            perform(.run(.shrink))
        }
    }
}
