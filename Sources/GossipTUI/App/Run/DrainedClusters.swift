import Drawing
import Engine

/// A copy of the clusters in which no value is spreading any more.
///
/// If the topology changes while a value is being flooded, the value can miss nodes. And a value
/// that meets two topologies, or two batch intervals, measures neither of them. So before such a
/// change, the cluster is usually *drained*: it runs on until no value is spreading.
///
///     ────┬──────────────────────────┬────▶ simulated time
///       rate 0                  the change, and the commands
///     (clients stop)            that restart the clients
///
/// If the clients have to be stopped for this, they get an ordinary recorded command, `rate 0`, so
/// that repeating the run needs no special case for a drain. `Clusters.drain` does the work.
struct DrainedClusters {
    @Indirect private(set) var clusters: Clusters
    private let hasStoppedClients: Bool
    /// True if the user had rewound, so that `rate 0` has discarded the rest of the run.
    let hasDiscardedFuture: Bool

    /// Nil if `original` cannot be drained.
    init?(_ original: Clusters) {
        var copy = original
        guard let result = copy.drain() else { return nil }
        clusters = copy
        hasStoppedClients = result.hasStoppedClients
        hasDiscardedFuture = result.hasDiscardedFuture
    }

    /// Returns the user's `commands`, followed by those that restart the clients if they were
    /// stopped. `workload` is the load that the user wants, with `commands` already applied to it.
    func commandsRestoring(_ workload: Workload, after commands: [ClusterCommand])
        -> [ClusterCommand]
    {
        guard hasStoppedClients else { return commands }

        // Any change of the load among the commands is part of `workload`, which is set below.
        var result = commands.filter { !$0.changesLoad }

        // `rate 0` has removed the clients' pace, so restore it before the rate switches them on
        // again.
        if let pace = workload.pace { result.append(.change(.pace(pace))) }
        result.append(.change(.rate(workload.rate)))
        return result
    }
}

extension RunHistory {
    /// The recorded commands that restart the clients, if the user has rewound into a drain;
    /// otherwise empty. A new command there replaces the rest of the run, so these commands must be
    /// repeated, or the clients would stay silent.
    ///
    ///     ────┬────────────┬─────────────┬────▶ simulated time
    ///      `rate 0`   moment shown    `topology heap`  (the user's change)
    ///                                 `rate 100`       (restarts the clients)
    var upcomingClientRestarts: [ClusterCommand] {
        let hasStoppedClients = appliedEntries.last?.command == .change(.rate(0))
        let later = entries.dropFirst(appliedEntries.count)
        guard hasStoppedClients, let next = later.first else { return [] }

        // In a drain, the command after `rate 0` is the user's change of topology or batching. If
        // it sets the load instead, the clients were simply stopped and started again.
        let isPlainRestart = next.command.changesLoad
        if isPlainRestart { return [] }

        let nextCommands = later.prefix { $0.moment.instant == next.moment.instant }
        return nextCommands.map(\.command).filter(\.changesLoad)
    }
}

extension ClusterCommand {
    fileprivate var changesLoad: Bool { change?.changesLoad ?? false }
}
