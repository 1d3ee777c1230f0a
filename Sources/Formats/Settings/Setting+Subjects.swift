/// The order of the options in the help and in the manual, where they are listed by *subject*,
/// under a title such as "Network" or "GossipSub".
///
/// A *general* subject shows one `Group`. A *special* subject picks its options by name, and takes
/// them out of the general subjects.
extension Setting {
    /// All options by subject: first the general subjects, and then the special ones.
    static let bySubject: [(title: String, settings: [Setting])] = {
        let specialNames = specialSubjects.flatMap(\.names)
        let generalOptions = allOptions.filter { !specialNames.contains($0.name) }

        var subjects: [(title: String, settings: [Setting])] = []
        for (title, group) in generalSubjects {
            subjects.append((title, generalOptions.filter { $0.group == group }))
        }
        for (title, names) in specialSubjects {
            subjects.append((title, names.flatMap(options(called:))))
        }
        return subjects
    }()

    private static let generalSubjects: [(title: String, group: Group)] = [
        ("Run", .run),
        ("Cluster", .cluster),
        ("Protocol", .spreading),
        ("Anti-entropy", .repair),
        ("Clients", .clients),
        ("Network", .network),
        ("Faults", .faults),
    ]

    private static let specialSubjects: [(title: String, names: [String])] = [
        ("Gossip in rounds", names(of: [untilConverged] + rounds + gossipPeerSettings)),
        ("GossipSub", names(of: gossipSub)),
        (
            "memberlist",
            ["gossip-nodes", "push-pull-interval", "retransmit-mult", "probes", "tcp"]
                + names(of: membership)
        ),
    ]

    private static func names(of settings: [Setting]) -> [String] { settings.map(\.name) }

    private static func options(called name: String) -> [Setting] {
        allOptions.filter { $0.name == name }
    }
}
