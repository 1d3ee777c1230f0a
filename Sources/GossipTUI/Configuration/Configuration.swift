import ArgumentParser
import Drawing
import Engine
import Files
import Formats

/// The user's defaults and keys from the configuration file, and a few choices that only the
/// command line makes. An optional setting is nil if the user has not chosen it.
///
///     theme = "high-contrast"
///     fps = 30
///
///     [keys]
///     pause = "p"
///     partition = ["P", "Ctrl-P"]
///
/// The file is TOML, because people edit it by hand and want comments. Any error in it stops the
/// program before it touches the terminal, because an ignored setting looks like a bug.
struct Configuration: Hashable {
    var theme: Theme?
    var glyphs: GlyphSet?
    var speed: Speed?
    /// The number of frames per second, 1...60.
    var framesPerSecond: Int?
    /// True to begin with the intro, unless a scenario, a speed or a view is chosen.
    var hasIntro = false
    /// The scenario that replaces the opening scenario.
    var scenario: DefaultScenario?
    var keys = KeyMap.standard

    // MARK: Set only on the command line

    var isForProjector = false
    var view: ViewKind?
    /// The challenge in which runs are judged.
    var challenge: BroadcastChallenge?
}

struct ConfigurationError: Error, Hashable, CustomStringConvertible {
    let file: String
    /// The number of the line, counted from 1; nil if the error is not in a line.
    var line: Int?
    let message: String

    /// The error in the format of compilers: `config.toml:3: …`.
    var description: String { "\(file)\(line.map { ":\($0)" } ?? ""): \(message)" }
}

/// Parsing. Every error is a `ConfigurationError` that describes the first problem.
extension Configuration {
    private static let settingNames = ["theme", "glyphs", "speed", "fps", "intro", "scenario"]
    /// The keys that a terminal or a multiplexer may take, to stop the program or its output.
    private static let terminalKeys: [Key] = [.control("q"), .control("s"), .control("z")]

    /// Returns the path of the user's own file; nil if the environment does not determine it.
    /// `variable` returns the value of an environment variable.
    static func defaultPath(in variable: (String) -> String? = Environment.value(of:)) -> String? {
        UserFolder.configuration.path(in: variable).map { "\($0)/config.toml" }
    }

    /// Reads the file at `path`. If `mayBeMissing` is true, a missing file counts as empty.
    init(path: String, mayBeMissing: Bool = false) throws {
        var text = ""
        do throws(SystemFailure) {
            text = try TextFile(path: path).text
        } catch {
            guard error.isMissing && mayBeMissing else {
                throw ConfigurationError(
                    file: path.isEmpty ? "''" : path, message: "it cannot be read: \(error)")
            }
        }
        try self.init(ConfigurationLine.lines(of: text, file: path))
    }

    init(_ lines: [ConfigurationLine]) throws {
        self.init()
        for line in lines { try apply(line) }

        // This comes last, because a later line may move an action to another key.
        try checkForKeyConflict(in: lines)
    }

    /// Throws if a key has two actions. The error points to the last line that binds one of them.
    private func checkForKeyConflict(in lines: [ConfigurationLine]) throws {
        guard let (key, actions) = keys.conflict else { return }

        // The default keys do not conflict, so the file has a line for at least one of the actions.
        guard let line = lines.last(where: { actions.contains($0.actionName) }) else { return }
        throw line.error(
            "the key \(key.name) has two actions, '\(actions[0])' and '\(actions[1])': "
                + "give one of them another key")
    }

    private mutating func apply(_ line: ConfigurationLine) throws {
        switch line.name {
        case "theme": theme = try line.value(Self.choice)
        case "glyphs": glyphs = try line.value(Self.choice)
        case "speed": speed = try line.value(Speed.init(text:))
        case "fps": framesPerSecond = try line.value { try OptionText.wholeNumber($0, in: 1...60) }
        case "intro": hasIntro = try line.value(Self.boolean)
        case "scenario": scenario = try line.value(DefaultScenario.init(line:))
        case let name where name.hasPrefix("keys."): try bind(line)
        case let name:
            let advice =
                name.closestMatch(among: Self.settingNames).map { "did you mean '\($0)'?" }
                ?? "there are \(Self.settingNames.joined(separator: ", ")) and the table [keys]"
            throw line.error(
                "there is no '\(name.truncatedForError)' in a configuration: \(advice)")
        }
    }

    private static func boolean(_ text: String) throws -> Bool {
        guard let boolean = Bool(text) else { throw ValidationError("it must be true or false") }
        return boolean
    }

    /// Returns the case of an enum whose raw value is `text`. The error lists all cases.
    private static func choice<Choice>(_ text: String) throws -> Choice
    where Choice: CaseIterable & RawRepresentable<String> {
        if let choice = Choice(rawValue: text) { return choice }

        let all = Choice.allCases.map(\.rawValue)
        let suggestion = text.closestMatch(among: all).map { "; did you mean \"\($0)\"?" } ?? ""
        throw ValidationError(
            "it must be one of \(all.map { "\"\($0)\"" }.joined(separator: ", "))\(suggestion)")
    }

    // MARK: Keys

    /// Replaces the keys of an action with the keys in `line`, such as `pause = "p"`.
    private mutating func bind(_ line: ConfigurationLine) throws {
        let name = line.actionName
        guard let action = keys.mainScreen.first(where: { $0.name == name })?.action else {
            let all = keys.mainScreen.compactMap(\.name)
            let advice =
                name.closestMatch(among: all).map { "did you mean '\($0)'?" }
                ?? "there are \(all.joined(separator: ", "))"
            throw line.error("there is no action '\(name.truncatedForError)': \(advice)")
        }
        guard !line.values.isEmpty else {
            throw line.error(
                "'\(name)' has no key: it must be the name of a key, such as \"p\", or a list")
        }

        keys.bind(name, to: try line.values.map { try Self.key($0, for: action, in: line) })
    }

    /// Returns the key called `text`, such as `p` or `Ctrl-P`. Throws if there is no such key, or
    /// if it is reserved for another use.
    private static func key(_ text: String, for action: Action, in line: ConfigurationLine) throws
        -> Key
    {
        let name = line.actionName
        guard let key = Key(name: text) else {
            let names = Key.named.map(\.name)
            let advice =
                text.closestMatch(among: names).map { "did you mean \"\($0)\"?" }
                ?? "it must be a single character, \(names.joined(separator: ", ")), or Ctrl- and "
                + "a letter"
            throw line.error(
                "there is no key \"\(text.truncatedForError)\" for '\(name)': \(advice)")
        }

        // Ctrl-C and Escape keep their actions, so that there is always a way out.
        if let fixed = KeyMap.fixed.first(where: { $0.key == key }), fixed.action != action {
            let use = fixed.action == .quit ? "quits" : "closes what is open"
            throw line.error("\(key.name) always \(use): give '\(name)' another key")
        }
        guard !terminalKeys.contains(key) else {
            throw line.error("the terminal itself uses \(key.name): give '\(name)' another key")
        }
        return key
    }
}
