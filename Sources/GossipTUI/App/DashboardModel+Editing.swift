import Drawing
import Engine
import Files

/// The effects of edits of the topology that need the model.
extension DashboardModel {
    /// Starts a new run of `scenario`. If only nodes were added or removed since `previous`, the
    /// value on the map starts again at the same node. Another topology gets its comparison.
    mutating func restart(as scenario: Scenario, after previous: RunState) {
        clusters = Clusters(clusters.first.restarted(as: scenario))
        let earlier = previous.cluster.snapshot
        let difference = ScenarioDifference(from: earlier.scenario, to: scenario)
        guard difference.changesTopology else { return }

        if difference.replacesTopology {
            let present = clusters.first.snapshot(columns: 0)
            guard demonstratesCommands(in: present),
                let origin = comparedTopologies(at: present)?.origin
            else { return }
            if !clusters.first.moveFirstValue(to: origin) {
                demonstrateTopology(from: origin, in: present)
            }
            return
        }

        // The broadcast below is a command like the user's, which needs the new run's state.
        updateState()

        // A checked run must not get extra requests.
        let takesValues = !state.hasOutcome && state.run.cluster.realNodes == nil
        let origin = earlier.spread(of: previous.selection.value)?.origin ?? previous.selection.node
        guard state.run.clock.speed.isWatchable, takesValues,
            let node = clusters.first.scenario.counterpart(of: origin, in: earlier.scenario)
        else { return }

        // The clients' first value goes first, so that the two do not overlap.
        clusters.advance(to: clusters.now + .milliseconds(50))
        if scenario.workload.rest != nil { _ = clusters.drain() }
        _ = apply([.broadcast(at: node)], notice: Notice(""))
    }

    /// Writes the topology to `path`, or to a new file if it is nil.
    mutating func saveTopology(to path: String?) -> Notice {
        let receipt = TopologyExport(snapshot: state.run.cluster.snapshot, ownFiles: savedFiles)
            .write(to: path)
        savedFiles.formUnion(receipt.versions)
        return .medium(receipt.notice)
    }

    /// Lays out the graphs on the screen, so that the main loop finds them in the cache.
    func prepareLayouts() {
        let snapshots = state.run.cluster.snapshots
        guard snapshots.contains(where: { $0.overlay.base.outline == .free }) else { return }

        let screen = ScreenGeometry(state: state)
        _ = screen.pictures
        guard let start = state.run.views.transition, let area = screen.clusterArea else { return }
        let count = snapshots[0].neighbors.count
        _ = ClusterLayout(before: start, nodeCount: count, columns: area.columns, rows: area.rows)
    }
}

extension Scenario {
    /// Returns the node of this scenario that is `node` of an earlier one, if the topologies
    /// differ only by added and removed nodes. For a removed node, it is the next one.
    fileprivate func counterpart(of node: NodeID, in earlier: Scenario) -> NodeID? {
        let old = earlier.overlay
        let new = overlay
        guard new.edits.count > old.edits.count, new.edits.starts(with: old.edits),
            new.base == old.base, new.baseNodeCount == old.baseNodeCount ?? earlier.nodeCount
        else { return nil }
        return min(new.node(withEditNumber: old.editNumber(of: node)), NodeID(nodeCount - 1))
    }
}
