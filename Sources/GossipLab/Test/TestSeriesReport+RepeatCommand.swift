import Formats
import Harness

/// The command that repeats one run of a series of tests. It is made from the `arguments` with
/// which the user has started the series:
///
///     series       gossip-lab test -w echo --bin ./node.py --runs 50
///     one run      gossip-lab test --seed 103 --test-count 20 -w echo --bin ./node.py
extension TestSeriesReport {
    /// Returns the command for up to `testCount` tests with the seed of `run`.
    func repeatCommand(for run: TestPool.Outcome, testCount: Int) -> String {
        // New options go right after the word `test`, so they precede the program's own arguments.
        func insert(_ options: [String], into words: inout [String]) {
            words.insert(contentsOf: options, at: min(1, words.count))
        }

        var words = arguments

        // A valid run with an objection, such as too many messages, fails only with `--must-pass`.
        let hasOnlyObjection = run.failure == nil
        if hasOnlyObjection && !words.contains("--must-pass") {
            insert(["--must-pass"], into: &words)
        }

        // Under `--stress`, a series uses real time for some of its runs without being asked to.
        if run.isStressedInRealTime && !words.contains("--real-time") {
            insert(["--real-time"], into: &words)
        }

        words = Self.removingSeriesOptions(from: words)
        var seedOptions = ["--seed", "\(run.seed)"]
        if testCount > 1 { seedOptions += ["--test-count", "\(testCount)"] }
        insert(seedOptions, into: &words)
        return (["gossip-lab"] + words).shellCommand
    }

    /// Returns `arguments` without the options that choose seeds or repeat runs, such as
    /// `--runs 50` and `--seed=100`. The program's own arguments, after `--`, all stay.
    private static func removingSeriesOptions(from arguments: [String]) -> [String] {
        var kept: [String] = []
        var rest = arguments[...]
        while let word = rest.popFirst() {
            switch word {
            case "--": return kept + [word] + rest
            case "--runs", "--seed": _ = rest.popFirst()
            case "--until-failure", "--watch": continue
            default:
                let isJoinedOption = word.hasPrefix("--runs=") || word.hasPrefix("--seed=")
                if !isJoinedOption { kept.append(word) }
            }
        }
        return kept
    }
}
