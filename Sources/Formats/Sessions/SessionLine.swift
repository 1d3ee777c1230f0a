import ArgumentParser
import Engine
import Text

/// A *line*, the text of `--do`, split into its parts:
///
///     [version=0.9.0] [engine=4] [endless] [origin=n0] COMMAND@TIME … [end@TIME]
///
/// An example is `origin=n0 heap@2s kill n3@5s end@9s`.
struct SessionLine {
    /// The word that lifts the time limit of a preset.
    static let endlessKeyword = "endless"
    static let versionPrefix = "version="
    static let enginePrefix = "engine="
    static let originPrefix = "origin="

    /// The release whose behaviour the line asks for; nil if it does not say.
    private(set) var release: ReleaseNumber?
    /// The revision of the simulator that made the run which the line repeats; nil if it does not
    /// say.
    private(set) var engine: EngineVersion?
    private(set) var isEndless = false
    /// The word after `origin=`, which names the node of the automatic broadcast that begins a run
    /// without a time limit; nil for the default node.
    private(set) var origin: NodeReference?
    let timedCommands: [TimedCommandText]
    /// True if a comma follows a time, as in `kill n3@2, end@20`. No release has printed such
    /// commas, so they tell `LegacyLineDetector` that a person has typed the line.
    let hasCommaAfterTime: Bool

    /// Throws a `ValidationError` that says what is wrong.
    init(_ text: String) throws {
        // The words before the commands may come in any order, but each only once.
        var words = CommandWord.split(text)[...]
        while let word = words.first?.text {
            if word.hasPrefix(Self.versionPrefix), release == nil {
                release = try Self.release(in: word)
            } else if word.hasPrefix(Self.enginePrefix), engine == nil {
                engine = try Self.engine(in: word)
            } else if word.hasPrefix(Self.originPrefix), origin == nil {
                // Split again, because a quotation must begin a word, as in `origin="New York"`.
                words =
                    CommandWord.split(String(words.text.dropFirst(Self.originPrefix.count)))[...]
                guard let name = words.first, !name.isAfterSpace else {
                    throw ValidationError("'\(word)' must name a node, such as origin=n0")
                }
                origin = NodeReference(name.text)
            } else if word == Self.endlessKeyword, !isEndless {
                isEndless = true
            } else {
                break
            }
            words.removeFirst()
        }

        timedCommands = try TimedCommandText.parseSeries(words.text)
        hasCommaAfterTime = text.contains(/@[\d.]+\s*,/)
    }

    /// Parses `version=0.9.0`.
    private static func release(in word: String) throws -> ReleaseNumber {
        guard let release = ReleaseNumber(word.dropFirst(versionPrefix.count)) else {
            throw ValidationError(
                "'\(word)' must have a version number, such as version=\(ReleaseNumber.current)")
        }
        return release
    }

    /// Parses `engine=4`.
    private static func engine(in word: String) throws -> EngineVersion {
        guard let number = Int(digits: word.dropFirst(enginePrefix.count)), number > 0 else {
            throw ValidationError("'\(word)' must have a whole number from 1, such as engine=2")
        }
        return EngineVersion(number)
    }
}

extension Instant {
    /// The seconds since the start, as a line has them: `8.2`.
    var secondsText: String {
        let (seconds, fraction) = microseconds.quotientAndRemainder(dividingBy: 1_000_000)

        // Adding a million and dropping its 1 pads the fraction to six digits.
        var digits = "\(1_000_000 + fraction)".dropFirst()
        while digits.last == "0" { digits.removeLast() }
        return digits.isEmpty ? "\(seconds)" : "\(seconds).\(digits)"
    }
}
