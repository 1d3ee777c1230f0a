import Engine
import Search

/// The searches that run on other threads: the Pareto search, and the shrinking of a failure.
///
/// The state says whether the user wants a search. Each poll starts or stops the search to match
/// that, and copies its progress into the state.
struct BackgroundSearches: Sendable {
    enum ShrinkingEnd {
        case found
        case notFound(reason: String)
    }

    /// Nil unless the Pareto search is running.
    private var paretoRuns: BackgroundRuns?
    /// The number of outcomes that `paretoRuns` has yet to deliver.
    private var pendingParetoRunCount = 0
    /// Nil unless a failure is being shrunk. Releasing a shrinker stops its search.
    private var shrinker: BackgroundShrinker?
    /// The latest minimal failing run that was found, at its start; nil if there is none.
    @Indirect private(set) var minimalRun: ClusterRun?

    var isSearchingPareto: Bool { paretoRuns != nil }
    var isShrinking: Bool { shrinker != nil }
    var isRunning: Bool { isSearchingPareto || isShrinking }

    mutating func pollPareto(_ search: inout ParetoSearch) {
        let finished = paretoRuns?.takeFinished() ?? []
        pendingParetoRunCount -= finished.count
        search.add(finished)

        if search.isSearching, paretoRuns == nil || pendingParetoRunCount == 0 {
            let runs = search.remainingRuns
            paretoRuns = BackgroundRuns(runs)
            pendingParetoRunCount = runs.count
        }
        if !search.isSearching { paretoRuns = nil }
    }

    /// Polls the shrinking of `failingRun`. Returns its end once, and otherwise nil.
    mutating func pollShrinker(of failingRun: ClusterRun, in state: inout DashboardState)
        -> ShrinkingEnd?
    {
        guard case .playground(let playground) = state.run.mode, playground.shrinking.isSearching
        else {
            shrinker = nil
            return nil
        }

        let running = shrinker ?? BackgroundShrinker(failingRun)
        shrinker = running

        switch running.outcome {
        case nil:
            state.run.mode = .playground(PlaygroundMode(shrinking: .searching(running.progress)))
            return nil
        case .notFound(let reason)?:
            shrinker = nil
            state.run.mode = .playground(PlaygroundMode())
            return .notFound(reason: reason)
        case .found(let cluster, let run)?:
            // Do not interrupt the user in a menu or on the command line. A later poll has the run.
            guard !state.input.popup.isOpen else { return nil }

            shrinker = nil
            minimalRun = cluster
            state.run.mode = .playground(PlaygroundMode(shrinking: .found(run)))
            return .found
        }
    }

    /// Stops the shrinking, and waits until its runs have ended. A poll still gets its outcome.
    func stopShrinker() { shrinker?.stop() }

    /// Stops both searches, and drops the results that no poll has taken.
    mutating func discard() {
        paretoRuns = nil
        shrinker = nil
    }
}
