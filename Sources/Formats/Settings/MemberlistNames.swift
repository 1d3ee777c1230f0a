/// The settings of HashiCorp's memberlist as its users know them: `gossip_interval`,
/// `-memberlist.gossip-interval`, `--cluster.gossip-interval`, `GossipInterval`.
package enum MemberlistNames {
    /// Our names, keyed by the normalized memberlist names.
    private static let settings = [
        "gossipinterval": "batch-interval", "gossipnodes": "dissemination-fanout",
        "retransmitmult": "retransmit-mult", "retransmitfactor": "retransmit-mult",
        "pushpullinterval": "gossip-interval", "pullpushinterval": "gossip-interval",
        "rejoininterval": "rejoin-interval", "reconnectinterval": "rejoin-interval",
        "gossiptothedeadtime": "dead-gossip-time", "gossiptodeadnodestime": "dead-gossip-time",
    ]

    /// Our names for the probe settings, keyed in the same way.
    private static let probes = [
        "probeinterval": "probe-interval", "probetimeout": "probe-timeout",
        "suspicionmult": "suspicion-mult", "indirectchecks": "indirect-checks",
    ]

    /// The normalized names of memberlist settings that we do not simulate.
    private static let others = ["suspicionmaxtimeoutmult"]

    /// Returns our name for a memberlist option such as `--gossip-nodes`; nil unless it affects
    /// dissemination.
    package static func settingName(of option: some StringProtocol) -> String? {
        settings[letters(of: option)]
    }

    /// Returns our name for a memberlist probe option; nil for any other option.
    package static func probeSettingName(of option: some StringProtocol) -> String? {
        probes[letters(of: option)]
    }

    /// Returns true if `option` gives another setting of memberlist, or of a program built on it.
    package static func isOtherMemberlistOption(_ option: some StringProtocol) -> Bool {
        let word = option.drop { $0 == "-" }
        let isKnown = probeSettingName(of: option) != nil || others.contains(letters(of: option))
        return isKnown
            || settingName(of: option) == nil
                && ["memberlist.", "cluster."].contains(where: word.hasPrefix)
    }

    /// Returns true if `word` names a well-known program that is built on memberlist.
    package static func isMemberlistProgram(_ word: String) -> Bool {
        ["consul", "nomad", "serf", "mimir", "loki", "alertmanager"].contains(word.lowercased())
    }

    /// Normalizes an option to the lowercase letters after its last dot.
    private static func letters(of option: some StringProtocol) -> String {
        let name = String(option).split(separator: ".").last ?? ""
        return name.filter { $0.isLetter }.lowercased()
    }
}
