import Engine
import Formats

/// The cluster with which the program opened, and to which the command `:reset` returns. If the
/// program opened with a race or a lesson instead, `:reset` uses the defaults below.
struct OpeningCluster: Hashable {
    @Indirect var scenario = Scenario.interactiveDefault.withoutAntiEntropy
    var speed = Speed.opening
    /// True if anti-entropy is deferred, as `Exploration` describes.
    var defersAntiEntropy = true
    /// True if the user has chosen how often the clients send values. Otherwise a new batch
    /// interval may make them send more often, as `SteadyLoad` describes.
    var hasChosenPace = false
}
