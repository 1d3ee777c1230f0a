/// A node that spreads values by rumour mongering, with feedback and a counter.
///
/// A node that learns a value is infective: once a round, it pushes the value to one random peer,
/// which replies whether it knew the value when the round began. Once k peers in a row have known
/// it, the node stops spreading the value. Some nodes may therefore never hear the rumour.
///
/// Demers et al., "Epidemic algorithms for replicated database maintenance", 1987, table 1.
struct RumorNode: DisseminationStrategy {
    /// A value for which the node is infective.
    private struct HotRumor: Sendable {
        let value: ValueID
        /// The number of consecutive peers that knew the value already.
        var counter = 0
    }

    fileprivate enum Verb {
        /// Carries the sender's hot rumours.
        static let rumor = MessageVerb("rumor", .dissemination)
        /// Names the values of a push, with a number for each: 1 if it was known, and 0 if not.
        static let feedback = MessageVerb("feedback", .control)
    }

    private var rounds: RoundSchedule
    /// The limit k of a rumour's counter.
    private var counterLimit: Int
    private var hot: [HotRumor] = []
    /// The values learned in the current round. The feedback describes the start of the round, so
    /// every peer that pushes one of them in this round is told that it was not known.
    private var learnedThisRound: [ValueID] = []
    /// True if the timer for the next round is set. A node without hot rumours lets it lapse.
    private var isTimerSet = false

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        rounds = RoundSchedule(id: id, nodeCount: nodeCount, in: broadcastProtocol, random: &random)
        counterLimit = broadcastProtocol.rule.rumorCounter ?? 1
    }

    var unsent: [ValueID] { hot.map(\.value) }

    var estimatedBytes: Int { hot.bufferBytes + learnedThisRound.bufferBytes }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        NodeReport(fields: [ProtocolField("infective for", .values(unsent))])
    }

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard let limit = broadcastProtocol.rule.rumorCounter else { return false }
        counterLimit = limit
        rounds.change(to: broadcastProtocol)
        if isTimerSet { rounds.setTimer(on: &host) }
        return true
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        hot.append(HotRumor(value: value))
        learnedThisRound.append(value)
        if !isTimerSet { rounds.setTimer(on: &host) }
        isTimerSet = true
    }

    /// Begins a round, and pushes all hot rumours to one peer. A node without a peer drops them.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == firstStrategyTimer else { return }
        learnedThisRound.removeAll()

        guard !hot.isEmpty, let peer = rounds.nextPeer(among: host.neighbors) else {
            // There is nothing to push, or nobody to push to. Rest until `take` brings a new value.
            hot.removeAll()
            isTimerSet = false
            return
        }
        host.send(Message.Content(Verb.rumor, payload: .batch(unsent)), to: peer)
        rounds.setTimer(on: &host)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        // A value counts as known only if the node held it when the round began.
        let feedback = values.map { value -> Int in
            let wasKnown = host.holds(value) && !learnedThisRound.contains(value)
            return wasKnown ? 1 : 0
        }
        learnAndTake(values, from: source, on: &host)

        if controlMessage.verb == Verb.rumor.name {
            host.send(Message.Content(Verb.feedback, naming: values, numbers: feedback), to: source)
        } else if controlMessage.verb == Verb.feedback.name {
            updateCounters(with: controlMessage)
        }
    }

    private mutating func updateCounters(with feedback: ControlMessage) {
        for (value, flag) in zip(feedback.namedValues, feedback.numbers) {
            guard let index = hot.firstIndex(where: { $0.value == value }) else { continue }
            let wasKnown = flag != 0
            hot[index].counter = wasKnown ? hot[index].counter + 1 : 0
            if hot[index].counter >= counterLimit { hot.remove(at: index) }
        }
    }
}

extension DisseminationRule {
    private static let rumorCounterKey = SettingKey("rumor-counter", default: 2)

    package static func rumor(
        counter: Int = 2, roundInterval: TimeSpan = standardRoundInterval
    ) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "rumor", routing: .random, strategyType: { _ in RumorNode.self },
            messages: .init(verbs: [RumorNode.Verb.rumor, RumorNode.Verb.feedback]),
            tuning: .init(settings: [.init(name: "rumor-counter", values: [1, 2, 3, 4, 5, 6, 8])]),
            reporting: .init(monitor: RumorMonitor()),
            wording: .init(
                summary: "to one random node per round, until k in a row knew it",
                settingsPhrase: { " with k = \($0.rumorCounter ?? 0)" }))
        return DisseminationRule(
            roundInterval: roundInterval, settings: [rumorCounterKey.setting(counter)],
            traits: traits)
    }

    /// The number of consecutive peers that knew a rumour, after which a node stops spreading it;
    /// nil if this is the rule of another protocol.
    package var rumorCounter: Int? {
        get { self[Self.rumorCounterKey] }
        set { self[Self.rumorCounterKey] = newValue }
    }
}
