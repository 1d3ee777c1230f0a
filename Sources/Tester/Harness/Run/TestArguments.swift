import Formats

/// The arguments of `gossip-lab test` as the user typed them, from which every suggested test is
/// made.
///
/// A suggestion changes only the options that it is about. All others stay, so it tests the same
/// cluster and program, whatever options the tester has or gains:
///
///     typed        gossip-lab test -w echo --bin ./node.py --runs 50
///     suggested    gossip-lab test --seed 103 -w echo --bin ./node.py
///
/// The words after `--` belong to the program under test, and never change.
package struct TestArguments: Hashable, Sendable {
    /// The words after `test`.
    package private(set) var words: [String]

    package init(_ words: [String]) { self.words = words }

    package var command: String { Launcher.lab.command(["test"] + words) }

    private var ownWords: ArraySlice<String> { words.prefix { $0 != "--" } }

    /// Returns true if `option` is given, as in `--seed 7` or `--seed=7`.
    package func contains(_ option: String) -> Bool {
        ownWords.contains { $0 == option || Self.isJoined($0, to: option) }
    }

    /// Returns the value of `option`, the last if it is given several times; nil if it has none.
    func value(of option: String) -> String? {
        var value: String?
        var rest = ownWords
        while let word = rest.popFirst() {
            if word == option {
                value = rest.popFirst()
            } else if word.hasPrefix(option + "=") {
                value = String(word.dropFirst(option.count + 1))
            }
        }
        return value
    }

    /// Returns the arguments with `option`, such as `["--seed", "7"]`, unless they have it already.
    /// It comes first, where the reader sees it.
    package func adding(_ option: [String]) -> Self {
        let isGiven = ownWords.firstRange(of: option) != nil
        return isGiven ? self : Self(option + words)
    }

    /// Returns the arguments without the `options`, which have a value, and without the `flags`.
    package func removing(options: [String] = [], flags: [String] = []) -> Self {
        var kept: [String] = []
        var rest = ownWords
        while let word = rest.popFirst() {
            if options.contains(word) {
                _ = rest.popFirst()
            } else if !flags.contains(word),
                !options.contains(where: { Self.isJoined(word, to: $0) })
            {
                kept.append(word)
            }
        }
        return Self(kept + words.dropFirst(ownWords.count))
    }

    /// The arguments for a single test, without the options that repeat it.
    package var withoutRepetition: Self {
        removing(options: ["--runs", "--test-count"], flags: ["--until-failure", "--watch"])
    }

    /// The arguments that repeat a single test until it fails, for a failure that is intermittent.
    package var tryingRepeatedly: Self { adding(["--test-count", "20"]) }

    /// Returns true if `word` is `option` with its value: `--seed=7`, or `-wecho` for `-w`.
    private static func isJoined(_ word: String, to option: String) -> Bool {
        word.hasPrefix(option == "-w" ? option : option + "=")
    }
}
