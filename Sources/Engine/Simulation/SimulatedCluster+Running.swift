/// The loops that advance a cluster. They merge three timelines, in this order at equal times:
///
/// 1. The simulation's events.
/// 2. The commands of the scenario's script, the next of which is due at `nextCommandTime`.
/// 3. The periodic *samples* of the protocol's monitor, which follows the protocol's progress.
///
/// A *protocol file* is a protocol written in Python.
extension SimulatedCluster {
    /// Handles the next event or scripted command if it is due at `limit` or before. Returns false
    /// if there is none.
    ///
    /// The monitor's samples are taken on the way, and do not count as steps.
    mutating func step(until limit: Instant) -> Bool {
        guard simulation.phase != .finished else { return false }

        // Nothing may be handled beyond the next sample before that sample is taken.
        while !handleEventOrCommand(until: min(limit, simulation.convergence.nextSampleTime)) {
            guard takeSample(before: limit) else { return false }
        }

        if simulation.phase == .finished { stopNodes() }
        return true
    }

    /// Handles the next event or scripted command if it is due at `limit` or before. Returns false
    /// if there is none.
    @inline(__always)
    private mutating func handleEventOrCommand(until limit: Instant) -> Bool {
        if simulation.step(until: min(limit, nextCommandTime), &nodes) { return true }

        let isCommandDue = nextCommandTime < .distantFuture && nextCommandTime <= limit
        if isCommandDue { followScript() }
        return isCommandDue
    }

    /// Takes the monitor's next sample if it is due before `limit`. Returns true if it did.
    @inline(__always)
    private mutating func takeSample(before limit: Instant) -> Bool {
        // A sample at `limit` itself waits, because the caller may yet give a command at that time.
        guard simulation.convergence.nextSampleTime < limit else { return false }
        // With neither a limit nor another event, the samples would go on for ever.
        guard limit < .distantFuture || nextInstant != nil else { return false }

        simulation.takeMonitorSample(of: nodes)
        return true
    }

    /// Handles all events that are due at `instant` or before, and moves the clock there.
    mutating func run(until instant: Instant) {
        // Only a protocol file looks ahead, and not while the dashboard observes it, because the
        // user may give a command at any time.
        if !simulation.isObserved,
            let runner = simulation.currentScenario.broadcastProtocol.traits.file?.runner
        {
            runWithLookahead(by: runner, until: instant)
        } else {
            runWithoutLookahead(until: instant)
        }

        if simulation.phase == .finished { stopNodes() }
        moveClock(to: instant)
    }

    private mutating func runWithoutLookahead(until instant: Instant) {
        // Use the cluster's own `step` as long as there are samples to take or a script to follow.
        while true {
            let isSampleDue = simulation.convergence.nextSampleTime < instant
            let isScriptUnfinished = nextCommandTime < .distantFuture
            guard isSampleDue || isScriptUnfinished, step(until: instant) else { break }
        }

        // The simulation handles any remaining events alone. That is faster: it may deliver many
        // messages of a flood in a single step.
        while simulation.phase != .finished {
            guard simulation.step(until: instant, allowsFastFlood: true, &nodes) else { break }
        }
    }

    /// Runs to a point within an instant. Unlike `run(until:)`, it stops once the run has had
    /// `eventCount` events, even if more are due. It then moves the clock to `instant`.
    mutating func run(to instant: Instant, eventCount: Int) {
        while self.eventCount < eventCount, step(until: instant) {}
        moveClock(to: instant)
    }

    // MARK: Protocol files

    /// Handles the events of a protocol file, whose `runner` talks to Python. A round trip is slow,
    /// so `lookahead` has coming events computed in advance.
    ///
    /// Where conditions are steady, such as a constant latency, it *prefetches* the events of the
    /// whole cluster in one trip. `update` tells when a prefetch is due. Between prefetches, it
    /// predicts the next event of single nodes, if the run `allowsNodeLookahead`.
    private mutating func runWithLookahead(by runner: any ProtocolRunner, until instant: Instant) {
        let allowsNodeLookahead = simulation.allowsNodeLookahead
        while step(until: instant) {
            let advice = lookahead.update(
                &simulation, &nodes, nextCommandTime: nextCommandTime,
                allowsNodeLookahead: allowsNodeLookahead)
            if advice == .prefetchNow {
                let beforeNextCommand = nextCommandTime - .microseconds(1)
                lookahead.prefetch(for: self, by: runner, until: beforeNextCommand)
            }
        }
    }

    /// Tells the nodes of a protocol file that the run is over. A second call does nothing.
    mutating func stopNodes() {
        guard simulation.currentScenario.broadcastProtocol.traits.file != nil else { return }
        for index in nodes.all.indices where simulation.outages.states[index] != .down {
            simulation.actingNode = NodeID(index)
            nodes.stop(NodeID(index), on: &simulation)
        }
    }
}
