import Engine
import Formats
import Maelstrom

/// The command line of `maelstrom-broadcast`, and the protocol that it selects.
///
/// The node shares its options with the simulator, but not its default. The simulator starts from a
/// plain flood, whereas the node repairs losses unless the user says otherwise. The options select
/// a `Design`, and then change only what they name.
///
/// `NodeOptions+Diagnostics` has the errors and warnings.
struct NodeOptions {
    /// The protocol to which the options are applied.
    enum Design {
        /// The preset or protocol that the options name, with or without repair.
        case named
        /// A flood with `floodRepair`, if the options name only a topology.
        case repairedFlood
        /// The preset `default-node`, if they name none of the three.
        case defaultNode
    }

    /// The anti-entropy of a flood that a topology has selected.
    static let floodRepair = AntiEntropy(.push, every: .seconds(1), fanout: 4)

    /// The options of the scenario, as the user typed them.
    private(set) var given = GivenSettings()
    /// The value of `--data-dir`.
    private(set) var dataFolder: String?

    var design: Design {
        // `--protocol` stores a built-in protocol as `dissemination`, and a file as `protocol`.
        let namesProtocol =
            given.contains("dissemination") || given.contains(Setting.protocolFile.name)
        if namesPreset || namesProtocol { return .named }
        return namesTopology ? .repairedFlood : .defaultNode
    }

    var namesTopology: Bool { given.contains("topology") }

    private var namesPreset: Bool { given.presetName != nil }

    /// The typed options, with the preset `default-node` if that is the design.
    var givenWithPreset: GivenSettings {
        guard design == .defaultNode else { return given }
        return given.adding(GivenSettings([GivenSetting(preset: .defaultNode)]))
    }

    /// Returns the scenario whose protocol the node runs.
    ///
    /// Throws a `ValidationError` if an option is wrong, or does not fit the design.
    func scenario() throws -> Scenario {
        var settings = givenWithPreset
        var base = Scenario()
        if design == .repairedFlood {
            base.broadcastProtocol.antiEntropy = Self.floodRepair
            // A challenge would replace the base, and has nothing to add to it.
            settings = settings.removing(["challenge"])
        }

        // The size of the cluster is not known until Maelstrom's `init` request.
        return try settings.scenario(base: base, knowsNodeCount: false)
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
            settings.clusterTopology = scenario.topology
        }
        return settings
    }
}
