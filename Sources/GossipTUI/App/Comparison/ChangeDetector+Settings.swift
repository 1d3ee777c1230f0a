import Drawing
import Engine
import Formats

/// Describing the latest change of settings, such as a new topology, for its comparison.
///
/// The comparison has two sides: the present scenario (`changed`), and the same scenario with the
/// change undone (`baseline`). A `ScenarioDifference` has both. *Real nodes* are programs under
/// test, which run in place of simulated nodes.
extension ChangeDetector {
    /// The latest change of settings, ready to be compared; nil if there is none, or if it makes no
    /// difference.
    var settingsToCompare: LatestChange? {
        guard let change = lastSettingChangeInHistory else { return nil }

        let difference = change.difference(in: snapshot.scenario)
        guard !difference.isEmpty else { return nil }

        // A new topology makes no difference to a protocol that chooses its own links, or to real
        // nodes that ignore it.
        if difference.changesTopology, !snapshot.followsTopology { return nil }

        let commandCountAfterChange = change.commandIndices.upperBound
        var latest = LatestChange(
            id: ChangeID(start: change.start, commandCount: commandCountAfterChange),
            kind: kind(of: difference), difference: difference, settingChange: change,
            antiEntropyStart: commandSummary.antiEntropyStart)
        if latest.kind == .batching, !difference.changesSeveralSettings {
            latest.earlierBatchings = earlierBatchings(than: difference)
        }
        return latest
    }

    /// The most intervals that are compared besides the two latest. `i` offers six in all.
    private static let maxEarlierIntervals = 4

    /// Returns the other batch intervals of this run and of those that it has replaced, newest
    /// first. Like the two in `difference`, they do or do not send empty batches.
    private func earlierBatchings(than difference: ScenarioDifference) -> [Batching] {
        let compared = difference.scenarios.map(\.broadcastProtocol.batching).both
        let sendsEmpty = compared.contains(where: \.sendsEmpty)
        let tried = cluster.comparisonRunner.batchingsOfReplacedRuns + commandSummary.batchings

        var seen = Set(compared.map(\.interval))
        let intervals = tried.reversed().map(\.interval).filter { seen.insert($0).inserted }
        return intervals.prefix(Self.maxEarlierIntervals).map { interval in
            interval.map { .every($0, sendsEmpty: sendsEmpty) } ?? .eager
        }
    }

    /// The time of the last change of settings and the scenario before it; nil if there is none.
    private var lastSettingChangeInHistory: SettingChange? {
        guard run.hasRealNodes else { return commandSummary.latestSettingChange }

        // A recording of real nodes has their changes, but not always the commands that made them.
        guard let boundary = run.latestPeriodBoundary else { return nil }
        return SettingChange(from: boundary.before.scenario, at: boundary.at)
    }

    /// Returns the kind of a change of settings, which decides what the summary beside the map
    /// explains. If several settings differ, batching comes first, and then the topology.
    private func kind(of difference: ScenarioDifference) -> LatestChange.Kind {
        // Batching is explained only in the playground mode, for simulated nodes that just spread
        // values. Any other cluster has a result of its own to show.
        if comparesBatchIntervals(difference), isPlainPlayground { return .batching }

        // The two topologies are looked up in the screen's table of those that the user has tried.
        if difference.changesTopology,
            let topologies = state.exploration.topologies.comparison(
                with: difference.scenarios.baseline.overlay, in: snapshot)
        {
            return .topology(topologies)
        }
        return .settings
    }

    /// Returns true if the two sides spread values by the same rule, but with different batch
    /// intervals. A rule that cannot send without batching does not count.
    private func comparesBatchIntervals(_ difference: ScenarioDifference) -> Bool {
        let protocols = difference.scenarios.map(\.broadcastProtocol)
        let hasOtherInterval = protocols.differs { $0.batching.interval }
        let hasSameRule = !protocols.differs { $0.rule }
        return hasOtherInterval && hasSameRule && !protocols.changed.traits.sending.alwaysBatches
    }
}
