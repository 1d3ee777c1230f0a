/// A metric of one cluster at one time, as a lesson or a goal names it. Two examples:
///
///     max                      the metric `max` at the end of the run
///     reached of pull at 1.5   the metric `reached` in the cluster named `pull`, after 1.5 s
///
/// An expression such as `max of a / max of b` has two quantities, each with its own cluster and
/// time.
package struct Quantity: Hashable, Sendable {
    package let metric: Metric
    /// The index of the cluster among the *scenes*, the clusters that a lesson runs.
    package let sceneIndex: Int
    /// The time at which the metric is read; nil for the end of the run.
    package let instant: Instant?
    /// The quantity as the user wrote it.
    package let text: String

    package init(_ metric: Metric, scene: Int = 0, at instant: Instant? = nil, text: String? = nil)
    {
        self.metric = metric
        self.sceneIndex = scene
        self.instant = instant
        self.text = text ?? metric.name
    }
}

/// The values of quantities in a run. A quantity with nothing to measure has no entry.
package typealias Readings = [Quantity: Double]
