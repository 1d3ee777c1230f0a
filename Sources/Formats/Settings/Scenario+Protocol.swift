package import Engine
import Text

/// The protocol of a scenario as users type it: its name, its defaults and its fan-out.
///
/// Most names stand for a rule, such as `plumtree`. The names of *textbook gossip*, `push`, `pull`
/// and `push-pull`, stand for several settings: see `BareWord.gossipOptions(called:)`.
extension Scenario {
    /// The value of `--protocol`: a name, or the path of a file.
    package var protocolName: String {
        if let textbookGossipName { return textbookGossipName }

        // The setting `dissemination` holds a built-in rule, and `protocol` the path of a file.
        let settingName = protocolFile == nil ? "dissemination" : "protocol"
        let setting = Setting.requireNamed(settingName)
        return setting.value(self).text
    }

    /// `push`, `pull` or `push-pull` if nodes spread values only by anti-entropy in that mode,
    /// and in strict rounds (a value travels one hop per round); otherwise nil.
    package var textbookGossipName: String? {
        guard let antiEntropy = broadcastProtocol.antiEntropy, antiEntropy.hasStrictRounds,
            let modeName = BareWord.gossipOnlyModeName(of: self),
            BareWord.textbookGossipNames.contains(modeName)
        else { return nil }
        return modeName
    }

    /// The names of the settings for which `textbookGossipName` stands, such as `dissemination`
    /// and `gossip-mode`; empty for any other protocol.
    package var textbookGossipSettingNames: [String] {
        guard let name = textbookGossipName,
            let options = BareWord.gossipOptions(called: name),
            let settings = GivenSetting.parseAll(in: options)
        else { return [] }
        return settings.map(\.name)
    }

    /// Returns the scenario with the built-in protocol called `name`; unchanged if there is none.
    package func adoptingProtocol(called name: String) -> Scenario {
        var scenario = self
        Setting.builtInProtocol(name)?.apply(&scenario)
        return scenario
    }

    /// Returns this scenario's `arguments` with the name of its gossip in place of the options
    /// that the name implies: `--protocol push` for `--dissemination none --gossip-mode push …`.
    ///
    /// A setting whose value differs from the implied value follows the name, as in
    /// `--protocol push --fanout 2`.
    func abbreviatingTextbookGossip(in arguments: [String]) -> [String] {
        guard let name = textbookGossipName,
            let dissemination = arguments.firstRange(of: ["--dissemination", "none"])
        else { return arguments }

        let before = Array(arguments[..<dissemination.lowerBound])
        var protocolArguments = ["--protocol", name]
        var after = Array(arguments[dissemination.upperBound...])

        // `--gossip-relay` only repeats a default, so it is needed only to override a preset.
        if !arguments.contains("--preset") { after.removeAll { $0 == "--gossip-relay" } }

        let impliedScenario = adoptingProtocol(called: name)
        for setting in textbookGossipSettingNames.map(Setting.requireNamed) {
            let value = setting.value(self)
            if let range = after.firstRange(of: value.arguments(of: setting.name)) {
                after.removeSubrange(range)
            }

            // Put the option back directly after the name if the name implies another value.
            // `--gossip-fanout` is written as `--fanout`, which means the same under this protocol.
            if value != setting.value(impliedScenario) {
                let optionName = setting.isFanout ? Setting.fanout.name : setting.name
                protocolArguments += value.arguments(of: optionName)
            }
        }
        return before + protocolArguments + after
    }

    // MARK: Defaults

    /// The settings of the protocol that have their defaults, in the order of the table.
    ///
    /// A default may follow from the protocol's name, and from earlier rows. For example,
    /// `gossip-mode push` implies an interval of 5 s, and `d 8` implies `d-low 6`.
    package var protocolSettingsAtDefault: [Setting] {
        // `implied` starts with the default protocol, and receives each value that is no default.
        // At each row, it thus has the default that follows from the rows above.
        var implied = self
        implied.broadcastProtocol = Scenario().broadcastProtocol
        if let name = textbookGossipName { implied = implied.adoptingProtocol(called: name) }

        var settingsAtDefault: [Setting] = []
        let settingsAfterPreset = Setting.all.dropFirst()
        for setting in settingsAfterPreset where setting.dependsOnProtocol {
            let value = setting.value(self)
            var defaultValue = setting.value(implied)
            // A small cluster lowers a default fan-out to the number of other nodes.
            if setting.isFanout, case .integer(let fanout) = defaultValue {
                defaultValue = .integer(min(fanout, UInt64(highestFanout)))
            }

            if value == defaultValue {
                settingsAtDefault.append(setting)
            } else if let settingWithValue = setting.givenSetting(value) {
                settingWithValue.apply(&implied)
            }
        }
        return settingsAtDefault
    }

    /// The largest fan-out that the cluster has nodes for.
    package var highestFanout: Int { max(1, nodeCount - 1) }

    // MARK: Fan-out

    /// Returns the setting that `--fanout` with the value `text` stands for; nil if there is none.
    ///
    /// Under GossipSub, `--fanout 8` is `--d 8`. If a protocol file has a setting `fanout`, then
    /// `--fanout 4` is `--set fanout=4`.
    func fanoutSetting(_ text: String) throws -> GivenSetting? {
        let fileSettings = protocolFile?.declarations?.settings ?? []
        if let fileFanout = fileSettings.first(where: { $0.name.normalizedName == "fanout" }) {
            return try Setting.assignments.parse("\(fileFanout.name)=\(text)")
        }

        // Messages should name `--fanout`, which the user has typed, and not the setting behind it.
        var given = try Setting.activeFanout(in: self)?.parse(text)
        given?.typedOptionName = Setting.fanout.name
        return given
    }

    /// Returns the advice for `--fanout` with this `text`, if the protocol has no fan-out. It ends
    /// the error "'--fanout' has no use, because flood has no fan-out: …".
    func adviceInPlaceOfFanout(_ text: String) -> String {
        if protocolFile != nil { return "add 'fanout = 3' to its class" }

        let isRumor = Setting.requireNamed("rumor-counter").inactivity(self) == nil
        if isRumor { return "to spread a rumor further, raise '--rumor-counter'" }

        let topologyName = topology.name
        if topologyName.hasPrefix("tree") {
            return "for that many children per node, choose the topology 'tree\(text)'"
        }

        let choice = "choose '--protocol push-pull' or '--protocol infect-and-die'"
        let hasDefaultTopology = topologyName == Scenario().topology.name
        if hasDefaultTopology { return choice }
        return "\(choice), and '--gossip-peers neighbors' to keep to the topology"
    }
}

extension Setting {
    /// True if the protocol decides whether the setting has an effect, and what its default is.
    package var dependsOnProtocol: Bool { [.spreading, .repair, .run].contains(group) }
}
