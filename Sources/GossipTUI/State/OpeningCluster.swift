import Engine
import Formats

/// The cluster with which the program opened, to which `:reset` returns. A program that opens with
/// a race or a lesson has the default cluster.
struct OpeningCluster: Hashable {
    @Indirect var scenario = Scenario.playground.withoutAntiEntropy
    var speed = Speed.opening
    /// True if the cluster starts without anti-entropy, and its first fault switches that on.
    var defersAntiEntropy = true
    /// True if the user has chosen the clients' pace. The `SteadyLoad` then does not replace it
    /// when the batch interval changes.
    var hasChosenPace = false
}
