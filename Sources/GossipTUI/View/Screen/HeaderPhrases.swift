import Drawing
import Engine
import Formats
import Text

/// The description of the scenario in the `Header`, in forms of several lengths.
///
/// A description is a list of phrases, each with a topic such as the topology or the latency. The
/// header shows the first of the `choices` that fits, for example:
///
/// ```
/// grid · flood: forward to all neighbours · 100 ms per link · one value at a time
/// grid · flood · 100 ms per link
/// grid
/// ```
///
/// *Dissemination* is the way in which nodes forward a new value, such as flooding, and
/// *anti-entropy* the periodic gossip that repairs losses. A *brief* description only counts the
/// faults, instead of naming them.
struct HeaderPhrases {
    private let context: ActionContext
    /// The complete description.
    private let full: [ScenarioPhrase]

    private static let defaultSeed = Scenario().seed

    private var snapshot: ClusterSnapshot { context.cluster.snapshot }

    init(_ context: ActionContext) {
        self.context = context
        full = Self.phrases(in: context, isBrief: false)
    }

    /// The phrase that is dropped last: the bandwidth limit, or else the first phrase.
    var essential: String { (full.first { $0.topic == .bandwidth } ?? full.first)?.text ?? "" }

    /// The descriptions in order of preference. Any form that explains flooding comes before the
    /// forms that do not.
    var choices: [String] {
        let unexplained = [full] + abridgements(of: Self.phrases(in: context, isBrief: true))
        let all = unexplained.compactMap(explainingFlood) + unexplained
        return all.filter { !$0.isEmpty }.map { $0.map(\.text).joined(separator: " · ") }
    }

    // MARK: The complete description

    /// Returns the phrases that describe the scenario, most important first.
    private static func phrases(in context: ActionContext, isBrief: Bool) -> [ScenarioPhrase] {
        let cluster = context.cluster
        let snapshot = cluster.snapshot

        // Real nodes, the user's own programs, have a description of their own.
        if let real = cluster.realNodes {
            return real.phrases(in: snapshot, isBrief: isBrief).map { ScenarioPhrase(.other, $0) }
        }

        // The nodes of a protocol file may use another topology (overlay) than they were given.
        var scenario = snapshot.scenario
        let observedOverlay = snapshot.observedOverlay
        scenario.overlay = observedOverlay ?? scenario.overlay

        // Leave out "no anti-entropy", a topology that has no effect, and the default seed.
        var omitted: [ScenarioPhrase.Topic] = [.noRepair]
        let usesNoTopology = snapshot.isTopologyUnused && observedOverlay == nil
        if usesNoTopology { omitted.append(.topology) }
        if scenario.seed == defaultSeed { omitted.append(.seed) }
        let kept = scenario.phrases(isBrief: isBrief).filter { !omitted.contains($0.topic) }
        // The mode, such as a race, may change the phrases.
        var phrases = context.mode.behavior.headerPhrases(kept, isBrief: isBrief, in: cluster)

        // `links 100 ms` becomes `100 ms per link` if all links have that latency, and the usual
        // model of delivery.
        let network = scenario.network
        let hasUniformLinks =
            network.linkLatencies == nil && network.latency.distribution == .constant
            && network.delivery == .maelstrom
        if hasUniformLinks, let index = phrases.firstIndex(where: { $0.topic == .latency }) {
            phrases[index].text = "\(network.latencyPhrase) per link"
        }

        // Move the loss rate before the latency, where the faults are, so that it is dropped later.
        // The loss rate has no topic of its own: it is the first `.other` phrase after the latency.
        if network.loss > 0, let latency = phrases.firstIndex(where: { $0.topic == .latency }),
            let loss = phrases[latency...].firstIndex(where: { $0.topic == .other })
        {
            phrases.insert(phrases.remove(at: loss), at: latency)
        }

        if scenario.workload.isStream {
            phrases = emphasizingLoad(in: phrases, of: scenario, isBrief: isBrief)
        }

        // A scenario that selects a flawed model of an earlier release says so first.
        if let legacy = scenario.legacyPhrase {
            phrases.insert(ScenarioPhrase(.legacyModel, legacy), at: 0)
        }
        return phrases
    }

    /// Moves the clients' load from near the end to right after the dissemination, as `20
    /// values/s`. The dashboard may have started that stream of values by itself, so the user
    /// should see it even on a narrow screen. If `isBrief`, periodic batches get a shorter phrase
    /// to make room.
    private static func emphasizingLoad(
        in original: [ScenarioPhrase], of scenario: Scenario, isBrief: Bool
    ) -> [ScenarioPhrase] {
        guard let load = original.firstIndex(where: { $0.topic == .load }),
            let dissemination = original[..<load].firstIndex(where: { $0.topic == .dissemination })
        else { return original }

        var phrases = original
        phrases.remove(at: load)
        let rate = scenario.workload.valueRateText
        phrases.insert(ScenarioPhrase(.load, "\(rate) values/s"), at: dissemination + 1)

        let broadcastProtocol = scenario.broadcastProtocol
        if isBrief, broadcastProtocol.rule.floods, broadcastProtocol.batchClock == .periodic,
            case .every(let interval, sendsEmpty: false) = broadcastProtocol.batching
        {
            phrases[dissemination].text = "\(interval.spaced) batches"
        }
        return phrases
    }

    // MARK: Shorter and longer forms

    /// Returns ever shorter selections of `phrases`, by dropping phrases from the end. Before a
    /// phrase is dropped, its shorter wordings are tried. Each selection has the bandwidth, if
    /// there is one, and none has the phrase for a repair that is part of the protocol.
    private func abridgements(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        let rule = snapshot.scenario.broadcastProtocol.rule
        let hasDissemination = !rule.sendsNothing
        let ruleName = ScenarioPhrase(.dissemination, rule.name)
        let phrases = phrases.filter { $0.topic != .ownRepair }
        let bandwidth = phrases.first { $0.topic == .bandwidth }
        let hasBandwidthLimit = bandwidth != nil

        var selections: [[ScenarioPhrase]] = []
        for index in phrases.indices.reversed() {
            let selection = Array(phrases[...index])
            let earlier = Array(phrases[..<index])
            let last = phrases[index]
            selections.append(selection)

            // If anti-entropy alone spreads the values, no phrase gets a shorter wording.
            guard hasDissemination else { continue }

            // Faults have the topic `.other`. Before a fault or the anti-entropy is dropped, try
            // the word "gossip" in place of the anti-entropy's settings.
            if last.topic == .antiEntropy || last.topic == .other {
                let gossip = ScenarioPhrase(.antiEntropy, "gossip")
                selections.append(selection.map { $0.topic == .antiEntropy ? gossip : $0 })
            }

            guard last.topic == .dissemination else { continue }
            if hasBandwidthLimit {
                // Drop the earlier phrases, such as the topology, and keep the protocol instead.
                selections += [[last], [ruleName]]
                break
            }
            if let plainBatches { selections.append(earlier + [plainBatches]) }
            // The phrase of a protocol that sends in rounds is long, but its name may still fit.
            let sendsInRounds = rule.roundInterval != nil
            if sendsInRounds { selections.append(earlier + [ruleName]) }
        }

        guard let bandwidth else { return selections }
        let withBandwidth = selections.map { $0.contains(bandwidth) ? $0 : $0 + [bandwidth] }
        return withBandwidth + [[bandwidth]]
    }

    /// The phrase for batches without its remark on empty batches; nil if it has no such remark.
    private var plainBatches: ScenarioPhrase? {
        var scenario = snapshot.scenario
        guard case .every(let interval, sendsEmpty: true) = scenario.broadcastProtocol.batching
        else { return nil }

        scenario.broadcastProtocol.batching = .every(interval, sendsEmpty: false)
        return scenario.phrases(isBrief: true).first { $0.topic == .dissemination }
    }

    /// Returns the phrases with an explanation of flooding in place of the second phrase, which
    /// follows the topology. Returns nil unless the cluster is as simple as the one with which the
    /// dashboard opens: other clusters need the room for their settings.
    private func explainingFlood(_ phrases: [ScenarioPhrase]) -> [ScenarioPhrase]? {
        let scenario = snapshot.scenario
        let broadcastProtocol = scenario.broadcastProtocol
        guard broadcastProtocol.rule.floods, phrases.count > 1, phrases[1].topic == .dissemination
        else {
            return nil
        }

        let isPlainFlood =
            broadcastProtocol.batching == .eager && broadcastProtocol.antiEntropy == nil
        // The nemesis is the source of random faults.
        let isUndisturbed =
            !scenario.network.hasBandwidthLimit && scenario.faults.isEmpty
            && scenario.nemesis.families.isEmpty
        let sendsOneValueAtATime = scenario.workload.rest != nil
        guard isPlainFlood, isUndisturbed, sendsOneValueAtATime, scenario.seed == Self.defaultSeed
        else { return nil }

        var explained = phrases
        explained[1] = ScenarioPhrase(
            .dissemination, "\(broadcastProtocol.rule.name): forward to all neighbours")
        return explained
    }
}
