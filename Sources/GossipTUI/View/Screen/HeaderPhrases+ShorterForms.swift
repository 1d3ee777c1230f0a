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
extension HeaderPhrases {
    /// Returns the abridged forms of `phrases`, in order of preference.
    func shorterForms(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        // No abridged form mentions a repair that is built into the protocol.
        let kept = phrases.filter { $0.topic != .ownRepair }
        guard let bandwidth = kept.first(where: { $0.topic == .bandwidth }) else {
            return droppingFromEnd(kept, downToCount: 1)
        }

        // A bandwidth limit is never dropped: it ends each form that would lack it.
        let forms = droppingTopologyBeforeDissemination(kept).map { form in
            form.contains(bandwidth) ? form : form + [bandwidth]
        }
        return forms + [[bandwidth]]
    }

    /// False if anti-entropy alone spreads the values.
    private var nodesForwardValues: Bool { !broadcastProtocol.rule.sendsNothing }

    /// Returns ever shorter beginnings of `phrases`, each followed by its rewordings.
    private func droppingFromEnd(_ phrases: [ScenarioPhrase], downToCount minCount: Int)
        -> [[ScenarioPhrase]]
    {
        var forms: [[ScenarioPhrase]] = []
        for count in stride(from: phrases.count, through: minCount, by: -1) {
            let form = Array(phrases.prefix(count))
            forms.append(form)
            // If anti-entropy does all the work, its settings stay.
            if nodesForwardValues { forms += rewordings(of: form) }
        }
        return forms
    }

    /// Returns forms like `droppingFromEnd`, but goes from `grid · flood` to `flood` instead of
    /// `grid`, provided that the nodes forward values.
    private func droppingTopologyBeforeDissemination(_ phrases: [ScenarioPhrase])
        -> [[ScenarioPhrase]]
    {
        guard nodesForwardValues,
            let index = phrases.lastIndex(where: { $0.topic == .dissemination })
        else { return droppingFromEnd(phrases, downToCount: 1) }

        let throughDissemination = Array(phrases[...index])
        let longerForms = droppingFromEnd(phrases, downToCount: throughDissemination.count + 1)
        return longerForms + [throughDissemination, [phrases[index]], [bareDissemination]]
    }

    // MARK: Fewer words

    /// Returns the wordings of `form` that are tried before its last phrase is dropped.
    private func rewordings(of form: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        guard let last = form.last else { return [] }
        if last.topic == .dissemination {
            let earlier = Array(form.dropLast())
            return shorterDisseminations.map { earlier + [$0] }
        }

        // That anti-entropy or a fault is on matters more than the settings of the gossip.
        let endsWithFaultOrLoss = last.topic == .other
        guard endsWithFaultOrLoss || last.topic == .antiEntropy else { return [] }
        let gossip = ScenarioPhrase(.antiEntropy, "gossip")
        return [form.map { $0.topic == .antiEntropy ? gossip : $0 }]
    }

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
