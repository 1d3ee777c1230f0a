import ArgumentParser
package import Engine
import Text

/// The options that stand for settings of the table, `Setting.all`.
///
/// Files store a setting under its *canonical* name, the one in the table, but users may spell it
/// otherwise. For example, `--protocol plumtree` sets `dissemination`, and `--fanout` sets
/// `dissemination-fanout`, `d` or `gossip-fanout`, depending on the protocol.
extension Setting {
    /// The *usual* name of an option is the only one that the help shows.
    private static let usualNames = [
        // Canonical names that are not the usual ones.
        "dissemination": "protocol", "dissemination-fanout": "fanout",
        // An alias, whose usual name is the canonical one.
        "nodes": "node-count",
    ]

    /// All options that describe a scenario.
    static let allOptions = all + [challenge, fanout, nodesAlias] + memberlistAliases

    private static let nodesAlias = requireNamed("node-count").alias("nodes", "")

    /// The option `--fanout`, which sets nothing itself: `GivenSettings` passes its value to the
    /// setting of the protocol in use.
    package static let fanout = Setting(
        "fanout", .spreading,
        """
        The fan-out of the protocol in use: the random peers per value or round, GossipSub's D, or \
        a protocol file's setting fanout.
        """,
        .wholeNumber(1...999_999), example: "3",
        get: { _ in nil }, set: { _, _ in })

    static let challenge = Setting(
        "challenge", .run, isLive: false,
        "The size, load and faults of a broadcast challenge: 3a, 3b, 3c, 3d or 3e.",
        .choice(among: BroadcastChallenge.all.map(\.name)) { $0 },
        get: { _ in nil },
        set: { scenario, name in BroadcastChallenge.named(name)?.apply(to: &scenario) })

    /// The names in memberlist's configuration, which `advise` also takes.
    private static let memberlistAliases = [
        memberlistAlias(
            "gossip-nodes",
            "The number of peers that get each packet of gossip; the same as --fanout."),
        memberlistAlias(
            "push-pull-interval",
            """
            The time between full exchanges of state. The time between packets of gossip is \
            --batch-interval.
            """),
    ]

    private static func memberlistAlias(_ name: String, _ help: String) -> Setting {
        requireNamed(MemberlistNames.settingName(of: name) ?? name).alias(name, help)
    }

    /// Returns the name under which the help and the reports show the setting called `name`.
    package static func usualName(of name: String) -> String { usualNames[name] ?? name }

    /// The settings for which `--fanout` can stand, in the order in which they are tried.
    private static let fanoutCandidates =
        ["dissemination-fanout", "d", "gossip-fanout"].map(requireNamed)

    /// Returns the setting for which `--fanout` stands in `scenario`; nil if none is active.
    fileprivate static func activeFanout(in scenario: Scenario) -> Setting? {
        // A setting is inactive if the scenario's protocol has no use for it.
        fanoutCandidates.first { $0.inactivity(scenario) == nil }
    }

    /// Returns the names in the table for which `word` can stand, whichever spelling it is; empty
    /// if there are none.
    ///
    ///     fanout              the fan-out that `scenario` has, or else all `fanoutCandidates`
    ///     protocol            dissemination, the choice among the built-in protocols
    ///     loss                loss, which is in the table itself
    ///     nodes               node-count, its usual name
    ///     push-pull-interval  gossip-interval, our name for that option of memberlist
    package static func canonicalNames(for word: String, in scenario: Scenario? = nil) -> [String] {
        guard let name = Setting(word: word)?.name else { return [] }

        if name == fanout.name {
            if let scenario, let active = activeFanout(in: scenario) { return [active.name] }
            return fanoutCandidates.map(\.name)
        }
        let isProtocolOption = name == protocolFile.name
        if isProtocolOption { return ["dissemination"] }

        let spellings = [name, usualName(of: name), MemberlistNames.settingName(of: name) ?? name]
        guard let canonical = spellings.first(where: { named($0) != nil }) else { return [] }
        return [canonical]
    }
}

extension Scenario {
    /// Returns the options of this scenario under their usual names: `--dissemination plumtree`
    /// becomes `--protocol plumtree`. Several options may become one, as
    /// `--dissemination none --gossip-mode push …` becomes `--protocol push`.
    package func usualSpelling(of arguments: [String]) -> [String] {
        abbreviatingTextbookGossip(in: arguments).map(usualSpelling(ofArgument:))
    }

    private func usualSpelling(ofArgument argument: String) -> String {
        guard argument.hasPrefix("--") else { return argument }

        // In memberlist, "gossip interval" means our `--batch-interval`. To avoid confusion, our
        // `--gossip-interval` is shown under memberlist's name for it.
        if argument == "--gossip-interval" && usesMemberlist { return "--push-pull-interval" }

        return "--" + Setting.usualName(of: String(argument.dropFirst(2)))
    }

    /// Returns the advice for `--fanout` with this `text`, if the protocol has no fan-out.
    func adviceInPlaceOfFanout(_ text: String) -> String {
        guard protocolFile == nil else { return "add 'fanout = 3' to its class" }

        let isRumor = Setting.requireNamed("rumor-counter").inactivity(self) == nil
        if isRumor { return "to spread a rumor further, raise '--rumor-counter'" }

        if overlay.name.hasPrefix("tree") {
            return "for that many children per node, choose the topology 'tree\(text)'"
        }

        let choice = "choose '--protocol push-pull' or '--protocol infect-and-die'"
        let hasDefaultTopology = overlay.name == Scenario().overlay.name
        if hasDefaultTopology { return choice }
        return "\(choice), and '--gossip-peers neighbors' to keep to the topology"
    }

    /// Returns the setting that `--fanout` with this `text` stands for; nil if there is none.
    ///
    /// If a protocol file has a setting `fanout`, then `--fanout 4` is `--set fanout=4`.
    func fanoutSetting(_ text: String) throws -> GivenSetting? {
        let fileSettings = protocolFile?.declarations?.settings ?? []
        if let fileFanout = fileSettings.first(where: { $0.name.normalizedName == "fanout" }) {
            return try Setting.assignments.parse("\(fileFanout.name)=\(text)")
        }

        var given = try Setting.activeFanout(in: self)?.parse(text)
        given?.typedOptionName = Setting.fanout.name
        return given
    }
}
