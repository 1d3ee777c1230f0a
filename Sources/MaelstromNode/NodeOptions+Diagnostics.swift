import ArgumentParser
import Engine
import Formats
import Maelstrom

/// The node's errors and warnings about its options.
///
/// The node parses all of the simulator's options. An option that it has no use for is either
///
/// - *refused*, with an error, usually because it does not fit the chosen protocol; or
/// - *ignored*, with a warning, such as `--latency`.
///
/// Where it can, a message ends in "Try:" and a whole command line.
extension NodeOptions {
    // MARK: Errors

    func validate() throws {
        if given.text(of: "durable") == "on" {
            throw ValidationError(
                "'--durable' is for simulated nodes: a real one needs a folder for its values, "
                    + "'--data-dir FOLDER'.")
        }

        do {
            _ = try scenario()
        } catch {
            // If a refused option is the cause, prefer our own error, which suggests a command.
            throw refusedOptionError ?? error
        }
    }

    /// The error for an option that the chosen protocol has no use for; nil if there is no such
    /// option, or no corrected command to suggest.
    private var refusedOptionError: ValidationError? {
        // The errors of a protocol file have their own advice. Besides, each command line that
        // `correction(for:)` tries out would start Python.
        if namesProtocolFile { return nil }
        guard let scenario = try? scenario(skipsRefused: true) else { return nil }

        let refused = given.refusedSettings(in: scenario)
        guard let first = refused.first, let corrected = correction(for: refused) else {
            return nil
        }

        // `protocolSummary` includes the gossip mode. If that mode is the refused option, as in
        // `--protocol plumtree --gossip-mode vectors`, give just the protocol's name.
        let isModeRefused = first.name == "gossip-mode"
        let protocolText = isModeRefused ? scenario.protocolName : scenario.protocolSummary
        return ValidationError(
            "'\(first.arguments.shellCommand)' has no use in this node (\(protocolText))."
                + suggestion(corrected))
    }

    /// Returns the error for a command line with the name of a challenge, such as `3c`.
    func error(forChallenge name: String) -> ValidationError {
        ValidationError(
            "'\(name)' is a challenge, which Maelstrom's options select: leave it out."
                + suggestion(faultTolerantAlternative))
    }

    // MARK: Warnings

    /// Returns the warnings about options that may not do what was meant. The caller puts only the
    /// program's name before each, so any "warning:" is part of the text itself.
    func warnings(in scenario: Scenario) -> [String] {
        var warnings = ignoredOptions(in: scenario).map {
            "'\($0.option)' has no effect here: \($0.reason)"
        }

        warnings += ambiguousTimeWarnings(in: scenario)

        if let warning = topologyWarning(in: scenario) { warnings.append(warning) }
        return warnings
    }

    /// Returns the warnings about times without a unit, such as "'--gossip-interval 50' means 50
    /// ms, where 1 s is usual".
    private func ambiguousTimeWarnings(in scenario: Scenario) -> [String] {
        // `ambiguities(in:)` takes the usual times from the preset among the options. The node may
        // run the preset `default-node` without the user typing it, and then it must be added.
        let optionsWithPreset = withDefaultPresetIfImplied.given

        // `ambiguities(in:)` also reports ambiguous names of topologies. The node has its own text
        // for those, in `topologyWarning(in:)`.
        return optionsWithPreset.removing(["topology"]).ambiguityWarnings(in: [scenario])
    }

    /// Returns a warning if the user may have meant a challenge by the topology's name, or if the
    /// topology has no effect.
    private func topologyWarning(in scenario: Scenario) -> String? {
        guard let name = given.text(of: "topology") else { return nil }

        if hasAmbiguousTopology {
            return "'\(name)' is the topology \(scenario.overlay.name): for the challenge, leave "
                + "it out." + suggestionWithoutTopology
        }

        let isTopologyUnused = scenario.unusedTopologyRemark != nil
        guard isTopologyUnused else { return nil }
        return "warning: the topology has no effect on \(scenario.protocolName), which chooses "
            + "its own peers, unlike a flood." + suggestionWithoutTopology
    }

    /// True if the topology's name is also that of a challenge, as `3d` is. With `--challenge`, the
    /// meaning is clear.
    private var hasAmbiguousTopology: Bool {
        guard let name = given.text(of: "topology"), given.challenge == nil else { return false }
        return BroadcastChallenge.named(name) != nil
    }

    /// These options, with the topology's full name if its name is ambiguous: `grid3d` for `3d`.
    private var withUnambiguousTopology: NodeOptions {
        guard hasAmbiguousTopology, let overlay = try? scenario().overlay else { return self }
        return (try? adding(["--topology", overlay.name])) ?? self
    }

    private var suggestionWithoutTopology: String {
        suggestion(removing(["topology"]).faultTolerantAlternative)
    }

    // MARK: The start of the log

    /// Returns the first lines of the node's log: what it runs, and a warning if that loses values.
    func startupLogLines(of settings: NodeSettings) -> [String] {
        let chosen = settings.broadcastProtocol
        // This scenario serves only to describe the protocol.
        var scenario = Scenario()
        scenario.broadcastProtocol = chosen

        var summary = "running \(scenario.protocolSummary)"
        let followsTopology = chosen.routing == .scenarioTopology
        if followsTopology {
            summary += ", over \(settings.overlay?.title ?? "Maelstrom's topology")"
        }

        // `survivesPartitions` is nil if we cannot tell, and then there is no warning.
        let isKnownToLoseValues = chosen.survivesPartitions == false
        guard isKnownToLoseValues else { return [summary] }

        // A protocol that has a repair, and still loses values, repairs only recent values.
        let repairsRecentLosses = chosen.repair != nil
        let losses = repairsRecentLosses ? "older losses" : "losses"
        let warning = "warning: nothing repairs \(losses), so a partition or a crash loses values."
        return [summary, warning + suggestion(faultTolerantAlternative)]
    }

    // MARK: Suggestions

    /// Returns the text that ends a message: " Try: " and the command line of `options`. The text
    /// is empty if `options` is nil. If the command changes settings of repair that the user has
    /// typed, a sentence before it says so.
    private func suggestion(_ options: NodeOptions?) -> String {
        guard let options = options?.withUnambiguousTopology else { return "" }
        let replacesTypedRepair = Self.repairSettings.contains { name in
            // `--gossip-mode none` asks for no repair, so there is no repair to replace.
            guard let typed = given.text(of: name), typed != "none" else { return false }
            return typed != options.given.text(of: name)
        }

        let reason =
            " The suggestion replaces your gossip settings with ones that are tested under partitions."
        return (replacesTypedRepair ? reason : "") + " Try: \(options.command)"
    }
}

// MARK: Ignored options

extension NodeOptions {
    struct IgnoredOption {
        /// The option with its dashes, such as `--latency`.
        let option: String
        let reason: String
    }

    /// Returns the typed options that the node accepts, but that change nothing in a real node.
    /// `scenario` holds the settings that these options select.
    func ignoredOptions(in scenario: Scenario) -> [IgnoredOption] {
        // A real node runs without the failure detector.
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
