import Engine

/// The facts that decide whether the screen shows an uplink.
extension DashboardState {
    /// True if the keys for steps move from copy to copy in the uplink. A step length that the user
    /// has chosen takes priority.
    var stepsThroughUplink: Bool {
        run.views.mainPane == .uplink && run.cluster.hasUplinks && preferences.stepUnit == .wave
    }
}
