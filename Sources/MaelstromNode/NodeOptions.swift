import Engine
import Formats
import Maelstrom

/// The command line of `maelstrom-broadcast`, and the protocol that it selects.
///
/// The node shares its options with the simulator, but not its default. The simulator starts from a
/// plain flood, in which each node forwards new values to its neighbours. The node starts from the
/// preset `default-node`, in which one node (the hub) distributes all values, and anti-entropy
/// repairs losses by periodic exchanges. `--gossip-mode` chooses the kind of anti-entropy.
///
/// The first row that matches decides what the options are applied to:
///
/// | the options include | they start from |
/// |---|---|
/// | a preset or a protocol | that preset or protocol |
/// | `--gossip-mode vectors`, which a flood cannot use | the default node |
/// | another `--gossip-mode`, or a topology | a flood |
/// | nothing that changes the protocol | the default node |
/// | a change that a plain flood refuses, such as `--gossip-interval` | the default node |
/// | any other change, such as `--batch-interval` | a flood |
///
/// The last row exists for compatibility: released versions run a flood with those options.
struct NodeOptions {
    /// The options of the scenario, as the user typed them.
    var given = GivenSettings()
    /// The value of `--data-dir`.
    var dataFolder: String?

    /// Returns the scenario whose protocol the node runs. A scenario is the simulator's set of
    /// all settings.
    ///
    /// Throws a `ValidationError` if an option is wrong. An option that the protocol has no use for
    /// is *refused*, which is an error too. If `skipsRefused` is true, such options cause no error.
    /// The simulator's code calls them "inactive".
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
        // A preset brings its own topology, and so does `--challenge`, which names a standard test.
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

    /// True if the options name a protocol file, which is a protocol written in Python.
    var namesProtocolFile: Bool { given.contains(Setting.protocolFile.name) }

    private var namesPreset: Bool { given.presetName != nil }

    var namesTopology: Bool { given.contains("topology") }

    /// True if the options name a design: a preset, a protocol or a topology.
    var namesPresetProtocolOrTopology: Bool { namesPreset || namesProtocol || namesTopology }

    /// True if an option is about how values spread, or how losses are repaired.
    var hasSpreadingOrRepairOption: Bool { Self.protocolSettings.contains(where: given.contains) }

    /// These options, with the preset of the default node if they imply it.
    var withDefaultPresetIfImplied: NodeOptions { impliesDefaultNode ? withDefaultPreset : self }

    /// True if the preset `default-node` must be added to the options. False if they need no
    /// addition: they name their own preset or protocol, or else they get the simulator's flood.
    private var impliesDefaultNode: Bool {
        // Row 1 of the table at the top of this file.
        if namesPreset || namesProtocol { return false }
        // Rows 2 and 3.
        if let mode = given.text(of: "gossip-mode") { return mode == AntiEntropyMode.vectorsName }
        if namesTopology { return false }
        // Row 4 (no change) or row 5 (a refused change). If neither holds, row 6 gives a flood.
        return !hasSpreadingOrRepairOption || hasOptionThatFloodRefuses
    }

    /// True if a plain flood refuses one of the options that change the protocol. False if the
    /// options are wrong for another reason.
    private var hasOptionThatFloodRefuses: Bool {
        // Without a preset, `given` describes a flood, because that is the simulator's default.
        // Build that flood without the refused options, and then ask which options those were.
        guard let flood = try? given.scenario(knowsNodeCount: false, skipsInactive: true) else {
            return false
        }
        return given.refusedSettings(in: flood).contains { Self.protocolSettings.contains($0.name) }
    }

    /// The names of the settings that change a protocol. `Setting.all` lacks `--fanout`, because it
    /// is an alias: it stands for the chosen protocol's own setting for the number of peers.
    private static let protocolSettings: [String] = (Setting.all + [.fanout])
        .filter { [.spreading, .repair].contains($0.group) }.map(\.name)

    // MARK: Other command lines

    /// Returns these options plus `arguments`. If both have the same option, `arguments` wins.
    func adding(_ arguments: [String]) throws -> NodeOptions {
        with(given.adding(try GivenSettings(arguments: arguments)))
    }

    /// Returns these options without the settings called `names`.
    func removing(_ names: [String]) -> NodeOptions { with(given.removing(names)) }

    /// These options with the preset `default-node`.
    var withDefaultPreset: NodeOptions {
        with(given.adding(GivenSettings([GivenSetting(preset: .defaultNode)])))
    }

    private func with(_ given: GivenSettings) -> NodeOptions {
        NodeOptions(given: given, dataFolder: dataFolder)
    }
}
