import Engine
import Search

/// Shrinking: the search for a minimal run that fails in the same way as the user's run.
///
/// The playground's `shrinking` says whether the user wants a search. The model starts a
/// `BackgroundShrinker` for it, and polls that whenever it updates the state.
extension DashboardModel {
    /// Starts or stops the shrinker to match the state, and shows the minimal run once it is found.
    mutating func pollShrinker() {
        guard case .playground(let playground) = state.run.mode, playground.shrinking.isSearching
        else {
            shrinker = nil
            return
        }

        let search = shrinker ?? BackgroundShrinker(clusters.first)
        shrinker = search

        switch search.outcome {
        case nil:
            state.run.mode = .playground(PlaygroundMode(shrinking: .searching(search.progress)))
        case .nothing(let reason)?:
            shrinker = nil
            state.run.mode = .playground(PlaygroundMode())
            announce(.long(reason))
        case .found(let cluster, let run)?:
            // Do not interrupt the user in a menu or on the command line.
            guard !state.input.popup.isOpen else { return }

            shrinker = nil
            minimalRun = cluster
            state.run.mode = .playground(PlaygroundMode(shrinking: .found(run)))
            perform(.run(.shrink))
        }
    }
}
