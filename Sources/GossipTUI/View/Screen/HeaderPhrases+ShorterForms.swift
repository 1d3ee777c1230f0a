import Drawing
import Engine
import Formats
import Text

/// The abridged forms of the header's description of the scenario, for screens that are too narrow
/// for all of it. The header shows the first form that fits.
///
/// The phrases begin with the topology, the *dissemination* (how nodes forward a new value), the
/// *anti-entropy* (periodic gossip that repairs losses) and the faults. The network and the seed
/// follow. Phrases are dropped from the end, one at a time. Before a phrase is dropped, the same
/// form may be tried in fewer words:
///
///     grid · flood · gossip to 5 peers every 5 s · 2 faults · 100 ms per link
///     grid · flood · gossip to 5 peers every 5 s · 2 faults
///     grid · flood · gossip · 2 faults                            (reworded)
///     grid · flood · gossip to 5 peers every 5 s
///     grid · flood · gossip                                       (reworded)
///     grid · flood
///     grid
///
/// A bandwidth limit is never dropped: it is appended to each form that has lost it. If there is
/// such a limit and the nodes forward values, the topology is dropped before the dissemination:
///
///     grid · flood · 50 Mbit/s per node
///     flood · 50 Mbit/s per node
///     50 Mbit/s per node
extension HeaderPhrases {
    /// Returns the abridged forms of `phrases`, in order of preference.
    func shorterForms(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        // No abridged form mentions a repair that is built into the protocol.
        let kept = phrases.filter { $0.topic != .ownRepair }
        let bandwidth = kept.first { $0.topic == .bandwidth }
        // If nodes forward nothing, anti-entropy does all the work, and its settings matter.
        // Phrases are then just dropped from the end, with no rewording.
        let forwardsValues = !broadcastProtocol.rule.sendsNothing

        var forms: [[ScenarioPhrase]] = []
        for lastIndex in kept.indices.reversed() {
            let form = Array(kept[...lastIndex])
            forms.append(form)
            guard forwardsValues else { continue }

            let last = kept[lastIndex]
            if bandwidth != nil, last.topic == .dissemination {
                // The form is down to `grid · flood`. End with the dissemination alone, first with
                // its settings and then without. The topology alone, `grid`, is not offered.
                forms += [[last], [bareDissemination]]
                break
            }
            forms += rewordings(of: form)
        }

        // Put the bandwidth back where it was dropped. The last resort is the bandwidth alone.
        guard let bandwidth else { return forms }
        let withBandwidth = forms.map { $0.contains(bandwidth) ? $0 : $0 + [bandwidth] }
        return withBandwidth + [[bandwidth]]
    }

    /// Returns `form` in fewer words, to be tried before its last phrase is dropped.
    private func rewordings(of form: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        guard let last = form.last else { return [] }

        // Shorten the anti-entropy to "gossip" if the last phrase is the anti-entropy itself, a
        // fault or the loss rate. The latter two have the topic `.other`; the latency and the seed
        // do not. A form without anti-entropy comes back unchanged, and is merely tried twice.
        if last.topic == .antiEntropy || last.topic == .other {
            let gossip = ScenarioPhrase(.antiEntropy, "gossip")
            return [form.map { $0.topic == .antiEntropy ? gossip : $0 }]
        }

        // If the dissemination is the last phrase, shorten that.
        guard last.topic == .dissemination else { return [] }
        let earlier = Array(form.dropLast())
        var reworded: [[ScenarioPhrase]] = []
        if let plainBatches { reworded.append(earlier + [plainBatches]) }
        // A phrase that ends in `in rounds of 100 ms` is long, but the bare name may still fit.
        let sendsInRounds = broadcastProtocol.rule.roundInterval != nil
        if sendsInRounds { reworded.append(earlier + [bareDissemination]) }
        return reworded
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
