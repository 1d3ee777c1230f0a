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
        let plain = [full] + abridgements(of: Self.phrases(in: context, isBrief: true))
        let all = plain.compactMap(explainingFlood) + plain
        return all.filter { !$0.isEmpty }.map { $0.map(\.text).joined(separator: " · ") }
    }

    // MARK: The complete description

    /// Returns the phrases that describe the scenario, most important first.
    private static func phrases(in context: ActionContext, isBrief: Bool) -> [ScenarioPhrase] {
        let cluster = context.cluster
        let snapshot = cluster.snapshot
        if let real = cluster.realNodes {
            return real.phrases(in: snapshot, isBrief: isBrief).map { ScenarioPhrase(.other, $0) }
        }

        // Name the topology that the nodes actually use.
        var scenario = snapshot.scenario
        let observedOverlay = snapshot.observedOverlay
        scenario.overlay = observedOverlay ?? scenario.overlay

        // Unused links, a feature that is off and the default seed would only raise questions.
        var omitted: [ScenarioPhrase.Topic] = [.noRepair]
        if snapshot.isTopologyUnused, observedOverlay == nil { omitted.append(.topology) }
        if scenario.seed == defaultSeed { omitted.append(.seed) }
        let kept = scenario.phrases(isBrief: isBrief).filter { !omitted.contains($0.topic) }
        var phrases = context.mode.behavior.headerPhrases(kept, isBrief: isBrief, in: cluster)

        let network = scenario.network
        let hasUniformLinks =
            network.linkLatencies == nil && network.latency.distribution == .constant
            && network.delivery == .maelstrom
        if hasUniformLinks, let index = phrases.firstIndex(where: { $0.topic == .latency }) {
            phrases[index].text = "\(network.latencyPhrase) per link"
        }

        // The loss comes after the latency, but matters more, like any other fault.
        if network.loss > 0, let latency = phrases.firstIndex(where: { $0.topic == .latency }),
            let loss = phrases[latency...].firstIndex(where: { $0.topic == .other })
        {
            phrases.insert(phrases.remove(at: loss), at: latency)
        }

        if scenario.workload.isStream {
            phrases = emphasizingLoad(in: phrases, of: scenario, isBrief: isBrief)
        }
        if let legacy = scenario.legacyPhrase {
            phrases.insert(ScenarioPhrase(.legacyModel, legacy), at: 0)
        }
        return phrases
    }

    /// Moves the load next to the batches, because the dashboard may have started it by itself. If
    /// `isBrief`, plain batches get a shorter phrase to make room.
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

        let spreading = scenario.broadcastProtocol
        if isBrief, spreading.rule.floods, spreading.batchClock == .periodic,
            case .every(let interval, sendsEmpty: false) = spreading.batching
        {
            phrases[dissemination].text = "\(interval.spaced) batches"
        }
        return phrases
    }

    // MARK: Shorter and longer forms

    /// Returns ever shorter selections of `phrases`, by dropping phrases from the end. Before some
    /// phrases are dropped, a shorter wording is tried. Each selection has the bandwidth, if there
    /// is one.
    private func abridgements(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        let rule = snapshot.scenario.broadcastProtocol.rule
        let ruleName = ScenarioPhrase(.dissemination, rule.name)
        let phrases = phrases.filter { $0.topic != .ownRepair }
        let bandwidth = phrases.first { $0.topic == .bandwidth }

        var selections: [[ScenarioPhrase]] = []
        for index in phrases.indices.reversed() {
            let last = phrases[index]
            selections.append(Array(phrases[...index]))
            // The shorter wordings are for protocols that do not rely on anti-entropy alone.
            if rule.sendsNothing { continue }

            if last.topic == .antiEntropy || last.topic == .other {
                // That anti-entropy or a fault is on matters more than the settings of the gossip.
                let gossip = ScenarioPhrase(.antiEntropy, "gossip")
                selections.append(phrases[...index].map { $0.topic == .antiEntropy ? gossip : $0 })
            } else if last.topic == .dissemination {
                if bandwidth != nil {
                    // Beside a bandwidth limit, the protocol outlasts the phrases before it.
                    selections += [[last], [ruleName]]
                    break
                }
                if let plainBatches { selections.append(Array(phrases[..<index]) + [plainBatches]) }
                // The phrase of a protocol in rounds is long, but its name may still fit.
                if rule.roundInterval != nil {
                    selections.append(Array(phrases[..<index]) + [ruleName])
                }
            }
        }

        guard let bandwidth else { return selections }
        return selections.map { $0.contains(bandwidth) ? $0 : $0 + [bandwidth] } + [[bandwidth]]
    }

    /// The phrase for batches without its remark on empty batches; nil if it has no such remark.
    private var plainBatches: ScenarioPhrase? {
        var scenario = snapshot.scenario
        guard case .every(let interval, sendsEmpty: true) = scenario.broadcastProtocol.batching
        else { return nil }

        scenario.broadcastProtocol.batching = .every(interval, sendsEmpty: false)
        return scenario.phrases(isBrief: true).first { $0.topic == .dissemination }
    }

    /// Returns the phrases with an explanation of flooding. Returns nil unless the cluster is as
    /// simple as the one with which the dashboard opens, since any other has more to say.
    private func explainingFlood(_ phrases: [ScenarioPhrase]) -> [ScenarioPhrase]? {
        let scenario = snapshot.scenario
        let spreading = scenario.broadcastProtocol
        guard spreading.rule.floods, phrases.count > 1, phrases[1].topic == .dissemination else {
            return nil
        }

        let isPlainFlood = spreading.batching == .eager && spreading.antiEntropy == nil
        let isUndisturbed =
            !scenario.network.hasBandwidthLimit && scenario.faults.isEmpty
            && scenario.nemesis.families.isEmpty
        guard isPlainFlood, isUndisturbed, scenario.workload.rest != nil,
            scenario.seed == Self.defaultSeed
        else { return nil }

        var explained = phrases
        explained[1] = ScenarioPhrase(
            .dissemination, "\(spreading.rule.name): forward to all neighbours")
        return explained
    }
}
