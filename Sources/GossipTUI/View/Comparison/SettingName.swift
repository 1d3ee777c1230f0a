import Drawing
import Engine
import Formats
import Text

/// The label of one side of a comparison. It names that side's value of each setting in which the
/// two sides differ, such as `heap, tcp on`.
///
/// A label is joined from *parts*, here `heap` and `tcp on`, each of which is a `SettingName` too.
/// `ScenarioDifference.names`, below, creates the labels of both sides.
struct SettingName: Hashable {
    /// The full form: `50 ms batches`.
    let long: String
    /// The form for little room: `50 ms`.
    let short: String
    /// The form within a sentence, after words such as "the same values": `in 50 ms batches`.
    let phrase: String
    /// True if the sides differ in several independent settings, so that none of them alone
    /// explains the result. Both sides have the same value here.
    var differsInSeveralSettings = false
}

/// The naming of the two sides, `baseline` and `changed`. A label lists the topology, the
/// dissemination rule and the other settings, each only if the sides differ in it.
///
/// A *detail* is a setting that differs only as a part of a larger difference. For example, if only
/// one side has gossip, the interval of that gossip is a detail. A label leaves out a detail that
/// has its default value, so it says just `push gossip` unless the user has chosen an interval.
extension ScenarioDifference {
    private static let cache = Cache<ScenarioDifference, Pair<SettingName>>()

    /// The labels of the two sides.
    var names: Pair<SettingName> {
        Self.cache.value(for: self) {
            let differing = settings
            let parts = Pair { side in labelParts(for: differing, on: side) }
            // A different rule counts once, because the settings that select it are details.
            let independentCount = differing.count { !isDetail($0, among: differing) }
            let differsInSeveralSettings = independentCount + (hasOtherRule ? 1 : 0) > 1

            return Pair { side in
                // The parts may fail to tell the sides apart, as with two versions of one file. The
                // labels are then `old setting` and `new setting`.
                let isDistinct = !parts[side].isEmpty && parts.baseline != parts.changed
                let fallback = SettingName("\(side.oldOrNew) setting", article: "the ")
                return SettingName(
                    joining: isDistinct ? parts[side] : [fallback],
                    differsInSeveralSettings: differsInSeveralSettings)
            }
        }
    }

    /// True if the sides have different dissemination rules.
    private var hasOtherRule: Bool { scenarios.differs { $0.broadcastProtocol.rule.name } }

    /// Returns the parts of the label of `side`: its topology, its rule, and its values of the
    /// `differing` settings.
    private func labelParts(for differing: [Setting], on side: ComparisonSide) -> [SettingName] {
        var parts: [SettingName] = []
        var alreadyNamed = ["topology"]
        if changesTopology { parts.append(topologyName(on: side)) }

        let scenario = scenarios[side]
        if hasOtherRule {
            // Nodes that only gossip have a rule that sends nothing, which is not worth naming.
            let rule = scenario.broadcastProtocol.rule
            if !rule.sendsNothing { parts.append(SettingName(rule.name)) }
            // These two settings select a built-in rule and a protocol file.
            alreadyNamed += ["dissemination", "protocol"]

            let batchesAndGossip = batchAndGossipSettings(on: side)
            parts += batchesAndGossip.compactMap(Setting.named).map {
                SettingName(of: $0, in: scenario, isOnlyPart: false)
            }
            alreadyNamed += batchesAndGossip
        }

        let others = settingsWorthNaming(among: differing, on: side, except: alreadyNamed)
        if others.count == 1, !changesTopology, !hasOtherRule {
            return [SettingName(of: others[0], in: scenario, isOnlyPart: true)]
        }
        // Here, settings without a value, such as `no bandwidth limit`, are left out.
        let withValues = others.filter { $0.value(scenario) != .absent }
        return parts + withValues.map { SettingName(of: $0, in: scenario, isOnlyPart: false) }
    }

    /// Returns the title of a side's topology or, if both have the same title, `old links` or
    /// `new links`.
    private func topologyName(on side: ComparisonSide) -> SettingName {
        guard scenarios.differs(in: \.overlay.title) else {
            return SettingName("\(side.oldOrNew) links", article: "the ")
        }
        let overlay = scenarios[side].overlay
        return SettingName(
            long: overlay.title, short: overlay.title, phrase: "on \(overlay.nameInSentence)")
    }

    /// Returns the settings that a label names after the rule, even if they have their defaults:
    /// the side's batches and its gossip, unless the other side has the same. Nodes that only
    /// gossip always have their gossip named, in place of a rule.
    private func batchAndGossipSettings(on side: ComparisonSide) -> [String] {
        let protocols = scenarios.map(\.broadcastProtocol)
        let own = protocols[side]
        let hasOwnBatches = own.batching != .eager && protocols.differs { $0.batching.interval }
        let hasOwnGossip = own.antiEntropy != nil && protocols.differs { $0.antiEntropy }
        return (hasOwnBatches ? ["batch-interval"] : [])
            + (hasOwnGossip || own.rule.sendsNothing ? ["gossip-mode"] : [])
    }

    /// Returns the `differing` settings, without those that are `alreadyNamed`, those that have an
    /// effect only on the other side, and the details that have their defaults.
    private func settingsWorthNaming(
        among differing: [Setting], on side: ComparisonSide, except alreadyNamed: [String]
    ) -> [Setting] {
        let scenario = scenarios[side]
        // The implied settings are those of the protocol that have their defaults.
        let namesAtDefault = scenario.impliedSettings.map(\.name)
        return differing.filter { setting in
            let affectsOnlyOtherSide =
                !setting.isActive(in: scenario) && setting.isActive(in: scenarios[side.opposite])
            let isDetailAtDefault =
                isDetail(setting, among: differing) && namesAtDefault.contains(setting.name)
            return !alreadyNamed.contains(setting.name) && !affectsOnlyOtherSide
                && !isDetailAtDefault
        }
    }

    /// Returns true if `setting` belongs to the protocol, and differs as a part of a larger
    /// difference. That is so in three cases:
    ///
    /// - The sides have different rules.
    /// - The setting has an effect on only one side.
    /// - Its `leader` differs too. That is another setting, whose change also sets this one.
    private func isDetail(_ setting: Setting, among differing: [Setting]) -> Bool {
        guard setting.isOfProtocol else { return false }
        return hasOtherRule || scenarios.differs(in: setting.isActive)
            || differing.contains { $0.name == setting.leader }
    }
}

extension SettingName {
    /// Creates a name whose phrase is "with", the `article` and the name: `with the old links`.
    /// Without a `short` form, the name serves as that too.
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

    /// Creates the name of the value of `setting` in `scenario`. `isOnlyPart` is true if the label
    /// has no other part. The short form can then be a bare `on` or a bare number.
    fileprivate init(of setting: Setting, in scenario: Scenario, isOnlyPart: Bool) {
        let label = Parameter(setting).label
        let value = Parameter(setting).phrase(for: setting.value(scenario).text)

        switch (setting.name, setting.value(scenario)) {
        case ("batch-interval", _):
            let interval = scenario.broadcastProtocol.batching.interval?.spaced
            let name = interval.map { "\($0) batches" } ?? "without batches"
            self.init(
                long: name, short: interval ?? "unbatched",
                phrase: interval == nil ? name : "in \(name)")
        case ("send-empty-batches", .flag(true)) where !isOnlyPart:
            // As in `50 ms batches, empty ones too`.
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
            self.init("\(label) \(state)", short: isOnlyPart ? state : nil)
        default:
            // In a short label such as `heap, 3`, the reader could not tell what the 3 counts.
            let isBareNumber = Double(value) != nil
            let needsLabel = isBareNumber && !isOnlyPart
            let labelled = "\(label) \(value)"
            self.init(labelled, short: needsLabel ? labelled : value)
        }
    }
}

extension ComparisonSide {
    fileprivate var oldOrNew: String { self == .baseline ? "old" : "new" }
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
