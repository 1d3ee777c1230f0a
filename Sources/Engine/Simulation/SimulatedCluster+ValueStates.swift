extension SimulatedCluster {
    /// Returns the states of all values, as a `ValueSurvey` finds them.
    ///
    /// `inFlight` lists the messages in flight, or a sample of them; nil to collect them here.
    /// If the run hands its trace to a consumer, and does not measure it, the caller must pass the
    /// `measurements` that it has made from that trace.
    func valueStates(
        inFlight: (messages: [Transfer], omittedCount: Int)? = nil,
        from measurements: Measurements? = nil
    ) -> ValueStates {
        let measurements = measurements ?? simulation.trace.measurements
        let ledger = measurements.ledger

        // Unless the dashboard observes the run, the ledger may only count the holders of a value.
        // The simulation's `holdings` then tell which nodes they are.
        let holdings = simulation.trace.isObserved ? nil : simulation.holdings
        var incomplete = ledger.incompleteSpreads(holdings)

        // A dormant node that has stored values on disk counts as their holder already, which may
        // make those values complete.
        if simulation.outages.hasDormantNodes {
            incomplete = incomplete.map(simulation.includingStoredCopy)
                .filter { $0.holderCount < ledger.liveCount }
        }

        return ValueSurvey.states(
            of: incomplete, acceptedCount: ledger.acceptedCount, in: self,
            faults: measurements.faults,
            inFlight: inFlight)
    }
}
