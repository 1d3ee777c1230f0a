import Drawing
import Engine
import Files

/// Saving a topology that the user has edited, and laying it out.
extension DashboardModel {
    /// Writes the topology to `path`, or to a new file if it is nil.
    mutating func saveTopology(to path: String?) -> Notice {
        let receipt = TopologyExport(snapshot: state.run.cluster.snapshot, ownFiles: savedFiles)
            .write(to: path)
        savedFiles.formUnion(receipt.versions)
        return .medium(receipt.notice)
    }

    /// Lays out the graphs on the screen that have no fixed shape. The results are discarded here,
    /// but stay in a cache, so the main loop need not wait for them when it draws.
    func prepareLayouts() {
        let snapshots = state.run.cluster.snapshots
        guard snapshots.contains(where: { $0.overlay.base.outline == .free }) else { return }

        let screen = ScreenGeometry(state: state)
        _ = screen.pictures

        // The animation after a change of topology also needs the layout at which it starts.
        guard let start = state.run.views.transition, let area = screen.clusterArea else { return }
        let count = snapshots[0].neighbors.count
        _ = ClusterLayout(before: start, nodeCount: count, columns: area.columns, rows: area.rows)
    }
}
