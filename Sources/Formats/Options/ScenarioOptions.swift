import ArgumentParser
package import Engine

/// The options that describe a scenario, the same for all programs.
///
/// The argument parser finds options in the mirror of a type, and decodes their values by the same
/// labels. Here both come from `Setting.options`.
///
/// The parser thus sees ordinary options. A parser of our own would lose the library's manual pages
/// and completions.
package struct ScenarioOptions: ParsableArguments, CustomReflectable {
    /// The name of a setting, as the label of its option.
    private struct Label: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }

        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }

    /// The settings given on the command line.
    package internal(set) var given = GivenSettings()
    /// True if a bare word stood for one of the settings.
    private(set) var hasBareWords = false

    /// Creates an empty set of options.
    package init() {}

    /// Creates the options that the argument parser has read.
    package init(from decoder: any Decoder) throws {
        let values = try decoder.container(keyedBy: Label.self)
        let settings = try Setting.allOptions.flatMap { setting -> [GivenSetting] in
            let label = Label(stringValue: setting.name)
            if setting.isRepeatable {
                return try values.decode(Option<[GivenSetting]>.self, forKey: label).wrappedValue
            }
            if setting.name == "nemesis" {
                // Several lists add up, from the last 'none' on.
                let lists = try values.decode(Option<[GivenSetting]>.self, forKey: label)
                    .wrappedValue
                guard lists.count > 1 else { return lists }
                var kinds: [Substring] = []
                for kind in lists.map(\.text).joined(separator: ",").split(separator: ",")
                where !kinds.contains(kind) {
                    kinds = kind == "none" ? [] : kinds + [kind]
                }
                return [try setting.parse(kinds.isEmpty ? "none" : kinds.joined(separator: ","))]
            }
            if setting.isFlag {
                let isSet = try values.decode(Flag<Bool?>.self, forKey: label).wrappedValue
                return try isSet.map { [try setting.parse($0 ? "on" : "off")] } ?? []
            }
            let value = try values.decode(Option<GivenSetting?>.self, forKey: label).wrappedValue
            return value.map { [$0] } ?? []
        }
        guard settings.count(where: { $0.name == "dissemination" }) < 2 else {
            throw GivenSettings.twoProtocolsError
        }
        given = GivenSettings(settings).markedAsTyped(true)
    }

    /// Adds the option for which the user has typed a bare word, `value`. Throws a
    /// `ValidationError` if it is there already, which suggests the command `race`.
    package mutating func addBareWord(
        _ option: String, _ value: String, raceCommand race: String = "race"
    ) throws {
        let new = try Self.parse(reading: [option, value], isTyped: true).given
        if let other = new.settingsByName.keys.compactMap({ given.settingsByName[$0] }).first {
            let words = [other.text, value]
            let advice =
                words.first(where: Setting.challenge.choices.contains)
                .map { "for the challenge, write '--challenge \($0)'" }
                ?? "leave one out, or compare them with '\(race) \(words.shellCommand)'"
            throw ValidationError(
                "'\(other.text)' and '\(value)' both choose the "
                    + "\(Setting.usualName(of: other.name)): \(advice).")
        }
        given = given.adding(new)
        hasBareWords = true
    }

    /// A synthesized mirror that declares the options, instead of a property for each.
    package var customMirror: Mirror {
        Mirror(self, children: Self.declarations.map { (label: $0.name, value: $0.wrapper as Any) })
    }

    private static let declarations: [(name: String, wrapper: any Sendable)] = Setting.bySubject
        .flatMap(\.settings).map {
            ($0.name, $0.declaration)
        }

    /// True if the command line names a preset.
    package var presetWasGiven: Bool { given.contains("preset") }

    /// True if the command line names a seed.
    package var seedWasGiven: Bool { given.contains("seed") }

    /// Returns the scenario that the options describe: the preset, or else `base`, with the other
    /// options applied to it. Throws the errors of `GivenSettings.scenario`.
    package func scenario(
        base: Scenario = Scenario(), knowsNodeCount: Bool = true
    ) throws -> Scenario {
        try given.scenario(base: base, knowsNodeCount: knowsNodeCount)
    }

    /// Parses `arguments` like `parse`, but throws a `ValidationError`, so that the help and usage
    /// of these options alone are not shown. They may start a protocol file only if the user has
    /// typed them.
    package static func parse(
        reading arguments: [String], isTyped: Bool = false
    ) throws -> ScenarioOptions {
        do {
            var options = ScenarioOptions()
            options.given = try GivenSettings(plainArguments: arguments) ?? parse(arguments).given
            options.given = options.given.markedAsTyped(isTyped)
            return options
        } catch {
            throw ValidationError(
                CommandHints.unknownOptionError(
                    in: arguments, among: Setting.allOptions.map(HelpEntry.init))
                    ?? message(for: error))
        }
    }
}

extension Setting {
    /// The `Flag` or `Option` property wrapper for this setting.
    fileprivate var declaration: any Sendable {
        let help = ArgumentHelp(
            "\(help)", discussion: discussion, valueName: placeholder,
            visibility: Self.usualName(of: name) == name ? .default : .hidden)
        if isFlag {
            return Flag<Bool?>(name: .customLong(name), inversion: .prefixedNo, help: help)
        }
        let completion: CompletionKind? =
            choices.isEmpty ? placeholder.hasSuffix("file") ? .file() : nil : .list(choices)
        if isRepeatable || name == "nemesis" {
            return Option<[GivenSetting]>(
                wrappedValue: [], name: .customLong(name), parsing: .unconditionalSingleValue,
                help: help, completion: completion, transform: parse)
        }
        return Option<GivenSetting?>(
            name: .customLong(name), parsing: choices.isEmpty ? .unconditional : .next, help: help,
            completion: completion,
            transform: { try parse($0) })
    }
}
