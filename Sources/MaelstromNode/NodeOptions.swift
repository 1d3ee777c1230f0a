import Engine
import Formats
import Maelstrom

/// The command line of `maelstrom-broadcast`, and the protocol that it selects.
///
/// The node shares its options with the simulator, but not its default. The simulator starts from a
/// plain flood. The node starts from the preset `default-node`: a hub with batches and
/// anti-entropy.
///
/// The first row that matches decides what the options are applied to:
///
/// | the options include | they start from |
/// |---|---|
/// | a preset or a protocol | that preset or protocol |
/// | `--gossip-mode vectors`, which a flood cannot use | the default node |
/// | another `--gossip-mode`, or a topology | a flood |
/// | no option for spreading or repair | the default node |
/// | one that a plain flood refuses, such as `--gossip-interval` | the default node |
/// | only ones that it accepts, such as `--batch-interval` | a flood |
///
/// A protocol *refuses* an option that it has no use for. The last row exists for compatibility:
/// released versions run a flood with those options.
///
/// `NodeOptions+Diagnostics` has the errors and warnings, and `NodeOptions+Suggestions` the command
/// lines that they suggest.
struct NodeOptions {
    /// The options of the scenario, as the user typed them.
    private(set) var given = GivenSettings()
    /// The value of `--data-dir`.
    private(set) var dataFolder: String?

    /// Returns the scenario whose protocol the node runs.
    ///
    /// Throws a `ValidationError` if an option is wrong or, unless `skipsRefused`, refused.
    func scenario(skipsRefused: Bool = false) throws -> Scenario {
        // The size of the cluster is not known until Maelstrom's `init` request.
        try withDefaultPresetIfImplied.given.scenario(
            knowsNodeCount: false, skipsInactive: skipsRefused)
    }

    /// Returns the node's settings in `scenario`. A scenario always has a seed and a topology, but
    /// the node takes them only if the user chose them. Otherwise its seed is random, and its
    /// topology is Maelstrom's.
    func settings(in scenario: Scenario) -> NodeSettings {
        var settings = NodeSettings(
            broadcastProtocol: scenario.broadcastProtocol,
            seed: given.contains("seed") ? scenario.seed : .random(in: .min ... .max))
        // A preset brings its own topology, and so does `--challenge`.
        if namesTopology || namesPreset || given.challenge != nil {
            settings.overlay = scenario.overlay
        }
        return settings
    }

    /// The command line that starts a node with these options, quoted for a shell.
    var command: String {
        var words = ["maelstrom-broadcast"]
        // The preset is written as a bare word, `blog-heap`, and all else as options.
        if let preset = given.presetName { words.append(preset) }
        words += given.removing(["preset"]).arguments
        if let dataFolder { words += ["--data-dir", dataFolder] }
        return words.shellCommand
    }

    // MARK: The choice of the protocol

    /// True if the options name a built-in protocol or a protocol file. `--protocol` accepts both,
    /// and a built-in protocol is stored as the setting `dissemination`.
    var namesProtocol: Bool { given.contains("dissemination") || namesProtocolFile }

    var namesProtocolFile: Bool { given.contains(Setting.protocolFile.name) }

    private var namesPreset: Bool { given.presetName != nil }

    var namesTopology: Bool { given.contains("topology") }

    var namesPresetProtocolOrTopology: Bool { namesPreset || namesProtocol || namesTopology }

    var hasSpreadingOrRepairOption: Bool {
        Self.spreadingAndRepairSettings.contains(where: given.contains)
    }

    private static let spreadingAndRepairSettings: [String] = (Setting.all + [.fanout])
        .filter { [.spreading, .repair].contains($0.group) }.map(\.name)

    /// These options, with the preset `default-node` written out if they start from it.
    var withDefaultPresetIfImplied: NodeOptions {
        switch startingPoint {
        case .defaultNode: withDefaultPreset
        case .namedPresetOrProtocol, .flood: self
        }
    }

    /// The protocol to which the options are applied.
    private enum StartingPoint {
        case namedPresetOrProtocol
        case defaultNode
        case flood
    }

    /// The starting point by the table at the top of this file.
    private var startingPoint: StartingPoint {
        if namesPreset || namesProtocol { return .namedPresetOrProtocol }
        if given.text(of: "gossip-mode") == AntiEntropyMode.vectorsName { return .defaultNode }
        if given.text(of: "gossip-mode") != nil || namesTopology { return .flood }
        if !hasSpreadingOrRepairOption { return .defaultNode }
        return hasOptionThatFloodRefuses ? .defaultNode : .flood
    }

    /// True if a plain flood refuses one of the options for spreading or repair. False if the
    /// options are wrong for another reason.
    private var hasOptionThatFloodRefuses: Bool {
        // Without a preset, `given` describes a flood. Build it from the options that it accepts.
        guard let flood = try? given.scenario(knowsNodeCount: false, skipsInactive: true) else {
            return false
        }
        let refused = given.refusedSettings(in: flood)
        return refused.contains { Self.spreadingAndRepairSettings.contains($0.name) }
    }

    // MARK: Other command lines

    /// Returns these options plus `arguments`. If both have the same option, `arguments` wins.
    func adding(_ arguments: [String]) throws -> NodeOptions {
        with(given.adding(try GivenSettings(arguments: arguments)))
    }

    func removing(_ names: [String]) -> NodeOptions { with(given.removing(names)) }

    var withDefaultPreset: NodeOptions {
        with(given.adding(GivenSettings([GivenSetting(preset: .defaultNode)])))
    }

    private func with(_ given: GivenSettings) -> NodeOptions {
        NodeOptions(given: given, dataFolder: dataFolder)
    }
}
