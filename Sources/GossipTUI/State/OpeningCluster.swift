import Engine
import Formats

/// The cluster with which the program opened, to which `:reset` returns. A program that opens with
/// a race or a lesson has the default cluster.
struct OpeningCluster: Hashable {
    @Indirect var scenario = Scenario.playground.withoutAntiEntropy
    var speed = Speed.opening
    /// True if its first fault switches anti-entropy on.
    var defersAntiEntropy = true
    /// True if its load stays when the batch interval changes.
    var hasChosenPace = false
}
