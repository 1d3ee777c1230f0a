/// A look into the future of a value, for the dashboard's view of its broadcast tree.
extension WatchedRun {
    /// Returns when and from where `value` will have reached each node, unless the user intervenes.
    /// Returns nil if no node has the value yet, or if its arrivals are too old to be kept.
    ///
    /// A copy of the run continues until all nodes have the value, until no node has learned it for
    /// `patience`, or for about `eventLimit` events. For real nodes, it ends with the recording.
    package func expectedArrivals(of value: ValueID, patience: TimeSpan, eventLimit: Int = 100_000)
        -> ValueArrivals?
    {
        // The conditions for stopping are checked once per slice of this many events.
        let sliceLength = 100
        var future = self

        for _ in 0..<eventLimit / sliceLength {
            guard let latestArrival = future.cluster.watchLog.arrivals[value]?.arrivals.last?.at
            else { break }
            let hasReachedAll = future.cluster.spread(of: value).holderCount >= scenario.nodeCount
            if hasReachedAll { break }

            let deadline = latestArrival + patience
            var stepCount = 0
            while stepCount < sliceLength, future.step(until: deadline) { stepCount += 1 }
            let hasNoEventBeforeDeadline = stepCount == 0
            if hasNoEventBeforeDeadline { break }
        }
        return future.cluster.watchLog.arrivals[value]
    }
}
