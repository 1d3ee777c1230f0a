import Engine

/// The facts that decide whether the screen shows an uplink.
extension DashboardState {
    /// True if the messages of simulated nodes wait for a bandwidth limit.
    var hasUplinks: Bool { realNodes == nil && snapshot.scenario.network.hasBandwidthLimit }

    /// True if the map has the uplink of the selected node beside it.
    var hasUplinkBesideMap: Bool {
        mainPane == .uplink
            || (hasUplinks && marksSelection && !showsSpread && latestChange.topologies == nil)
    }

    /// True if the keys for steps move from copy to copy in the uplink. A step length that the user
    /// has chosen takes priority.
    var stepsThroughUplink: Bool {
        mainPane == .uplink && hasUplinks && preferences.stepUnit == .wave
    }
}
