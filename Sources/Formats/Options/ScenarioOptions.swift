import ArgumentParser
package import Engine

/// The options that describe a scenario, such as `--topology heap --loss 0.1`, the same for all
/// programs.
///
/// This is the entry to the module `Formats`, which turns what people type and store into the
/// engine's values, and those values back into text. Here, arguments go in, and `scenario` returns
/// a `Scenario`. Read `Setting.swift` next. The other folders are:
///
/// - `Settings`: the table of all settings (`Setting`).
/// - `Commands`: the grammar of cluster commands, such as `kill n3` (`CommandSyntax`).
/// - `Faults`: the values of `--fault` (`FaultStatement`).
/// - `Conditions`: goals, and arithmetic on metrics (`TermParser`).
/// - `Sessions`: a run with the user's commands, as a file or a command line (`Session`).
/// - `Races`: the scenarios of a race (`Contenders`).
/// - `Reports`: scenarios and reports as JSON, CSV and words (`RunReport+JSON.swift`).
/// - `Traces`: the events of a run as lines of JSON (`TraceReader`).
/// - `Graphs`: graph files (`TopologyGraph+Reading.swift`).
/// - `LatencyMaps`: files with the latencies between groups of nodes (`LatencyMapParser`).
/// - `Tables`: the splitting of all tables into rows and fields (`TableReader`).
/// - `Migration`: the step that brings stored files into today's form (`Migration`).
/// - `Units`: the units that files name in headings, titles and comments (`UnitMention`).
/// - `Text`: quoting, escaping, and the parsing of option values (`OptionText`).
package struct ScenarioOptions: ParsableArguments, CustomReflectable {
    /// The name of a setting, as the key under which the argument parser delivers its value.
    private struct Label: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }

        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }

    package internal(set) var given = GivenSettings()
    /// The options that the command line has, without their values.
    private var typedOptions: [String] = []

    package init() {}

    // MARK: Declaring and decoding the options

    // The argument parser finds options in the mirror of a type, and decodes their values by the
    // same labels. Instead of a property for each option, `customMirror` and `init(from:)` both go
    // through the table of all `Setting`s.
    //
    // The parser thus sees ordinary options. A parser of our own would lose the library's manual
    // pages and completions.

    /// A mirror with a child for each option, as if it were an `@Option` or `@Flag` property.
    package var customMirror: Mirror {
        Mirror(self, children: Self.declarations.map { (label: $0.name, value: $0.wrapper as Any) })
    }

    /// The name of each setting, with the `Option` or `Flag` that declares it to the parser.
    private static let declarations: [(name: String, wrapper: any Sendable)] =
        Setting.bySubject.flatMap(\.settings).map { ($0.name, $0.declaration) }

    package init(from decoder: any Decoder) throws {
        let values = try decoder.container(keyedBy: Label.self)
        let settings = try Setting.allOptions.flatMap { try Self.decode($0, from: values) }
        typedOptions = settings.map(\.option)

        // The user has typed these options, so a protocol file among them may run its code.
        given = GivenSettings(settings).markedAsTyped(true)
    }

    /// Refuses two names of one setting. The argument parser calls this after `init(from:)`, whose
    /// own errors it would report as internal ones.
    package func validate() throws {
        try Setting.checkNamesDiffer(in: typedOptions)
    }

    /// Returns the values that the command line gives to `setting`; empty if it gives none. Each
    /// case decodes the wrapper that `Setting.declaration` has declared.
    private static func decode(_ setting: Setting, from values: KeyedDecodingContainer<Label>)
        throws -> [GivenSetting]
    {
        let label = Label(stringValue: setting.name)
        if setting.isRepeatable || setting.isNemesis {
            return try values.decode(Option<[GivenSetting]>.self, forKey: label).wrappedValue
        }
        if setting.isFlag {
            let flag = try values.decode(Flag<Bool?>.self, forKey: label)
            guard let isOn = flag.wrappedValue else { return [] }
            return [try setting.parse(isOn ? "on" : "off")]
        }
        let option = try values.decode(Option<GivenSetting?>.self, forKey: label)
        guard let value = option.wrappedValue else { return [] }
        return [value]
    }

    // MARK: Bare words

    /// Adds an `option`, such as `--topology`, for which the user has typed only the `value`, such
    /// as `heap`. If it is there already, throws a `ValidationError` that suggests a race.
    package mutating func addBareWord(
        _ option: String, _ value: String, raceCommand race: String = "race"
    ) throws {
        let new = try Self.parse(reading: [option, value], isTyped: true).given
        for name in new.settingsByName.keys {
            guard let earlier = given.settingsByName[name] else { continue }
            throw Self.conflictError(between: earlier, and: value, raceCommand: race)
        }
        given = given.adding(new)
    }

    /// Returns an error such as "'grid' and 'heap' both choose the topology: leave one out, or
    /// compare them with 'race grid heap'."
    private static func conflictError(
        between earlier: GivenSetting, and word: String, raceCommand: String
    ) -> ValidationError {
        let words = [earlier.text, word]
        // If one of the words is also the name of a challenge, the user may have meant that.
        let advice =
            if let challenge = words.first(where: Setting.challenge.choices.contains) {
                "for the challenge, write '--challenge \(challenge)'"
            } else {
                "leave one out, or compare them with '\(raceCommand) \(words.shellCommand)'"
            }
        let subject = Setting.usualName(of: earlier.name)
        return ValidationError(
            "'\(earlier.text)' and '\(word)' both choose the \(subject): \(advice).")
    }

    // MARK: The scenario

    /// True if the command line names a preset or a challenge.
    package var presetWasGiven: Bool { given.contains("preset") }

    package var seedWasGiven: Bool { given.contains("seed") }

    package func scenario(
        base: Scenario = Scenario(), knowsNodeCount: Bool = true
    ) throws -> Scenario {
        try given.scenario(base: base, knowsNodeCount: knowsNodeCount)
    }

    /// Parses `arguments` like `parse`, but throws a `ValidationError`, so that the help and usage
    /// of these options alone are not shown.
    ///
    /// `--protocol mine.py` runs the code in that file. That is allowed only if `isTyped` says that
    /// the user has typed the arguments.
    package static func parse(
        reading arguments: [String], isTyped: Bool = false
    ) throws -> ScenarioOptions {
        do {
            // The argument parser is slow, so plain options such as `--rate 5` go around it.
            let given = try GivenSettings(plainArguments: arguments) ?? parse(arguments).given
            var options = ScenarioOptions()
            options.given = given.markedAsTyped(isTyped)
            return options
        } catch {
            let entries = Setting.allOptions.map(HelpEntry.init)
            let unknownOption = CommandHints.unknownOptionError(in: arguments, among: entries)
            throw ValidationError(unknownOption ?? message(for: error))
        }
    }
}

extension Setting {
    fileprivate var declaration: any Sendable {
        // The help hides a second name of an option, such as `--nodes` for `--node-count`.
        let hasUsualName = Self.usualName(of: name) == name
        let help = ArgumentHelp(
            "\(help)", discussion: discussion, valueName: placeholder,
            visibility: hasUsualName ? .default : .hidden)

        if isFlag {
            return Flag<Bool?>(name: .customLong(name), inversion: .prefixedNo, help: help)
        }
        if isRepeatable || isNemesis {
            return Option<[GivenSetting]>(
                wrappedValue: [], name: .customLong(name), parsing: .unconditionalSingleValue,
                help: help, completion: shellCompletion, transform: parse)
        }

        // `.unconditional` takes the next argument as the value even if it begins with a dash. A
        // setting with fixed `choices` uses `.next`, which does not.
        return Option<GivenSetting?>(
            name: .customLong(name), parsing: choices.isEmpty ? .unconditional : .next, help: help,
            completion: shellCompletion, transform: { try parse($0) })
    }

    private var shellCompletion: CompletionKind? {
        if !choices.isEmpty { return .list(choices) }
        return placeholder.hasSuffix("file") ? .file() : nil
    }
}
