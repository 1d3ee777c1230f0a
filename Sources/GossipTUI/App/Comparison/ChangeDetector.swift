import Drawing
import Engine
import Formats

/// Finds the user's latest change in the history of a run, such as a new topology or a partition.
///
/// The screen shows the effect of that change in two ways. A *comparison* has the latencies with
/// and without the change. A `Demonstration` is a value that the map follows. The detector chooses
/// both, and returns them as its `findings`. It is created again for each update of the state.
struct ChangeDetector {
    @Indirect private(set) var cluster: ClusterRun
    @Indirect private(set) var snapshot: ClusterSnapshot
    /// The state of the screen. Its table of tried topologies must include those of `cluster`.
    @Indirect private(set) var state: RunState
    /// The commands up to the moment shown.
    let commands: ArraySlice<RunHistory.Entry>
    /// The last intervention and the latest change of a setting among those commands.
    let commandSummary: CommandSummary

    var run: WatchedRun { cluster.history.run }

    /// Reads `cluster`, whose state at the moment shown is `snapshot`. Nil if changes are not
    /// compared: in a race of several clusters, and for real nodes (programs under test) whose
    /// workload has no values, or whose messages do not reveal them.
    init?(of cluster: ClusterRun, at snapshot: ClusterSnapshot, for state: RunState) {
        let isRace = !state.cluster.rivals.isEmpty
        guard !isRace, snapshot.hasSpreadingWorkload, !snapshot.hasHiddenValues else { return nil }

        self.cluster = cluster
        self.snapshot = snapshot
        self.state = state
        commands = cluster.pastCommands

        // Some changes of settings start a new run, and so are not among its commands.
        let scenarioOfReplacedRun = cluster.comparisonRunner.facts.predecessor
        commandSummary = CommandSummary(
            commands, in: cluster.history.run.scenario, after: scenarioOfReplacedRun)
    }

    // MARK: Findings

    /// The change to compare, and the value for the map to follow.
    ///
    /// The map demonstrates the `latestChange`. The comparison is usually of that change too, but
    /// after a fault it may return to a setting that was changed during the fault.
    var findings: (change: LatestChange?, demonstration: Demonstration?) {
        let latest = latestChange
        let demonstration = demonstration(of: latest)
        let isMapShowingRepair = demonstration?.isBeingRepaired ?? false
        let compared = changeToCompare(latest: latest, isMapShowingRepair: isMapShowingRepair)
        return (compared, demonstration)
    }

    /// The latest faults or the latest change of settings, whichever came later.
    var latestChange: LatestChange? { faultsUnlessSettingIsLater ?? settingsToCompare }

    // MARK: The kind of cluster

    /// True if the protocol does other work than spreading values, such as detecting failures or
    /// computing an average.
    var doesMoreThanSpreadValues: Bool {
        let hasMembership = !run.hasRealNodes && snapshot.scenario.usesMemberlist
        return hasMembership || !snapshot.protocolState.hasValues
            || snapshot.scenario.broadcastProtocol.traits.goal != nil
    }

    /// True if a fault gets an answer: in the playground mode, if the nodes only spread values.
    /// Other clusters have a result of their own to show, which matters more.
    var showsFaults: Bool {
        guard case .playground = state.mode else { return false }
        return !doesMoreThanSpreadValues
    }

    /// True if the nodes are also simulated. Only then is a new batch interval summarized.
    var isPlainPlayground: Bool { showsFaults && !run.hasRealNodes }
}
