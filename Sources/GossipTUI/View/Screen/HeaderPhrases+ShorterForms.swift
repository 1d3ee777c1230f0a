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
/// Every form keeps a bandwidth limit, which can dominate the latency. With such a limit, the
/// topology is usually dropped before the dissemination:
///
///     grid · flood · 100 ms per link · 50 Mbit/s per node
///     grid · flood · 50 Mbit/s per node
///     flood · 50 Mbit/s per node
///     50 Mbit/s per node
extension HeaderPhrases {
    /// A description of the scenario, such as `grid · flood`. The usual order of its topics is:
    /// topology, dissemination, anti-entropy, faults, loss, latency, bandwidth, load, seed.
    typealias Form = [ScenarioPhrase]

    /// Returns the abridged forms of `whole`, in order of preference.
    func shorterForms(of whole: Form) -> [Form] {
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

    /// The dissemination as its bare name, such as `flood`.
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
