// The public interface calls a run's statistics `figures`. Inside the package, they are called
// `statistics`, and these members only forward to that name.

extension ClusterSnapshot {
    /// The statistics since topology, protocol, network or rate last changed.
    public var figures: RunFigures {
        get { statistics }
        set { statistics = newValue }
    }
}

extension WatchedRun.Stretch {
    /// The statistics at the end of this part of the run, as in a snapshot.
    public var figures: RunFigures { statistics }
}

extension Measurements {
    /// Returns the statistics at `now` since topology, protocol, network or rate last changed.
    public func figures(at now: Instant) -> RunFigures { statistics(at: now) }
}
