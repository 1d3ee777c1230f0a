import Drawing
import Engine
import Formats
import Text

/// The abridged forms of the header's description of the scenario, for screens that are too narrow
/// for all of it. The header shows the first form that fits.
///
/// Phrases are dropped from the end, one at a time. Some are first tried in fewer words. Here,
/// `flood` is the *dissemination* (how nodes forward a new value), and `gossip` is the
/// *anti-entropy* (the periodic repair of losses):
///
///     grid · flood · gossip to 5 peers every 5 s · 2 faults · 100 ms per link
///     grid · flood · gossip to 5 peers every 5 s · 2 faults
///     grid · flood · gossip · 2 faults                            (reworded)
///     grid · flood · gossip to 5 peers every 5 s
///     grid · flood · gossip                                       (reworded)
///     grid · flood
///     grid
///
/// A scenario with a bandwidth limit has another ranking. The limit is never dropped, because it
/// explains most of the latency. The dissemination ranks second, and the topology third:
///
///     grid · flood · 100 ms per link · 50 Mbit/s per node
///     grid · flood · 50 Mbit/s per node
///     flood · 50 Mbit/s per node
///     50 Mbit/s per node
extension HeaderPhrases {
    /// A description of the scenario, such as `grid · flood`.
    typealias Form = [ScenarioPhrase]

    /// Returns the abridged forms of `whole`, in order of preference.
    func shorterForms(of whole: Form) -> [Form] {
        // No abridged form mentions a repair that is built into the protocol.
        let kept = whole.filter { $0.topic != .ownRepair }
        guard let bandwidth = kept.first(where: { $0.topic == .bandwidth }) else {
            return prefixes(of: kept)
        }

        // Abridge by the second ranking, and put the limit back where it was dropped.
        let forms = formsDownToDissemination(of: kept).map { form in
            form.contains(bandwidth) ? form : form + [bandwidth]
        }
        return forms + [[bandwidth]]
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

    /// Returns ever shorter forms of `whole`, of which the last is the name of the dissemination.
    /// If there is no dissemination to keep, returns the usual prefixes.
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
        guard let last = form.last else { return [] }
        if last.topic == .dissemination {
            let earlier = Array(form.dropLast())
            return shorterDisseminations.map { earlier + [$0] }
        }

        // The gossip's settings are given up to save the mention of gossip, of faults or of loss.
        // Unlike the latency or the load, faults and loss have no topic of their own.
        let faultsOrLoss = ScenarioPhrase.Topic.other
        guard last.topic == .antiEntropy || last.topic == faultsOrLoss else { return [] }
        let bareGossip = ScenarioPhrase(.antiEntropy, "gossip")
        return [form.map { $0.topic == .antiEntropy ? bareGossip : $0 }]
    }

    /// The wordings of the dissemination in fewer words, in order of preference.
    private var shorterDisseminations: [ScenarioPhrase] {
        var phrases: [ScenarioPhrase] = []
        if let plainBatches { phrases.append(plainBatches) }
        // A phrase that ends in `in rounds of 100 ms` is long, but the bare name may still fit.
        let sendsInRounds = broadcastProtocol.rule.roundInterval != nil
        if sendsInRounds { phrases.append(bareDissemination) }
        return phrases
    }

    /// The dissemination as its bare name, such as `flood`.
    private var bareDissemination: ScenarioPhrase {
        ScenarioPhrase(.dissemination, broadcastProtocol.rule.name)
    }

    /// The dissemination without the remark in `batches every 50 ms, empty ones too`; nil unless
    /// the protocol sends empty batches.
    private var plainBatches: ScenarioPhrase? {
        var scenario = snapshot.scenario
        guard case .every(let interval, sendsEmpty: true) = scenario.broadcastProtocol.batching
        else { return nil }

        scenario.broadcastProtocol.batching = .every(interval, sendsEmpty: false)
        return scenario.phrases(isBrief: true).first { $0.topic == .dissemination }
    }
}
