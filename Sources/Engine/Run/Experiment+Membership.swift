/// Extra runs that measure a protocol's failure detector.
extension Experiment {
    /// Runs only the failure detector, with the scenario's faults but no clients, and returns the
    /// report. Faults without an end last until the run is over.
    ///
    /// In a normal run, the clients' values share packets with the detector's messages. To measure
    /// detection alone, `gossip-lab run` therefore adds this second run.
    package func runFailureDetector(
        while isWanted: (RunProgress) -> Bool = { _ in true }
    ) -> MembershipReport {
        var log = MembershipLog()
        _ = Experiment(scenario.withFailureDetectorOnly).run(while: isWanted) {
            log.fold($0, at: $1)
        }
        return MembershipReport(log, nodeCount: scenario.nodeCount)
    }

    /// The failure detector's traffic per node in an idle cluster. Reading it simulates a run.
    package var probeTraffic: ProbeTraffic {
        var quiet = scenario
        quiet.faults = []
        quiet.nemesis = Nemesis()
        quiet.script = nil
        quiet = quiet.withFailureDetectorOnly
        let measuredIntervalCount: Int64 = 30
        let length = scenario.membership.probeInterval * measuredIntervalCount
        quiet.workload.timeLimit = length

        var cluster = SimulatedCluster(quiet, isTraceMeasured: true)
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
    var withFailureDetectorOnly: Scenario {
        var scenario = self
        scenario.hasDurableNodes = false
        scenario.network.delivery = .ideal
        scenario.workload = Workload()
        scenario.workload.rate = 0
        scenario.workload.hasFinalReads = false

        // The script must not undo these settings. Its changes of the network keep the ideal
        // delivery, and its changes of the clients' load are dropped.
        scenario.script = script(transformedBy: { command in
            switch command {
            case .change(.network(var model)):
                model.delivery = .ideal
                return .change(.network(model))
            case .change(let change) where change.changesLoad: return nil
            default: return command
            }
        })

        // Leave time for some node to probe a failed node, and then for the suspicion to time out.
        let timeToSuspect = membership.probeInterval * 10
        let timeToDeclareDead = membership.minSuspicionTimeout(count: nodeCount) * 3
        let detectionTime = timeToSuspect + timeToDeclareDead
        scenario.workload.timeLimit = lastDisturbanceTime + detectionTime + membershipRepairTime
        return scenario
    }

    /// The time from the start until the last fault begins or ends, or until the script's last
    /// step. The random faults of a nemesis count as lasting until the time limit.
    private var lastDisturbanceTime: TimeSpan {
        let lastFault = faults.map { max($0.start, $0.end ?? .zero) }.max() ?? .zero
        let lastStep = script?.steps.last?.instant.sinceStart ?? .zero
        let hasNemesis = !nemesis.families.isEmpty
        let nemesisEnd = hasNemesis ? (workload.timeLimit ?? .zero) : .zero
        return max(lastFault, lastStep, nemesisEnd)
    }

    /// The extra time that the member lists may need to agree again; zero if all listed and
    /// scripted faults are lasting crashes.
    ///
    /// After any other fault, live nodes may still consider each other dead. They can mend that by
    /// swapping their whole lists: in a periodic *exchange* with a live node, or in a *rejoin* with
    /// a node that they consider dead. The time is one exchange interval plus two rejoin intervals.
    private var membershipRepairTime: TimeSpan {
        let areLastingCrashes = faults.allSatisfy { scheduled in
            guard case .kill = scheduled.fault else { return false }
            return scheduled.end == nil
        }
        if areLastingCrashes, scriptedCommands.allSatisfy(\.command.needsNoRepair) { return .zero }

        let exchange = broadcastProtocol.exchangeInterval(nodeCount: nodeCount) ?? .zero
        return exchange + (membership.rejoinInterval ?? .zero) * 2
    }
}

extension ClusterCommand {
    /// True if the command crashes nodes, or neither begins nor ends a fault.
    fileprivate var needsNoRepair: Bool {
        switch self {
        case .strike(.kill), .broadcast, .change, .message: true
        case .strike, .partition, .heal, .healLinks, .restart, .resume: false
        }
    }
}
