import Engine

extension Setting {
    static let fault = Setting(
        "fault", .faults, isLive: false,
        "A scheduled fault. May be repeated. (default: none)",
        discussion: """
            cut LINKS | loss SHARE LINKS | duplicate SHARE LINKS
            | clog DURATION LINKS | partition KIND | kill NODES | pause NODES,
            each at TIME [for DURATION | until TIME]. Without an end it lasts until
            clients stop, or until heal [LINKS] | restart [NODES] | resume [NODES],
            each at TIME.
            LINKS: n3|* both ways, n0-n4>n7,n9 one way; * is all nodes
            NODES: n3, n0-n4,n7, *, or at random: one, subset, minority-third,
            minority, majority
            Groups of a latency map have names: cut asia|* at 2s, pause eu at 5s
            KIND: \(PartitionKind.allCases.map(\.rawValue).joined(separator: ", "))
            Examples: --fault 'cut n3|* at 2s for 4s'
            --fault 'kill one at 5s' --fault 'restart at 8s'
            """,
        SettingFormat<[String]>(
            read: { text in
                // The topology is not known yet, so any word may be the name of a node.
                if (try? FaultParser.statement(in: NodeResolver.anonymizing(text))) != nil {
                    return [text]
                }
                return [try FaultParser.statement(in: text, groups: .unknown).text]
            },
            value: { .texts($0) }),
        placeholder: "text", example: "cut n3|* at 2s", hasCommas: true,
        // Faults take effect only together, in `GivenSettings`.
        get: { scenario in scenario.faults.map { scenario.unambiguous("\($0)") } },
        set: { _, _ in })
}
