/// A look into the future of a value, for the dashboard's view of its broadcast tree.
extension WatchedRun {
    /// Returns the arrivals that `value` will have unless a command intervenes; nil if it has none.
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
            if stepCount == 0 { break }
        }
        return future.cluster.watchLog.arrivals[value]
    }
}
