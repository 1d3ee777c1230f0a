import Drawing
import Engine
import Formats
import Text

/// The wordings of the scenario's description in the `Header`. A description is a list of phrases,
/// each with a topic such as the topology or the latency:
///
/// ```
/// grid · flood: forward to all neighbours · 100 ms per link · one value at a time
/// grid · flood · 100 ms per link
/// grid
/// ```
struct HeaderPhrases {
    private let context: ActionContext
    private let full: [ScenarioPhrase]

    private static let defaultSeed = Scenario().seed

    private var snapshot: ClusterSnapshot { context.cluster.snapshot }
    private var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    init(_ context: ActionContext) {
        self.context = context
        full = Self.allPhrases(in: context, isBrief: false)
    }

    /// The phrase that is dropped last: the bandwidth limit, or else the first phrase.
    var essentialPhrase: String {
        (full.first { $0.topic == .bandwidth } ?? full.first)?.text ?? ""
    }

    /// The descriptions in order of preference. In a simple cluster, the word "flood" can get an
    /// explanation, and all forms with it come first.
    var wordings: [String] {
        let brief = Self.allPhrases(in: context, isBrief: true)
        let plain = [full] + shorterForms(of: brief)
        let explained = plain.compactMap(explainingFlood)
        let all = explained + plain
        return all.filter { !$0.isEmpty }.map { $0.map(\.text).joined(separator: " · ") }
    }

    // MARK: The explanation of flooding

    /// Returns the phrases with an explanation of flooding; nil unless the cluster is simple and
    /// the second phrase is the dissemination.
    private func explainingFlood(_ phrases: [ScenarioPhrase]) -> [ScenarioPhrase]? {
        guard phrases.count > 1, phrases[1].topic == .dissemination, isSimpleFlood else {
            return nil
        }

        var explained = phrases
        explained[1] = ScenarioPhrase(
            .dissemination, "\(broadcastProtocol.rule.name): forward to all neighbours")
        return explained
    }

    /// True if the cluster is as simple as the one with which the dashboard opens. Other clusters
    /// need the room for their settings.
    private var isSimpleFlood: Bool {
        let scenario = snapshot.scenario
        let isPlainFlood =
            broadcastProtocol.rule.floods && broadcastProtocol.batching == .eager
            && broadcastProtocol.antiEntropy == nil
        let hasRandomFaults = !scenario.nemesis.families.isEmpty
        let isUndisturbed =
            !scenario.network.hasBandwidthLimit && scenario.faults.isEmpty && !hasRandomFaults
        let sendsOneValueAtATime = scenario.workload.pauseAfterSpread != nil
        return isPlainFlood && isUndisturbed && sendsOneValueAtATime
            && scenario.seed == Self.defaultSeed
    }

    // MARK: All phrases
    //
    // The description starts from the scenario's own phrases, with these topics in this order:
    //
    //     .topology         grid
    //     .dissemination    flood
    //     .antiEntropy      gossip to 5 peers every 5 s      (or `.ownRepair`, or `.noRepair`)
    //     .other            2 faults                         (if there are faults)
    //     .latency          links 100 ms
    //     .bandwidth        50 Mbit/s per node               (if there is a limit)
    //     .other            loss 0.1                         (if messages get lost)
    //     .load             100 requests/s
    //     .seed             seed 7
    //
    // A narrow header usually drops phrases from the end, so important ones are moved forward.

    /// Returns the phrases that describe the scenario, most important first. A brief description
    /// counts the faults instead of naming them.
    private static func allPhrases(in context: ActionContext, isBrief: Bool) -> [ScenarioPhrase] {
        let cluster = context.cluster
        let snapshot = cluster.snapshot

        if let real = cluster.realNodes {
            return real.phrases(in: snapshot, isBrief: isBrief).map { ScenarioPhrase(.other, $0) }
        }

        // Nodes may be seen to use another topology than they were given.
        var scenario = snapshot.scenario
        scenario.topology = snapshot.observedTopology ?? scenario.topology

        let omitted = omittedTopics(in: snapshot)
        let kept = scenario.phrases(isBrief: isBrief).filter { !omitted.contains($0.topic) }

        var phrases = context.mode.behavior.headerPhrases(kept, isBrief: isBrief, in: cluster)
        rewordUniformLatency(in: &phrases, of: scenario)
        if scenario.network.loss > 0 { moveLossBeforeLatency(in: &phrases) }
        if scenario.workload.isRapidlyPaced {
            emphasizeLoad(in: &phrases, of: scenario, isBrief: isBrief)
        }
        return phrases
    }

    /// Returns the topics that would only raise questions: "no anti-entropy", a topology that has
    /// no effect, and the default seed.
    private static func omittedTopics(in snapshot: ClusterSnapshot) -> [ScenarioPhrase.Topic] {
        var topics: [ScenarioPhrase.Topic] = [.noRepair]
        if snapshot.isTopologyUnused, snapshot.observedTopology == nil { topics.append(.topology) }
        if snapshot.scenario.seed == defaultSeed { topics.append(.seed) }
        return topics
    }

    /// Turns `links 100 ms` into `100 ms per link`. A phrase that has more than a duration, such as
    /// `links 100 ms, ideal`, stays as it is.
    private static func rewordUniformLatency(
        in phrases: inout [ScenarioPhrase], of scenario: Scenario
    ) {
        let network = scenario.network
        let isUniform =
            network.linkLatencies == nil && network.latency.distribution == .constant
            && network.delivery == .maelstrom
        if isUniform, let index = phrases.firstIndex(where: { $0.topic == .latency }) {
            phrases[index].text = "\(network.latencyPhrase) per link"
        }
    }

    /// Moves the loss rate forward, because it matters as much as a fault:
    /// `2 faults · 100 ms per link · loss 0.1` becomes `2 faults · loss 0.1 · 100 ms per link`.
    private static func moveLossBeforeLatency(in phrases: inout [ScenarioPhrase]) {
        // The loss rate has no topic of its own: it is the first `.other` phrase after the latency.
        guard let latency = phrases.firstIndex(where: { $0.topic == .latency }),
            let loss = phrases[latency...].firstIndex(where: { $0.topic == .other })
        else { return }
        phrases.insert(phrases.remove(at: loss), at: latency)
    }

    /// Moves the clients' load to right after the dissemination, as `20 values/s`. The dashboard
    /// may have started that stream of values by itself, so the user should see it even on a narrow
    /// screen.
    private static func emphasizeLoad(
        in phrases: inout [ScenarioPhrase], of scenario: Scenario, isBrief: Bool
    ) {
        guard let load = phrases.firstIndex(where: { $0.topic == .load }),
            let dissemination = phrases[..<load].firstIndex(where: { $0.topic == .dissemination })
        else { return }

        phrases.remove(at: load)
        let rate = scenario.workload.valueRateText
        phrases.insert(ScenarioPhrase(.load, "\(rate) values/s"), at: dissemination + 1)

        // A shorter phrase for the batches makes room for the load.
        if isBrief, let text = shortBatchText(of: scenario.broadcastProtocol) {
            phrases[dissemination].text = text
        }
    }

    /// Returns a text such as `200 ms batches`; nil unless the protocol floods in periodic batches,
    /// and sends no empty batches.
    private static func shortBatchText(of broadcastProtocol: BroadcastProtocol) -> String? {
        guard broadcastProtocol.rule.floods, broadcastProtocol.batchClock == .periodic,
            case .every(let interval, sendsEmpty: false) = broadcastProtocol.batching
        else { return nil }
        return "\(interval.spaced) batches"
    }

    // MARK: Shorter forms
    //
    // Phrases are dropped from the end, one at a time. Some are first tried in fewer words:
    //
    //     grid · flood · gossip to 5 peers every 5 s · 2 faults · 100 ms per link
    //     grid · flood · gossip to 5 peers every 5 s · 2 faults
    //     grid · flood · gossip · 2 faults                            (reworded)
    //     grid · flood · gossip to 5 peers every 5 s
    //     grid · flood · gossip                                       (reworded)
    //     grid · flood
    //     grid
    //
    // Every form keeps a bandwidth limit, which can dominate the latency. With such a limit, the
    // topology is usually dropped before the dissemination:
    //
    //     grid · flood · 100 ms per link · 50 Mbit/s per node
    //     grid · flood · 50 Mbit/s per node
    //     flood · 50 Mbit/s per node
    //     50 Mbit/s per node

    /// A description of the scenario, such as `grid · flood`.
    private typealias Form = [ScenarioPhrase]

    private func shorterForms(of whole: Form) -> [Form] {
        // No abridged form mentions a repair that is built into the protocol.
        let kept = whole.filter { $0.topic != .ownRepair }
        guard let limit = kept.first(where: { $0.topic == .bandwidth }) else {
            return prefixes(of: kept)
        }

        // A form that has lost the bandwidth limit gets it back at its end.
        let formsWithLimit = formsDownToDissemination(of: kept).map { form in
            form.contains(limit) ? form : form + [limit]
        }
        return formsWithLimit + [[limit]]
    }

    /// True if nodes forward new values; false if anti-entropy alone spreads them.
    private var nodesForwardValues: Bool { !broadcastProtocol.rule.sendsNothing }

    /// Returns ever shorter prefixes of `whole`, each followed by its rewordings. All have more
    /// phrases than `longerThan`.
    private func prefixes(of whole: Form, longerThan: Int = 0) -> [Form] {
        var forms: [Form] = []
        for count in stride(from: whole.count, to: longerThan, by: -1) {
            let form = Array(whole.prefix(count))
            forms.append(form)
            // If anti-entropy does all the work, its settings are too important to reword.
            if nodesForwardValues { forms += rewordings(of: form) }
        }
        return forms
    }

    /// Returns ever shorter forms of `whole`. They drop the phrases after the dissemination, then
    /// the topology before it, and then all but its name. If there is no dissemination to keep,
    /// returns the usual prefixes.
    private func formsDownToDissemination(of whole: Form) -> [Form] {
        guard nodesForwardValues,
            let index = whole.lastIndex(where: { $0.topic == .dissemination })
        else { return prefixes(of: whole) }

        let withTopology = Array(whole[...index])  // grid · flood in rounds of 100 ms
        let withoutTopology = [whole[index]]  // flood in rounds of 100 ms
        let nameOnly = [bareDissemination]  // flood
        let longerForms = prefixes(of: whole, longerThan: withTopology.count)
        return longerForms + [withTopology, withoutTopology, nameOnly]
    }

    // MARK: Fewer words

    /// Returns the wordings of `form` that are tried before its last phrase is dropped.
    private func rewordings(of form: Form) -> [Form] {
        guard let lastTopic = form.last?.topic else { return [] }
        if lastTopic == .dissemination { return withShorterDissemination(form) }

        // Gossip, faults and loss matter more than the gossip's settings, which are dropped first.
        let outranksGossipSettings = lastTopic == .antiEntropy || lastTopic == .faultsOrLoss
        return outranksGossipSettings ? [withBareGossip(form)] : []
    }

    /// Returns `form` with a bare `gossip` in place of `gossip to 5 peers every 5 s`.
    private func withBareGossip(_ form: Form) -> Form {
        // Without anti-entropy, this topic has a text such as `no repair of lost mass`, which has
        // no short form and is dropped.
        guard snapshot.scenario.broadcastProtocol.antiEntropy != nil else {
            return form.filter { $0.topic != .antiEntropy }
        }

        let bareGossip = ScenarioPhrase(.antiEntropy, "gossip")
        return form.map { $0.topic == .antiEntropy ? bareGossip : $0 }
    }

    /// Returns the wordings of `form`, which ends in the dissemination, with that phrase shortened:
    ///
    ///     batches every 50 ms, empty ones too    becomes    batches every 50 ms
    ///     flood in rounds of 100 ms              becomes    flood
    private func withShorterDissemination(_ form: Form) -> [Form] {
        let start = Array(form.dropLast())
        var forms: [Form] = []
        if let phrase = disseminationWithoutEmptyBatches { forms.append(start + [phrase]) }

        let sendsInRounds = broadcastProtocol.rule.roundInterval != nil
        if sendsInRounds { forms.append(start + [bareDissemination]) }
        return forms
    }

    private var bareDissemination: ScenarioPhrase {
        ScenarioPhrase(.dissemination, broadcastProtocol.rule.name)
    }

    /// The dissemination without the remark `empty ones too`; nil unless the protocol sends empty
    /// batches.
    private var disseminationWithoutEmptyBatches: ScenarioPhrase? {
        guard case .every(let interval, sendsEmpty: true) = broadcastProtocol.batching else {
            return nil
        }

        // A scenario words its own phrases, so ask a copy that sends no empty batches.
        var copy = snapshot.scenario
        copy.broadcastProtocol.batching = .every(interval, sendsEmpty: false)
        return copy.phrases(isBrief: true).first { $0.topic == .dissemination }
    }
}

extension ScenarioPhrase.Topic {
    /// The topic of phrases such as `2 faults` and `loss 0.1`, which have none of their own.
    fileprivate static var faultsOrLoss: Self { .other }
}
