import ArgumentParser
import Engine
import Formats
import Maelstrom

/// The node's errors and warnings about its options.
///
/// The node accepts the simulator's options, many of which mean nothing for a real node or for the
/// chosen protocol. Where it can, a message ends in "Try:" and a whole command, which comes from
/// `NodeOptions+Suggestions.swift`.
extension NodeOptions {
    /// Throws a `ValidationError` if the node cannot run with these options.
    func validate() throws {
        if given.text(of: "durable") == "on" {
            throw ValidationError(
                "'--durable' is for simulated nodes: a real one needs a folder for its values, "
                    + "'--data-dir FOLDER'.")
        }

        do {
            _ = try scenario()
        } catch {
            throw unusedOptionError ?? error
        }
    }

    /// The error for an option that the chosen protocol has no use for; nil if something else is
    /// wrong.
    private var unusedOptionError: ValidationError? {
        // A protocol file (a protocol written in Python) has its own advice, and each command that
        // `correcting` tries would start Python.
        guard !namesProtocolFile, let scenario = try? scenario(skipsInactive: true) else {
            return nil
        }

        let refused = given.refusedSettings(in: scenario)
        guard let first = refused.first, let corrected = correcting(refused) else { return nil }

        // The summary would mention the mode of anti-entropy, so a refused mode gets only the name.
        let node = first.name == "gossip-mode" ? scenario.protocolName : scenario.protocolSummary
        return ValidationError(
            "'\(first.arguments.shellCommand)' has no use in this node (\(node))."
                + suggestion(corrected))
    }

    /// Returns the error for the name of a challenge beside these options.
    func error(forChallenge name: String) -> ValidationError {
        ValidationError(
            "'\(name)' is a challenge, which Maelstrom's options select: leave it out."
                + suggestion(faultTolerant))
    }

    /// Returns the warnings about options that may not do what was meant.
    func warnings(in scenario: Scenario) -> [String] {
        var warnings = ignoredOptions(in: scenario).map {
            "'\($0.option)' has no effect here: \($0.reason)"
        }
        warnings += effective.given.removing(["topology"]).ambiguities(in: [scenario])
        if let warning = topologyWarning(in: scenario) { warnings.append(warning) }
        return warnings
    }

    /// An option that the node accepts, but that changes nothing in a real node.
    struct IgnoredOption {
        /// The option with its dashes, such as `--latency`.
        let option: String
        let reason: String
    }

    /// Returns the options that are accepted, but change nothing in a real node.
    func ignoredOptions(in scenario: Scenario) -> [IgnoredOption] {
        // Options for the parts of a test that only the simulator provides.
        let simulatorOnly: [String] = Setting.all
            .filter { [.clients, .network, .faults].contains($0.group) || $0.name == "node-count" }
            .map(\.name)
        var ignored = simulatorOnly.filter(given.contains).map {
            IgnoredOption(option: "--\($0)", reason: "Maelstrom plays the clients and the network")
        }

        // Options of the failure detector, which a real node runs without.
        var real = scenario
        real.broadcastProtocol = scenario.broadcastProtocol.withoutProbes
        if scenario.detectsFailures {
            let unused = given.removing(simulatorOnly).refusedSettings(in: real)
            ignored += unused.map {
                IgnoredOption(option: "--\($0.name)", reason: "a real node does not probe")
            }
        }

        // Options that the protocol accepts, but does not look at.
        let chosen = real.broadcastProtocol
        if given.text(of: "send-empty-batches") == "on", chosen.batchTick == nil {
            let reason = "\(real.protocolName) times its own batches"
            ignored.append(IgnoredOption(option: "--send-empty-batches", reason: reason))
        }
        if given.text(of: "gossip-relay") == "off", chosen.antiEntropy?.usesVectors == true {
            let reason = "it does not apply to version vectors"
            ignored.append(IgnoredOption(option: "--no-gossip-relay", reason: reason))
        }
        return ignored
    }

    /// Returns a warning if the topology has no effect, or if its name is also that of a challenge,
    /// as `3d` is.
    private func topologyWarning(in scenario: Scenario) -> String? {
        guard let name = given.text(of: "topology") else { return nil }
        lazy var advice = suggestion(removing(["topology"]).faultTolerant)

        if given.challenge == nil, BroadcastChallenge.named(name) != nil {
            return "'\(name)' is the topology \(scenario.overlay.name): for the challenge, leave "
                + "it out." + advice
        }

        guard scenario.unusedTopologyRemark != nil else { return nil }
        return "warning: the topology has no effect on \(scenario.protocolName), which chooses "
            + "its own peers, unlike a flood." + advice
    }

    /// Returns the first lines of the node's log: what it runs, and a warning if that loses values.
    func introduction(of settings: NodeSettings) -> [String] {
        let chosen = settings.broadcastProtocol
        var scenario = Scenario()
        scenario.broadcastProtocol = chosen

        let links =
            chosen.routing == .given
            ? ", over \(settings.overlay?.title ?? "Maelstrom's topology")" : ""
        let summary = "running \(scenario.protocolSummary)\(links)"
        let isKnownToLoseValues = chosen.survivesPartitions == false
        guard isKnownToLoseValues else { return [summary] }

        let losses = chosen.repair == nil ? "losses" : "older losses"
        let warning = "warning: nothing repairs \(losses), so a partition or a crash loses values."
        return [summary, warning + suggestion(faultTolerant)]
    }

    /// Returns the end of a message, " Try: " and the command of `options`; empty if they are nil.
    /// If the command changes the anti-entropy that the user has typed, a sentence before it says
    /// so.
    private func suggestion(_ options: NodeOptions?) -> String {
        guard let options else { return "" }
        let replacesTypedRepair = Self.repairSettings.contains { name in
            guard let typed = given.text(of: name), typed != "none" else { return false }
            return typed != options.given.text(of: name)
        }

        let reason =
            " The suggestion replaces your gossip settings with ones that are tested under partitions."
        return (replacesTypedRepair ? reason : "") + " Try: \(options.command)"
    }
}
