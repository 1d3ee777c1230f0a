import ArgumentParser
import Text

/// The arguments of a race: contenders, and options for all of them.
struct RaceArguments {
    /// An option with its value, as one word or two.
    struct Option {
        let words: [String]

        /// The name, such as `--seed`.
        var name: String { String(words[0].prefix { $0 != "=" }) }
    }

    /// The contenders as the user wrote them.
    let contenders: [String]
    /// The options for all.
    let commonOptions: [Option]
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
            // Flags and options such as '--seed=4' do not need the next word.
            let isComplete = word.contains("=") || (try? ScenarioOptions.parse([word])) != nil
            if try Self.isContender(word) {
                contenders.append(word)
            } else {
                let value = isComplete ? nil : rest.popFirst()
                common.append(Option(words: [word] + [value].compactMap(\.self)))
            }
        }
        if contenders.isEmpty, let flag = common.first(where: { Self.isNegated($0, in: common) }) {
            // The blank makes each a contender, as if it stood in quotes with other options.
            let both = [flag.name, "--no-\(flag.name.dropFirst(2))"]
            contenders = both.map { $0 + " " }
            common.removeAll { both.contains($0.name) }
        }
        commonSettings = try ScenarioOptions.parse(reading: common.flatMap(\.words)).given
        guard (2...Contenders.maxCount).contains(contenders.count) else {
            throw Self.wrongCount(of: contenders, program)
        }
        self.contenders = contenders
        self.commonOptions = common
    }

    /// Returns true if `option` is a flag that `options` also have with `no-`.
    private static func isNegated(_ option: Option, in options: [Option]) -> Bool {
        options.contains { $0.name == "--no-\(option.name.dropFirst(2))" }
    }

    private static func isContender(_ word: String) throws -> Bool {
        guard word.hasPrefix("--") else { return true }
        guard word.contains(where: \.isWhitespace) else { return false }
        let words = try word.shellWords()
        // A single option with its value, such as '--fault=kill n3 at 2s', is not a contender.
        return !(words.first?.contains("=") ?? false)
            || words.dropFirst().contains { $0.hasPrefix("--") }
    }

    private static func wrongCount(of contenders: [String], _ program: String)
        -> ValidationError
    {
        let names = contenders.map { "'\($0)'" }.joined(separator: ", ")
        let count =
            switch contenders.count {
            case 0: "a race needs two contenders, and there is none"
            case 1: "a race needs two contenders, and there is only \(names)"
            case let count:
                "a race takes at most \(Contenders.maxCount) contenders, and there are \(count): "
                    + names
            }
        return ValidationError(
            "\(count). Each is one word or in quotes, as in: "
                + "\(program) grid '--topology tree4 --batch-interval 50ms'. "
                + "Options outside of quotes are for all.")
    }
}
