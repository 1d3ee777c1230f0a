/// The operations for a control run.
///
/// When the user changes a setting, the dashboard compares the *live* run, which it shows, with a
/// *control run*: a copy that goes on with the old settings. `PairedRun` gives it the same requests
/// as the live run.
extension SimulatedCluster {
    /// Buffers the trace from now on, and frees what was measured. The run stays the same.
    mutating func stopMeasuring() { simulation.stopMeasuring() }

    /// Stops the cluster's own requests, apart from the final reads.
    mutating func stopClientRequests() {
        // The pacer schedules values that are sent one at a time.
        simulation.pacer = nil

        // Cancel the next request, and any request that waits for an idle client.
        simulation.nextOperationTime = nil
        simulation.isOperationWaitingForClient = false

        // Commands that wait to drop, delay or duplicate a message are meant for the live run.
        simulation.pendingMessageCommands = []
    }

    /// Sends a request of another run now, unless this run is over or has sent that value itself.
    mutating func repeatRequest(_ original: ClientOperation) {
        guard simulation.phase != .finished,
            let operation = simulation.clients.beginRepetition(of: original)
        else { return }
        simulation.invoke(operation, &nodes)
    }

    /// Gives each running node the random numbers and the batch timing of the same node in `twin`,
    /// the run with the new settings. This is called right after the change, so that chance, such
    /// as a lucky choice of gossip peers, has less influence on which run looks better.
    mutating func synchronizeNodes(with twin: SimulatedCluster) {
        for node in twin.nodes.all where !simulation.outages.isPausedOrDown(node.id) {
            simulation.actingNode = node.id
            nodes.synchronize(with: node, on: &simulation)
        }
    }
}
