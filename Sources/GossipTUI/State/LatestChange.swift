import Drawing
import Engine

/// The user's latest change of the cluster, if it is a partition, its end, or batching. The
/// `TopologyTable` has the changes of topology.
struct LatestChange: Hashable {
    enum Kind: Hashable {
        case partition
        case healing(Healing)
        case batching(BatchingTrial)
    }

    struct Healing: Hashable {
        let recovery: PartitionRecovery
        /// The values from before the healing that some node still lacks.
        let pending: ValueStates
        /// The path of the slowest of those values; nil if none was missing, or it is too old.
        let arrivals: ValueArrivals?
        /// The arrival with which that value got across the healed cut; nil if it has not yet.
        let crossing: ValueArrivals.Arrival?
    }

    let kind: Kind
    let start: Instant

    private static let trials = Cache<Scenario, BatchingTrial?>()

    /// Finds the change that `state` should explain at the moment that `history` shows.
    init?(in history: RunHistory, for state: DashboardState) {
        let (run, snapshot) = (history.run, state.snapshot)
        let spreading = snapshot.scenario.broadcastProtocol
        guard case .playground = state.mode, state.realNodes == nil, !state.hasMembership,
            spreading.traits.goal == nil, snapshot.protocolState.hasValues
        else { return nil }
        var batching = run.scenario.broadcastProtocol.batching
        var latest: (isBatching: Bool, start: Instant)? =
            state.wasRestartedForBatching ? (true, .zero) : nil
        for entry in history.entries where entry.moment <= run.moment {
            switch entry.liveCommand {
            case .broadcast, .message, .change(.rate): break
            case .change(.broadcastProtocol(let next)):
                if next.batching != batching { latest = (true, entry.moment.instant) }
                batching = next.batching
            case .heal, .healLinks: latest = (false, entry.moment.instant)
            default: latest = entry.liveCommand.cutsLinks ? (false, entry.moment.instant) : nil
            }
        }
        guard let latest else { return nil }
        if latest.isBatching {
            guard batching != .eager, !spreading.traits.alwaysBatches,
                let trial = Self.trials.value(
                    for: snapshot.scenario, compute: { BatchingTrial(snapshot.scenario) })
            else { return nil }
            (kind, start) = (.batching(trial), latest.start)
        } else if let cut = run.faultLog.cuts.last, snapshot.sides.contains(1) {
            (kind, start) = (.partition, cut.period.start)
        } else if let cut = run.faultLog.cuts.last, cut.period.end >= latest.start,
            let recovery = run.recovery, let count = recovery.valueCount
        {
            let pending = Array(snapshot.valueStates.incomplete.prefix { $0.value.index < count })
            let value = [recovery.slowestValue, pending.first?.value].compactMap(\.self).min()
            let arrivals = value.flatMap(run.arrivals)
            let crossing = arrivals?.arrivals.first {
                $0.at >= cut.period.end
                    && cut.links.contains(from: $0.source ?? $0.node, to: $0.node)
            }
            let healing = Healing(
                recovery: recovery, pending: ValueStates(pending), arrivals: arrivals,
                crossing: crossing)
            (kind, start) = (.healing(healing), cut.period.end)
        } else {
            return nil
        }
    }

    /// The stranded value that is being repaired; nil if there is none.
    var repairedValue: ValueID? {
        guard case .healing(let healing) = kind, let value = healing.arrivals?.value else {
            return nil
        }
        return healing.pending.state(of: value).isUnderWay ? value : nil
    }
}

extension DashboardState {
    /// The change that the pane beside the map explains, until the user closes it.
    var explainedChange: LatestChange? { latestChange?.start == closedChange ? nil : latestChange }
}
