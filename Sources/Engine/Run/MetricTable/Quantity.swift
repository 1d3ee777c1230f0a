/// A metric of one cluster at one time, as a lesson or a goal names it. `max` is that metric at the
/// end of the run, and `reached of pull at 1.5` is `reached` in the cluster named `pull` after 1.5
/// s.
///
/// In arithmetic, such as `max of a / max of b`, each operand has its own cluster and time.
package struct Quantity: Hashable, Sendable {
    package let metric: Metric
    /// The index of the cluster, where a lesson runs several.
    package let scene: Int
    /// The time; nil for the end.
    package let instant: Instant?
    /// The quantity as the user wrote it.
    package let text: String

    package init(_ metric: Metric, scene: Int = 0, at instant: Instant? = nil, text: String? = nil)
    {
        self.metric = metric
        self.scene = scene
        self.instant = instant
        self.text = text ?? metric.name
    }
}

/// The values of quantities in a run. A quantity with nothing to measure has no entry.
package typealias Readings = [Quantity: Double]
