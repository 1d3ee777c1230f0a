/// The translation from the settings of HashiCorp's memberlist, as its users know them, to ours.
///
/// Each program spells them differently: `gossip_interval`, `-memberlist.gossip-interval`,
/// `--cluster.gossip-interval`, `GossipInterval`. All four are *normalized* to `gossipinterval`,
/// which is our `batch-interval`.
package enum MemberlistNames {
    /// Our names for the dissemination settings, keyed by the normalized memberlist names.
    /// Our `gossip-interval` is the time between full exchanges, which memberlist calls push-pull.
    private static let disseminationNames = [
        "gossipinterval": "batch-interval", "gossipnodes": "dissemination-fanout",
        "retransmitmult": "retransmit-mult", "retransmitfactor": "retransmit-mult",
        "pushpullinterval": "gossip-interval", "pullpushinterval": "gossip-interval",
        "rejoininterval": "rejoin-interval", "reconnectinterval": "rejoin-interval",
        "gossiptothedeadtime": "dead-gossip-time", "gossiptodeadnodestime": "dead-gossip-time",
    ]

    /// Our names for the probe settings, keyed in the same way.
    private static let probeNames = [
        "probeinterval": "probe-interval", "probetimeout": "probe-timeout",
        "suspicionmult": "suspicion-mult", "indirectchecks": "indirect-checks",
    ]

    /// The normalized names of memberlist settings that we do not simulate.
    private static let unsimulatedNames = ["suspicionmaxtimeoutmult"]

    /// The prefixes of memberlist's options in programs that are built on it.
    private static let optionPrefixes = ["memberlist.", "cluster."]

    /// Returns our name for a memberlist option such as `--gossip-nodes`; nil unless it affects
    /// dissemination.
    package static func settingName(of option: some StringProtocol) -> String? {
        disseminationNames[normalized(option)]
    }

    /// Returns our name for a memberlist probe option; nil for any other option.
    package static func probeSettingName(of option: some StringProtocol) -> String? {
        probeNames[normalized(option)]
    }

    /// Returns true if `option` gives a setting of memberlist, or of a program built on it, for
    /// which `settingName(of:)` has no name: `--probe-interval`, `-memberlist.bind-port`.
    package static func isOtherMemberlistOption(_ option: some StringProtocol) -> Bool {
        if probeSettingName(of: option) != nil { return true }
        if unsimulatedNames.contains(normalized(option)) { return true }
        if settingName(of: option) != nil { return false }

        let withoutDashes = option.drop { $0 == "-" }
        return optionPrefixes.contains(where: withoutDashes.hasPrefix)
    }

    package static func isMemberlistProgram(_ word: String) -> Bool {
        ["consul", "nomad", "serf", "mimir", "loki", "alertmanager"].contains(word.lowercased())
    }

    /// Normalizes an option to the lowercase letters after its last dot.
    private static func normalized(_ option: some StringProtocol) -> String {
        let name = String(option).split(separator: ".").last ?? ""
        return name.filter { $0.isLetter }.lowercased()
    }
}
