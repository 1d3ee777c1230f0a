import Drawing
import Engine
import Files

/// Saving a topology that the user has edited, and computing the places of its nodes on the map.
extension DashboardModel {
    /// Writes the topology to `path`, or to a new file if it is nil.
    mutating func saveTopology(to path: String?) -> Notice {
        // The topology files that this session has written may be overwritten.
        let receipt = TopologyExport(
            snapshot: state.run.cluster.snapshot, ownFiles: savedTopologyFiles
        )
        .write(to: path)
        savedTopologyFiles.formUnion(receipt.versions)
        guard !receipt.files.isEmpty else { return .medium(receipt.notice) }

        let exportKey = state.keys.label(for: .output(.export(nil)))
        return .medium("\(receipt.notice); \(exportKey) saves the whole run")
    }

    /// Lays out the graphs on the screen that have no fixed shape. The results are discarded here,
    /// but stay in a cache, so the main loop need not wait for them when it draws.
    func prepareLayouts() {
        let snapshots = state.run.cluster.snapshots
        let hasFreeFormGraph = snapshots.contains { $0.overlay.base.outline == .free }
        guard hasFreeFormGraph else { return }

        // Reading `pictures` computes the layout of each cluster on the screen.
        let screen = ScreenGeometry(state: state)
        _ = screen.pictures

        // After a change of topology, an animation moves the nodes from their old places, so it
        // needs the layout of the old topology too.
        guard let transition = state.run.views.transition, let area = screen.clusterArea else {
            return
        }
        let nodeCount = snapshots[0].neighbors.count
        _ = ClusterLayout(
            before: transition, nodeCount: nodeCount, columns: area.columns, rows: area.rows)
    }
}
