import Engine

/// Zoom, and the followed value.
extension DashboardState {
    /// Gives the main pane the whole screen, or brings the other panes back.
    mutating func zoom(_ isZoomed: Bool) {
        self.run.views.isZoomed = isZoomed
        if isZoomed { notice = "\(keys.label(for: .view(.zoom(nil)))) brings the other panes back" }
    }

    mutating func toggleValue() {
        guard run.selection.followedValue == nil else {
            run.selection.followedValue = nil
            return setNotice("no longer following a value")
        }
        guard let value = run.selection.focus ?? run.cluster.snapshot.recentValues.last?.value
        else {
            return setNotice("no value yet")
        }
        follow(value)
        run.selection.isPinned = false
        notice =
            "following the value in the picture; \(keys.label(for: .selection(.toggleValue))) stops"
    }

    mutating func follow(_ value: ValueID) {
        let newest = run.cluster.snapshot.recentValues.last?.value
        guard value.index <= newest?.index ?? -1 else {
            return setNotice(
                newest.map { "no value \(value) yet: the newest is \($0)" } ?? "no value yet")
        }
        run.selection.followedValue = value
        run.selection.isPinned = true
        if run.views.current == .statistics { run.views.mainPane = .value }
        notice =
            "following value \(value); \(keys.label(for: .selection(.toggleValue))) stops following"
    }

    mutating func followSlowestValue() {
        guard let slowest = run.cluster.snapshot.statistics.slowestValue else {
            return setNotice("no value has reached every node yet")
        }
        follow(slowest)
    }

    /// Follows the value `step` places after the current value, or the newest value.
    mutating func moveValue(by step: Int) {
        guard let newest = run.cluster.snapshot.recentValues.last?.value else {
            return setNotice("no value yet")
        }
        let wanted = (run.selection.value?.index).map { $0 + step } ?? newest.index
        follow(ValueID(min(max(0, wanted), newest.index)))
    }
}
