extension WatchedRun {
    /// Returns the arrivals that `value` will have unless a command intervenes; nil if it has none.
    ///
    /// A copy of the run continues until all nodes have the value, until no node has learned it for
    /// `patience`, or for about `eventLimit` events. For real nodes, it ends with the recording.
    package func expectedArrivals(of value: ValueID, patience: TimeSpan, eventLimit: Int = 100_000)
        -> ValueArrivals?
    {
        let sliceLength = 100
        var future = self
        for _ in 0..<eventLimit / sliceLength {
            guard let latest = future.cluster.watchLog.arrivals[value]?.arrivals.last?.at,
                future.cluster.spread(of: value).holderCount < scenario.nodeCount
            else { break }
            var stepCount = 0
            while stepCount < sliceLength, future.step(until: latest + patience) { stepCount += 1 }
            if stepCount == 0 { break }
        }
        return future.cluster.watchLog.arrivals[value]
    }
}
