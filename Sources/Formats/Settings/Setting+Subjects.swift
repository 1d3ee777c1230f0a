/// The order of the options in the help and in the manual.
extension Setting {
    /// All options by subject. The first few subjects follow from the groups of the table.
    static let bySubject: [(title: String, settings: [Setting])] = {
        let names = { (settings: [Setting]) in settings.map(\.name) }
        let special: [(title: String, names: [String])] = [
            ("Gossip in rounds", names([untilConverged] + rounds + gossipPeerSettings)),
            ("GossipSub", names(gossipSub)),
            (
                "memberlist",
                ["gossip-nodes", "push-pull-interval", "retransmit-mult", "probes", "tcp"]
                    + names(membership)
            ),
            (
                "Repeating runs of earlier versions",
                names([legacyMemberlist, legacyConvergence, legacyRestarts, legacyCopying])
            ),
        ]
        let general: [(title: String, group: Group)] = [
            ("Run", .run), ("Cluster", .cluster), ("Protocol", .spreading),
            ("Anti-entropy", .repair),
            ("Clients", .clients), ("Network", .network), ("Faults", .faults),
        ]
        let taken = special.flatMap(\.names)
        let rest = allOptions.filter { !taken.contains($0.name) }
        return general.map { title, group in (title, rest.filter { $0.group == group }) }
            + special.map { title, names in
                (title, names.flatMap { name in allOptions.filter { $0.name == name } })
            }
    }()
}
