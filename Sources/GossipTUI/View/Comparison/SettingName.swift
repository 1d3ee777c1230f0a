import Drawing
import Engine
import Formats
import Text

/// The label of one side of a comparison. It names that side's value of each setting in which the
/// two sides differ, such as `heap, tcp on`.
///
/// A name also stands for the defaults that come with it: `push gossip` needs no interval unless
/// the user has chosen one.
struct SettingName: Hashable {
    /// `50 ms batches`
    let long: String
    /// `50 ms`
    let short: String
    /// The words after "the same values": `in 50 ms batches`.
    let phrase: String
    /// True if the sides differ in several independent settings, so that none of them alone
    /// explains the result. Both sides have the same value here. This has nothing to do with the
    /// combinations of a Pareto search.
    var differsInSeveralSettings = false
}

/// The naming of the two sides, `baseline` and `changed`. A label lists the topology, the
/// dissemination rule and the other settings, each only if the sides differ in it.
extension ScenarioDifference {
    private static let cache = Cache<ScenarioDifference, Pair<SettingName>>()

    /// The labels of the two sides.
    var names: Pair<SettingName> {
        Self.cache.value(for: self) {
            let settings = settings
            let parts = Pair { side in names(of: settings, on: side) }
            let independentCount = settings.count { !isDetail($0, among: settings) }
            let differsInSeveralSettings = independentCount + (hasOtherRule ? 1 : 0) > 1

            return Pair { side in
                // A side is called the old or the new setting if its parts do not tell it from the
                // other side, as with two versions of a file.
                let isDistinct = !parts[side].isEmpty && parts.baseline != parts.changed
                let own =
                    isDistinct ? parts[side] : [SettingName("\(side.age) setting", article: "the ")]
                return SettingName(joining: own, differsInSeveralSettings: differsInSeveralSettings)
            }
        }
    }

    /// True if the sides have different dissemination rules.
    private var hasOtherRule: Bool { scenarios.differs { $0.broadcastProtocol.rule.name } }

    /// Returns the names of the values that `side` has for the differing `settings`.
    private func names(of settings: [Setting], on side: ComparisonSide) -> [SettingName] {
        let scenario = scenarios[side]
        let topology = changesTopology ? [topologyName(on: side)] : []
        let protocolSettings = hasOtherRule ? protocolSettings(on: side) : []

        // Leave out the settings that other parts of the label name, those that have an effect only
        // on the other side, and the details that only have their defaults.
        let namedElsewhere =
            ["topology"] + (hasOtherRule ? ["dissemination", "protocol"] + protocolSettings : [])
        let implied = scenario.impliedSettings.map(\.name)
        var others = settings.filter { setting in
            let isLacking =
                !setting.isActive(in: scenario) && setting.isActive(in: scenarios[side.opposite])
            let isDefault = isDetail(setting, among: settings) && implied.contains(setting.name)
            return !namedElsewhere.contains(setting.name) && !isLacking && !isDefault
        }

        // Leave out a setting without a value too, unless nothing else could name the side.
        let isAlone = others.count == 1 && !changesTopology && !hasOtherRule
        if !isAlone { others.removeAll { $0.value(scenario) == .absent } }

        // Nodes that only gossip have no rule to name, so their gossip is their protocol.
        let rule = scenario.broadcastProtocol.rule
        let ruleName = hasOtherRule && !rule.sendsNothing ? [SettingName(rule.name)] : []
        let values = (protocolSettings.compactMap(Setting.named) + others).map {
            SettingName(of: $0, in: scenario, isAlone: isAlone)
        }
        return topology + ruleName + values
    }

    /// Returns true if `setting` differs only as a part of another of the `settings`: of the
    /// protocol, of batches or gossip that one side lacks, or of its `leader`, the setting whose
    /// change also sets it.
    private func isDetail(_ setting: Setting, among settings: [Setting]) -> Bool {
        guard setting.isOfProtocol else { return false }
        return hasOtherRule || scenarios.differs(in: setting.isActive)
            || settings.contains { $0.name == setting.leader }
    }

    /// Returns the title of a side's topology or, if both have the same title, `old links` or
    /// `new links`.
    private func topologyName(on side: ComparisonSide) -> SettingName {
        guard scenarios.differs(in: \.overlay.title) else {
            return SettingName("\(side.age) links", article: "the ")
        }
        let overlay = scenarios[side].overlay
        return SettingName(
            long: overlay.title, short: overlay.title, phrase: "on \(overlay.nameInSentence)")
    }

    /// Returns the settings that follow the name of a protocol even if they are its defaults: the
    /// batches and the gossip that the other side does not share.
    private func protocolSettings(on side: ComparisonSide) -> [String] {
        let protocols = scenarios.map(\.broadcastProtocol)
        let own = protocols[side]
        let hasOwnBatches = own.batching != .eager && protocols.differs { $0.batching.interval }
        let hasOwnGossip = own.antiEntropy != nil && protocols.differs { $0.antiEntropy }
        return (hasOwnBatches ? ["batch-interval"] : [])
            + (hasOwnGossip || own.rule.sendsNothing ? ["gossip-mode"] : [])
    }
}

extension SettingName {
    /// Creates a name whose phrase is "with", the `article` and the name: `with the old links`.
    fileprivate init(_ name: String, short: String? = nil, article: String = "") {
        self.init(long: name, short: short ?? name, phrase: "with \(article)\(name)")
    }

    fileprivate init(joining parts: [SettingName], differsInSeveralSettings: Bool) {
        self.init(
            long: parts.map(\.long).joined(separator: ", "),
            short: parts.map(\.short).joined(separator: ", "),
            phrase: parts.map(\.phrase).joined(separator: ", "),
            differsInSeveralSettings: differsInSeveralSettings)
    }

    /// Creates the name of the value of `setting` in `scenario`. `isAlone` is true if the label has
    /// no other part, so that `on` is clear enough where room is short.
    fileprivate init(of setting: Setting, in scenario: Scenario, isAlone: Bool) {
        let label = Parameter(setting).label
        let value = Parameter(setting).phrase(for: setting.value(scenario).text)

        switch (setting.name, setting.value(scenario)) {
        case ("batch-interval", _):
            let interval = scenario.broadcastProtocol.batching.interval?.spaced
            let name = interval.map { "\($0) batches" } ?? "without batches"
            self.init(
                long: name, short: interval ?? "unbatched",
                phrase: interval == nil ? name : "in \(name)")
        case ("send-empty-batches", .flag(true)) where !isAlone:
            self.init(long: "empty ones too", short: "empty too", phrase: "empty ones too")
        case ("latency", _): self.init("\(value) per link", short: "\(value) links")
        case ("loss", _): self.init(scenario.network.loss > 0 ? "\(value) loss" : "no loss")
        case ("gossip-mode", _): self.init("\(value == "none" ? "no" : value) gossip")
        case ("gossip-fanout", let count), ("dissemination-fanout", let count):
            self.init("\(label) \(count.text)", short: "fan-out \(count.text)")
        case ("bandwidth", .absent), ("link-bandwidth", .absent):
            self.init("no \(label) limit", short: "no limit")
        case (_, .absent): self.init("no \(label)")
        case (_, .flag(let isSet)):
            let state = isSet ? "on" : "off"
            self.init("\(label) \(state)", short: isAlone ? state : nil)
        default:
            // Among other parts, a number without a unit would name nothing.
            let needsLabel = !isAlone && Double(value) != nil
            self.init("\(label) \(value)", short: needsLabel ? nil : value)
        }
    }
}

extension ComparisonSide {
    fileprivate var age: String { self == .baseline ? "old" : "new" }
}

extension Setting {
    fileprivate func isActive(in scenario: Scenario) -> Bool { inactiveReason(in: scenario) == nil }
}

extension Overlay {
    /// The title within a sentence: `the grid`, but `tree4`.
    var nameInSentence: String {
        if self == .total { return "the everyone-to-everyone topology" }
        let takesArticle = [.grid, .heap, .ring, .line, .star].contains(base.unseeded)
        return takesArticle ? "the \(title)" : title
    }
}
