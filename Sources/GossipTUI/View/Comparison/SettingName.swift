import Drawing
import Engine
import Formats
import Text

/// The name of one side of a comparison: all the settings in which it differs from the other side.
struct SettingName: Hashable {
    /// `50 ms batches`
    let long: String
    /// `50 ms`
    let short: String
    /// The words after "the same values": `in 50 ms batches`.
    let phrase: String
    /// True if several settings differ, so that none of them alone explains the result.
    var isCombination = false

    private static let cache = Cache<[Scenario], [SettingName]>()

    /// Returns the names of the grey side, which has the `old` settings, and of the coloured side.
    static func pair(_ old: Scenario, _ new: Scenario) -> [SettingName] {
        cache.value(for: [old, new]) {
            let parts = [differences(of: old, from: new), differences(of: new, from: old)]
            guard parts[0] != parts[1] else {
                return ["old", "new"].map { age in
                    let name = "\(age) \(old.overlay == new.overlay ? "setting" : "links")"
                    return SettingName(long: name, short: name, phrase: "with the \(name)")
                }
            }
            return parts.map(joining)
        }
    }

    private static func joining(_ parts: [SettingName]) -> SettingName {
        SettingName(
            long: parts.map(\.long).joined(separator: ", "),
            short: parts.map(\.short).joined(separator: ", "),
            phrase: parts.map(\.phrase).joined(separator: ", "), isCombination: parts.count > 1)
    }

    private static func differences(of scenario: Scenario, from other: Scenario) -> [SettingName] {
        var names: [SettingName] = []
        if scenario.overlay != other.overlay {
            let title = scenario.overlay.title
            let phrase = "on \(scenario.overlay.nameInSentence)"
            names.append(SettingName(long: title, short: title, phrase: phrase))
        }

        let hasOtherRule = scenario.broadcastProtocol.rule.name != other.broadcastProtocol.rule.name
        if hasOtherRule { names += protocolNames(in: scenario, beside: other.broadcastProtocol) }
        let groups: [Setting.Group] = hasOtherRule ? [.network] : [.network, .spreading, .repair]

        // The details of batches and of gossip need no mention if one side has none.
        let changed = Setting.all.filter { setting in
            setting.isLive && groups.contains(setting.group)
                && setting.value(scenario) != setting.value(other)
                && [scenario, other].allSatisfy { setting.inactiveReason(in: $0) == nil }
        }
        let own = changed.filter { setting in !changed.contains { $0.name == setting.leader } }
        return names + own.map { name(of: $0, in: scenario) }
    }

    /// Returns the name of the protocol, which stands for its own settings, and the batches and the
    /// gossip that the `other` protocol does not share.
    private static func protocolNames(in scenario: Scenario, beside other: BroadcastProtocol)
        -> [SettingName]
    {
        let own = scenario.broadcastProtocol
        var extras: [String] = []
        if own.batching != .eager, own.batching.interval != other.batching.interval {
            extras.append("batch-interval")
        }
        // Nodes that only gossip have no rule to name, so their gossip is their protocol.
        let onlyGossips = own.rule.sendsNothing
        if onlyGossips || (own.antiEntropy != nil && own.antiEntropy != other.antiEntropy) {
            extras.append("gossip-mode")
        }

        let rule = own.rule.name
        let ruleNames =
            onlyGossips ? [] : [SettingName(long: rule, short: rule, phrase: "with \(rule)")]
        return ruleNames + extras.compactMap(Setting.named).map { name(of: $0, in: scenario) }
    }

    private static func name(of setting: Setting, in scenario: Scenario) -> SettingName {
        let parameter = Parameter(setting)
        let value = parameter.phrase(for: setting.value(scenario).text)
        func plain(_ name: String, short: String? = nil) -> SettingName {
            SettingName(long: name, short: short ?? name, phrase: "with \(name)")
        }

        switch (setting.name, setting.value(scenario)) {
        case ("batch-interval", _):
            guard let interval = scenario.broadcastProtocol.batching.interval?.spaced else {
                let name = "without batches"
                return SettingName(long: name, short: "unbatched", phrase: name)
            }
            let name = "\(interval) batches"
            return SettingName(long: name, short: interval, phrase: "in \(name)")
        case ("latency", _): return plain("\(value) per link", short: "\(value) links")
        case ("loss", _): return plain(scenario.network.loss > 0 ? "\(value) loss" : "no loss")
        case ("gossip-mode", _): return plain("\(value == "none" ? "no" : value) gossip")
        case ("gossip-fanout", let count), ("dissemination-fanout", let count):
            return plain("\(parameter.label) \(count.text)", short: "fan-out \(count.text)")
        case (_, .flag(let isSet)):
            let state = isSet ? "on" : "off"
            return plain("\(parameter.label) \(state)", short: state)
        default: return plain("\(parameter.label) \(value)", short: value)
        }
    }
}

extension Overlay {
    /// The title within a sentence: `the grid`, but `tree4`.
    var nameInSentence: String {
        if self == .total { return "the everyone-to-everyone topology" }
        let takesArticle = [.grid, .heap, .ring, .line, .star].contains(base.unseeded)
        return takesArticle ? "the \(title)" : title
    }
}
