extension ClusterSnapshot {
    /// The statistics since topology, protocol, network or rate last changed.
    public var figures: RunFigures {
        get { statistics }
        set { statistics = newValue }
    }
}

extension WatchedRun.Stretch {
    /// The statistics at the end of the stretch, as in a snapshot.
    public var figures: RunFigures { statistics }
}

extension Measurements {
    /// Returns the statistics at `now` since topology, protocol, network or rate last changed.
    public func figures(at now: Instant) -> RunFigures { statistics(at: now) }
}
