import Engine

/// Steps through the uplink of the selected node, which is busy for too short a time to be caught
/// by pausing.
extension DashboardState {
    /// Makes the uplink the main pane, or the map again.
    mutating func toggleUplink() {
        guard mainPane != .uplink else { return view = .map }
        mainPane = .uplink
        marksSelection = true
    }

    /// Returns the effect of a step to the end of the present copy or, from an idle uplink, to the
    /// next upload.
    mutating func stepInUplink() -> Effect? {
        let next = details.uplink?.copies.map(\.end).filter { $0 > now }.min()
        if let next { return seek(to: next) }
        playback = .paused
        return whileRunning(.step(.upload(selectedNode)))
    }

    /// Returns the effect of a step to the start of the previous copy or, from an idle uplink, to
    /// the start of its latest busy period.
    mutating func stepBackInUplink() -> Effect? {
        guard let uplink = details.uplink, !uplink.copies.isEmpty else {
            return refuse("\(snapshot.names[selectedNode]) has sent no value yet")
        }
        guard now < uplink.end else { return seek(to: uplink.start) }
        let previous = ([uplink.start] + uplink.copies.map(\.end)).filter { $0 < now }.max()
        return seek(to: previous ?? uplink.start - .microseconds(1))
    }
}
