import Engine
import Formats
import Maelstrom

/// The command line of `maelstrom-broadcast`, and the protocol that it selects.
///
/// The node shares its options with the simulator, but not its default. The simulator starts from a
/// plain flood. The node starts from the preset `default-node` (a hub with anti-entropy), unless
/// the options ask for something else:
///
/// | options | protocol |
/// |---|---|
/// | none that changes the protocol | the default node |
/// | a preset, a protocol or a topology | as in the simulator |
/// | others that a plain flood accepts, such as `--batch-interval` | that flood |
/// | others that a plain flood refuses, such as `--gossip-interval` | the default node |
///
/// `adjustsDefaultNode` has the exact rule. The flood in the third row is the behaviour of released
/// versions.
struct NodeOptions {
    /// The options of the scenario, as the user typed them.
    var given = GivenSettings()
    /// The value of `--data-dir`.
    var dataFolder: String?

    /// Returns the scenario whose protocol the node runs. Throws a `ValidationError` if an option
    /// is wrong. An option that the protocol has no use for is wrong too, unless `skipsInactive` is
    /// true.
    func scenario(skipsInactive: Bool = false) throws -> Scenario {
        try effective.given.scenario(knowsNodeCount: false, skipsInactive: skipsInactive)
    }

    /// Returns the node's settings in `scenario`. The topology and the seed count only if the user
    /// chose them.
    func settings(in scenario: Scenario) -> NodeSettings {
        var settings = NodeSettings(
            broadcastProtocol: scenario.broadcastProtocol,
            seed: given.contains("seed") ? scenario.seed : .random(in: .min ... .max))
        if given.contains("topology") || given.contains("preset") {
            settings.overlay = scenario.overlay
        }
        return settings
    }

    /// The whole command, for a shell.
    var command: String {
        var words = ["maelstrom-broadcast"]
        if let preset = given.presetName { words.append(preset) }
        words += given.removing(["preset"]).arguments
        if let dataFolder { words += ["--data-dir", dataFolder] }
        return words.shellCommand
    }

    // MARK: The choice of the protocol

    /// True if the options name a built-in protocol or a file.
    var namesProtocol: Bool { given.contains("dissemination") || namesProtocolFile }

    /// True if the options name a protocol file, which is a protocol written in Python.
    var namesProtocolFile: Bool { given.contains(Setting.protocolFile.name) }

    /// True if the options name a preset, a protocol or a topology.
    var namesDesign: Bool { given.presetName != nil || namesProtocol || given.contains("topology") }

    /// True if an option is about dissemination or repair.
    var changesProtocol: Bool { Self.protocolSettings.contains(where: given.contains) }

    /// These options, with the preset of the default node if they imply it.
    var effective: NodeOptions { adjustsDefaultNode ? withDefaultPreset : self }

    /// True if the options apply to the default node, although they do not name it. The first rule
    /// that applies decides:
    ///
    /// 1. A preset or a protocol is named: false.
    /// 2. `--gossip-mode` is given: true only for version vectors, the one mode that a flood lacks.
    /// 3. A topology is named: false.
    /// 4. No option changes the protocol: true.
    /// 5. Otherwise, true if a flood refuses one of the options that change the protocol.
    private var adjustsDefaultNode: Bool {
        guard given.presetName == nil, !namesProtocol else { return false }
        if let mode = given.text(of: "gossip-mode") { return mode == AntiEntropyMode.vectorsName }
        guard !given.contains("topology") else { return false }
        guard changesProtocol else { return true }

        guard let flood = try? given.scenario(knowsNodeCount: false, skipsInactive: true) else {
            return false
        }
        return given.refusedSettings(in: flood).contains { Self.protocolSettings.contains($0.name) }
    }

    /// The names of the settings that change a protocol.
    private static let protocolSettings: [String] = (Setting.all + [.fanout])
        .filter { [.spreading, .repair].contains($0.group) }.map(\.name)

    // MARK: Other command lines

    /// Returns these options with `arguments`, which override them.
    func setting(_ arguments: [String]) throws -> NodeOptions {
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
