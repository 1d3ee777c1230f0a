package import Engine

/// The animation that moves the nodes from the layout of the previous topology.
package struct LayoutTransition: Hashable, Sendable {
    package let from: ClusterTopology
    /// The part of the movement that is done, 0...1.
    package var progress: Double

    package init(from: ClusterTopology, progress share: Double) {
        self.from = from
        self.progress = share
    }
}
