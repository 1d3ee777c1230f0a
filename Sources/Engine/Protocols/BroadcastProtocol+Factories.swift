/// One factory for each value of `--protocol`, with the defaults of the command line.
extension BroadcastProtocol {
    /// Returns flooding: a node forwards a new value to all its neighbours except the sender.
    public static func flood(
        batching: Batching = .eager, antiEntropy: AntiEntropy? = nil
    ) -> BroadcastProtocol {
        BroadcastProtocol(.flood, batching: batching, antiEntropy: antiEntropy)
    }

    /// Returns infect-and-die gossip: a node forwards a new value once, to `fanout` random nodes.
    ///
    /// `fanout` must be 1 or more. The topology is ignored unless ``gossipsWithNeighbors`` is set.
    public static func infectAndDie(
        fanout: Int = 5, batching: Batching = .eager, antiEntropy: AntiEntropy? = nil
    ) -> BroadcastProtocol {
        precondition(fanout > 0, "the fan-out must be 1 or more, not \(fanout)")
        return BroadcastProtocol(
            .infectAndDie(fanout: fanout), batching: batching, antiEntropy: antiEntropy)
    }

    /// Returns rumour mongering: once a round, a node pushes a new value to one random peer, until
    /// `counter` peers in a row knew it already.
    ///
    /// `counter` must be 1 or more, and `roundInterval` above zero.
    public static func rumor(
        counter: Int = 2, roundInterval: TimeSpan = .milliseconds(250),
        antiEntropy: AntiEntropy? = nil
    ) -> BroadcastProtocol {
        precondition(counter > 0, "the counter must be 1 or more, not \(counter)")
        precondition(roundInterval > .zero, "a round must be above zero, not \(roundInterval)")
        return BroadcastProtocol(
            .rumor(counter: counter, roundInterval: roundInterval), antiEntropy: antiEntropy)
    }

    /// Returns push-sum: the nodes estimate the mean of their inputs, where node i has the input
    /// i + 1. Each message also carries all broadcast values that its sender holds.
    ///
    /// `roundInterval` must be above zero.
    public static func pushSum(roundInterval: TimeSpan = .milliseconds(250)) -> BroadcastProtocol {
        precondition(roundInterval > .zero, "a round must be above zero, not \(roundInterval)")
        return BroadcastProtocol(.pushSum(roundInterval: roundInterval))
    }

    /// Returns direct mail: the client's node sends a value to all other nodes, and they do not
    /// forward it. The topology is ignored.
    public static func direct(
        batching: Batching = .eager, antiEntropy: AntiEntropy? = nil
    ) -> BroadcastProtocol {
        BroadcastProtocol(.direct, batching: batching, antiEntropy: antiEntropy)
    }

    /// Returns a protocol in which values spread by anti-entropy alone (`--protocol none`).
    public static func antiEntropyOnly(_ antiEntropy: AntiEntropy) -> BroadcastProtocol {
        BroadcastProtocol(.antiEntropyOnly, antiEntropy: antiEntropy)
    }

    /// Returns Plumtree: values travel along a spanning tree, and are announced on all other links.
    ///
    /// A node asks for an announced value that has not arrived after `graftTimeout`, which must be
    /// above zero.
    public static func plumtree(
        graftTimeout: TimeSpan = .seconds(1), batching: Batching = .eager,
        antiEntropy: AntiEntropy? = nil
    ) -> BroadcastProtocol {
        precondition(graftTimeout > .zero, "the time-out must be above zero, not \(graftTimeout)")
        return BroadcastProtocol(
            .plumtree(graftTimeout: graftTimeout), batching: batching, antiEntropy: antiEntropy)
    }

    /// Returns a flood whose messages are acknowledged. An unacknowledged value is sent again after
    /// `retryInterval`, which must be above zero.
    public static func ackedFlood(
        retryInterval: TimeSpan = .seconds(1), batching: Batching = .eager,
        antiEntropy: AntiEntropy? = nil
    ) -> BroadcastProtocol {
        precondition(retryInterval > .zero, "the interval must be above zero, not \(retryInterval)")
        var rule = DisseminationRule.ackedFlood
        rule[DisseminationRule.retryInterval] = retryInterval
        return BroadcastProtocol(rule, batching: batching, antiEntropy: antiEntropy)
    }

    /// Returns libp2p's GossipSub 1.2: values are pushed to a mesh of about `degree` neighbours,
    /// and announced to other neighbours.
    ///
    /// `degree` must be 0 or more. The other parameters are those of go-libp2p-pubsub.
    public static func gossipSub(
        degree: Int = 6, antiEntropy: AntiEntropy? = nil
    ) -> BroadcastProtocol {
        precondition(degree >= 0, "the degree must be 0 or more, not \(degree)")
        var rule = DisseminationRule.gossipSub()
        rule.meshDegree = degree
        return BroadcastProtocol(rule, antiEntropy: antiEntropy)
    }

    /// Returns the hub protocol: one node collects all values and sends them to the other nodes.
    ///
    /// If the hub fails, a node with new values takes over. The protocol repairs losses once a
    /// fault has ended; for faults that last, set ``antiEntropy``. The topology is ignored.
    public static func hub(batching: Batching = .eager) -> BroadcastProtocol {
        BroadcastProtocol(.hub, batching: batching)
    }

    /// Returns the gossip of HashiCorp's memberlist, with its defaults for a LAN.
    ///
    /// Set ``batching`` to change the gossip interval, and ``antiEntropy`` to change the push/pull
    /// exchange. The topology is ignored.
    ///
    /// - Parameters:
    ///   - fanout: The number of random nodes in each round of gossip; 1 or more.
    ///   - retransmitMultiplier: The number of transmissions of a value per decimal digit of the
    ///     node count; 1 or more.
    ///   - probes: True if simulated nodes run SWIM failure detection. Embedded nodes never do.
    public static func memberlist(
        fanout: Int = 3, retransmitMultiplier: Int = 4, probes: Bool = true
    ) -> BroadcastProtocol {
        precondition(fanout > 0, "the fan-out must be 1 or more, not \(fanout)")
        precondition(
            retransmitMultiplier > 0,
            "the multiplier must be 1 or more, not \(retransmitMultiplier)")

        // Unlike the initializer, `switchRule` applies the rule's defaults for batching and
        // anti-entropy. The flood is only a starting point that has neither.
        var memberlist = BroadcastProtocol(.flood)
        memberlist.switchRule(
            .memberlist(fanout: fanout, multiplier: retransmitMultiplier, probes: probes))
        return memberlist
    }
}

extension AntiEntropy {
    /// Returns exchanges of version vectors with `fanout` nodes every `interval`
    /// (`--gossip-mode vectors`).
    ///
    /// Only ``BroadcastProtocol/direct(batching:antiEntropy:)`` and
    /// ``BroadcastProtocol/hub(batching:)`` keep version vectors. Other protocols treat this as
    /// ``Mode/pushPullDigest``.
    public static func versionVectors(every interval: TimeSpan, fanout: Int) -> AntiEntropy {
        var vectors = AntiEntropy(.pushPullDigest, every: interval, fanout: fanout)
        vectors.usesVectors = true
        return vectors
    }
}
