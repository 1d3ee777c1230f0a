import Engine

/// The user's choices that last through variations of a cluster, such as a new seed or topology.
struct Experiment: Hashable {
    /// The topologies that the user has tried.
    @Indirect var topologies = TopologyTable()
    /// True if the first fault that loses values switches anti-entropy on; false once the user has
    /// made a choice about it. Until then, its random short cuts would blur the topologies.
    var defersAntiEntropy = false
    /// True if empty batches were on when the user last switched batches off.
    var sendsEmptyBatches = false

    /// Returns the part for a run of an unrelated cluster.
    func next() -> Experiment { Experiment(sendsEmptyBatches: sendsEmptyBatches) }
}
