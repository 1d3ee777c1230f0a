import Drawing
import Engine
import Formats

/// Describing the latest change of settings, such as a new topology, for its comparison.
///
/// The comparison has two sides: the present scenario (`changed`), and the same scenario with the
/// change undone (`baseline`). A `ScenarioDifference` has both. *Real nodes* are programs under
/// test, which run in place of simulated nodes.
extension ChangeDetector {
    /// The latest change of settings; nil if there is none, or if it makes no difference.
    var changeOfSettings: LatestChange? {
        guard let setting = latestSetting else { return nil }

        let difference = setting.difference(in: snapshot.scenario)
        guard !difference.isEmpty else { return nil }

        // Some protocols choose their own links, and real nodes may ignore the topology.
        if difference.changesTopology, !snapshot.followsTopology { return nil }

        return LatestChange(
            id: ChangeID(start: setting.start, commandCount: setting.commandIndices.upperBound),
            kind: kind(of: difference), difference: difference, settingChange: setting,
            antiEntropyStart: commandSummary.antiEntropyStart)
    }

    /// The latest change of a setting, whether or not it makes a difference.
    private var latestSetting: SettingChange? {
        guard run.hasRealNodes else { return commandSummary.latestSettingChange }

        // A recording of real nodes has their changes, but not always the commands that made them.
        guard let recorded = run.latestPeriodBoundary else { return nil }
        return SettingChange(from: recorded.before.scenario, at: recorded.at)
    }

    /// Returns the kind of a change of settings, which decides what the summary beside the map
    /// explains. If several settings differ, batching comes first, and then the topology.
    private func kind(of difference: ScenarioDifference) -> LatestChange.Kind {
        if comparesBatchIntervals(difference), isPlainPlayground { return .batching }

        // The screen keeps a table of the topologies that the user has tried.
        if difference.changesTopology,
            let topologies = state.exploration.topologies.comparison(
                with: difference.scenarios.baseline.overlay, in: snapshot)
        {
            return .topology(topologies)
        }
        return .settings
    }

    /// Returns true if the two sides spread values by the same rule, but with different batch
    /// intervals. A rule that sends only on a timer does not count.
    private func comparesBatchIntervals(_ difference: ScenarioDifference) -> Bool {
        let protocols = difference.scenarios.map(\.broadcastProtocol)
        let hasOtherInterval = protocols.differs { $0.batching.interval }
        let hasSameRule = !protocols.differs { $0.rule }
        return hasOtherInterval && hasSameRule && !protocols.changed.traits.sending.alwaysBatches
    }
}
