import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text

/// The report on many runs of one test: how often it fails, and in which ways.
struct TestSeriesReport {
    let outcomes: [TestPool.Outcome]
    let requestedCount: Int
    let load: TestSeries.MachineLoad
    /// The words of the command line after the program's name.
    let arguments: [String]
    /// The plan that the runs share; nil if it is not known.
    var plan: TestPlan?

    private typealias Kind = (name: String, runs: [TestPool.Outcome])

    private var failures: [TestPool.Outcome] { outcomes.filter { $0.failure != nil } }

    /// The runs that do not count as failures, but would with `--must-pass`.
    private var unpassed: [TestPool.Outcome] {
        outcomes.filter { $0.failure == nil && $0.objection != nil }
    }

    private var kinds: [Kind] { Self.kinds(of: failures) { Self.words(for: $0.failure ?? "") } }

    private var unpassedKinds: [Kind] { Self.kinds(of: unpassed) { $0.objection?.kind ?? "" } }

    /// The result of all runs in the challenge that was named; nil for none.
    private var result: ChallengeResult? {
        let results = outcomes.compactMap(\.challengeResult)
        return results.first.map {
            ChallengeResult(name: $0.name, limits: $0.limits, verdicts: results.flatMap(\.verdicts))
        }
    }

    /// Returns the runs grouped by kind, the most common first.
    private static func kinds(
        of runs: [TestPool.Outcome], name: (TestPool.Outcome) -> String
    ) -> [Kind] {
        Dictionary(grouping: runs, by: name)
            .map { (name: $0.key, runs: $0.value) }
            .sorted { ($1.runs.count, $0.name) < ($0.runs.count, $1.name) }
    }

    /// The failure rate, a reproducing command for each kind of failure, and the machine's load.
    var text: String {
        var lines = [sentence]
        if let result {
            lines.append(Fact(result).line)
            lines += plan?.linesOnUntestedPartitions(after: [result]) ?? []
        }
        lines += kinds.flatMap { self.lines(about: $0) }
        lines += unpassedKinds.flatMap {
            self.lines(about: ("valid, but not passed (\($0.name))", $0.runs))
        }
        if plan?.isStressed == true { lines += stress.lines() }
        // Concurrency is measured only in real time; virtual time uses one run per CPU.
        if load.concurrency > 0 { lines += machine.lines() }
        let skipped = outcomes.reduce(TimeSpan.zero) { $0 + $1.skippedTime }
        if skipped > .zero {
            let count = outcomes.count { $0.skippedTime > .zero }
            let mean = TimeSpan.microseconds(skipped.microseconds / Int64(count))
            lines += Fact(
                "idle time",
                "\(mean.inSeconds.fixed(1)) s per run were skipped while all nodes slept; --real-time "
                    + "turns this off"
            ).lines()
        }
        if let obstacle = outcomes.lazy.compactMap(\.virtualTimeObstacle).first {
            lines += Fact("real time", "because \(obstacle)").lines()
        }
        return lines.joined(separator: "\n")
    }

    /// Returns the count for a kind of failure, the finding of its first run, and the commands to
    /// repeat and shrink that run.
    private func lines(about kind: Kind) -> [String] {
        let first = kind.runs.quickestFirst[0]
        var details = [first.errorLine.map { "error    \($0)" }].compactMap(\.self)
        if let text = first.objection?.text, !(first.errorLine.map(text.contains) ?? false) {
            details.append("found    \(text)")
        }
        var arguments = arguments
        let flags = [
            ("--must-pass", first.failure == nil), ("--real-time", first.isStressedInRealTime),
        ]
        for (flag, isNeeded) in flags where isNeeded && !arguments.contains(flag) {
            arguments.insert(flag, at: min(1, arguments.count))
        }
        // An intermittent failure is repeated until it occurs.
        let count = kind.runs.count < outcomes.count ? 20 : 1
        details.append(
            "repeat   \(Self.repeatCommand(arguments, seed: first.seed, runCount: count))")
        if first.canBeShrunk {
            details.append("shrink   gossip-lab shrink \(first.path.shellQuoted)")
        }
        return [Fact(kind.runs.count.times, kind.name).line] + details.map { Fact("", $0).line }
    }

    private var stress: Fact {
        let count = outcomes.count(where: \.isStressedInRealTime)
        guard count > 0 else { return .stress }
        return Fact(
            Fact.stress.name, "\(Fact.stress.text); \(count.withNoun("run")) took real time")
    }

    private var machine: Fact {
        let count = "up to \(load.concurrency.withNoun("run")) at a time"
        guard load.lateness > TestSeries.maxTimerLateness else {
            return Fact("machine", "\(count), and their timers were on time")
        }
        let milliseconds = (load.lateness / .milliseconds(1)).fixed(0)
        return Fact(
            "machine",
            "busy: \(count), and timers were up to \(milliseconds) ms late. Slow nodes may fail "
                + "only because of that.")
    }

    private var sentence: String {
        let count = outcomes.count
        let partial = count < requestedCount ? " (\(requestedCount) were asked for)" : ""
        guard count > 0 else { return "no run finished\(partial)" }
        let list = { (kinds: [Kind]) in
            kinds.map { "\($0.runs.count.times) \($0.name)" }.joined(separator: ", ")
        }
        if failures.isEmpty && !unpassed.isEmpty {
            return "valid as in Maelstrom, but not passed in \(unpassed.count) of "
                + "\(count.withNoun("run")): \(list(unpassedKinds))\(partial)"
        }
        if count == 1 && failures.isEmpty {
            return "1 run, valid\(partial). That proves little: try --runs 20"
        }
        guard !failures.isEmpty else {
            let highest = MeanEstimate(successCount: 0, of: count).interval?.upperBound ?? 1
            return "all \(count.withNoun("run")) valid\(partial): it fails in less than "
                + "\((highest * 100).fixed(0)) % of all runs"
        }
        let share = MeanEstimate(successCount: failures.count, of: count).interval ?? 0...1
        let range = "\((share.lowerBound * 100).fixed(0)) to \((share.upperBound * 100).fixed(0)) %"
        let others =
            unpassed.isEmpty
            ? "" : "; \(unpassed.count) more valid, but not passed: \(list(unpassedKinds))"
        return "fails in \(failures.count) of \(count.withNoun("run")) (\(range)): \(list(kinds))"
            + others + partial
    }

    /// Returns the command for up to `count` runs with `seed`.
    static func repeatCommand(_ arguments: [String], seed: UInt64, runCount count: Int) -> String {
        var words: [String] = []
        var rest = arguments[...]
        while let word = rest.popFirst() {
            if word == "--" {
                words += [word] + rest
                break
            }
            if ["--runs", "--seed"].contains(word) {
                _ = rest.popFirst()
            } else if !word.hasPrefix("--runs=") && !word.hasPrefix("--seed=")
                && !["--until-failure", "--watch"].contains(word)
            {
                words.append(word)
            }
        }
        // The options must precede the program's own arguments.
        let options = ["--seed", "\(seed)"] + (count > 1 ? ["--test-count", "\(count)"] : [])
        words.insert(contentsOf: options, at: min(1, words.count))
        return (["gossip-lab"] + words).shellCommand
    }

    var json: JSONValue {
        let runs = outcomes.map { outcome -> JSONValue in
            [
                "seed": JSONValue(outcome.seed),
                "exit-status": JSONValue(Int(outcome.exitStatus)),
                "failure": outcome.failure.map { .string($0) } ?? .null,
                "failures": .array(outcome.failures.map { .string($0) }),
                "passed": .bool(
                    outcome.isPassed),
                "objection": Self.json(of: outcome.objection),
                "store": .string(outcome.path),
            ]
        }
        let report: JSONValue = [
            "requested-count": JSONValue(requestedCount),
            "failure-count": JSONValue(failures.count),
            "failure-share": MeanEstimate(successCount: failures.count, of: outcomes.count).json,
            "valid-but-not-passed-count": JSONValue(unpassed.count),
            "runs": .array(runs),
        ]
        return report.appendingMember(ChallengeResult.jsonKey, result?.json)
    }

    private static func json(of objection: TestPool.Objection?) -> JSONValue {
        objection.map { ["kind": .string($0.kind), "text": .string($0.text)] } ?? .null
    }

    /// Plain descriptions of anomalies, for readers who do not know Maelstrom's names.
    private static let faults = [
        "G0": "transactions wrote over each other's values",
        "G1a": "a refused value was read",
        "G1b": "a value from the middle of a transaction was read",
        "G1c": "transactions read each other's writes",
        "G-single-item": "a transaction read from several states",
        "G2-item": "transactions missed each other's writes",
        "lost-update": "an update was lost",
        "internal": "a transaction did not see its own writes",
        "incompatible-order": "a list had two orders",
        "duplicate-elements": "an element came twice",
        "nonlinearizable": "a key did not behave like a single register",
        "inconsistent-offsets": "two messages got the same offset",
        "duplicate": "a message had two offsets",
        "lost-write": "a message got lost",
        "unseen": "no poll showed a message",
        "poll-skip": "a poll left out a message",
        "int-poll-skip": "a poll left out a message",
        "nonmonotonic-poll": "a poll went back",
        "int-nonmonotonic-poll": "a poll went back",
        "nonmonotonic-send": "a later message got an earlier offset",
    ]

    /// Returns the description of an anomaly with Maelstrom's name in parentheses. Other kinds of
    /// failure are returned unchanged.
    private static func words(for kind: String) -> String {
        let name = ["-realtime", "-process"].reduce(kind) {
            $0.hasSuffix($1) ? String($0.dropLast($1.count)) : $0
        }
        return faults[name].map { "\($0) (\(kind))" } ?? kind
    }
}

extension Fact {
    /// The line about runs under stress.
    static let stress = Fact(
        "stress", "the seed disturbs the schedule; limits of challenges are not judged")
}
