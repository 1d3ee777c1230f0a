package import Engine

/// The settings given on a command line or in a file, such as `--topology heap --rate 50`.
///
/// Each value has been parsed by itself, but not yet checked against the others.
/// `scenario(base:knowsNodeCount:skipsInactive:)` combines them into a `Scenario`.
///
/// A *preset* is a complete scenario with a name, a *challenge* is a predefined exercise such as
/// `3d`, and a *protocol file* is a protocol in Python, given as `--protocol mine.py`.
package struct GivenSettings: Sendable {
    /// The settings by their names, except for those that may be repeated.
    private(set) var settingsByName: [String: GivenSetting] = [:]
    /// The values of `--fault`. They are kept as text, since they may name groups of nodes that
    /// `--latency-map` defines.
    private(set) var faultTexts: [String] = []
    /// The values of `--set`, such as `fanout=4`, which change settings of a protocol file.
    private(set) var assignments: [String] = []

    /// Creates the collection. If a setting is repeated, the last value wins, but all faults,
    /// assignments and kinds of random faults are kept.
    package init(_ settings: [GivenSetting] = []) {
        for setting in settings {
            if setting.name == Setting.fault.name {
                faultTexts.append(setting.text)
            } else if setting.name == Setting.assignments.name {
                assignments.append(setting.text)
            } else if let earlier = settingsByName[setting.name],
                let definition = Setting.named(setting.name), definition.isNemesis
            {
                // Both lists have been parsed, so their union is valid too.
                let kinds = Self.mergedNemesisList([earlier.text, setting.text])
                settingsByName[setting.name] = (try? definition.parse(kinds)) ?? setting
            } else {
                settingsByName[setting.name] = setting
            }
        }
    }

    /// Returns the values of several `--nemesis` options, which choose kinds of random faults, as
    /// one list. They add up, from the last `none` on: `kill`, `none`, `pause` and `loss,pause`
    /// give `pause,loss`.
    private static func mergedNemesisList(_ lists: [String]) -> String {
        var kinds: [Substring] = []
        for kind in lists.joined(separator: ",").split(separator: ",") {
            if kind == "none" {
                kinds.removeAll()
            } else if !kinds.contains(kind) {
                kinds.append(kind)
            }
        }
        return kinds.isEmpty ? "none" : kinds.joined(separator: ",")
    }

    /// True if nothing was given.
    package var isEmpty: Bool {
        faultTexts.isEmpty && settingsByName.isEmpty && assignments.isEmpty
    }

    /// Returns a copy that counts as typed by the user or, if `isTyped` is false, as read from a
    /// file. This matters only for a protocol file, whose code may run only if it was typed.
    package func markedAsTyped(_ isTyped: Bool) -> GivenSettings {
        var settings = self
        settings.settingsByName[Setting.protocolFile.name]?.isTypedByUser = isTyped
        return settings
    }

    /// The protocol file alone, without any other setting.
    package var protocolOnly: GivenSettings {
        guard let file = settingsByName[Setting.protocolFile.name] else { return GivenSettings() }
        return GivenSettings([file])
    }

    /// Returns true if the setting called `name` was given; false for `fault` and `set`.
    ///
    /// A challenge also counts as a given `preset`, because both replace the program's defaults.
    package func contains(_ name: String) -> Bool {
        settingsByName[name] != nil || (name == "preset" && challenge != nil)
    }

    /// The challenge that was given; nil if there is none.
    package var challenge: BroadcastChallenge? {
        settingsByName[Setting.challenge.name].flatMap { BroadcastChallenge.named($0.text) }
    }

    /// Returns the value of the setting called `name`, as it was typed; nil if it was not given.
    package func text(of name: String) -> String? { settingsByName[name]?.text }

    /// The name of the preset that was given; nil if there is none.
    package var presetName: String? { settingsByName["preset"]?.text }

    /// Returns these settings together with `others`, which override them. The faults and
    /// assignments of both are kept.
    package func adding(_ others: GivenSettings) -> GivenSettings {
        var sum = self
        sum.settingsByName.merge(others.settingsByName) { _, other in other }
        sum.faultTexts += others.faultTexts
        sum.assignments += others.assignments
        return sum
    }

    /// Returns these settings without those called `names`.
    package func removing(_ names: [String]) -> GivenSettings {
        var rest = self
        for name in names { rest.settingsByName[name] = nil }
        return rest
    }
}
