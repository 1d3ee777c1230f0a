import Engine

/// The setting that schedules a fault: `--fault 'cut n3|* at 2s for 4s'`.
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
        faultFormat, placeholder: "text", example: "cut n3|* at 2s", hasCommas: true,
        get: { scenario in
            scenario.faults.map { fault in scenario.disambiguatingNodeNames("\(fault)") }
        },
        // Nothing is set here. `GivenSettings` applies all faults together, after the other
        // settings, because a `heal` ends earlier faults.
        set: { _, _ in })

    /// A fault such as `kill one at 5s`. Only its syntax is checked; the nodes are looked up later,
    /// when the topology is known. The value is a list, because the option may be repeated.
    private static let faultFormat = SettingFormat<[String]>(
        parse: { text in
            _ = try FaultStatement.parse(text)
            return [text]
        },
        value: { .texts($0) })

    /// The line of the help for each verb that `--fault` takes, such as `cut LINKS`.
    private static let faultForms = CommandSyntax.all.compactMap { verb in
        verb.faultArguments.map { "\(verb.name) \($0)" }
    }
}
