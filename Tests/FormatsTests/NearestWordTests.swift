import Testing
import Text

@testable import Formats

struct NearestWordTests {
    @Test(arguments: [
        ("", "", 0), ("", "abc", 3), ("abc", "", 3), ("abc", "abc", 0), ("abc", "abd", 1),
        ("abc", "acb", 1), ("kitten", "sitting", 3), ("pause", "puase", 1), ("ca", "abc", 3),
    ])
    func `A distance counts what was typed wrongly`(source: String, target: String, distance: Int) {
        #expect(source.editDistance(to: target) == distance)
        #expect(target.editDistance(to: source) == distance)
    }

    @Test func `Only a near word is meant`() {
        let words = ["theme", "fps", "scenario"]
        #expect("tehme".closestMatch(among: words) == "theme")
        #expect("Scenrio".closestMatch(among: words) == "scenario")
        #expect("fp".closestMatch(among: words) == "fps")
        #expect("xyz".closestMatch(among: words) == nil)
        #expect("9".closestMatch(among: ["1", "2"]) == nil)
        #expect("".closestMatch(among: words) == nil)
    }

    @Test func `An error ends with a guess or as it would without one`() {
        #expect(
            "haep".didYouMeanSuffix(among: ["grid", "heap"], or: ".") == "; did you mean 'heap'?")
        #expect("xyz".didYouMeanSuffix(among: ["grid", "heap"], or: ".") == ".")
    }
}

@Suite struct CommandHintsTests {
    private static let entries = ["node-count", "loss", "batch-interval"].map {
        HelpEntry(Setting.requireNamed($0))
    }

    @Test(arguments: [
        ("--count", "'--count'. Did you mean '--node-count'?"),
        ("--node", "'--node'. Did you mean '--node-count'?"),
        // Each protocol has other timers.
        ("--interval", "'--interval'."),
        ("--los", "'--los'. Did you mean '--loss'?"),
        ("--gossip_interval", "'--gossip_interval'. Did you mean '--batch-interval'?"),
        (
            "-memberlist.gossip-interval=1s",
            "'-memberlist.gossip-interval'. Did you mean '--batch-interval'?"
        ),
        // This command has no such options.
        ("--duration", "'--duration'."), ("--json", "'--json'."),
    ])
    func aHintNamesOnlyOptionsOfTheCommand(option: String, answer: String) {
        #expect(
            CommandHints.unknownOptionError(in: ["--loss", "-x", option], among: Self.entries)
                == "Unknown option " + answer)
    }
}
