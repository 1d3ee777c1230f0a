import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text

/// The report on many runs of one test: how often it fails, and in which ways.
///
///     fails in 7 of 50 runs (7 to 26 %): 6 times lost values, once a node ended by itself
///     6 times      lost values
///                  repeat   gossip-lab test --seed 103 --test-count 20 -w broadcast …
///                  shrink   gossip-lab shrink store/broadcast/…
///
/// A valid run with an objection is "valid, but not passed". It is counted apart from the failures,
/// unless `--challenge` or `--must-pass` is given.
struct TestSeriesReport {
    let outcomes: [TestPool.Outcome]
    let requestedCount: Int
    let load: TestSeries.MachineLoad
    let arguments: TestArguments
    /// The plan that the runs share; nil if it is not known.
    private(set) var plan: TestPlan?

    private struct Kind {
        let name: String
        /// Never empty.
        let runs: [TestPool.Outcome]
    }

    private var failures: [TestPool.Outcome] { outcomes.filter { $0.failure != nil } }

    /// The share of runs that fail, with its 95 % confidence interval. The estimate calls the
    /// counted event a success, which here is a failed run.
    private var failureRate: MeanEstimate {
        MeanEstimate(successCount: failures.count, of: outcomes.count)
    }

    /// The runs that do not count as failures, but would with `--must-pass`.
    private var unpassed: [TestPool.Outcome] {
        outcomes.filter { $0.failure == nil && $0.objection != nil }
    }

    private var failureKinds: [Kind] {
        Self.kinds(of: failures) { Self.description(ofFailure: $0.failure ?? "") }
    }

    private var unpassedKinds: [Kind] { Self.kinds(of: unpassed) { $0.objection?.kind ?? "" } }

    private static func kinds(
        of runs: [TestPool.Outcome], name: (TestPool.Outcome) -> String
    ) -> [Kind] {
        let kinds = Dictionary(grouping: runs, by: name).map { Kind(name: $0.key, runs: $0.value) }
        return kinds.sorted { first, second in
            if first.runs.count != second.runs.count { return first.runs.count > second.runs.count }
            return first.name < second.name
        }
    }

    // MARK: Text

    var text: String {
        var lines = [headline]
        if let challengeResult = outcomes.challengeResult {
            lines += plan?.linesOnUntestedPartitions(after: [challengeResult]) ?? []
        }

        for kind in failureKinds {
            lines += self.lines(about: kind, title: kind.name)
        }
        for kind in unpassedKinds {
            lines += self.lines(about: kind, title: "valid, but not passed (\(kind.name))")
        }

        for fact in [stressFact, machineFact, idleTimeFact, realTimeFact] {
            if let fact { lines += fact.lines() }
        }
        return lines.joined(separator: "\n")
    }

    /// The first line, such as `all 50 runs valid: it fails in less than 7 % of all runs`.
    /// That percentage is the upper bound of a confidence interval for the failure rate.
    private var headline: String {
        let count = outcomes.count
        let runsText = count.withNoun("run")
        let shortfall = count < requestedCount ? " (\(requestedCount) were asked for)" : ""
        guard count > 0 else { return "no run finished\(shortfall)" }

        if !failures.isEmpty { return failureSummary + shortfall }
        if !unpassed.isEmpty {
            return "valid as in Maelstrom, but not passed in \(unpassed.count) of \(runsText): "
                + "\(Self.list(of: unpassedKinds))\(shortfall)"
        }
        if count == 1 { return "1 run, valid\(shortfall). That proves little: try --runs 20" }

        let highestRate = failureRate.interval?.upperBound ?? 1
        return "all \(runsText) valid\(shortfall): it fails in less than "
            + "\(Self.percent(highestRate)) % of all runs"
    }

    /// For example, `fails in 7 of 50 runs (7 to 26 %): 7 times lost values`, with the confidence
    /// interval in parentheses.
    private var failureSummary: String {
        let count = outcomes.count
        let rate = failureRate.interval ?? 0...1
        let range = "\(Self.percent(rate.lowerBound)) to \(Self.percent(rate.upperBound)) %"

        var text = "fails in \(failures.count) of \(count.withNoun("run")) (\(range)): "
        text += Self.list(of: failureKinds)
        if !unpassed.isEmpty {
            text +=
                "; \(unpassed.count) more valid, but not passed: \(Self.list(of: unpassedKinds))"
        }
        return text
    }

    /// Returns a list such as `6 times lost values, once a node ended by itself`.
    private static func list(of kinds: [Kind]) -> String {
        kinds.map { "\($0.runs.count.times) \($0.name)" }.joined(separator: ", ")
    }

    private static func percent(_ share: Double) -> String { (share * 100).fixed(0) }

    private func lines(about kind: Kind, title: String) -> [String] {
        let example = kind.runs.quickestFirst[0]

        var details: [String] = []
        if let errorLine = example.errorLine { details.append("error    \(errorLine)") }
        if let finding = example.objection?.text {
            let repeatsErrorLine = example.errorLine.map(finding.contains) ?? false
            if !repeatsErrorLine { details.append("found    \(finding)") }
        }

        let isIntermittent = kind.runs.count < outcomes.count
        details.append("repeat   \(repeatCommand(for: example, isIntermittent: isIntermittent))")
        if example.canBeShrunk {
            let command = Launcher.lab.command(["shrink", example.path.asPathArgument])
            details.append("shrink   \(command)")
        }

        return [Fact(kind.runs.count.times, title).line] + details.map { Fact("", $0).line }
    }

    private func repeatCommand(for run: TestPool.Outcome, isIntermittent: Bool) -> String {
        var single = arguments.withoutRepetition.removing(options: ["--seed"])

        // A valid run with an objection, such as too many messages, fails only with `--must-pass`.
        let hasOnlyObjection = run.failure == nil
        if hasOnlyObjection { single = single.adding(["--must-pass"]) }
        // Under `--stress`, a series uses real time for some of its runs without being asked to.
        if run.isStressedInRealTime { single = single.adding(["--real-time"]) }
        if isIntermittent { single = single.tryingRepeatedly }
        return single.adding(["--seed", "\(run.seed)"]).command
    }

    // MARK: The conditions of the runs

    /// The line about `--stress`, under which some runs of a series use real time.
    private var stressFact: Fact? {
        guard let plan, plan.isStressed else { return nil }

        let count = outcomes.count(where: \.isStressedInRealTime)
        guard count > 0 else { return Fact.stress }
        return Fact(
            Fact.stress.name, "\(Fact.stress.text); \(count.withNoun("run")) took real time")
    }

    /// For example, `machine      up to 4 runs at a time, and their timers were on time`.
    private var machineFact: Fact? {
        // Concurrency is measured only in real time; virtual time uses one run per CPU.
        guard load.concurrency > 0 else { return nil }

        let concurrency = "up to \(load.concurrency.withNoun("run")) at a time"
        guard load.lateness > TestSeries.maxTimerLateness else {
            return Fact("machine", "\(concurrency), and their timers were on time")
        }
        let milliseconds = (load.lateness / .milliseconds(1)).fixed(0)
        return Fact(
            "machine",
            "busy: \(concurrency), and timers were up to \(milliseconds) ms late. Slow nodes may "
                + "fail only because of that.")
    }

    /// The mean time that virtual time has skipped, among the runs that skipped any.
    private var idleTimeFact: Fact? {
        let total = outcomes.reduce(TimeSpan.zero) { $0 + $1.skippedTime }
        guard total > .zero else { return nil }

        let count = outcomes.count { $0.skippedTime > .zero }
        let mean = TimeSpan.microseconds(total.microseconds / Int64(count))
        return Fact(
            "idle time",
            "\(mean.inSeconds.fixed(1)) s per run were skipped while all nodes slept; --real-time "
                + "turns this off")
    }

    private var realTimeFact: Fact? {
        let obstacle = outcomes.lazy.compactMap(\.virtualTimeObstacle).first
        return obstacle.map { Fact("real time", "because \($0)") }
    }

    // MARK: JSON

    var json: JSONValue {
        [
            "requested-count": JSONValue(requestedCount),
            "failure-count": JSONValue(failures.count),
            "failure-share": failureRate.json,
            "valid-but-not-passed-count": JSONValue(unpassed.count),
            "runs": .array(outcomes.map(Self.json(ofRun:))),
        ]
    }

    /// Returns one run. `failures` has all its kinds of failure, and `failure` the most important.
    private static func json(ofRun outcome: TestPool.Outcome) -> JSONValue {
        [
            "seed": JSONValue(outcome.seed),
            "exit-status": JSONValue(Int(outcome.exitStatus)),
            "failure": outcome.failure.map { .string($0) } ?? .null,
            "failures": .array(outcome.failures.map { .string($0) }),
            "passed": .bool(outcome.isPassed),
            "objection": json(of: outcome.objection),
            "store": .string(outcome.path),
        ]
    }

    private static func json(of objection: TestPool.Objection?) -> JSONValue {
        objection.map { ["kind": .string($0.kind), "text": .string($0.text)] } ?? .null
    }

    // MARK: The names of anomalies

    /// Plain words for Maelstrom's names of anomalies, such as `G1a`, which a reader of the report
    /// may not know.
    private static let anomalyDescriptions = [
        // Transactions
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
        // Key-value stores
        "nonlinearizable": "a key did not behave like a single register",
        // Kafka-style logs.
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

    /// Returns the description of an anomaly with Maelstrom's name in parentheses, such as
    /// `a refused value was read (G1a)`. Other kinds of failure are returned unchanged.
    private static func description(ofFailure kind: String) -> String {
        // A variant such as `G1c-realtime` shares the description of `G1c`.
        var anomaly = kind
        for suffix in ["-realtime", "-process"] where anomaly.hasSuffix(suffix) {
            anomaly.removeLast(suffix.count)
        }

        guard let description = anomalyDescriptions[anomaly] else { return kind }
        return "\(description) (\(kind))"
    }
}

extension Fact {
    static let stress = Fact(
        "stress", "the seed disturbs the schedule; limits of challenges are not judged")
}
