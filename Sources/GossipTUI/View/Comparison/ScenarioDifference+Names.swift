import Drawing
import Engine
import Formats
import Text

/// The labels of the two sides of a comparison, `baseline` and `changed`, such as `grid, tcp off`
/// and `heap, tcp on`. A label lists the topology, the *rule* by which nodes forward values, and
/// the other settings, each if the sides differ in it. Each of these *parts*, such as `heap`, is a
/// small `SideLabel`, and joining them gives the whole one.
///
/// One choice by the user can make several settings differ. Switching gossip on also gives it an
/// interval. A setting that differs as part of such a larger choice is a *detail*. To stay short, a
/// label leaves out a detail that has its default: `push gossip`, without the interval.
extension ScenarioDifference {
    private static let cache = Cache<ScenarioDifference, Pair<SideLabel>>()
    /// The settings for which the rule's name stands in a label. `dissemination` selects a built-in
    /// rule, and `protocol` a file with the user's own rule.
    private static let settingsThatSelectRule = ["dissemination", "protocol"]

    /// The labels of the two sides.
    var sideLabels: Pair<SideLabel> {
        Self.cache.value(for: self) {
            let differing = settings
            let parts = Pair { side in labelParts(for: differing, on: side) }
            let differsInSeveralSettings = choiceCount(among: differing) > 1

            return Pair { side in
                // The parts may fail to tell the sides apart, as with two versions of one file. The
                // labels are then `old setting` and `new setting`.
                let isDistinct = !parts[side].isEmpty && parts.baseline != parts.changed
                let fallback = SideLabel("\(side.oldOrNew) setting", article: "the ")
                return SideLabel(
                    joining: isDistinct ? parts[side] : [fallback],
                    differsInSeveralSettings: differsInSeveralSettings)
            }
        }
    }

    /// True if the two sides forward values by different rules.
    private var changesRule: Bool { scenarios.differs { $0.broadcastProtocol.rule.name } }

    /// Returns true if `setting` is a setting of the protocol that differs as part of a larger
    /// choice.
    private func isDetail(_ setting: Setting, among differing: [Setting]) -> Bool {
        guard setting.isOfProtocol else { return false }

        // A change of rule counts as one choice, which covers all settings of the protocol.
        if changesRule { return true }
        // The setting belongs to a feature, such as gossip, that is on for only one side.
        if scenarios.differs(in: setting.isActive) { return true }
        // Its `leader` differs: the setting that determines its default.
        return differing.contains { $0.name == setting.leader }
    }

    /// Returns the number of independent choices in which the sides differ: one if the rules
    /// differ, and one for each setting that is not a detail.
    private func choiceCount(among differing: [Setting]) -> Int {
        let settingCount = differing.count { !isDetail($0, among: differing) }
        return settingCount + (changesRule ? 1 : 0)
    }

    /// Returns the parts of the label of `side`: its topology, its rule, and its values of the
    /// other `differing` settings.
    private func labelParts(for differing: [Setting], on side: ComparisonSide) -> [SideLabel] {
        let scenario = scenarios[side]
        let others = otherSettingsWorthNaming(among: differing, on: side)

        // An only part may have a terser short form, such as `on` for `tcp on`.
        let isSingleSetting = others.count == 1 && !changesTopology && !changesRule
        if isSingleSetting { return [SideLabel(of: others[0], in: scenario, isOnlyPart: true)] }

        var parts: [SideLabel] = []
        if changesTopology { parts.append(topologyPart(on: side)) }
        if changesRule { parts += ruleParts(on: side) }

        // A list leaves out the settings that have no value, such as an unlimited bandwidth.
        let withValues = others.filter { $0.value(scenario) != .absent }
        return parts + withValues.map { SideLabel(of: $0, in: scenario, isOnlyPart: false) }
    }

    /// Returns the parts for a side's rule, followed by its batches and its gossip even if those
    /// have their defaults: `flood, 50 ms batches, push gossip`.
    private func ruleParts(on side: ComparisonSide) -> [SideLabel] {
        let scenario = scenarios[side]
        let rule = scenario.broadcastProtocol.rule
        let ruleName: [SideLabel] = rule.sendsNothing ? [] : [SideLabel(rule.name)]
        let settings = batchAndGossipSettings(on: side).compactMap(Setting.named)
        return ruleName + settings.map { SideLabel(of: $0, in: scenario, isOnlyPart: false) }
    }

    /// Returns the title of a side's topology or, if both have the same title, `old links` or
    /// `new links`.
    private func topologyPart(on side: ComparisonSide) -> SideLabel {
        guard scenarios.differs(in: \.overlay.title) else {
            return SideLabel("\(side.oldOrNew) links", article: "the ")
        }
        let overlay = scenarios[side].overlay
        return SideLabel(
            long: overlay.title, short: overlay.title, phrase: "on \(overlay.nameInSentence)")
    }

    /// Returns the names of the settings for batches and for gossip, each if `side` uses the
    /// feature and differs in it from the other side.
    private func batchAndGossipSettings(on side: ComparisonSide) -> [String] {
        let protocols = scenarios.map(\.broadcastProtocol)
        let own = protocols[side]
        var names: [String] = []

        let sendsBatches = own.batching != .eager
        if sendsBatches, protocols.differs(in: { $0.batching.interval }) {
            names.append("batch-interval")
        }

        // For nodes that only gossip, the label has no rule, so it needs the gossip in any case.
        let onlyGossips = own.rule.sendsNothing
        let hasDifferentGossip = own.antiEntropy != nil && protocols.differs { $0.antiEntropy }
        if hasDifferentGossip || onlyGossips { names.append("gossip-mode") }
        return names
    }

    /// Returns the `differing` settings for the label of `side`. It leaves out:
    ///
    /// - a setting that the parts for the topology and the rule already name;
    /// - a setting that is active only on the other side, like an interval without gossip;
    /// - a detail that has its default.
    private func otherSettingsWorthNaming(among differing: [Setting], on side: ComparisonSide)
        -> [Setting]
    {
        var alreadyNamed = ["topology"]
        if changesRule {
            alreadyNamed += Self.settingsThatSelectRule
            alreadyNamed += batchAndGossipSettings(on: side)
        }

        let scenario = scenarios[side]
        let namesAtDefault = scenario.protocolSettingsAtDefault.map(\.name)
        return differing.filter { setting in
            let affectsOnlyOtherSide =
                !setting.isActive(in: scenario) && setting.isActive(in: scenarios[side.opposite])
            let isDetailAtDefault =
                isDetail(setting, among: differing) && namesAtDefault.contains(setting.name)
            return !alreadyNamed.contains(setting.name) && !affectsOnlyOtherSide
                && !isDetailAtDefault
        }
    }
}

extension ComparisonSide {
    fileprivate var oldOrNew: String { self == .baseline ? "old" : "new" }
}

extension Setting {
    fileprivate func isActive(in scenario: Scenario) -> Bool { inactiveReason(in: scenario) == nil }
}
