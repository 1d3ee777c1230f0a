import ArgumentParser
import Text

/// The arguments of a race: contenders, and options for all of them.
///
/// In `grid '--topology tree4 --rate 50' --loss 0.1`, the contenders are `grid` and the text in
/// quotes, and `--loss 0.1` is a common option.
struct RaceArguments {
    /// An option with its value, as one word or two.
    struct Option {
        let words: [String]

        /// The name, such as `--seed`.
        var name: String { String(words[0].prefix { $0 != "=" }) }
    }

    /// The contenders as the user wrote them.
    let contenders: [String]
    /// The options for all contenders, in the order in which they were typed.
    let commonOptions: [Option]
    /// The settings that `commonOptions` give.
    let commonSettings: GivenSettings

    /// Separates contenders from options in `words`, the arguments of `program`, such as
    /// `gossip-lab race`.
    ///
    /// An option includes the next word if it needs a value. Contenders are words without dashes,
    /// and words with several options.
    ///
    /// Throws a `ValidationError` unless there are from two to `maxCount` contenders and all
    /// options exist.
    init(_ words: [String], program: String) throws {
        var contenders: [String] = []
        var common: [Option] = []
        var rest = words.filter { $0 != "--" }[...]
        while let word = rest.popFirst() {
            if try Self.isContender(word) {
                contenders.append(word)
            } else if Self.needsNextWord(word), let value = rest.popFirst() {
                common.append(Option(words: [word, value]))
            } else {
                common.append(Option(words: [word]))
            }
        }

        // A flag in both states, as in '--idontwant --no-idontwant', makes two contenders.
        if contenders.isEmpty, let states = Self.bothStatesOfAFlag(in: common) {
            // The blank makes each a contender, as if it stood in quotes with other options.
            contenders = states.map { $0 + " " }
            common.removeAll { states.contains($0.name) }
        }

        commonSettings = try ScenarioOptions.parse(reading: common.flatMap(\.words)).given
        guard (2...Contenders.maxCount).contains(contenders.count) else {
            throw Self.wrongCountError(for: contenders, program: program)
        }
        self.contenders = contenders
        self.commonOptions = common
    }

    /// Returns true for a word such as `grid` or `--topology=heap --loss=0.1`.
    private static func isContender(_ word: String) throws -> Bool {
        guard word.hasPrefix("--") else { return true }
        guard word.contains(where: \.isWhitespace) else { return false }

        // A single option with its value, such as '--fault=kill n3 at 2s', is not a contender.
        let parts = try word.shellWords()
        let hasJoinedValue = parts.first?.contains("=") ?? false
        let hasSecondOption = parts.dropFirst().contains { $0.hasPrefix("--") }
        let isSingleOption = hasJoinedValue && !hasSecondOption
        return !isSingleOption
    }

    /// Returns false for a flag, and for an option with its value, such as `--seed=4`.
    private static func needsNextWord(_ option: String) -> Bool {
        // Only a flag parses without a value.
        let isComplete = option.contains("=") || (try? ScenarioOptions.parse([option])) != nil
        return !isComplete
    }

    /// Returns the first name that `options` also have with `no-`, followed by that inverse; nil if
    /// there is none.
    private static func bothStatesOfAFlag(in options: [Option]) -> [String]? {
        let names = options.map(\.name)
        for name in names {
            let inverse = "--no-\(name.dropFirst(2))"
            if names.contains(inverse) { return [name, inverse] }
        }
        return nil
    }

    private static func wrongCountError(for contenders: [String], program: String)
        -> ValidationError
    {
        let names = contenders.map { "'\($0)'" }.joined(separator: ", ")
        let mistake =
            switch contenders.count {
            case 0: "a race needs two contenders, and there is none"
            case 1: "a race needs two contenders, and there is only \(names)"
            case let count:
                "a race takes at most \(Contenders.maxCount) contenders, and there are \(count): "
                    + names
            }
        return ValidationError(
            "\(mistake). Each is one word or in quotes, as in: "
                + "\(program) grid '--topology tree4 --batch-interval 50ms'. "
                + "Options outside of quotes are for all.")
    }
}
