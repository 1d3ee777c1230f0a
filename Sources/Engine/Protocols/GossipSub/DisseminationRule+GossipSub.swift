extension DisseminationRule {
    /// Returns the rule of `GossipSubNode`, with the defaults of go-libp2p-pubsub 0.13.
    /// `GossipSubParameters` explains each setting.
    package static func gossipSub() -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "gossipsub", routing: .scenarioTopology,
            strategyType: { _ in GossipSubNode.self },
            sending: gossipSubSending,
            recovery: .init(partialRepair: repairByGossip(in:)),
            messages: .init(verbs: GossipSubNode.Verb.all, announcement: GossipSubNode.Verb.ihave),
            tuning: .init(adoptDefaults: turnOffAntiEntropy(in:)),
            reporting: .init(metrics: [GossipSubMonitor.meshDegree], monitor: GossipSubMonitor()),
            wording: gossipSubWording)
        return DisseminationRule(settings: GossipSubKeys.defaults, traits: traits)
    }

    private static var gossipSubSending: ProtocolTraits.Sending {
        ProtocolTraits.Sending(
            hasMesh: true, decidesWhenToSend: true,
            validationTime: { rule in rule.value(GossipSubKeys.validation) },
            silentNodes: { rule, nodeCount in
                let nodes = (0..<nodeCount).map(NodeID.init)
                return NodeSet(nodes.filter(GossipSubParameters(rule).isSilent))
            })
    }

    private static var gossipSubWording: ProtocolTraits.Wording {
        ProtocolTraits.Wording(
            summary: "to a mesh of D neighbours, and announced to others",
            // The subject is a neighbour that had the value, and "it" is the node that went
            // without.
            reasonForNotSending: "did not have it in its mesh, and sent it no IHAVE",
            settingsPhrase: { rule in " with D = \(rule.value(GossipSubKeys.d))" },
            contradiction: contradiction(in:), adjustedSettingWarning: adjustment(in:),
            valueSizeCaveat: limitOfModel(valueSize:))
    }

    @Sendable private static func repairByGossip(in rule: DisseminationRule) -> Repair? {
        guard GossipSubParameters(rule).gossips else { return nil }
        return Repair(name: "IHAVE and IWANT", scope: .recentValues)
    }

    @Sendable private static func turnOffAntiEntropy(in switched: inout BroadcastProtocol) {
        switched.antiEntropy = nil
    }

    /// GossipSub's D, the desired size of a mesh; nil for any other rule.
    ///
    /// A different D also sets the bounds D_low and D_high. For D = 6 they are the library's 5 and
    /// 12, and for D = 8 Ethereum's 6 and 12. Assigning the present D leaves the bounds as they
    /// are.
    package var meshDegree: Int? {
        get { self[GossipSubKeys.d] }
        set {
            guard let degree = newValue, degree != meshDegree else { return }
            self[GossipSubKeys.d] = degree

            // Both fractions of D are rounded up: D = 9 gives 7 and 14.
            let threeQuarters = (3 * degree + 3) / 4
            let threeHalves = (3 * degree + 1) / 2
            self[GossipSubKeys.dLow] = threeQuarters

            // With D = 0 there is to be no mesh. A node prunes its mesh to D only once it has
            // D_high peers, so D_high must be 0 too, or it would keep peers that join its mesh.
            let libraryHighDegree = 12
            self[GossipSubKeys.dHigh] = degree == 0 ? 0 : max(libraryHighDegree, threeHalves)
        }
    }

    /// Returns a note if nodes run with a lower `--d-out` than the user has chosen.
    @Sendable private static func adjustment(in rule: DisseminationRule) -> String? {
        let used = GossipSubParameters(rule).outboundDegree
        guard let given = rule[GossipSubKeys.dOut], given != used else { return nil }

        let isDefault = given == GossipSubKeys.dOut.defaultValue
        if isDefault { return nil }
        return "'--d-out \(given)' is at most \(used) here: at most D/2, and below '--d-low'"
    }

    /// Returns a caution if values are too large for the simulation to be realistic.
    @Sendable private static func limitOfModel(valueSize: Int) -> String? {
        guard valueSize >= 200_000 else { return nil }
        return "with values of 200 kB or more, our model of an uplink is too optimistic: in a "
            + "study of nim-libp2p over TCP, duplicates rose with the size, and the last node took "
            + "up to six times as long. See docs/reference/gossipsub.md"
    }

    /// Returns an error message unless D_low ≤ D ≤ D_high, and a value is announced
    /// (`mcacheGossip`) no longer than it stays in the message cache (`mcacheLen`).
    @Sendable private static func contradiction(in rule: DisseminationRule) -> String? {
        typealias Keys = GossipSubKeys
        let orderedPairs = [
            (Keys.dLow, Keys.d), (Keys.d, Keys.dHigh), (Keys.mcacheGossip, Keys.mcacheLen),
        ]
        for (lower, upper) in orderedPairs {
            if let low = rule[lower], let high = rule[upper], low > high {
                return "'--\(lower.name) \(low)' must not be more than '--\(upper.name) \(high)'."
            }
        }
        return nil
    }
}
