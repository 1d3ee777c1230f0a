import Engine
import Formats
import Maelstrom

/// The node's command line, and the protocol that it selects.
///
/// | options | protocol |
/// |---|---|
/// | none of a protocol | the default node |
/// | a preset, a protocol or a topology | as in the simulator |
/// | others that a plain flood takes, such as `--batch-interval` | that flood, as released |
/// | others that it refuses, such as `--gossip-interval` | the default node |
struct NodeOptions {
    var given = GivenSettings()
    /// The value of `--data-dir`.
    var dataFolder: String?

    /// Returns the scenario whose protocol the node runs. Throws a `ValidationError`, also for an
    /// option without a use, unless `skipsInactive` is true.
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

    var namesProtocolFile: Bool { given.contains(Setting.protocolFile.name) }

    /// True if the options name a preset, a protocol or a topology.
    var namesDesign: Bool { given.presetName != nil || namesProtocol || given.contains("topology") }

    /// True if an option is about dissemination or repair.
    var changesProtocol: Bool { Self.protocolSettings.contains(where: given.contains) }

    /// These options, with the preset of the default node if they imply it.
    var effective: NodeOptions { adjustsDefaultNode ? withDefaultPreset : self }

    /// True if the options apply to the default node, although they do not name it.
    private var adjustsDefaultNode: Bool {
        guard given.presetName == nil, !namesProtocol else { return false }
        // A flood has all modes of anti-entropy but version vectors.
        if let mode = given.text(of: "gossip-mode") { return mode == AntiEntropyMode.vectorsName }
        guard !given.contains("topology") else { return false }
        guard changesProtocol else { return true }

        let flood = try? given.scenario(knowsNodeCount: false, skipsInactive: true)
        let refused = flood.map(given.refusedSettings) ?? []
        return refused.contains { Self.protocolSettings.contains($0.name) }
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

    var withDefaultPreset: NodeOptions {
        with(given.adding(GivenSettings([GivenSetting(preset: .defaultNode)])))
    }

    private func with(_ given: GivenSettings) -> NodeOptions {
        NodeOptions(given: given, dataFolder: dataFolder)
    }
}
