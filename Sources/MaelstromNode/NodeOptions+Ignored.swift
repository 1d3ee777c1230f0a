import Engine
import Formats

/// The options that the node accepts, but that change nothing in a real node. The node warns of
/// each when it starts.
extension NodeOptions {
    /// An option without effect, and the reason to give in the warning.
    struct IgnoredOption {
        /// The option with its dashes, such as `--latency`.
        let option: String
        let reason: String
    }

    /// Returns the ignored options among those that the user has typed. `scenario` holds the
    /// settings that these options select.
    func ignoredOptions(in scenario: Scenario) -> [IgnoredOption] {
        // A real node runs without the failure detector, which probes other nodes.
        var withoutProbes = scenario
        withoutProbes.broadcastProtocol = scenario.broadcastProtocol.withoutProbes

        var ignored = simulatorOptions
        if scenario.detectsFailures { ignored += detectorOptions(refusedIn: withoutProbes) }
        ignored += flagsIgnoredByProtocol(of: withoutProbes)
        return ignored
    }

    /// The names of the settings for the parts of a test that Maelstrom provides.
    private static let simulatorSettings: [String] = Setting.all
        .filter { [.clients, .network, .faults].contains($0.group) || $0.name == "node-count" }
        .map(\.name)

    /// The typed options that are among `simulatorSettings`.
    private var simulatorOptions: [IgnoredOption] {
        Self.simulatorSettings.filter(given.contains).map {
            IgnoredOption(option: "--\($0)", reason: "Maelstrom plays the clients and the network")
        }
    }

    /// Returns the typed options of the failure detector. They are found as the options that have
    /// no use once the probes are turned off.
    private func detectorOptions(refusedIn withoutProbes: Scenario) -> [IgnoredOption] {
        // The simulator's options have a warning already.
        let remaining = given.removing(Self.simulatorSettings)
        return remaining.refusedSettings(in: withoutProbes).map {
            IgnoredOption(option: "--\($0.name)", reason: "a real node does not probe")
        }
    }

    /// Returns the typed flags that the scenario's protocol accepts, but does not look at.
    private func flagsIgnoredByProtocol(of scenario: Scenario) -> [IgnoredOption] {
        let chosen = scenario.broadcastProtocol
        var ignored: [IgnoredOption] = []

        let usesNodeBatchTimer = chosen.batchTimerInterval != nil
        if given.text(of: "send-empty-batches") == "on", !usesNodeBatchTimer {
            let reason = "\(scenario.protocolName) times its own batches"
            ignored.append(IgnoredOption(option: "--send-empty-batches", reason: reason))
        }

        let repairsWithVectors = chosen.antiEntropy?.usesVectors ?? false
        if given.text(of: "gossip-relay") == "off", repairsWithVectors {
            let reason = "it does not apply to version vectors"
            ignored.append(IgnoredOption(option: "--no-gossip-relay", reason: reason))
        }
        return ignored
    }
}
