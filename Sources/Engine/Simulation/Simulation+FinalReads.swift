/// The last operations of a run. Usually every regular client makes a *final read*, which shows the
/// values that its node holds. Once `awaitsLastReplies` is set, the last reply or time-out finishes
/// the run.
extension Simulation {
    /// Starts the final reads. With real nodes, it first waits until no client has an open
    /// operation.
    mutating func beginFinalReads(_ nodes: inout some ClusterNodes) {
        if hasRealNodes && clients.openRegularOperationCount > 0 {
            let retryDelay = TimeSpan.milliseconds(10)
            return queue.insert(.finalReads, at: now + retryDelay)
        }
        awaitsLastReplies = true

        // Normally, all faults have ended by now. If the run keeps them in force, skip the nodes
        // that are down or paused, which could not reply.
        let skipsStoppedNodes = keepsFaultsForFinalReads
        let outages = outages
        let reads = clients.beginFinalReads { !(skipsStoppedNodes && outages.isPausedOrDown($0)) }
        for read in reads { invoke(read, &nodes) }

        // If that leaves no read, no reply would end the run, so it ends here.
        if skipsStoppedNodes && reads.isEmpty { enter(.finished) }
    }

    /// Schedules a repeat of an open final read, `delay` from now. The tester of real nodes asks
    /// for this.
    mutating func planFinalRead(after operation: ClientOperation, _ delay: TimeSpan) {
        guard let client = clients.client(of: operation) else { return }
        clients.planFinalRead()
        queue.insert(.anotherFinalRead(client), at: now + delay)
    }

    /// Stops the operations of a run without final reads, which finishes with the last reply.
    mutating func awaitLastReplies() {
        awaitsLastReplies = true
        enter(.recovering)
        if clients.openRegularOperationCount == 0 { enter(.finished) }
    }
}
