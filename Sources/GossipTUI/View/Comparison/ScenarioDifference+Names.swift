import Drawing
import Engine
import Formats
import Text

/// The `SideLabel`s of the two sides, such as `grid, tcp off` and `heap, tcp on`. A label is joined
/// from parts, in this order:
///
///     if the sides differ in                    the label has            such as
///     the topology                              its title                heap
///     the *rule* by which nodes forward values  its name, its batches    flood, 50 ms batches,
///                                               and its gossip           push gossip
///     other settings                            their values             tcp on
///
/// Among the other settings, a label leaves out each *detail* that has its default. A detail is a
/// setting that differs as part of a larger choice. For example, switching gossip on also gives it
/// an interval, but the label is just `push gossip`.
extension ScenarioDifference {
    private static let cache = Cache<ScenarioDifference, Pair<SideLabel>>()
    /// The settings for which the rule's name stands in a label. `dissemination` selects a built-in
    /// rule, and `protocol` a file with the user's own rule.
    private static let settingsThatSelectRule = ["dissemination", "protocol"]

    var sideLabels: Pair<SideLabel> {
        Self.cache.value(for: self) {
            let differing = differingSettings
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

    /// True if the sides differ in several independent choices. Both labels record this alike.
    var changesSeveralSettings: Bool { sideLabels.changed.differsInSeveralSettings }

    private var changesRule: Bool { scenarios.differs { $0.broadcastProtocol.rule.name } }

    /// Returns true if `setting` is a setting of the protocol that differs as part of a larger
    /// choice.
    private func isDetail(_ setting: Setting, among differing: [Setting]) -> Bool {
        guard setting.dependsOnProtocol else { return false }

        // A change of rule counts as one choice, which covers all settings of the protocol.
        if changesRule { return true }
        // The setting belongs to a feature, such as gossip, that is on for only one side.
        if scenarios.differs(in: setting.isActive) { return true }
        // The setting takes its default from another one, its `leader`, which differs too.
        return differing.contains { $0.name == setting.leadingSettingName }
    }

    private func choiceCount(among differing: [Setting]) -> Int {
        let settingCount = differing.count { !isDetail($0, among: differing) }
        return settingCount + (changesRule ? 1 : 0)
    }

    private func labelParts(for differing: [Setting], on side: ComparisonSide) -> [SideLabel] {
        let scenario = scenarios[side]
        let others = otherSettingsWorthNaming(among: differing, on: side)

        // If one setting is the whole label, its short form can be bare: `on` for `tcp on`.
        let isSingleSetting = others.count == 1 && !changesTopology && !changesRule
        if isSingleSetting { return [SideLabel(of: others[0], in: scenario, isOnlyPart: true)] }

        var parts: [SideLabel] = []
        if changesTopology { parts.append(topologyPart(on: side)) }
        if changesRule { parts += ruleParts(on: side) }

        // A list leaves out the settings that have no value, such as an unlimited bandwidth.
        let withValues = others.filter { $0.value(scenario) != .absent }
        return parts + withValues.map { SideLabel(of: $0, in: scenario, isOnlyPart: false) }
    }

    /// Returns the title of a side's topology or, if both have the same title, `old links` or
    /// `new links`.
    private func topologyPart(on side: ComparisonSide) -> SideLabel {
        guard scenarios.differs(in: \.topology.title) else {
            return SideLabel("\(side.oldOrNew) links", article: "the ")
        }
        let topology = scenarios[side].topology
        return SideLabel(
            long: topology.title, short: topology.title, phrase: "on \(topology.nameInSentence)")
    }

    /// Returns the parts that describe a side's rule: `flood, 50 ms batches, push gossip`. A rule
    /// that sends nothing, and so leaves the work to gossip, is not named.
    private func ruleParts(on side: ComparisonSide) -> [SideLabel] {
        let scenario = scenarios[side]
        let rule = scenario.broadcastProtocol.rule
        let ruleName: [SideLabel] = rule.sendsNothing ? [] : [SideLabel(rule.name)]
        let settings = settingsShownWithRule(on: side).compactMap(Setting.named)
        return ruleName + settings.map { SideLabel(of: $0, in: scenario, isOnlyPart: false) }
    }

    /// Returns the names of the settings that `ruleParts` shows for `side`:
    ///
    /// - the batch interval, if the side sends batches and the other side's interval differs;
    /// - the gossip mode, if the side gossips and the other side's gossip differs;
    /// - the gossip mode in any case if the rule sends nothing, in place of the rule's name.
    private func settingsShownWithRule(on side: ComparisonSide) -> [String] {
        let protocols = scenarios.map(\.broadcastProtocol)
        let own = protocols[side]
        var names: [String] = []

        let sendsBatches = own.batching != .eager
        if sendsBatches, protocols.differs(in: { $0.batching.interval }) {
            names.append("batch-interval")
        }

        let hasDifferentGossip = own.antiEntropy != nil && protocols.differs { $0.antiEntropy }
        if hasDifferentGossip || own.rule.sendsNothing { names.append("gossip-mode") }
        return names
    }

    /// Returns the other settings for the label of `side`: all `differing` settings except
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
            alreadyNamed += settingsShownWithRule(on: side)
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
