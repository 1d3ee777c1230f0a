package import Engine

/// The protocol of a scenario under the name that users type.
///
/// Most names stand for a dissemination rule, such as `plumtree`. The names of *textbook gossip*,
/// `push`, `pull` and `push-pull`, stand for several settings: no dissemination, and anti-entropy
/// with one random peer per round.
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
            // The name stands for this setting, so remove its option, such as `--gossip-mode push`.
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
}
