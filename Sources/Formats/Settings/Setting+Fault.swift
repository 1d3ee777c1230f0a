import Engine

extension Setting {
    static let fault = Setting(
        "fault", .faults, isLive: false,
        "A scheduled fault. May be repeated. (default: none)",
        discussion: """
            \(faultForms.joined(separator: "\n"))
            Each needs at TIME or @TIME. A fault lasts for DURATION or until TIME if
            that follows; otherwise until heal, restart, resume, or clients stop.
            LINKS: n3|* both ways, n0-n4>n7,n9 one way; * is all nodes
            NODES: n3, n0-n4,n7, *, or at random: 20%, one, subset,
            minority-third, minority, majority
            Groups of a latency map have names: cut asia|* at 2s, pause eu at 5s
            KIND: \(PartitionKind.allCases.map(\.rawValue).joined(separator: ", "))
            Examples: --fault 'cut n3|* at 2s for 4s'
            --fault 'kill one at 5s' --fault 'restart at 8s'
            """,
        SettingFormat<[String]>(
            parse: { text in
                // The nodes are looked up later, when the topology is known.
                _ = try FaultStatement.parse(text)
                return [text]
            },
            value: { .texts($0) }),
        placeholder: "text", example: "cut n3|* at 2s", hasCommas: true,
        // Faults take effect only together and after all other settings, in `GivenSettings`,
        // because a `heal` ends earlier faults.
        get: { scenario in scenario.faults.map { scenario.disambiguatingNodeNames("\($0)") } },
        set: { _, _ in })

    private static let faultForms = CommandSyntax.all.compactMap { verb in
        verb.faultArguments.map { "\(verb.name) \($0)" }
    }
}
