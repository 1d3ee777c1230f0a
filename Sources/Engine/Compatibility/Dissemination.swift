/// The rule by which a node chooses the receivers of a value that is new to it.
///
/// Programs may switch over these cases, so none will be added. For the other built-in rules,
/// use the factories of ``BroadcastProtocol``. Inside the package, each case stands for a
/// `DisseminationRule`.
public enum Dissemination: Hashable, Sendable {
    /// No nodes: values spread only by anti-entropy.
    case none
    /// Every neighbour except the one that sent the value.
    case flood
    /// `fanout` different random nodes, which need not be neighbours. A node sends each value only
    /// once: the simplest form of rumour mongering. With batching, each batch goes to newly drawn
    /// nodes.
    ///
    /// `fanout` is 1 or more. If the cluster has fewer other nodes, the value goes to all of them.
    case infectAndDie(fanout: Int)
    /// Every other node, but only from the node that got the value from a client (direct mail).
    case direct

    /// All cases; `infectAndDie` has its default fan-out.
    public static let all: [Dissemination] = [.flood, .infectAndDie(fanout: 5), .direct, .none]

    fileprivate var rule: DisseminationRule {
        switch self {
        case .none: .antiEntropyOnly
        case .flood: .flood
        case .infectAndDie(let fanout): .infectAndDie(fanout: fanout)
        case .direct: .direct
        }
    }

    /// The name, without the fan-out.
    public var name: String { rule.name }

    /// The number of random nodes that get a value; nil if the receivers are not random.
    public var fanout: Int? { rule.fanout }

    /// A description of the receivers in a few words.
    public var summary: String { rule.traits.wording.summary }

    /// Returns the same rule with another fan-out, if it has a fan-out.
    public func withFanout(_ fanout: Int) -> Dissemination {
        if case .infectAndDie = self { .infectAndDie(fanout: fanout) } else { self }
    }
}

extension BroadcastProtocol {
    /// Creates a protocol; by default an eager flood without anti-entropy.
    public init(
        dissemination: Dissemination = .flood, batching: Batching = .eager,
        antiEntropy: AntiEntropy? = nil
    ) {
        self.init(dissemination.rule, batching: batching, antiEntropy: antiEntropy)
    }

    /// The public form of the protocol's `rule`; `none` for a rule that `Dissemination` lacks, such
    /// as Plumtree.
    public var dissemination: Dissemination {
        get {
            guard let match = Dissemination.all.first(where: { $0.name == rule.name }) else {
                return .none
            }
            // `all` has only the default fan-out, so put in the actual one. The cases without a
            // fan-out ignore the 0.
            return match.withFanout(rule.fanout ?? 0)
        }
        set { rule = newValue.rule }
    }
}
