/// A node that computes the mean of all nodes' inputs by push-sum.
///
/// Node i has the input i + 1. It starts with that as its sum, and a weight of 1. Once a round, it
/// sends half of both to one random peer. Its estimate is the sum divided by the weight. The totals
/// over all nodes and messages never change (mass conservation), so a lost or duplicated message
/// shifts the result for good.
///
/// Kempe, Dobra and Gehrke, "Gossip-based computation of aggregate information", 2003. In addition,
/// each message pushes the values of clients, so that the node also serves broadcasts.
struct PushSumNode: DisseminationStrategy {
    private var rounds: RoundSchedule
    private(set) var input: Double
    private(set) var mass: PushSumMass

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        rounds = RoundSchedule(id: id, nodeCount: nodeCount, in: broadcastProtocol, random: &random)
        input = Double(id.index + 1)
        mass = PushSumMass(sum: input, weight: 1)
    }

    mutating func start(on host: inout some NodeHost) { rounds.setTimer(on: &host) }

    mutating func take(_ value: ValueID, on host: inout some NodeHost) {}

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard broadcastProtocol.traits.computesMean else { return false }
        rounds.change(to: broadcastProtocol)
        rounds.setTimer(on: &host)
        return true
    }

    mutating func raiseInput(by amount: Double) {
        input += amount
        mass.sum += amount
    }

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == firstStrategyTimer else { return }
        if let peer = rounds.nextPeer(among: host.neighbors), let share = mass.half,
            let sent = PushSumMass(share)
        {
            mass.sum -= sent.sum
            mass.weight -= sent.weight
            host.send(
                Message.Content(
                    kind: .repair, payload: .all(host.values), controlMessages: [share]),
                to: peer)
        }
        rounds.setTimer(on: &host)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        for value in values { _ = host.learn(value, from: source) }
        if let share = PushSumMass(controlMessage) { mass.add(share) }
    }
}

/// The sum and the weight that a push-sum node holds, or that a message carries.
///
/// The arithmetic uses only basic IEEE 754 operations, which agree on all machines.
package struct PushSumMass: Hashable, Sendable {
    package var sum: Double
    package var weight: Double

    private static let verb = "share"
    /// The possible binary scales of a share. The largest keeps weights clear of underflow.
    private static let scales = -64...900

    /// The estimate of the mean.
    package var estimate: Double { sum / weight }

    mutating func add(_ other: PushSumMass) {
        sum += other.sum
        weight += other.weight
    }

    /// The message with half of the mass; nil if the weight is too small to divide.
    ///
    /// The wire has only whole numbers: `[s, w, e]` is the sum s / 2^e and the weight w / 2^e,
    /// where w has 31 bits.
    fileprivate var half: ControlMessage? {
        let scale = 31 - Int(weight.exponent)
        let factor = Double(sign: .plus, exponent: scale - 1, significand: 1)
        guard Self.scales.contains(scale), let sum = Int(exactly: (sum * factor).rounded()),
            let weight = Int(exactly: (weight * factor).rounded())
        else { return nil }
        return ControlMessage(Self.verb, numbers: [sum, weight, scale])
    }
}

extension PushSumMass {
    /// Creates the mass in a message; nil if the message is not a well-formed share.
    package init?(_ message: ControlMessage) {
        let numbers = message.numbers
        guard numbers.count == 3, message.verb == Self.verb, numbers[1] > 0,
            Self.scales.contains(numbers[2])
        else { return nil }
        let unit = Double(sign: .plus, exponent: -numbers[2], significand: 1)
        self.init(sum: Double(numbers[0]) * unit, weight: Double(numbers[1]) * unit)
    }
}

extension DisseminationRule {
    /// Returns the rule of `PushSumNode`.
    package static func pushSum(
        roundInterval: TimeSpan = standardRoundInterval
    ) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "push-sum", summary: "half of a sum and a weight per round, to compute a mean",
            routing: .random, ownRepair: "no repair of lost mass", computesMean: true,
            metrics: [.mean, .estimate, .error],
            strategyType: { _ in PushSumNode.self })
        return DisseminationRule(roundInterval: roundInterval, shared: [traits])
    }
}

extension ProtocolMetric {
    static let mean = Self("mean", .decimal, "The true mean of the nodes' inputs in push-sum.")
    static let estimate = Self(
        "estimate", .decimal,
        "The value that push-sum's estimates approach if no more mass is lost.")
    static let error = Self(
        "error", .share, "The largest error of an estimate in push-sum, relative to the true mean.")
}
