/// A node that computes the mean of all nodes' inputs by push-sum.
///
/// Node i has the input i + 1. It starts with that as its sum, and a weight of 1. The two are its
/// *mass*. Once a round, it sends half of both to one random peer. Its estimate is the sum divided
/// by the weight. The totals over all nodes and messages never change (mass conservation), so a
/// lost or duplicated message shifts the result for good.
///
/// Kempe, Dobra and Gehrke, "Gossip-based computation of aggregate information", 2003. In addition,
/// each message carries all the values that clients have broadcast and the node holds. Those values
/// play no part in the mean; they let the node also serve as a broadcast protocol.
struct PushSumNode: DisseminationStrategy {
    private let nodeCount: Int
    private var rounds: RoundSchedule
    private(set) var input: Double
    private(set) var mass: PushSumMass

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.nodeCount = nodeCount
        rounds = RoundSchedule(id: id, nodeCount: nodeCount, in: broadcastProtocol, random: &random)
        input = Self.initialInput(of: id)
        mass = PushSumMass(sum: input, weight: 1)
    }

    static func initialInput(of id: NodeID) -> Double { Double(id.index + 1) }

    /// True while the node has enough weight to send half. Lost messages can drain the weight.
    var maySendLater: Bool { PushSumShare(halfOf: mass) != nil }

    mutating func start(on host: inout some NodeHost) { rounds.setTimer(on: &host) }

    /// Does nothing. A new value needs no queue, since each message carries all the node's values.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {}

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard broadcastProtocol.strategyType == Self.self else { return false }
        rounds.change(to: broadcastProtocol)
        rounds.setTimer(on: &host)
        return true
    }

    /// Raises the input when the user broadcasts at this node by hand after time zero. It adds the
    /// number of nodes, so that the mean of all inputs rises by 1.
    mutating func handleManualBroadcast() {
        input += Double(nodeCount)
        mass.sum += Double(nodeCount)
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        let numbers = [
            ("estimate", mass.estimate), ("sum", mass.sum), ("weight", mass.weight),
            ("input", input),
        ]
        return NodeReport(
            fields: numbers.map { name, number in ProtocolField(name, .number(number)) })
    }

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == firstStrategyTimer else { return }

        if let peer = rounds.nextPeer(among: host.neighbors), let share = PushSumShare(halfOf: mass)
        {
            // Encoding has rounded the share. Subtract exactly what is sent, because halving the
            // mass would add that rounding error to the total.
            let sent = share.mass
            mass.sum -= sent.sum
            mass.weight -= sent.weight
            host.send(share.content(carrying: host.values), to: peer)
        }
        rounds.setTimer(on: &host)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        for value in values { _ = host.learn(value, from: source) }
        if let share = PushSumShare(controlMessage) { mass.add(share.mass) }
    }
}

extension DisseminationRule {
    package static func pushSum(
        roundInterval: TimeSpan = standardRoundInterval
    ) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "push-sum", routing: .random, strategyType: { _ in PushSumNode.self },
            goal: PushSumMonitor.goal,
            recovery: .init(hasBuiltInFullRepair: true),
            messages: .init(verbs: [PushSumShare.verb]),
            reporting: .init(
                metrics: [PushSumMonitor.mean, PushSumMonitor.estimate, PushSumMonitor.error],
                monitor: PushSumMonitor()),
            wording: .init(
                summary: "half of a sum and a weight per round, to compute a mean",
                builtInRepairPhrase: "no repair of lost mass",
                message: { PushSumShare($0)?.mass.words }))
        return DisseminationRule(roundInterval: roundInterval, traits: traits)
    }
}
