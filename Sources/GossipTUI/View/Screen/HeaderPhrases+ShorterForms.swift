import Drawing
import Engine
import Formats
import Text

/// The abridged forms of the header's description of the scenario, for screens that are too narrow
/// for all of it. The header shows the first form that fits.
///
/// The phrases begin with the topology, the *dissemination* (how nodes forward a new value), the
/// *anti-entropy* (periodic gossip that repairs losses) and the faults. The network and the seed
/// follow. Phrases are dropped from the end, but a shorter wording may save one for another step:
///
///     grid · flood · gossip to 5 peers every 5 s · 2 faults · 100 ms per link
///     grid · flood · gossip to 5 peers every 5 s · 2 faults
///     grid · flood · gossip · 2 faults                            (reworded)
///     grid · flood · gossip to 5 peers every 5 s
///     grid · flood · gossip                                       (reworded)
///     grid · flood
///     grid
///
/// A bandwidth limit is never dropped. Beside it, the dissemination outlasts the topology, so the
/// list ends differently:
///
///     grid · flood · 50 Mbit/s per node
///     flood · 50 Mbit/s per node
///     50 Mbit/s per node
extension HeaderPhrases {
    /// Returns the abridged forms of `phrases`, in order of preference.
    func shorterForms(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        // The first phrase to go is that for a repair which belongs to the protocol.
        let kept = phrases.filter { $0.topic != .ownRepair }
        let bandwidth = kept.first { $0.topic == .bandwidth }
        // If nodes forward nothing, anti-entropy does all the work. Its settings are then not cut
        // down to "gossip", and there is no dissemination worth saving.
        let forwardsValues = !broadcastProtocol.rule.sendsNothing

        var forms: [[ScenarioPhrase]] = []
        for lastIndex in kept.indices.reversed() {
            let form = Array(kept[...lastIndex])
            forms.append(form)
            guard forwardsValues else { continue }

            let last = kept[lastIndex]
            if bandwidth != nil, last.topic == .dissemination {
                // Make room by dropping the topology, and then the dissemination's settings.
                forms += [[last], [bareDissemination]]
                break
            }
            forms += rewordings(of: form)
        }

        guard let bandwidth else { return forms }
        let withBandwidth = forms.map { $0.contains(bandwidth) ? $0 : $0 + [bandwidth] }
        return withBandwidth + [[bandwidth]]
    }

    /// Returns `form` in fewer words, to be tried before its last phrase is dropped.
    private func rewordings(of form: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        guard let last = form.last else { return [] }

        // To save the anti-entropy or a fault after it, give up the anti-entropy's settings. Faults
        // have the topic `.other`.
        if last.topic == .antiEntropy || last.topic == .other {
            let gossip = ScenarioPhrase(.antiEntropy, "gossip")
            return [form.map { $0.topic == .antiEntropy ? gossip : $0 }]
        }

        // To save the dissemination, give up some of its own words.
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
