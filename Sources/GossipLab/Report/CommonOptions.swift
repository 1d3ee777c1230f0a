import Engine
import Formats

/// The options that all combinations of a sweep share, for the head of its report and the subtitle
/// of its chart: `node-count 25, rate 100`.
///
/// A few *basic* options, such as `node-count`, are listed with any value. The others are listed
/// only if they differ from the `Baseline`.
struct CommonOptions {
    private struct Option {
        let name: String
        let value: String
    }

    /// The defaults with which the options of a sweep are compared.
    private struct Baseline {
        var scenario = Scenario()
        /// The options that turn the default scenario into `scenario`, such as `preset epidemic`.
        /// They begin the list.
        var shorthands: [Option] = []
        /// The options that are listed even if they have their value in `scenario`.
        var basicNames: Set<String> = ["node-count", "topology", "rate", "time-limit", "latency"]
    }

    private let options: [Option]

    init(of report: SweepReport, without differing: Set<String>) {
        guard let first = report.combinations.first?.scenario else {
            options = []
            return
        }

        let baseline = Self.baseline(for: report, beginningWith: first)
        // The shared options have the same value everywhere, so the first scenario stands for all.
        // Both lists get its extra options, so that they have the same options in the same order.
        let extraNames = [first].extraOptionNames
        let actualOptions = first.reportedOptions(adding: extraNames)
        let defaultOptions = baseline.scenario.reportedOptions(adding: extraNames)

        var listed = baseline.shorthands
        for (option, defaultOption) in zip(actualOptions, defaultOptions) {
            let isShared = !differing.contains(option.name)
            let appliesToScenario = option.value != .absent
            guard isShared, appliesToScenario else { continue }

            let isBasic = baseline.basicNames.contains(option.name)
            if isBasic || option.value != defaultOption.value {
                let name = Setting.usualName(of: option.name)
                listed.append(Option(name: name, value: option.value.text(of: option.name)))
            }
        }
        options = listed
    }

    /// Returns the defaults that suit the kind of sweep. A preset or a protocol sets several
    /// options at once. With those values in the baseline, the list shows its one name in their
    /// place.
    private static func baseline(for report: SweepReport, beginningWith first: Scenario) -> Baseline
    {
        var baseline = Baseline()

        // Runs until convergence have a single value in place of a load.
        let epidemic = NamedScenario.epidemic
        if report.endsAtConvergence, report.chosenPresets.values.contains(epidemic.name) {
            baseline.scenario = epidemic.scenario
            baseline.shorthands = [Option(name: "preset", value: epidemic.name)]
            baseline.basicNames = ["node-count", "topology", "gossip-mode"]
        } else if report.endsAtConvergence {
            baseline.basicNames.remove("rate")
        }

        // A textbook gossip protocol, such as `push`, sets several options. Among variants of the
        // preset above, the basic option `gossip-mode` already names the protocol.
        let isVariantOfPreset = report.isEpidemic && !baseline.shorthands.isEmpty
        if !isVariantOfPreset, let gossipName = first.textbookGossipName {
            baseline.scenario = baseline.scenario.adoptingProtocol(called: gossipName)
            if report.combinations.allSatisfy({ $0.scenario.protocolName == gossipName }) {
                baseline.shorthands.append(Option(name: "protocol", value: gossipName))
            }
        }

        // A rule may bring its own defaults: GossipSub turns anti-entropy off. A report on
        // deliveries lists the rule in place of these defaults.
        let ruleName = first.broadcastProtocol.rule.name
        let hasOwnDefaults = first.broadcastProtocol.traits.tuning.hasOwnDefaults
        if report.comparesDeliveryLatency, hasOwnDefaults,
            let ruleWithDefaults = DisseminationRule.all.first(where: { $0.name == ruleName })
        {
            baseline.scenario.broadcastProtocol.switchRule(ruleWithDefaults)
            baseline.basicNames.insert("dissemination")
        }

        // `rate` says little if values are sent at a fixed interval, and `latency` says little if
        // links have latencies of their own.
        if first.workload.valueInterval != nil { baseline.basicNames.remove("rate") }
        if !first.network.hasSingleMeanLatency { baseline.basicNames.remove("latency") }
        return baseline
    }

    /// The options with their names: `node-count 25, rate 100`.
    var text: String { options.map { "\($0.name) \($0.value)" }.joined(separator: ", ") }

    /// The options, with units in place of the most usual names: `25 nodes, 100 op/s`.
    var textWithUnits: String {
        let units = [
            "node-count": " nodes", "latency": " ms apart", "rate": " op/s", "time-limit": " s",
            "topology": "",  // A value such as `grid` stands alone.
        ]
        let phrases = options.map { option in
            guard let unit = units[option.name] else { return "\(option.name) \(option.value)" }
            return option.value + unit
        }
        return phrases.joined(separator: ", ")
    }
}
