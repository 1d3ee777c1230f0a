import Engine
import Search
import Text

/// The search for the Pareto front of latency and messages, and the choice of a point on it.
extension DashboardState {
    /// Opens the trade-off pane and searches for the front, or stops the search.
    mutating func toggleSearch() {
        if paretoSearch.isSearching {
            paretoSearch.stop()
            return setNotice(
                "the search has stopped; \(keys.label(for: .pareto(.toggleSearch))) resumes it")
        }
        if let obstacle = ParetoPlan.obstacle(for: run.cluster.snapshot.scenario) {
            return setNotice(obstacle)
        }
        paretoSearch.search(for: run.cluster.snapshot.scenario)
        run.views.mainPane = .tradeOff
    }

    /// Applies the chosen combination to the cluster, without a restart if possible.
    mutating func runCombination() -> Effect? {
        guard let choice = paretoSearch.choice else { return nil }
        // The cluster must be visible.
        if !shows(.cluster) { run.views.current = .map }
        let present = run.cluster.snapshot.scenario
        let scenario = choice.scenario(from: present)
        let rate = scenario.workload.rate
        let size = scenario.nodeCount == present.nodeCount ? "" : ", \(scenario.nodeCount) nodes"
        let load = size + (rate == present.workload.rate ? "" : ", at \(rate.grouped) requests/s")
        let back = "; \(keys.label(for: .run(.back))) brings yours back"
        // Beside the name, the notice has up to 60 columns.
        let name = choice.name.count + 60 <= columns ? choice.name : choice.label
        guard scenario != present else { return refuse("the cluster is \(name) already") }
        paretoSearch.made = scenario
        if !run.cluster.isOver, let changes = scenario.liveChanges(from: present) {
            notice = "the cluster is now \(name)\(load)\(back)"
            return .commands(changes.map(LiveCommand.change))
        }
        run = run.next(scenario)
        notice = "a new run of \(name)\(load)\(back)"
        return .restart(scenario)
    }

    /// True if the cluster is a combination that the user has chosen, and not the user's own.
    var isCombination: Bool { paretoSearch.made == run.cluster.snapshot.scenario }
}

extension ParetoSearch.Combination {
    /// Returns `present` with the cluster, the load and the protocol of the combination.
    fileprivate func scenario(from present: Scenario) -> Scenario {
        var wanted = present
        // Faults may name nodes that a smaller cluster lacks.
        if present.nodeCount != scenario.nodeCount { wanted.faults = [] }
        wanted.nodeCount = scenario.nodeCount
        wanted.network = scenario.network
        wanted.workload.rate = scenario.workload.rate
        wanted.workload.valueSize = scenario.workload.valueSize
        wanted.broadcastProtocol = scenario.broadcastProtocol
        if SearchSpace.includes("topology", for: scenario) { wanted.overlay = scenario.overlay }
        return wanted
    }
}
