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

    static let defaultSeed = Scenario().seed

    private var snapshot: ClusterSnapshot { context.cluster.snapshot }
    private var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    init(_ context: ActionContext) {
        self.context = context
        full = Self.allPhrases(in: context, isBrief: false)
    }

    /// The phrase that is dropped last: the bandwidth limit, or else the first phrase.
    var essential: String { (full.first { $0.topic == .bandwidth } ?? full.first)?.text ?? "" }

    /// The descriptions in order of preference. In a simple cluster, the word "flood" can get an
    /// explanation, and any form with it is preferred to the forms without it.
    var choices: [String] {
        let brief = Self.allPhrases(in: context, isBrief: true)
        let plain = [full] + abridgements(of: brief)
        let explained = plain.compactMap(explainingFlood)
        let all = explained + plain
        return all.filter { !$0.isEmpty }.map { $0.map(\.text).joined(separator: " · ") }
    }

    // MARK: Shorter forms

    /// Returns ever shorter selections of `phrases`. Each has the bandwidth limit, if there is one,
    /// and none has the phrase for a repair that is part of the protocol.
    private func abridgements(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        let phrases = phrases.filter { $0.topic != .ownRepair }
        guard let bandwidth = phrases.first(where: { $0.topic == .bandwidth }) else {
            return droppingFromEnd(phrases, hasBandwidthLimit: false)
        }

        let selections = droppingFromEnd(phrases, hasBandwidthLimit: true)
        let withBandwidth = selections.map { $0.contains(bandwidth) ? $0 : $0 + [bandwidth] }
        return withBandwidth + [[bandwidth]]
    }

    /// Drops the phrases one by one from the end, and returns each stage, followed by its shorter
    /// wordings: `a · b · c`, that with shorter wordings, `a · b`, and so on.
    private func droppingFromEnd(_ phrases: [ScenarioPhrase], hasBandwidthLimit: Bool)
        -> [[ScenarioPhrase]]
    {
        let stages = phrases.indices.reversed().map { Array(phrases[...$0]) }
        // If anti-entropy alone spreads the values, no phrase gets a shorter wording.
        guard !broadcastProtocol.rule.sendsNothing else { return stages }

        var selections: [[ScenarioPhrase]] = []
        for stage in stages {
            selections.append(stage)
            if hasBandwidthLimit, let last = stage.last, last.topic == .dissemination {
                // Beside the bandwidth, keep the dissemination rather than the phrases before it.
                return selections + [[last], [ruleName]]
            }
            selections += shorterWordings(of: stage)
        }
        return selections
    }

    /// Returns the wordings of `phrases` to try before the last phrase is dropped.
    private func shorterWordings(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        guard let last = phrases.last else { return [] }

        // Faults have the topic `.other`. Before a fault or the anti-entropy is dropped, try the
        // word "gossip" in place of the anti-entropy's settings.
        if last.topic == .antiEntropy || last.topic == .other {
            let gossip = ScenarioPhrase(.antiEntropy, "gossip")
            return [phrases.map { $0.topic == .antiEntropy ? gossip : $0 }]
        }
        guard last.topic == .dissemination else { return [] }

        let earlier = Array(phrases.dropLast())
        var wordings: [[ScenarioPhrase]] = []
        if let plainBatches { wordings.append(earlier + [plainBatches]) }
        // The phrase of a protocol that sends in rounds is long, but its name may still fit.
        let sendsInRounds = broadcastProtocol.rule.roundInterval != nil
        if sendsInRounds { wordings.append(earlier + [ruleName]) }
        return wordings
    }

    /// The dissemination as its bare name, such as `flood`.
    private var ruleName: ScenarioPhrase {
        ScenarioPhrase(.dissemination, broadcastProtocol.rule.name)
    }

    /// The phrase for batches without its remark on empty batches; nil if it has no such remark.
    private var plainBatches: ScenarioPhrase? {
        var scenario = snapshot.scenario
        guard case .every(let interval, sendsEmpty: true) = scenario.broadcastProtocol.batching
        else { return nil }

        scenario.broadcastProtocol.batching = .every(interval, sendsEmpty: false)
        return scenario.phrases(isBrief: true).first { $0.topic == .dissemination }
    }

    // MARK: The explanation of flooding

    /// Returns the phrases with an explanation of flooding in place of the second phrase, which
    /// follows the topology. Returns nil unless the cluster is as simple as the one with which the
    /// dashboard opens: other clusters need the room for their settings.
    private func explainingFlood(_ phrases: [ScenarioPhrase]) -> [ScenarioPhrase]? {
        let scenario = snapshot.scenario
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
