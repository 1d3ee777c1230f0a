import Drawing
import Engine
import Formats
import Text

/// The labels of the two sides of a comparison, `baseline` and `changed`, such as `grid, tcp off`
/// and `heap, tcp on`. A label is a `SideLabel`, joined from *parts*. It lists the topology, the
/// *rule* by which nodes forward values, and the other settings, each if the sides differ in it.
/// Each label has a long form, and a short form for narrow places.
///
/// One choice by the user can make several settings differ. Switching gossip on also gives it an
/// interval. A setting that differs as part of such a larger choice is a *detail*. To stay short, a
/// label leaves out a detail that has its default: `push gossip`, without the interval.
extension ScenarioDifference {
    private static let cache = Cache<ScenarioDifference, Pair<SideLabel>>()
    /// The settings for which the rule's name stands in a label. `dissemination` selects a built-in
    /// rule, and `protocol` a file with the user's own rule.
    private static let settingsThatSelectRule = ["dissemination", "protocol"]

    /// The labels of the two sides. Both also carry the flag `differsInSeveralSettings`. It does
    /// not affect their text, but tells other panes that no single choice explains the result.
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

    /// True if the baseline's rule is not the same as the changed side's rule.
    private var hasOtherRule: Bool { scenarios.differs { $0.broadcastProtocol.rule.name } }

    /// Returns true if `setting` is a detail: a setting of the protocol that belongs to one of the
    /// three larger choices below.
    private func isDetail(_ setting: Setting, among differing: [Setting]) -> Bool {
        guard setting.isOfProtocol else { return false }

        // The choice of a different rule. The whole protocol then counts as that one choice.
        if hasOtherRule { return true }
        // The choice to switch a feature on or off. The interval of gossip, for example, is active
        // only on the side with gossip.
        if scenarios.differs(in: setting.isActive) { return true }
        // The choice of a `leader`: a setting that determines this setting's default. In the
        // protocol GossipSub, setting the number of peers `d` also sets its lower bound `d-low`.
        return differing.contains { $0.name == setting.leader }
    }

    /// Returns the number of independent choices in which the sides differ: one if the rules
    /// differ, and one for each setting that is not a detail.
    private func choiceCount(among differing: [Setting]) -> Int {
        let settingCount = differing.count { !isDetail($0, among: differing) }
        return settingCount + (hasOtherRule ? 1 : 0)
    }

    /// Returns the parts of the label of `side`: its topology, its protocol, and its values of the
    /// other `differing` settings.
    private func labelParts(for differing: [Setting], on side: ComparisonSide) -> [SideLabel] {
        let scenario = scenarios[side]
        var parts: [SideLabel] = []
        var alreadyNamed = ["topology"]
        if changesTopology { parts.append(topologyName(on: side)) }

        // If the rules differ, every setting of the protocol is a detail, and `settingsWorthNaming`
        // drops those at their defaults. But the label should show batches and gossip even at their
        // defaults. So they are added here, right after the rule.
        if hasOtherRule {
            // Nodes that only gossip have a rule that sends nothing, which is not worth naming.
            let rule = scenario.broadcastProtocol.rule
            if !rule.sendsNothing { parts.append(SideLabel(rule.name)) }
            alreadyNamed += Self.settingsThatSelectRule

            let batchesAndGossip = batchAndGossipSettings(on: side)
            parts += batchesAndGossip.compactMap(Setting.named).map {
                SideLabel(of: $0, in: scenario, isOnlyPart: false)
            }
            alreadyNamed += batchesAndGossip
        }

        let others = settingsWorthNaming(among: differing, on: side, except: alreadyNamed)

        // If one setting is the whole label, it is named even without a value: `no bandwidth
        // limit`. With `isOnlyPart`, the short form may omit the setting's name: `on` for `tcp on`.
        let namesSingleSetting = others.count == 1 && !changesTopology && !hasOtherRule
        if namesSingleSetting {
            return [SideLabel(of: others[0], in: scenario, isOnlyPart: true)]
        }

        // A list of several parts stays shorter by leaving out the settings without a value
        // (`.absent`), such as an unlimited bandwidth.
        let withValues = others.filter { $0.value(scenario) != .absent }
        return parts + withValues.map { SideLabel(of: $0, in: scenario, isOnlyPart: false) }
    }

    /// Returns the title of a side's topology or, if both have the same title, `old links` or
    /// `new links`.
    private func topologyName(on side: ComparisonSide) -> SideLabel {
        guard scenarios.differs(in: \.overlay.title) else {
            return SideLabel("\(side.oldOrNew) links", article: "the ")
        }
        let overlay = scenarios[side].overlay
        return SideLabel(
            long: overlay.title, short: overlay.title, phrase: "on \(overlay.nameInSentence)")
    }

    /// Returns the names of the settings that follow the rule in a label, as in `flood, 50 ms
    /// batches, push gossip`. Each is listed if this side uses it, and the other side differs.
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
    /// - a setting that is `alreadyNamed` by an earlier part of the label;
    /// - a setting that is active only on the other side, like an interval without gossip;
    /// - a detail that has its default.
    private func settingsWorthNaming(
        among differing: [Setting], on side: ComparisonSide, except alreadyNamed: [String]
    ) -> [Setting] {
        let scenario = scenarios[side]
        // `impliedSettings` are all settings of the protocol that have their defaults.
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
}

extension ComparisonSide {
    fileprivate var oldOrNew: String { self == .baseline ? "old" : "new" }
}

extension Setting {
    fileprivate func isActive(in scenario: Scenario) -> Bool { inactiveReason(in: scenario) == nil }
}
