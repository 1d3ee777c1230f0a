package import Engine

/// A setting of a scenario: its name, help and values, and how it maps to a `Scenario`.
///
/// This is the single source for the command-line option, the `:` command and its completion, the
/// menu row, the sweep axis and the JSON member. `Setting.all` is the table.
package struct Setting: Sendable {
    /// The part of the scenario to which a setting belongs, with its name in the menu.
    package enum Group: String, Sendable {
        case cluster
        case network
        case clients
        case faults
        case spreading
        case repair
        case run
    }

    /// The reason why a setting is inactive in a scenario. The command line and the menu show it,
    /// and a sweep omits the setting from such a combination.
    struct Inactivity {
        /// The reason as the menu shows it, such as `no anti-entropy`.
        let reason: String
        /// The advice, as the rest of a sentence that begins with the option; nil if the setting
        /// may be given anyway.
        let advice: String?
    }

    /// The name on a command line, without the dashes.
    package private(set) var name: String
    package let group: Group
    /// True if the setting can change while a cluster runs. Changes of other settings restart the
    /// run.
    package let isLive: Bool
    /// The help in a sentence or two.
    private(set) var help: String
    let discussion: String
    /// The word that stands for the value in the help.
    let placeholder: String
    /// The names of all values; empty for numbers and other free text.
    package let choices: [String]
    /// An example of a value, for settings without choices.
    package let example: String
    /// The values that the menu steps through, ascending.
    package let menuSteps: [String]
    /// True if the setting is either on or off, and its option takes no value.
    package let isFlag: Bool
    /// True if values often contain commas, so that lists of values need another separator.
    package let hasCommas: Bool
    /// True if the value may not exceed the number of other nodes.
    let isFanout: Bool
    /// The unit of the value in conditions; nil unless it is a number.
    let unit: MetricUnit?
    /// The name of an earlier setting whose change also sets this one; nil if there is none.
    package private(set) var leadingSettingName: String?

    /// True if the setting may be given several times: a fault, or a setting of a protocol file.
    package var isRepeatable: Bool { name == "fault" || name == "set" }

    /// Returns the value in `scenario`.
    package let value: @Sendable (Scenario) -> SettingValue
    /// Parses a value, and returns the setting with it.
    var parse: @Sendable (String) throws -> GivenSetting
    /// Returns the reason why the setting is inactive in a scenario; nil if it is active.
    let inactivity: @Sendable (Scenario) -> Inactivity?

    /// Creates a setting.
    ///
    /// - Parameters:
    ///   - get: Returns the value in a scenario; nil if the setting is inactive there.
    ///   - set: Puts a value into a scenario in which the setting is active.
    ///   - neutral: A value that may be given even if the setting is inactive. It then does
    ///     nothing.
    ///   - ifAbsent: The reason why the setting is inactive where `get` returns nil.
    ///   - inactivity: Returns any other reason, which comes first.
    init<Value: Equatable>(
        _ name: String, _ group: Group, isLive: Bool = true, _ help: String,
        discussion: String = "",
        _ format: SettingFormat<Value>, placeholder: String? = nil, example: String = "",
        steps: [String]? = nil, hasCommas: Bool = false, isFanout: Bool = false,
        neutral: Value? = nil,
        get: @escaping @Sendable (Scenario) -> Value?,
        set: @escaping @Sendable (inout Scenario, Value) -> Void,
        ifAbsent: Inactivity? = nil,
        inactivity: @escaping @Sendable (Scenario) -> Inactivity? = { _ in nil }
    ) {
        self.name = name
        self.group = group
        self.isLive = isLive
        self.help = help
        self.discussion = discussion
        self.placeholder = placeholder ?? format.placeholder
        self.example = example
        choices = format.choices
        self.menuSteps = steps ?? format.choices
        isFlag = format.isFlag
        self.hasCommas = hasCommas
        self.isFanout = isFanout
        unit = format.unit
        value = { get($0).map(format.value) ?? .absent }
        parse = { text in
            let value = try format.parse(text)
            return GivenSetting(
                name: name, text: text, isNeutral: value == neutral, apply: { set(&$0, value) })
        }
        self.inactivity = { inactivity($0) ?? (get($0) == nil ? ifAbsent : nil) }
    }

    /// Returns the same setting with a `leader`.
    func withLeadingSetting(_ leader: String) -> Setting {
        var setting = self
        setting.leadingSettingName = leader
        return setting
    }

    /// Returns the same setting under another name.
    func alias(_ name: String, _ help: String) -> Setting {
        var setting = parsingFirst { [parse] text in
            var given = try parse(text)
            given.typedOptionName = name
            return given
        }
        (setting.name, setting.help) = (name, help)
        return setting
    }

    /// Returns the same setting, which first tries `special` on each value.
    func parsingFirst(_ special: @escaping @Sendable (String) throws -> GivenSetting?) -> Setting {
        var setting = self
        setting.parse = { [parse] in try special($0) ?? parse($0) }
        return setting
    }

    /// Returns the setting with `value`; nil for an absent one.
    func givenSetting(_ value: SettingValue) -> GivenSetting? {
        if case .flag(let isSet) = value { return try? parse(isSet ? "on" : "off") }
        return value == .absent ? nil : try? parse(value.text)
    }

    /// Returns the reason why the setting is inactive in `scenario`, in a few words; nil if it
    /// is active.
    package func inactiveReason(in scenario: Scenario) -> String? { inactivity(scenario)?.reason }

    /// Returns the advice with which `given` is refused in `scenario`; nil if it is accepted.
    func refusalAdvice(of given: GivenSetting, in scenario: Scenario) -> String? {
        given.isNeutral || given.isStored ? nil : inactivity(scenario)?.advice
    }

    /// Returns the function that parses a value of the setting called `name`.
    package static func parser(of name: String) -> @Sendable (String) throws -> GivenSetting {
        requireNamed(name).parse
    }

    /// Returns the setting called `name`, which must be in the table.
    static func requireNamed(_ name: String) -> Setting {
        guard let setting = named(name) else {
            preconditionFailure("the table has no setting called \(name)")
        }
        return setting
    }

    /// Returns the setting called `name`.
    package static func named(_ name: some StringProtocol) -> Setting? { byName[String(name)] }

    /// An index, because reports parse thousands of scenarios.
    private static let byName = Dictionary(uniqueKeysWithValues: zip(all.map(\.name), all))
}

extension Setting {
    /// The settings that give the clients a `Workload.Pace`. A script or a session can change them
    /// while the cluster runs, although a user who types one gets a new run.
    package static let paceNames = ["rest", "value-interval"]

    var isPace: Bool { Self.paceNames.contains(name) }

    /// Returns the change that gives a running cluster this setting's value in `scenario`; nil if
    /// there is none.
    func change(to scenario: Scenario) -> LiveChange? {
        isPace ? scenario.workload.pace.map(LiveChange.pace) : group.change(to: scenario)
    }
}

extension Setting.Group {
    /// Returns the part of `scenario` that settings of this group change while a cluster runs; nil
    /// if they need a restart.
    func change(to scenario: Scenario) -> LiveChange? {
        switch self {
        case .cluster: .overlay(scenario.overlay.withDefaultSeed)
        case .network: .network(scenario.network)
        case .clients: .rate(scenario.workload.rate)
        case .faults: .nemesis(scenario.nemesis)
        case .spreading, .repair: .broadcastProtocol(scenario.broadcastProtocol)
        case .run: nil
        }
    }
}

extension LiveChange {
    /// The settings that the change covers, with their new values.
    package var settings: [(setting: Setting, value: SettingValue)] {
        var scenario = Scenario()
        apply(to: &scenario)
        if case .pace = self {
            return Setting.all.filter { $0.isPace && $0.value(scenario) != .absent }
                .map { ($0, $0.value(scenario)) }
        }

        let change = overlay.map { LiveChange.overlay($0.withDefaultSeed) } ?? self
        return Setting.all.filter { $0.isLive && $0.group.change(to: scenario) == change }
            .map { ($0, $0.value(scenario)) }
    }

    /// The settings that logs and traces name.
    var loggedSettings: [(setting: Setting, value: SettingValue)] {
        settings.filter { Setting.defaultsOmittedFromLogs[$0.setting.name] != $0.value }
    }
}

/// A setting with a value that the user gave.
package struct GivenSetting: Sendable {
    package let name: String
    /// The value as the user wrote it.
    let text: String
    /// True if the value does nothing where the setting is inactive.
    var isNeutral = false
    /// True if the value comes from a stored run, and needs no file and no other setting.
    var isStored = false
    /// The mistake in the file that the value names.
    var fileError: GraphFileError?
    /// True if the user has typed the value, on the command line or in the dashboard. Only then
    /// may it start code.
    var isTypedByUser = false
    /// The protocol file that the value names, if it needs no loading.
    var loadedProtocolFile: ProtocolFile?
    /// The name of the option that the user gave, if that is not `name`.
    var typedOptionName: String?
    /// The files that the value may name.
    let scope = FileScope.current
    let apply: @Sendable (inout Scenario) -> Void

    /// The option on a command line without its value, such as `--no-gossip-relay`.
    var option: String {
        Setting.named(name)?.isFlag == true && text == "off"
            ? "--no-\(name)" : "--\(typedOptionName ?? name)"
    }

    /// The option on a command line, with its value if it takes one.
    package var arguments: [String] {
        Setting.named(name)?.isFlag == true ? [option] : [option, text]
    }
}

extension LiveChange {
    /// Returns this change rebased from `own` to `other`: only the settings that it changes in
    /// `own` change in `other`.
    package func rebased(from own: Scenario, to other: Scenario) -> LiveChange {
        var changed = own
        apply(to: &changed)
        var result = other
        for setting in Setting.all where setting.isLive {
            let value = setting.value(changed)
            // For example, a mean latency must not replace a latency map.
            let isReplaced = setting.inactivity(other).map { $0.advice == nil } ?? false
            let isLed =
                setting.leadingSettingName.map { changed.text(of: $0) != own.text(of: $0) } ?? false
            if (value != setting.value(own) || isLed) && !isReplaced {
                setting.givenSetting(value)?.apply(&result)
            }
        }
        let group = Setting.all.first { $0.isLive && $0.group.change(to: changed) == self }?.group
        return group?.change(to: result) ?? self
    }
}
