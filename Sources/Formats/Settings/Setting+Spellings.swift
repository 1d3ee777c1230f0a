import ArgumentParser
package import Engine

/// The options that stand for settings of the table, `Setting.all`.
///
/// Files store a setting under its *canonical* name, the one in the table, but users may spell it
/// otherwise. For example, `--protocol plumtree` sets `dissemination`, and `--fanout` sets
/// `dissemination-fanout`, `d` or `gossip-fanout`, depending on the protocol. The help and the
/// reports prefer one spelling of each option, its *usual* name.
extension Setting {
    /// The usual name for each name that is not the usual one itself.
    private static let usualNames = [
        // Canonical names that are not the usual ones.
        "dissemination": "protocol", "dissemination-fanout": "fanout",
        // An alias, whose usual name is the canonical one.
        "nodes": "node-count",
    ]

    /// All options that describe a scenario: the table, and the further options declared below.
    static let allOptions = all + [challenge, fanout, nodesAlias] + memberlistAliases

    /// Its help text is empty, because the help does not show it.
    private static let nodesAlias = requireNamed("node-count").alias("nodes", "")

    /// `--fanout` reads and sets nothing itself: `GivenSettings` passes its value to the setting of
    /// the protocol in use.
    package static let fanout = Setting(
        "fanout", .spreading,
        """
        The fan-out of the protocol in use: the random peers per value or round, GossipSub's D, or \
        a protocol file's setting fanout.
        """,
        .wholeNumber(1...999_999), example: "3",
        get: { _ in nil }, set: { _, _ in })

    /// `--challenge` sets several settings, and cannot be read back from a scenario.
    static let challenge = Setting(
        "challenge", .run, isLive: false,
        "The size, load and faults of a broadcast challenge: 3a, 3b, 3c, 3d or 3e.",
        .choice(among: BroadcastChallenge.all.map(\.name)) { $0 },
        get: { _ in nil },
        set: { scenario, name in BroadcastChallenge.named(name)?.apply(to: &scenario) })

    /// Two settings under their names in the configuration of HashiCorp's memberlist library.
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
        let canonicalName = MemberlistNames.settingName(of: name) ?? name
        return requireNamed(canonicalName).alias(name, help)
    }

    package static func usualName(of name: String) -> String { usualNames[name] ?? name }

    /// The settings for which `--fanout` can stand, in the order in which they are tried.
    private static let fanoutCandidates =
        ["dissemination-fanout", "d", "gossip-fanout"].map(requireNamed)

    /// Returns the setting for which `--fanout` stands in `scenario`; nil if there is none.
    static func activeFanout(in scenario: Scenario) -> Setting? {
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
        if name == "protocol" { return ["dissemination"] }

        let spellings = [name, usualName(of: name), MemberlistNames.settingName(of: name) ?? name]
        let isInTable = { (spelling: String) in named(spelling) != nil }
        guard let canonical = spellings.first(where: isInTable) else { return [] }
        return [canonical]
    }

    // MARK: Words of a command

    // A *word* is a name without dashes, as in the command `rate 50 no-gossip-relay`.

    /// Other names that commands accept. Completion and the help offer only the main names.
    private static let synonyms = ["nodes": "node-count", "requests": "rate"]

    private static let byOption = Dictionary(
        uniqueKeysWithValues: zip(allOptions.map(\.name), allOptions))

    /// Creates the setting of an option such as `--rate`; nil if there is none. `--no-tcp` has the
    /// same setting as `--tcp`.
    package init?(option: String) {
        guard option.hasPrefix("--") else { return nil }
        let name = option.dropFirst(2).trimmingPrefix("no-")
        guard let setting = Self.byOption[String(name)] else { return nil }
        self = setting
    }

    /// Creates the setting that a word of a command names; nil if there is none.
    package init?(word: String) { self.init(option: Self.option(for: word)) }

    private static func option(for word: String) -> String { "--\(synonyms[word] ?? word)" }

    /// Returns true if `argument` is an option whose value is the next argument: `--rate`, but not
    /// `--rate=50` or a flag such as `--tcp`. An unknown option is assumed to have a value.
    package static func takesNextWord(_ argument: String) -> Bool {
        guard argument.hasPrefix("-"), !argument.contains("=") else { return false }
        guard let setting = Setting(option: argument) else { return true }
        return !setting.isFlag
    }

    /// Returns `words` as command-line arguments, with the options in place of the names of
    /// settings. Values are left as they are.
    ///
    /// For example, `nodes 9 no-gossip-relay` becomes `--node-count 9 --no-gossip-relay`.
    package static func arguments(for words: [String]) -> [String] {
        var arguments: [String] = []
        var expectsValue = false
        for word in words {
            if expectsValue {
                arguments.append(word)
                expectsValue = false
            } else if let setting = Setting(word: word) {
                arguments.append(option(for: word))
                expectsValue = !setting.isFlag
            } else {
                // The word may already be an option.
                arguments.append(word)
                if let setting = Setting(option: word) { expectsValue = !setting.isFlag }
            }
        }
        return arguments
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
}
