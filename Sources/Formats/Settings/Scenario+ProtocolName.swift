package import Engine

/// The protocol of a scenario under the name that users type. `push`, `pull` and `push-pull` stand
/// for several settings.
extension Scenario {
    /// The value of `--protocol`: a name, or the path of a file.
    package var protocolName: String {
        textbookGossipName ?? text(of: protocolFile == nil ? "dissemination" : "protocol")
    }

    /// `push`, `pull` or `push-pull` if nodes spread values only by that gossip, in strict rounds;
    /// otherwise nil.
    package var textbookGossipName: String? {
        guard broadcastProtocol.antiEntropy?.hasStrictRounds == true,
            let name = BareWord.gossipOnlyModeName(of: self),
            BareWord.textbookGossipNames.contains(name)
        else { return nil }
        return name
    }

    /// The names of the settings for which `textbookGossipName` stands; empty if it is nil.
    package var textbookGossipSettingNames: [String] {
        let options = textbookGossipName.flatMap(BareWord.gossipOptions)
        return options.flatMap(GivenSetting.parseAll(in:))?.map(\.name) ?? []
    }

    /// Returns the scenario with the built-in protocol called `name`; unchanged if there is none.
    package func adoptingProtocol(called name: String) -> Scenario {
        var scenario = self
        Setting.builtInProtocol(name)?.apply(&scenario)
        return scenario
    }

    /// Returns this scenario's `arguments` with the name of its gossip in place of the options
    /// that the name implies.
    func abbreviatingTextbookGossip(in arguments: [String]) -> [String] {
        guard let name = textbookGossipName,
            let place = arguments.firstRange(of: ["--dissemination", "none"])
        else { return arguments }

        let implied = adoptingProtocol(called: name)
        var named = ["--protocol", name]
        var rest = Array(arguments[place.upperBound...])
        // Relaying is on, unless a preset has switched it off.
        if !arguments.contains("--preset") { rest.removeAll { $0 == "--gossip-relay" } }
        for setting in textbookGossipSettingNames.map(Setting.requireNamed) {
            let value = setting.value(self)
            if let range = rest.firstRange(of: value.arguments(of: setting.name)) {
                rest.removeSubrange(range)
            }
            if value != setting.value(implied) {
                named += value.arguments(of: setting.isFanout ? Setting.fanout.name : setting.name)
            }
        }
        return Array(arguments[..<place.lowerBound]) + named + rest
    }
}
