import Drawing
import Engine
import Formats
import Text

/// The header's description of the scenario before any phrase is dropped for lack of room.
///
/// It starts from the scenario's own phrases, which have these topics, in this order:
///
///     .topology         grid
///     .dissemination    flood                            (how nodes forward a new value)
///     .antiEntropy      gossip to 5 peers every 5 s      (or `.ownRepair`, or `.noRepair`)
///     .other            2 faults                         (if there are faults)
///     .latency          links 100 ms
///     .bandwidth        50 Mbit/s per node               (if there is a limit)
///     .other            loss 0.1                         (if messages get lost)
///     .load             100 requests/s
///     .seed             seed 7
///
/// A narrow header usually drops phrases from the end, so important ones are moved forward.
extension HeaderPhrases {
    /// Returns the phrases that describe the scenario, most important first. A brief description
    /// counts the faults instead of naming them.
    static func allPhrases(in context: ActionContext, isBrief: Bool) -> [ScenarioPhrase] {
        let cluster = context.cluster
        let snapshot = cluster.snapshot

        // Real nodes, the user's own programs, have a description of their own.
        if let real = cluster.realNodes {
            return real.phrases(in: snapshot, isBrief: isBrief).map { ScenarioPhrase(.other, $0) }
        }

        // Nodes may be seen to use another topology (overlay) than they were given.
        var scenario = snapshot.scenario
        scenario.overlay = snapshot.observedOverlay ?? scenario.overlay

        let omitted = omittedTopics(in: snapshot)
        let kept = scenario.phrases(isBrief: isBrief).filter { !omitted.contains($0.topic) }

        // The mode, such as a race, may change the phrases.
        var phrases = context.mode.behavior.headerPhrases(kept, isBrief: isBrief, in: cluster)
        rewordUniformLatency(in: &phrases, of: scenario)
        if scenario.network.loss > 0 { moveLossBeforeLatency(in: &phrases) }
        if scenario.workload.isRapidlyPaced {
            emphasizeLoad(in: &phrases, of: scenario, isBrief: isBrief)
        }

        // A scenario that selects a flawed model of an earlier release says so first.
        if let legacy = scenario.legacyPhrase {
            phrases.insert(ScenarioPhrase(.legacyModel, legacy), at: 0)
        }
        return phrases
    }

    /// Returns the topics that would only raise questions: "no anti-entropy", a topology that has
    /// no effect, and the default seed.
    private static func omittedTopics(in snapshot: ClusterSnapshot) -> [ScenarioPhrase.Topic] {
        var topics: [ScenarioPhrase.Topic] = [.noRepair]
        if snapshot.isTopologyUnused, snapshot.observedOverlay == nil { topics.append(.topology) }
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
}
