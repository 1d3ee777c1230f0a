import Drawing
import Engine
import Formats

/// Broadcasting a value that shows the effect of a command: its *demonstration*.
///
/// A new topology or a cut is only visible when a value spreads through it. So after a command, the
/// dashboard chooses a telling origin, broadcasts there, and lets the map follow that value.
///
/// The broadcast is an ordinary recorded command, so replays do not depend on these rules, and
/// `ChangeDetector` finds its value in the history.
extension DashboardModel {
    /// Starts a value that shows the effect of `commands`, which have just changed the first
    /// cluster. `previous` is that cluster's snapshot before the commands. Returns a clause if the
    /// value's origin needs explaining.
    mutating func demonstrate(_ commands: [LiveCommand], after previous: ClusterSnapshot) -> String?
    {
        guard demonstratesCommands(in: previous) else { return nil }

        // The user's own broadcast needs no second value.
        if commands.last?.isBroadcast == true {
            turnToDemonstration()
            return nil
        }

        let present = clusters.first.snapshot(columns: 0)
        let difference = ScenarioDifference(from: previous.scenario, to: present.scenario)

        // Another topology: start where the two differ most.
        if difference.replacesTopology, let topologies = comparedTopologies(at: present),
            let origin = topologies.origin
        {
            demonstrateTopology(from: origin, in: present)
            let isExplained =
                topologies.isFromWorstOrigin && takesValues(in: present)
                && present.names == previous.names
            guard isExplained else { return nil }
            return "a value starts at \(present.names[origin]), \(topologies.worstOriginPhrase)"
        }

        // A cut or its end: start beside the cut. After healing, the values that were held up are
        // the demonstration, if there are any.
        if present.blockedLinks != previous.blockedLinks {
            let isCut = commands.contains(where: \.cutsLinks)
            let needsValue = isCut || present.valueStates.incomplete.isEmpty
            let partitioned = isCut ? present : previous
            startValue(at: needsValue ? partitioned.nodeBesideCut : nil, in: present)
            return nil
        }

        // Any other setting: repeat the value on the map, unless an edited link suggests an origin.
        if !difference.isEmpty || difference.addsRepair {
            let usualOrigin =
                previous.spread(of: state.run.selection.value)?.origin ?? state.run.selection.node
            startValue(at: present.nodeMostAffected(byEditOf: previous) ?? usualOrigin, in: present)
        }
        return nil
    }

    /// Returns true if commands get a demonstration in the cluster of `snapshot`. That needs a mode
    /// that wants it, a speed that the eye can follow, and a running simulation that has values.
    func demonstratesCommands(in snapshot: ClusterSnapshot) -> Bool {
        state.run.mode.traits.demonstratesCommands && state.run.clock.speed.isWatchable
            && snapshot.answers == nil && snapshot.protocolState.hasValues && !clusters.isOver
    }

    /// Returns the topologies that the latest change of the first cluster compares; nil if it is
    /// about something else. `snapshot` is that cluster's.
    mutating func comparedTopologies(at snapshot: ClusterSnapshot) -> TopologyComparison? {
        state.run.exploration.noteTopologies(of: clusters)
        let detector = ChangeDetector(of: clusters.first, at: snapshot, for: state.run)
        return detector?.latestChange?.topologies
    }

    /// Shows a value from `origin`. In a judged run, that is the next value of a client there.
    mutating func demonstrateTopology(from origin: NodeID, in snapshot: ClusterSnapshot) {
        if state.hasOutcome(in: snapshot.scenario), state.run.cluster.realNodes == nil {
            clusters.skipToValue(from: origin)
        }
        startValue(at: origin, in: snapshot)
    }

    /// Returns true if the dashboard may broadcast values of its own. A judged run must not get
    /// extra requests, and real nodes have their own clients. A run that ends with its first value
    /// would leave another unfinished.
    private func takesValues(in snapshot: ClusterSnapshot) -> Bool {
        !state.hasOutcome(in: snapshot.scenario) && !snapshot.scenario.endsAtConvergence
    }

    /// Broadcasts at `node`, if there is one, and turns the map to the demonstration.
    private mutating func startValue(at node: NodeID?, in snapshot: ClusterSnapshot) {
        if takesValues(in: snapshot), let origin = node.flatMap(snapshot.runningNode(preferring:)) {
            _ = clusters.apply(.broadcast(at: origin))
        }
        turnToDemonstration()
    }

    /// Makes the map and the value sets show the next value.
    private mutating func turnToDemonstration() {
        clusters.settle()
        state.run.selection.releaseValue()
        state.run.views.values.end = nil
    }
}

extension Clusters {
    /// Runs until a client's value begins at `origin`, for 2 s at most.
    fileprivate mutating func skipToValue(from origin: NodeID) {
        let step = TimeSpan.milliseconds(10)
        let maxStepCount = 200
        let firstNewIndex = first.snapshot(columns: 0).valueCount

        for _ in 0..<maxStepCount {
            advance(to: now + step)
            let newValues = first.history.run.spreads(of: firstNewIndex..<Int.max)
            if newValues.contains(where: { $0.origin == origin }) { return }
        }
    }
}
