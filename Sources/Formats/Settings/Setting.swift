import ArgumentParser
package import Engine
import Files

/// A setting of a scenario: its name, help and values, and how it maps to a `Scenario`.
///
/// This is the single source for the command-line option, the `:` command and its completion, the
/// menu row, the sweep axis and the JSON member. `Setting.all` is the table, with rows such as:
///
///     Setting(
///         "node-count", .cluster, isLive: false, "The number of nodes. (default: 25)",
///         .wholeNumber(1...1_000_000),
///         get: { $0.nodeCount }, set: { $0.nodeCount = $1 })
///
/// `parse` turns the user's text into a `GivenSetting`, which can be applied to a scenario, and
/// `value` reads the setting back. A setting is *inactive* in a scenario in which it has no effect,
/// such as `--gossip-interval` without anti-entropy. Giving an inactive setting is usually an
/// error.
///
/// `Setting+All` has the table, and `Setting+Spellings` the other names of its settings. Most other
/// extensions declare the rows of one subject.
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

    /// The reason why a setting is inactive in a scenario. The command line and the menu show it. A
    /// sweep omits a setting where it is inactive.
    struct Inactivity {
        /// The reason as the menu shows it, such as `no anti-entropy`.
        let reason: String
        /// The advice, as the rest of a sentence that begins with the option, such as
        /// `needs anti-entropy: add '--gossip-mode push'.` Nil if the setting may be given anyway.
        let advice: String?
    }

    /// The name on a command line, without the dashes.
    package private(set) var name: String
    package let group: Group
    /// True if the setting can change while a cluster runs. Changes of other settings restart the
    /// run.
    package let canChangeWhileRunning: Bool
    private(set) var help: String
    /// Further help; empty if there is none.
    let discussion: String
    /// The word that stands for the value in the help, such as `duration`.
    let placeholder: String
    /// The names of all values; empty for numbers and other free text.
    package let choices: [String]
    /// An example of a value, for settings without choices.
    package let example: String
    /// The values that the menu steps through, in order.
    package let menuSteps: [String]
    /// True if the setting is either on or off, and its option takes no value.
    package let isFlag: Bool
    /// True if values often contain commas, so that lists of values need another separator.
    package let valuesContainCommas: Bool
    /// True if the value may not exceed the number of other nodes.
    let isFanout: Bool
    /// The unit of the value where a condition compares it with a number; nil unless it is numeric.
    let unit: MetricUnit?
    /// The name of an earlier setting whose change also sets this one, as GossipSub's `d` sets
    /// `d-low`; nil if there is none.
    package private(set) var leadingSettingName: String?

    /// True if the setting may be given several times: a fault, or a setting of a protocol file.
    package var isRepeatable: Bool { name == "fault" || name == "set" }

    /// True for `--nemesis`, which has one value but may be given several times.
    var isNemesis: Bool { name == "nemesis" }

    /// Returns the value in a scenario, which is `.absent` if the scenario has none.
    package let value: @Sendable (Scenario) -> SettingValue
    private(set) var parse: @Sendable (String) throws -> GivenSetting
    /// Returns the reason why the setting is inactive in a scenario; nil if it is active.
    let inactivity: @Sendable (Scenario) -> Inactivity?

    /// Creates a row of the table.
    ///
    /// - Parameters:
    ///   - isLive: The value of `canChangeWhileRunning`.
    ///   - steps: The values that the menu steps through; by default, the choices of `format`.
    ///   - neutral: A value that may be given even if the setting is inactive. It then does
    ///     nothing.
    ///   - get: Returns the value in a scenario; nil if the scenario has none.
    ///   - set: Puts a value into a scenario, in which the setting may be inactive.
    ///   - ifAbsent: The reason why the setting is inactive where `get` returns nil.
    ///   - inactivity: Returns any other reason. It takes precedence over `ifAbsent`.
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
        self.canChangeWhileRunning = isLive
        self.help = help
        self.discussion = discussion
        self.placeholder = placeholder ?? format.placeholder
        self.example = example
        self.choices = format.choices
        self.menuSteps = steps ?? format.choices
        self.isFlag = format.isFlag
        self.valuesContainCommas = hasCommas
        self.isFanout = isFanout
        self.unit = format.unit

        self.value = { scenario in get(scenario).map(format.value) ?? .absent }
        self.parse = { text in
            let value = try format.parse(text)
            return GivenSetting(
                name: name, text: text, isNeutral: value == neutral, apply: { set(&$0, value) })
        }
        self.inactivity = { scenario in
            if let otherReason = inactivity(scenario) { return otherReason }
            return get(scenario) == nil ? ifAbsent : nil
        }
    }

    // MARK: Variants

    func withLeadingSetting(_ leader: String) -> Setting {
        var setting = self
        setting.leadingSettingName = leader
        return setting
    }

    /// Returns the same setting under another name, such as `nodes` for `node-count`. Parsing
    /// `--nodes 5` still gives a `GivenSetting` called `node-count`, with `nodes` as its
    /// `typedOptionName`.
    func alias(_ name: String, _ help: String) -> Setting {
        var setting = self
        setting.name = name
        setting.help = help
        setting.parse = { [parse] text in
            var given = try parse(text)
            given.typedOptionName = name
            return given
        }
        return setting
    }

    /// Returns the same setting, which first tries `special` on each value, and parses the value as
    /// usual if that returns nil.
    func parsingFirst(_ special: @escaping @Sendable (String) throws -> GivenSetting?) -> Setting {
        var setting = self
        setting.parse = { [parse] text in try special(text) ?? parse(text) }
        return setting
    }

    /// Returns the same setting, which keeps a mistake in a graph file as `fileError` instead of
    /// throwing it. A file that does not exist is reported at once.
    func deferringFileErrors() -> Setting {
        var setting = self
        setting.parse = { [parse, name] text in
            do {
                return try parse(text)
            } catch let error as GraphFileError {
                let isStandardInput = text == "-"
                let isMistakeInContents =
                    isStandardInput || (error.file.map(LineFile.exists) ?? false)
                guard isMistakeInContents else {
                    throw ValidationError("\(error)")
                }

                // There is no topology to apply until `rereadingTopology(as:)` has read the file.
                return GivenSetting(name: name, text: text, fileError: error, apply: { _ in })
            }
        }
        return setting
    }

    // MARK: Values

    /// Returns the setting with `value`; nil if the value is absent, or its text does not parse.
    func givenSetting(_ value: SettingValue) -> GivenSetting? {
        switch value {
        case .absent: nil
        case .flag(let isSet): try? parse(isSet ? "on" : "off")
        default: try? parse(value.text)
        }
    }

    /// Returns the reason why the setting is inactive in `scenario`, in a few words; nil if it
    /// is active.
    package func inactiveReason(in scenario: Scenario) -> String? { inactivity(scenario)?.reason }

    /// Returns the advice with which `given` is refused in `scenario`; nil if it is accepted. A
    /// `neutral` value (see `init`) is always accepted, and so is a value from a stored run.
    func refusalAdvice(of given: GivenSetting, in scenario: Scenario) -> String? {
        if given.isNeutral || given.isFromStoredRun { return nil }
        return inactivity(scenario)?.advice
    }

    // MARK: Lookup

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

    package static func named(_ name: some StringProtocol) -> Setting? { byName[String(name)] }

    private static let byName = Dictionary(uniqueKeysWithValues: zip(all.map(\.name), all))
}
