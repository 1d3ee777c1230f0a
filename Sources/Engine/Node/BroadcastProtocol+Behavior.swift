/// The behaviour that follows from a protocol's rule, batching and anti-entropy together. Nodes,
/// metrics and views ask these questions, so that they need not test for a particular rule.
extension BroadcastProtocol {
    package var traits: ProtocolTraits { rule.traits }

    /// The type of the nodes' strategy; nil if the rule needs no messages or state of its own.
    var strategyType: (any DisseminationStrategy.Type)? { traits.strategyType?(self) }

    // MARK: The links that values take

    /// True if the rule supports `gossipsWithNeighbors`. Some rules do not, because their design is
    /// that every node knows all others, and so has no neighbours to prefer.
    ///
    /// `switchRule` turns an unsupported setting off, but a caller can turn it on again.
    package var canGossipWithNeighbors: Bool { !traits.sending.knowsAllNodes }

    /// The links that values take. They are the rule's choice, except that random peers which are
    /// drawn from the neighbours follow the scenario's topology.
    package var routing: ProtocolTraits.Routing {
        let drawsNeighbors = gossipsWithNeighbors && canGossipWithNeighbors
        return traits.routing == .random && drawsNeighbors ? .scenarioTopology : traits.routing
    }

    /// True if the rule is a protocol file on which the topology has no effect: its code never
    /// reads a node's neighbours, and random peers are not drawn from them either.
    package var fileIgnoresTopology: Bool {
        guard let declarations = traits.file?.declarations else { return false }
        return !declarations.readsNeighbors && !gossipsWithNeighbors
    }

    /// True if choosing another topology can change how values spread.
    package var usesTopology: Bool {
        let disseminationUsesIt = routing == .scenarioTopology && !fileIgnoresTopology
        // Anti-entropy follows `gossipsWithNeighbors` even if the rule does not support it.
        let antiEntropyUsesIt = gossipsWithNeighbors && antiEntropy != nil
        return disseminationUsesIt || antiEntropyUsesIt
    }

    /// Returns the nodes of a cluster that receive values, but pass none on. O(nodes).
    package func silentNodes(among nodeCount: Int) -> NodeSet {
        traits.sending.silentNodes?(rule, nodeCount) ?? NodeSet()
    }

    // MARK: The time at which values are sent

    /// True if the protocol is the plain flood: a node forwards each new value to all neighbours
    /// but the sender, without batching.
    var isUnbatchedFlood: Bool { rule.floods && batching == .eager }

    var strategyTimesBatches: Bool { traits.sending.strategyTimesBatches?(rule) ?? false }

    /// The period of the node's batch timer; nil if it does not batch, or if its strategy times the
    /// batches itself.
    package var batchTimerInterval: TimeSpan? {
        if strategyTimesBatches { return nil }
        if let interval = batching.interval { return interval }

        // The batching is `eager`: values are to be sent at once. A rule that sends only on a timer
        // approximates that with a very short period.
        return traits.sending.alwaysBatches ? .milliseconds(1) : nil
    }

    /// True if the gaps between batches are exponentially distributed. The batch interval is then
    /// the mean time that a value waits for a batch, and no longer an upper limit.
    package var hasPoissonBatches: Bool { batchTimerInterval != nil && batchClock == .poisson }

    /// True if a node calls its strategy's `flush` after passing it a value or a message, to send
    /// the queued values. Otherwise the values wait for a timer.
    var flushesAfterEachInput: Bool { batching == .eager && !traits.sending.alwaysBatches }

    /// True if no batch interval, round or timer of a protocol file holds a value back. The 1 ms
    /// timer that approximates eager batching counts as forwarding at once.
    package var forwardsAtOnce: Bool {
        batching == .eager && intervalIfOnlyRounds == nil && !fileMaySetTimers
    }

    /// True if the rule is a protocol file that may hold values back with timers of its own.
    private var fileMaySetTimers: Bool {
        guard let file = traits.file else { return false }
        // There are no declarations if the code was not loaded, so timers cannot be ruled out.
        return file.declarations?.setsTimers ?? true
    }

    /// The length of a round; nil unless values spread in rounds alone. That is so if the rule
    /// itself has rounds, or if it forwards nothing, and leaves all spreading to anti-entropy.
    package var intervalIfOnlyRounds: TimeSpan? {
        rule.roundInterval ?? (rule.sendsNothing ? antiEntropy?.interval : nil)
    }

    /// The time for which a node checks a value from another node before it forwards it.
    package var validationTime: TimeSpan { traits.sending.validationTime?(rule) ?? .zero }

    // MARK: Repair

    /// True if nodes keep version vectors. That takes messages that carry each value's origin, and
    /// a strategy to hold the vector.
    package var keepsVersionVectors: Bool { traits.recovery.carriesOrigins && strategyType != nil }

    /// True if a restarted node tells the others, without waiting for a message.
    package var announcesRestarts: Bool { traits.recovery.announcesRestarts }

    /// True if a node disseminates the values that it learns from a repair message. Only a setting
    /// of anti-entropy turns this off.
    var relaysRepairs: Bool { antiEntropy?.relays ?? true }

    /// Returns the time between two exchanges of a node; nil if there are none.
    package func exchangeInterval(nodeCount: Int) -> TimeSpan? {
        guard let antiEntropy else { return nil }

        let scale = traits.recovery.exchangeIntervalFactor?(nodeCount) ?? 1
        return antiEntropy.interval * Int64(scale)
    }

    // MARK: Switching rules

    /// Applies the new rule's defaults, and removes the settings that it does not use.
    ///
    /// If `new` is the built-in rule that is already in use, the rule keeps its present settings.
    package mutating func switchRule(_ new: DisseminationRule) {
        if new.name != rule.name {
            if replacesAntiEntropy(new) { antiEntropy = nil }
            rule = new
            new.traits.tuning.adoptDefaults?(&self)
        } else if new.traits.file != nil || traits.file != nil {
            // Protocol files of the same name can differ in their code or settings.
            rule = new
        }
        resetSettings(unsupportedBy: new)
    }

    /// Returns true if `new` takes the place of the present anti-entropy, so a switch drops that.
    private func replacesAntiEntropy(_ new: DisseminationRule) -> Bool {
        // Under a rule that sends nothing, the periodic exchanges of anti-entropy are what spreads
        // the values. A new rule with rounds of its own takes over that job.
        let replacesRounds = rule.sendsNothing && new.roundInterval != nil

        let repairsLossesItself = new.traits.recovery.hasBuiltInFullRepair
        return replacesRounds || repairsLossesItself
    }

    /// Turns off the settings that `new` cannot use. Call this after the switch to it.
    private mutating func resetSettings(unsupportedBy new: DisseminationRule) {
        let ignoresBatching =
            new.sendsNothing || new.roundInterval != nil || traits.sending.decidesWhenToSend
        if ignoresBatching { batching = .eager }
        if !canGossipWithNeighbors { gossipsWithNeighbors = false }
        if !traits.recovery.carriesOrigins { antiEntropy?.usesVectors = false }
    }
}
