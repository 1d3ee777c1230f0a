import ArgumentParser
import Text

/// The arguments of a race: its contenders, and the common options.
///
/// In `grid '--topology tree4 --latency 50ms' --loss 0.1`, the contenders are `grid` and the text
/// in quotes, and `--loss 0.1` is a common option.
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
    let commonSettings: GivenSettings

    /// Separates contenders from options in `words`, the arguments of `program`, such as
    /// `gossip-lab race`.
    ///
    /// An option includes the next word if it needs a value. A contender is a word that does not
    /// begin with `--`, or options in quotes.
    ///
    /// Throws a `ValidationError` unless there are from two to `Contenders.maxCount` contenders
    /// and all options exist.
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
            // With a space after it, a flag counts as options in quotes, and thus as a contender.
            contenders = states.map { $0 + " " }
            common.removeAll { states.contains($0.name) }
        }

        try Setting.checkNamesDiffer(in: common.map(\.name))
        commonSettings = try ScenarioOptions.parse(reading: common.flatMap(\.words)).given
        guard (2...Contenders.maxCount).contains(contenders.count) else {
            throw Self.wrongCountError(for: contenders, program: program)
        }
        self.contenders = contenders
        self.commonOptions = common
    }

    /// Returns true if `word`, one argument as the shell has passed it, is a contender:
    ///
    ///     grid                          true
    ///     --topology heap               true: options in quotes
    ///     --topology=heap --loss=0.1    true: options in quotes
    ///     --topology=heap               false: a common option
    ///     --fault=kill n3 at 2s         false: a common option, whose value has spaces
    private static func isContender(_ word: String) throws -> Bool {
        guard word.hasPrefix("--") else { return true }
        guard word.contains(where: \.isWhitespace) else { return false }

        let parts = try word.shellWords()
        let hasJoinedValue = parts.first?.contains("=") ?? false
        let hasSecondOption = parts.dropFirst().contains { $0.hasPrefix("--") }
        let isSingleOption = hasJoinedValue && !hasSecondOption
        return !isSingleOption
    }

    /// Returns true if the value of `option` is the next word, as for `--seed`. Returns false for a
    /// flag, and for `--seed=4`.
    private static func needsNextWord(_ option: String) -> Bool {
        // To recognize a flag, parse the option alone: any other option then fails.
        let isComplete = option.contains("=") || (try? ScenarioOptions.parse([option])) != nil
        return !isComplete
    }

    /// Returns the first flag that `options` have in both states, such as `--idontwant` and
    /// `--no-idontwant`; nil if there is none.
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
