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
        let plain = [full] + shorterForms(of: brief)
        let explained = plain.compactMap(explainingFlood)
        let all = explained + plain
        return all.filter { !$0.isEmpty }.map { $0.map(\.text).joined(separator: " · ") }
    }

    // MARK: Shorter forms

    /// Returns ever shorter forms of `phrases`. None has the phrase for a repair that is built into
    /// the protocol, and each has the bandwidth limit, if there is one.
    private func shorterForms(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        let kept = phrases.filter { $0.topic != .ownRepair }
        // The prefixes of `a · b · c` are that itself, `a · b` and `a`.
        let prefixes = kept.indices.reversed().map { Array(kept[...$0]) }
        guard let bandwidth = kept.first(where: { $0.topic == .bandwidth }) else {
            return withShorterWordings(prefixes)
        }

        let forms = keepingDissemination(prefixes)
        let withBandwidth = forms.map { $0.contains(bandwidth) ? $0 : $0 + [bandwidth] }
        return withBandwidth + [[bandwidth]]
    }

    /// True if the nodes forward nothing, so that anti-entropy alone spreads the values.
    private var spreadsByGossipAlone: Bool { broadcastProtocol.rule.sendsNothing }

    /// Returns the forms to stand beside a bandwidth limit. Once the dissemination is the last
    /// phrase, it is kept, and the phrases before it are dropped instead.
    private func keepingDissemination(_ prefixes: [[ScenarioPhrase]]) -> [[ScenarioPhrase]] {
        guard !spreadsByGossipAlone,
            let index = prefixes.firstIndex(where: { $0.last?.topic == .dissemination }),
            let dissemination = prefixes[index].last
        else { return withShorterWordings(prefixes) }

        let longerForms = withShorterWordings(Array(prefixes[..<index]))
        return longerForms + [prefixes[index], [dissemination], [ruleName]]
    }

    /// Returns each of `forms`, followed by its shorter wordings, if the protocol has any.
    private func withShorterWordings(_ forms: [[ScenarioPhrase]]) -> [[ScenarioPhrase]] {
        spreadsByGossipAlone ? forms : forms.flatMap { [$0] + shorterWordings(of: $0) }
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
    /// follows the topology; nil if that is not the dissemination, or if the cluster is not simple.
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
    /// need the room for their settings, which include any seed other than the default.
    private var isSimpleFlood: Bool {
        let scenario = snapshot.scenario
        let isPlainFlood =
            broadcastProtocol.rule.floods && broadcastProtocol.batching == .eager
            && broadcastProtocol.antiEntropy == nil
        let hasRandomFaults = !scenario.nemesis.families.isEmpty
        let isUndisturbed =
            !scenario.network.hasBandwidthLimit && scenario.faults.isEmpty && !hasRandomFaults
        let sendsOneValueAtATime = scenario.workload.rest != nil
        return isPlainFlood && isUndisturbed && sendsOneValueAtATime
            && scenario.seed == Self.defaultSeed
    }
}
