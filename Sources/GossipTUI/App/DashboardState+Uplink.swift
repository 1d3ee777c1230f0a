import Engine

/// Steps through the uplink of the selected node, which is busy for too short a time to be caught
/// by pausing.
extension DashboardState {
    /// Makes the uplink the main pane, or the map again.
    mutating func toggleUplink() {
        guard run.views.mainPane != .uplink else { return run.views.current = .map }
        run.views.mainPane = .uplink
        run.selection.isMarked = true
    }

    /// Returns the effect of a step to the end of the present copy or, from an idle uplink, to the
    /// next upload.
    mutating func stepInUplink() -> Effect? {
        let next = run.cluster.details.uplink?.copies.map(\.end).filter { $0 > run.cluster.now }
            .min()
        if let next { return seek(to: next) }
        run.clock.playback = .paused
        return whileRunning(.step(.upload(run.selection.node)))
    }

    /// Returns the effect of a step to the start of the previous copy or, from an idle uplink, to
    /// the start of its latest busy period.
    mutating func stepBackInUplink() -> Effect? {
        guard let uplink = run.cluster.details.uplink, !uplink.copies.isEmpty else {
            return refuse("\(run.cluster.snapshot.names[run.selection.node]) has sent no value yet")
        }
        guard run.cluster.now < uplink.end else { return seek(to: uplink.start) }
        let previous = ([uplink.start] + uplink.copies.map(\.end)).filter { $0 < run.cluster.now }
            .max()
        return seek(to: previous ?? uplink.start - .microseconds(1))
    }
}
