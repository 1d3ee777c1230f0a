/// The behaviour that follows from a protocol's rule, batching and anti-entropy together. Nodes,
/// metrics and views ask these questions, so that they need not test for a particular rule.
extension BroadcastProtocol {
    /// The traits of the dissemination rule.
    package var traits: ProtocolTraits { rule.traits }

    /// The strategy of the nodes; nil if the rule needs no messages or state of its own.
    var strategyType: (any DisseminationStrategy.Type)? { traits.strategyType?(self) }

    // MARK: The links that values take

    /// True if `gossipsWithNeighbors` is supported.
    package var canGossipWithNeighbors: Bool { !traits.sending.knowsAllNodes }

    /// The links that values take.
    package var routing: ProtocolTraits.Routing {
        // Random peers that are drawn from the neighbours follow the topology.
        let drawsNeighbors = gossipsWithNeighbors && canGossipWithNeighbors
        return traits.routing == .random && drawsNeighbors ? .given : traits.routing
    }

    /// True if the topology has no effect, because a protocol file never reads its neighbours.
    package var fileIgnoresTopology: Bool {
        traits.file?.declarations?.readsNeighbors == false && !gossipsWithNeighbors
    }

    /// True if another topology can change how values spread.
    package var usesTopology: Bool {
        let repairsAlongLinks = gossipsWithNeighbors && antiEntropy != nil
        return (routing == .given && !fileIgnoresTopology) || repairsAlongLinks
    }

    /// Returns the nodes of a cluster that receive values, but pass none on. O(nodes).
    package func silentNodes(among nodeCount: Int) -> NodeSet {
        traits.sending.silentNodes?(rule, nodeCount) ?? NodeSet()
    }

    // MARK: The time at which values are sent

    /// True if a node forwards each new value at once, to all neighbours but the sender.
    var floodsAtOnce: Bool { rule.floods && batching == .eager }

    /// True if the node lets its strategy send after each input, and not only on the batch timer.
    var flushesAtOnce: Bool { batching == .eager && !traits.sending.alwaysBatches }

    /// True if a node is known to forward a value as soon as it learns it, without a timer.
    package var forwardsAtOnce: Bool {
        // A protocol file whose code was not loaded may set timers.
        let mayWait = traits.file.map { $0.declarations?.setsTimers ?? true } ?? false
        return batching == .eager && roundInterval == nil && !mayWait
    }

    /// The length of a round; nil unless values spread in rounds alone.
    package var roundInterval: TimeSpan? {
        rule.roundInterval ?? (rule.sendsNothing ? antiEntropy?.interval : nil)
    }

    /// The time for which a node checks a value from another node before it forwards it.
    package var validationTime: TimeSpan { traits.sending.validationTime?(rule) ?? .zero }

    /// True if the strategy times its batches itself.
    var schedulesBatches: Bool { traits.sending.schedulesBatches?(rule) ?? false }

    /// The period of the node's batch timer; nil if it does not batch, or if its strategy schedules
    /// batches itself.
    package var batchTick: TimeSpan? {
        if schedulesBatches { return nil }
        return batching.interval ?? (traits.sending.alwaysBatches ? .milliseconds(1) : nil)
    }

    /// True if the gaps between batches are exponential, so that the interval is the mean wait of a
    /// value, and not its longest.
    package var hasPoissonBatches: Bool { batchTick != nil && batchClock == .poisson }

    // MARK: Repair

    /// True if nodes keep version vectors. Those do not cover values from before a switch to this
    /// protocol.
    package var usesVectors: Bool { traits.recovery.carriesOrigins && strategyType != nil }

    /// True if a restarted node tells the others, without waiting for a message.
    package var announcesRestarts: Bool { traits.recovery.announcesRestarts }

    /// True if a node disseminates the values that it learns in an anti-entropy exchange.
    var relaysRepairs: Bool { antiEntropy?.relays ?? true }

    /// Returns the time between two exchanges of a node; nil if there are none.
    package func exchangeInterval(nodeCount: Int) -> TimeSpan? {
        antiEntropy.map {
            $0.interval * Int64(traits.recovery.exchangeScale?(nodeCount) ?? 1)
        }
    }

    // MARK: Switching rules

    /// Switches to another dissemination rule. Applies the rule's defaults, and removes the
    /// settings that it does not use.
    ///
    /// If `new` is the built-in rule that is already in use, the rule keeps its present settings.
    package mutating func adopt(_ new: DisseminationRule) {
        let involvesFile = new.traits.file != nil || traits.file != nil
        if new.name != rule.name {
            // The exchanges were the way in which values spread, and the new rounds replace them.
            if rule.sendsNothing && new.roundInterval != nil { antiEntropy = nil }
            // A rule that repairs losses itself has anti-entropy only if the user adds it.
            if new.traits.recovery.isBuiltIn { antiEntropy = nil }

            rule = new
            traits.tuning.adoptDefaults?(&self)
        } else if involvesFile {
            // Protocol files of the same name can differ in their code or settings.
            rule = new
        }

        let ignoresBatching =
            new.sendsNothing || new.roundInterval != nil || traits.sending.decidesWhenToSend
        if ignoresBatching { batching = .eager }
        if !canGossipWithNeighbors { gossipsWithNeighbors = false }
        if !traits.recovery.carriesOrigins { antiEntropy?.usesVectors = false }
    }
}
