extension Experiment {
    /// Runs only the failure detector, with the scenario's faults but no clients, and returns the
    /// report. Faults without an end last until the run is over.
    ///
    /// Membership updates and values share packets, including probes. To measure detection alone,
    /// `gossip-lab run` therefore adds this second run.
    package func membership(
        while isWanted: (RunProgress) -> Bool = { _ in true }
    ) -> MembershipReport {
        var log = MembershipLog()
        _ = Experiment(scenario.forMembership).run(while: isWanted) { log.fold($0, at: $1) }
        return MembershipReport(log, nodeCount: scenario.nodeCount)
    }

    /// The failure detector's traffic per node in an idle cluster.
    package var probeTraffic: ProbeTraffic {
        var quiet = scenario
        quiet.faults = []
        quiet.nemesis = Nemesis()
        quiet.script = nil
        quiet = quiet.forMembership
        let length = scenario.membership.probeInterval * 30
        quiet.workload.timeLimit = length
        var cluster = SimulatedCluster(quiet, isMeasured: true)
        cluster.run(until: .distantFuture)
        let seconds = Double(scenario.nodeCount) * length.inSeconds
        let traffic = cluster.probeTraffic
        return ProbeTraffic(
            packetsPerSecond: Double(traffic.packets) / seconds,
            bytesPerSecond: Double(traffic.bytes) / seconds)
    }
}

extension Scenario {
    /// The cluster and its faults without clients, running long enough to detect the last fault.
    var forMembership: Scenario {
        var scenario = self
        scenario.hasDurableNodes = false
        scenario.network.delivery = .ideal
        scenario.workload = Workload()
        scenario.workload.rate = 0
        scenario.workload.hasFinalReads = false
        scenario.script = script(transformedBy: { command in
            switch command {
            case .change(.network(var model)):
                model.delivery = .ideal
                return .change(.network(model))
            case .change(let change) where change.changesLoad: return nil
            default: return command
            }
        })

        let lastFault = faults.map { max($0.start, $0.end ?? .zero) }.max() ?? .zero
        let last = max(lastFault, script?.steps.last?.instant.sinceStart ?? .zero)
        // After a fault other than a crash, convergence may take a push/pull exchange or two
        // rejoins: at the first rejoin, a node may only learn that it must refute its death.
        let areCrashes =
            faults.allSatisfy { fault in
                if case .kill = fault.fault { fault.end == nil } else { false }
            } && scriptedCommands.allSatisfy(\.command.needsNoRepair)
        let exchange = broadcastProtocol.exchangeInterval(nodeCount: nodeCount) ?? .zero
        let repair = areCrashes ? .zero : exchange + (membership.rejoinInterval ?? .zero) * 2
        let timeout =
            membership.probeInterval * 10 + membership.minSuspicionTimeout(count: nodeCount) * 3
        scenario.workload.timeLimit =
            max(last, nemesis.families.isEmpty ? .zero : workload.timeLimit ?? .zero) + timeout
            + repair
        return scenario
    }
}

extension LiveCommand {
    /// True unless the command begins or ends a fault other than a lasting crash.
    fileprivate var needsNoRepair: Bool {
        switch self {
        case .strike(.kill), .broadcast, .change, .message: true
        case .strike, .partition, .heal, .healLinks, .restart, .resume: false
        }
    }
}
