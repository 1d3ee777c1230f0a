import Drawing
import Engine
import Formats
import Text

/// The description of the scenario in the `Header`, in forms of several lengths.
///
/// A description is a list of phrases, each with a topic such as the topology or the latency. The
/// header shows the first of the `wordings` that fits, for example:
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

    static let defaultSeed = Scenario().seed

    var snapshot: ClusterSnapshot { context.cluster.snapshot }
    var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    init(_ context: ActionContext) {
        self.context = context
        full = Self.allPhrases(in: context, isBrief: false)
    }

    /// The phrase that is dropped last: the bandwidth limit, or else the first phrase.
    var essentialPhrase: String {
        (full.first { $0.topic == .bandwidth } ?? full.first)?.text ?? ""
    }

    /// The descriptions in order of preference. In a simple cluster, the word "flood" can get an
    /// explanation, and all forms with it come first.
    var wordings: [String] {
        // The brief description only counts the faults, instead of naming them.
        let brief = Self.allPhrases(in: context, isBrief: true)
        let plain = [full] + shorterForms(of: brief)
        let explained = plain.compactMap(explainingFlood)
        let all = explained + plain
        return all.filter { !$0.isEmpty }.map { $0.map(\.text).joined(separator: " · ") }
    }

    // MARK: The explanation of flooding

    /// Returns the phrases with an explanation of flooding; nil unless the cluster is simple and
    /// the second phrase is the dissemination (how nodes forward a new value).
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
    /// need the room for their settings.
    private var isSimpleFlood: Bool {
        let scenario = snapshot.scenario
        let isPlainFlood =
            broadcastProtocol.rule.floods && broadcastProtocol.batching == .eager
            && broadcastProtocol.antiEntropy == nil
        let hasRandomFaults = !scenario.nemesis.families.isEmpty
        let isUndisturbed =
            !scenario.network.hasBandwidthLimit && scenario.faults.isEmpty && !hasRandomFaults
        let sendsOneValueAtATime = scenario.workload.pauseAfterSpread != nil
        return isPlainFlood && isUndisturbed && sendsOneValueAtATime
            && scenario.seed == Self.defaultSeed
    }
}
