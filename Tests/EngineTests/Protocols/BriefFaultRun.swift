@testable import Engine

/// A small cluster whose clients never stop writing, with a few faults in a short window.
///
/// `LivenessRun` lets the clients stop, and an idle cluster has other ways to find a loss. Here,
/// a value that is stranded for as long as clients write misses its deadline.
///
/// A run waits at the start of the window, where it gets all its faults. It is a value, so each
/// combination of faults costs only a copy, and the simulation from there on.
struct BriefFaultRun {
    static let latency = TimeSpan.milliseconds(100)
    /// Four round trips: enough for a loss, its detection, and the messages that repair it.
    static let window = latency * 8

    private static let windowStart = Instant.zero + .seconds(2)
    private static let windowEnd = windowStart + window
    /// A delay after which the message is overtaken by a later request and its answer.
    private static let effects: [MessageCommand.Effect] = [.drop, .delay(latency * 5)]

    private var cluster: SimulatedCluster
    /// The lowest number that the next fault may name, so that each pair is tried in one order.
    private var nextMessage: Int
    /// The commands that begin and end outages, at their times.
    private var outages: [(time: Instant, command: ClusterCommand)] = []
    /// The time by which all faults have ended.
    private var calm = windowEnd
    /// The cluster and its faults, for the message of a failed test.
    private(set) var summary: String

    /// Creates a run under a steady load. `change` may choose other settings, and add faults.
    init(
        of spreading: BroadcastProtocol, nodeCount: Int, seed: Int,
        _ change: (inout Scenario) -> Void = { _ in }
    ) {
        var scenario = Scenario().seeded(UInt64(seed))
        scenario.nodeCount = nodeCount
        scenario.broadcastProtocol = spreading
        scenario.hasDurableNodes = true
        scenario.workload.rate = 30
        scenario.workload.requests = [.broadcast]
        scenario.workload.timeLimit = nil
        change(&scenario)

        cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        cluster.run(until: Self.windowStart)
        nextMessage = cluster.simulation.messageCount
        summary = "\(nodeCount) nodes, seed \(seed), \(scenario.faults):"
        for end in scenario.faults.compactMap(\.end) { calm = max(calm, .zero + end) }
    }

    /// Creates a run with a random size, load and network, whose links and nodes have a few faults
    /// that last for seconds.
    init(withRandomFaultsOf spreading: BroadcastProtocol, seed: Int) {
        var random = RandomStream(seed: UInt64(seed), purpose: .node, index: 1_000)
        let nodeCount = [2, 3, 4, 5, 9][random.integer(below: 5)]
        self.init(of: spreading, nodeCount: nodeCount, seed: seed) { scenario in
            scenario.workload.rate = [3, 20, 60, 200][random.integer(below: 4)]
            // With a single client, most nodes have nothing of their own to send.
            if random.coin() { scenario.workload.clientCount = 1 }
            scenario.network.latency = LatencyModel(
                meanMilliseconds: [0, 10, 100, 400][random.integer(below: 4)],
                distribution: LatencyModel.Distribution.allCases[random.integer(below: 3)])
            for _ in 0...random.integer(below: 4) {
                scenario.faults.append(Self.drawFault(among: nodeCount, using: &random))
            }
        }
    }

    private static func drawFault(
        among nodeCount: Int, using random: inout RandomStream
    ) -> ScheduledFault {
        let one = NodeGroup.some(random.coin() ? 0 : random.integer(below: nodeCount))
        let far = random.coin() ? NodeGroup.everyone : .some(random.integer(below: nodeCount))
        let links: LinkGroup = [.way(one, far), .way(far, one), .mutual(one, far)][
            random.integer(below: 3)]
        let faults: [Fault] = [
            .cut(links), .loss(links, share: 0.6), .clog(links, by: latency * 7),
            .loss(.mutual(.everyone, .everyone), share: 0.3),
            .duplication(.mutual(.everyone, .everyone), share: 0.3),
            .pause(.nodes(one)), .kill(.nodes(one)),
        ]

        let start = windowStart.sinceStart + random.span(below: .seconds(3))
        let end = start + .milliseconds(1) + random.span(below: .seconds(3))
        return ScheduledFault(faults[random.integer(below: faults.count)], from: start, to: end)
    }

    var scenario: Scenario { cluster.simulation.initialScenario }

    // MARK: Faults

    /// The messages of the window that a further fault may hit. They include the repairs that the
    /// faults so far cause.
    private var laterMessages: Range<Int> {
        var copy = self
        copy.run(until: Self.windowEnd)
        return nextMessage..<max(nextMessage, copy.cluster.simulation.messageCount)
    }

    /// This run with one more fault, in every possible way.
    var withOneMoreFault: [BriefFaultRun] {
        laterMessages.flatMap { number in
            Self.effects.map { adding($0, toMessage: number) }
        }
    }

    private func adding(_ effect: MessageCommand.Effect, toMessage number: Int) -> BriefFaultRun {
        var run = self
        run.cluster.apply(.message(MessageCommand(effect, .number(number))))
        run.summary += " \(effect) message \(number)"
        run.nextMessage = number + 1
        if case .delay(let span) = effect { run.calm = max(calm, Self.windowEnd + span) }
        return run
    }

    /// Drops or delays a random message among the first `share` of `laterMessages`.
    mutating func addMessageFault(inFirst share: Double, using random: inout RandomStream) {
        let messages = laterMessages
        guard !messages.isEmpty else { return }

        let count = max(1, Int(Double(messages.count) * share))
        let delay = MessageCommand.Effect.delay(random.span(below: Self.window * 2))
        self = adding(
            random.coin() ? .drop : delay,
            toMessage: messages.lowerBound + random.integer(below: count))
    }

    /// Pauses or crashes a random node, from a time in the window, for up to two windows.
    mutating func addOutage(mayCrash: Bool, using random: inout RandomStream) {
        // The first node is special in most protocols.
        let node = NodeID(random.coin() ? 0 : random.integer(below: scenario.nodeCount))
        let start = Self.windowStart + random.span(below: Self.window)
        let end = start + random.span(below: Self.window * 2)

        let crashes = mayCrash && random.coin()
        let target = NodeTarget.nodes(.some(node.index))
        outages.append((start, .strike(crashes ? .kill(target) : .pause(target))))
        outages.append((end, crashes ? .restart(node) : .resume(node)))
        outages.sort { $0.time < $1.time }
        summary += " \(crashes ? "kill" : "pause") \(node) from \(start) to \(end)"
        calm = max(calm, end)
    }

    // MARK: Running

    private mutating func run(until end: Instant) {
        while let next = outages.first, next.time <= end {
            cluster.run(until: next.time)
            cluster.apply(outages.removeFirst().command)
        }
        cluster.run(until: end)
    }

    /// Returns true if every node has all values from before the end of the faults, at most
    /// `deadline` after that end.
    func recovers(within deadline: TimeSpan) -> Bool {
        var copy = self
        var elapsed = TimeSpan.zero
        while elapsed < deadline {
            elapsed = min(deadline, elapsed + Self.latency)
            copy.run(until: calm + elapsed)
            let missing = copy.cluster.simulation.trace.measurements.ledger.incompleteSpreads()
            if missing.allSatisfy({ $0.acceptedAt > calm }) { return true }
        }
        return false
    }
}
