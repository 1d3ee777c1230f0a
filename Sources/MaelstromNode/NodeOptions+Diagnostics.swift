import ArgumentParser
import Engine
import Formats
import Maelstrom

/// The node's errors and warnings about its options.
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

    /// The error for an option that the protocol lacks; nil if something else is wrong.
    private var unusedOptionError: ValidationError? {
        // A protocol file has its own advice, and each trial would start Python.
        guard !namesProtocolFile, let scenario = try? scenario(skipsInactive: true) else {
            return nil
        }
        let refused = given.refusedSettings(in: scenario)
        guard let first = refused.first, let corrected = correcting(refused) else { return nil }

        // An impossible mode of anti-entropy is no part of the node.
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
        var warnings = ignoredOptions(in: scenario).map { option, reason in
            "'\(option)' has no effect here: \(reason)"
        }
        warnings += effective.given.removing(["topology"]).ambiguities(in: [scenario])
        if let warning = topologyWarning(in: scenario) { warnings.append(warning) }
        return warnings
    }

    /// Returns the options that are accepted, but change nothing in a real node.
    func ignoredOptions(in scenario: Scenario) -> [(option: String, reason: String)] {
        let simulated = Setting.all.filter {
            [.clients, .network, .faults].contains($0.group) || $0.name == "node-count"
        }
        var ignored = simulated.map(\.name).filter(given.contains).map {
            (option: "--\($0)", reason: "Maelstrom plays the clients and the network")
        }

        var real = scenario
        real.broadcastProtocol = scenario.broadcastProtocol.withoutProbes
        if scenario.detectsFailures {
            let unused = given.removing(simulated.map(\.name)).refusedSettings(in: real)
            ignored += unused.map { ("--\($0.name)", "a real node does not probe") }
        }

        let spreading = real.broadcastProtocol
        if given.text(of: "send-empty-batches") == "on", spreading.batchTick == nil {
            ignored.append(("--send-empty-batches", "\(real.protocolName) times its own batches"))
        }
        if given.text(of: "gossip-relay") == "off", spreading.antiEntropy?.usesVectors == true {
            ignored.append(("--no-gossip-relay", "it does not apply to version vectors"))
        }
        return ignored
    }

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
        let spreading = settings.broadcastProtocol
        var scenario = Scenario()
        scenario.broadcastProtocol = spreading

        let links =
            spreading.routing == .given
            ? ", over \(settings.overlay?.title ?? "Maelstrom's topology")" : ""
        let summary = "running \(scenario.protocolSummary)\(links)"
        guard spreading.survivesPartitions == false else { return [summary] }

        let losses = spreading.repair == nil ? "losses" : "older losses"
        let warning = "warning: nothing repairs \(losses), so a partition or a crash loses values."
        return [summary, warning + suggestion(faultTolerant)]
    }

    /// Returns the end of a message, which suggests `options`; empty without them.
    private func suggestion(_ options: NodeOptions?) -> String {
        guard let options else { return "" }
        let overridesUser = Self.repairSettings.contains { name in
            guard let typed = given.text(of: name), typed != "none" else { return false }
            return typed != options.given.text(of: name)
        }
        let reason =
            " The suggestion replaces your gossip settings with ones that are tested under partitions."
        return (overridesUser ? reason : "") + " Try: \(options.command)"
    }
}
