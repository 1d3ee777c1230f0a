import Engine

/// The settings of memberlist's failure detector (SWIM with Lifeguard), such as
/// `--probe-interval 500ms`.
///
/// Nodes *probe* each other. A node that answers neither a direct nor an indirect probe becomes a
/// *suspect*, and is declared dead unless it refutes the suspicion in time.
extension Setting {
    static let membership = [
        Setting(
            "probe-interval", .run, isLive: false,
            "The probe interval of the failure detector. (default: 1s)",
            .interval, example: "1s",
            get: { $0.probeSettings?.probeInterval }, set: { $0.membership.probeInterval = $1 },
            ifAbsent: noProbes),
        Setting(
            "probe-timeout", .run, isLive: false,
            """
            The time-out of a direct probe, after which indirect probes are sent. (default: \
            500ms)
            """,
            .interval, example: "500ms",
            get: { $0.probeSettings?.probeTimeout }, set: { $0.membership.probeTimeout = $1 },
            ifAbsent: noProbes),
        Setting(
            "suspicion-mult", .run, isLive: false,
            "Scales the suspicion time-out, after which a suspect is declared dead. (default: 4)",
            .wholeNumber(1...100), example: "4",
            get: { $0.probeSettings?.suspicionMultiplier },
            set: { $0.membership.suspicionMultiplier = $1 }, ifAbsent: noProbes),
        Setting(
            "indirect-checks", .run, isLive: false,
            "The number of peers that are asked for an indirect probe. (default: 3)",
            .wholeNumber(0...100), example: "3",
            get: { $0.probeSettings?.indirectProbeCount },
            set: { $0.membership.indirectProbeCount = $1 },
            ifAbsent: noProbes),
        Setting(
            "lifeguard", .run, isLive: false,
            "The Lifeguard extensions to use; they reduce false positives. (default: all)",
            discussion: """
                none, or any of health,confirmation,buddy: a node that gets no replies extends its \
                own time-outs (local health); a suspicion lasts longer until others confirm it; a \
                probe tells a suspect that it is suspected, so it can refute
                """,
            LifeguardPart.listFormat, placeholder: "list", steps: [], hasCommas: true,
            get: { $0.probeSettings?.lifeguardParts }, set: { $0.membership.lifeguardParts = $1 },
            ifAbsent: noProbes),
        Setting(
            "stall", .run, isLive: false,
            """
            Paused nodes neither send nor receive, but their timers keep running, as on an \
            overloaded machine. It matters for probes only. (default: off)
            """, .flag, steps: [], neutral: false,
            get: { $0.probeSettings?.timersRunWhilePaused },
            set: { $0.membership.timersRunWhilePaused = $1 },
            ifAbsent: noProbes),
        Setting(
            "rejoin-interval", .run, isLive: false,
            """
            The time between a node's attempts to rejoin nodes that it considers dead, as in \
            Consul and Alertmanager. (default: 0s, never)
            """,
            rejoinFormat, example: "30s, 0s for never", neutral: .zero,
            // The scenario stores "never" as nil.
            get: { $0.probeSettings?.rejoinInterval },
            set: { $0.membership.rejoinInterval = $1 == .zero ? nil : $1 },
            inactivity: ifNoProbes),
        Setting(
            "dead-gossip-time", .run, isLive: false,
            """
            The time for which a dead node still gets gossip, so that it can refute its death. \
            (default: 30s)
            """,
            .duration(in: .seconds), example: "30s",
            get: { $0.probeSettings?.gossipToDeadTime },
            set: { $0.membership.gossipToDeadTime = $1 }, inactivity: ifNoProbes),
    ]

    /// An interval of at least 1 ms, such as `30s`, or `0s` for never.
    private static let rejoinFormat = SettingFormat<TimeSpan>(
        parse: { text in
            if OptionText.timeSpan(text[...], in: .seconds) == .zero { return .zero }
            return try OptionText.duration(text, in: .seconds, from: .milliseconds(1))
        },
        value: { .duration($0) }, placeholder: "duration")

    @Sendable private static func ifNoProbes(_ scenario: Scenario) -> Inactivity? {
        scenario.detectsFailures ? nil : noProbes
    }

    private static let noProbes = Inactivity(
        reason: "no probes",
        advice: "needs nodes that probe each other: choose '--protocol memberlist'.")
}

/// A part of Lifeguard that can be switched off.
private enum LifeguardPart: String, CaseIterable {
    case health
    case confirmation
    case buddy

    /// A list of parts, such as `health,buddy`, or `all` or `none`.
    static let listFormat = SettingFormat<[LifeguardPart]>(
        parse: { text in
            if text == "none" { return [] }
            if text == "all" { return allCases }
            let partFormat = SettingFormat<LifeguardPart>.choice
            return try text.split(separator: ",").map { try partFormat.parse(String($0)) }
        },
        value: { parts in
            if parts.isEmpty { return .text("none") }
            if parts.count == allCases.count { return .text("all") }
            return .text(parts.map(\.rawValue).joined(separator: ","))
        },
        choices: ["all", "none"] + allCases.map(\.rawValue))
}

extension MembershipSettings {
    fileprivate var lifeguardParts: [LifeguardPart] {
        get { LifeguardPart.allCases.filter(has) }
        set {
            for part in LifeguardPart.allCases { switchPart(part, isOn: newValue.contains(part)) }
        }
    }

    /// Returns true if `part` is on. A multiplier of 1 switches its part off.
    private func has(_ part: LifeguardPart) -> Bool {
        switch part {
        case .health: maxHealthMultiplier > 1
        case .confirmation: suspicionMaxMultiplier > 1
        case .buddy: usesBuddySystem
        }
    }

    private mutating func switchPart(_ part: LifeguardPart, isOn: Bool) {
        let defaults = MembershipSettings()
        switch part {
        case .health: maxHealthMultiplier = isOn ? defaults.maxHealthMultiplier : 1
        case .confirmation: suspicionMaxMultiplier = isOn ? defaults.suspicionMaxMultiplier : 1
        case .buddy: usesBuddySystem = isOn
        }
    }
}

extension Scenario {
    fileprivate var probeSettings: MembershipSettings? { detectsFailures ? membership : nil }
}
