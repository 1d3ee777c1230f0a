import ArgumentParser
package import Engine
import Text

/// The options that stand for settings of the table. Files store those under their own names.
extension Setting {
    /// The settings whose usual option has another name. The help shows only that name.
    private static let usualNames = [
        "dissemination": "protocol", "dissemination-fanout": "fanout", "nodes": "node-count",
    ]

    /// All options that describe a scenario.
    static let allOptions =
        all + [challenge, fanout, requireNamed("node-count").alias("nodes", "")] + memberlistAliases

    /// `GivenSettings` passes its value to the setting of the protocol in use.
    package static let fanout = Setting(
        "fanout", .spreading,
        """
        The fan-out of the protocol in use: the random peers per value or round, GossipSub's D, or \
        a protocol file's setting fanout.
        """, .wholeNumber(1...999_999), example: "3", get: { _ in nil }, set: { _, _ in })

    static let challenge = Setting(
        "challenge", .run, isLive: false,
        "The size, load and faults of a broadcast challenge: 3a, 3b, 3c, 3d or 3e.",
        .choice(among: BroadcastChallenge.all.map(\.name)) { $0 }, get: { _ in nil },
        set: { scenario, name in
            BroadcastChallenge.named(name)?.apply(to: &scenario)
        })

    /// The names in memberlist's configuration, which `advise` also takes.
    private static let memberlistAliases = [
        (
            "gossip-nodes",
            "The number of peers that get each packet of gossip; the same as --fanout."
        ),
        (
            "push-pull-interval",
            "The time between full exchanges of state. The time between packets of gossip is --batch-interval."
        ),
    ].map { name, help in
        requireNamed(MemberlistNames.settingName(of: name) ?? name).alias(name, help)
    }

    /// Returns the name under which the help and the reports show the setting called `name`.
    package static func usualName(of name: String) -> String { usualNames[name] ?? name }

    /// The settings for which `--fanout` can stand, in the order in which they are tried.
    fileprivate static let fanouts = ["dissemination-fanout", "d", "gossip-fanout"].map(
        requireNamed)

    /// Returns the names in the table for which `word` can stand, whichever spelling it is; empty
    /// if there are none. `protocol` means a built-in protocol. Given a `scenario` that has a
    /// fan-out, `fanout` means only that.
    package static func canonicalNames(for word: String, in scenario: Scenario? = nil) -> [String] {
        guard let name = Setting(word: word)?.name else { return [] }
        if name == fanout.name {
            let active = scenario.flatMap { scenario in
                fanouts.first { $0.inactivity(scenario) == nil }
            }
            return active.map { [$0.name] } ?? fanouts.map(\.name)
        }
        if name == protocolFile.name { return ["dissemination"] }
        let spellings = [name, usualName(of: name), MemberlistNames.settingName(of: name) ?? name]
        return Array(spellings.filter { named($0) != nil }.prefix(1))
    }

    // MARK: Protocols

    /// The names of all built-in protocols, each with its description.
    static let builtInProtocols: [(name: String, summary: String)] =
        DisseminationRule.all.map { ($0.name, summary(of: $0)) }
        + BareWord.textbookGossipNames.map {
            ($0, "only \($0) gossip, with one random peer per round")
        }
        + [("swim", "another name for memberlist")]

    private static func summary(of rule: DisseminationRule) -> String {
        rule.sendsNothing
            ? "no forwarding, so only --gossip-mode spreads values" : rule.traits.wording.summary
    }

    /// Returns the choice of the built-in protocol called `name`; nil if there is none.
    static func builtInProtocol(_ name: String) -> GivenSetting? {
        if let rule = rule(called: name) {
            return GivenSetting(name: "dissemination", text: name) {
                $0.broadcastProtocol.switchRule(rule)
            }
        }
        guard
            let word = BareWord.textbookGossipNames.first(where: {
                $0.normalizedName == name.normalizedName
            }),
            let settings = BareWord.gossipOptions(called: word).flatMap(GivenSetting.parseAll(in:))
        else { return nil }
        return GivenSetting(name: "dissemination", text: name) { scenario in
            for setting in settings { setting.apply(&scenario) }
        }
    }

    /// True if `--protocol` takes `text` as the name of a built-in protocol.
    package static func isBuiltInProtocol(_ text: String) -> Bool {
        (try? protocolFile.parse(text))?.name == "dissemination"
    }
}

extension Scenario {
    /// Returns the options of this scenario under their usual names.
    package func usualSpelling(of arguments: [String]) -> [String] {
        abbreviatingTextbookGossip(in: arguments).map { word in
            if word == "--gossip-interval", broadcastProtocol.rule.runsFailureDetector != nil {
                return "--push-pull-interval"
            }
            return word.hasPrefix("--")
                ? "--" + Setting.usualName(of: String(word.dropFirst(2))) : word
        }
    }

    /// Returns the advice for `--fanout` with this `text`, if the protocol has no fan-out.
    func adviceInPlaceOfFanout(_ text: String) -> String {
        guard protocolFile == nil else { return "add 'fanout = 3' to its class" }
        if Setting.requireNamed("rumor-counter").inactivity(self) == nil {
            return "to spread a rumor further, raise '--rumor-counter'"
        }
        if overlay.name.hasPrefix("tree") {
            return "for that many children per node, choose the topology 'tree\(text)'"
        }
        let choice = "choose '--protocol push-pull' or '--protocol infect-and-die'"
        return overlay.name == Scenario().overlay.name
            ? choice : "\(choice), and '--gossip-peers neighbors' to keep to the topology"
    }

    /// Returns the setting that `--fanout` with this `text` stands for; nil if there is none.
    func fanoutSetting(_ text: String) throws -> GivenSetting? {
        if let own = protocolFile?.declarations?.settings.first(where: {
            $0.name.normalizedName == "fanout"
        }) {
            return try Setting.assignments.parse("\(own.name)=\(text)")
        }
        var given = try Setting.fanouts.first { $0.inactivity(self) == nil }?.parse(text)
        given?.typedOptionName = Setting.fanout.name
        return given
    }
}
