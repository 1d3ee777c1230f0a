/// Extra runs that measure a protocol's failure detector, which tells each node which other nodes
/// are alive (the *membership*).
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

        let nodeSeconds = Double(scenario.nodeCount) * length.inSeconds
        let traffic = cluster.probeTraffic
        return ProbeTraffic(
            packetsPerSecond: Double(traffic.packets) / nodeSeconds,
            bytesPerSecond: Double(traffic.bytes) / nodeSeconds)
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

        // The script must not undo this: its networks become ideal, and it leaves the load alone.
        scenario.script = script(transformedBy: { command in
            switch command {
            case .change(.network(var model)):
                model.delivery = .ideal
                return .change(.network(model))
            case .change(let change) where change.changesLoad: return nil
            default: return command
            }
        })

        let detectionTime =
            membership.probeInterval * 10 + membership.minSuspicionTimeout(count: nodeCount) * 3
        scenario.workload.timeLimit = lastDisturbanceTime + detectionTime + membershipRepairTime
        return scenario
    }

    /// The time from the start until the last fault begins or ends, or until the script's last
    /// step. The random faults of a nemesis count as lasting until the time limit.
    private var lastDisturbanceTime: TimeSpan {
        let lastFault = faults.map { max($0.start, $0.end ?? .zero) }.max() ?? .zero
        let lastStep = script?.steps.last?.instant.sinceStart ?? .zero
        let nemesisEnd = nemesis.families.isEmpty ? .zero : (workload.timeLimit ?? .zero)
        return max(lastFault, lastStep, nemesisEnd)
    }

    /// The extra time that the member lists may need to agree again; zero if all scheduled faults
    /// are lasting crashes.
    ///
    /// After any other fault, convergence may take a push/pull exchange or two rejoins: at the
    /// first rejoin, a node may only learn that it must refute its death.
    private var membershipRepairTime: TimeSpan {
        let areLastingCrashes = faults.allSatisfy { fault in
            if case .kill = fault.fault { fault.end == nil } else { false }
        }
        if areLastingCrashes, scriptedCommands.allSatisfy(\.command.needsNoRepair) { return .zero }

        let exchange = broadcastProtocol.exchangeInterval(nodeCount: nodeCount) ?? .zero
        return exchange + (membership.rejoinInterval ?? .zero) * 2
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
