public import Engine
import Settings
public import Workloads

/// The verdict on a run of real nodes in words.
public struct Judgement: Sendable {
    /// The verdict in capitals, such as `VALID`.
    public let word: String
    /// The reason, as a sentence without its full stop: the mistake that explains the verdict, or
    /// else what was found.
    public let reason: String
    /// The finding, if `reason` is the mistake that explains it; nil otherwise.
    public let result: String?
    /// True if the run is valid, and false if it is not; nil if there is no verdict.
    public let isValid: Bool?
    /// The challenges that have limits for such a run, with the limits that it exceeds. It also
    /// fails them if it is not valid.
    public let challenges: [(limits: ChallengeLimits, excesses: [ChallengeLimits.Excess])]
    /// False if the run exceeds limits of its challenge or, if none was named, of each challenge.
    public let isWithinLimits: Bool
    /// The story of the first message that got lost for good or, if no value did because of one, of
    /// the first fault in the history; nil if there is none, or if a mistake explains more.
    public let story: Story?
    /// The mistake that explains the verdict; nil if there is none.
    public let cause: Mistake?
    /// All mistakes that are worth telling, the worst first, each kind once.
    public let mistakes: [Mistake]
    /// Maelstrom's stable latencies.
    public let stableLatencies: LatencyHistogram

    /// Puts `verdict`, that on `run`, into words.
    public init(_ verdict: Verdict, of run: RecordedRun) {
        let cause = run.likelyCause
        let words = Self.words(for: verdict, on: run, cause)
        let isValid = verdict.validity == .valid
        self.isValid = run.isJudged && verdict.validity != .unknown ? isValid : nil
        let latencies = verdict.findings.stableLatencies
        stableLatencies = LatencyHistogram(ofMilliseconds: latencies)
        let challenges = (Self.haveLimits(run) ? ChallengeLimits.all : []).map { limits in
            let excesses = limits.excesses { figure in
                switch figure {
                case .messagesPerOperation: run.measurements.traffic.messagesPerOperation
                case .stable(let share): Quantiles(sorted: latencies)[share].map(Double.init)
                default: nil
                }
            }
            return (limits: limits, excesses: excesses)
        }
        let own = challenges.filter { $0.limits.shortName == run.plan.challenge }
        let meant = own.isEmpty ? challenges : own
        isWithinLimits = meant.isEmpty || meant.contains { $0.excesses.isEmpty }
        self.challenges = challenges
        let costs = self.isValid == true && !isWithinLimits ? run.costs : nil
        self.cause = cause ?? costs
        mistakes = run.causes + [costs].compactMap(\.self)
        let story =
            verdict.findings.firstLost.flatMap { run.storyOfLoss(of: $0) }
            ?? verdict.findings.firstFault.map {
                Story($0, in: run.plan)
            }
        self.story = cause?.kind.isDecisive ?? false ? nil : story
        result = words.result
        word = words.word
        let names = meant.map(\.limits.shortName).joined(separator: " or ")
        reason =
            words.reason
            + (self.isValid == true && !isWithinLimits
                ? ", but too costly or slow for \(names)" : "")
    }

    /// True if the challenges with limits are about such runs.
    private static func haveLimits(_ run: RecordedRun) -> Bool {
        let scenario = run.plan.scenario
        let workloads = ChallengeLimits.all.map { Challenge.named($0.shortName)?.workload.name }
        return workloads.contains(run.plan.workload.name) && run.isJudged && !run.isChanged
            && ChallengeLimits.areMeant(for: scenario) && scenario.faults.isEmpty
            && scenario.nemesis.families.isEmpty
    }

    private static func words(
        for verdict: Verdict, on run: RecordedRun, _ cause: Mistake?
    ) -> (word: String, reason: String, result: String?) {
        let reason = cause?.clause
        if let failure = run.failure { return ("NO VERDICT", reason ?? failure, nil) }
        if !run.ends.isEmpty {
            let (count, all) = (run.ends.count, run.plan.names.count)
            let ends = run.ends.prefix(3).joined(separator: "; ") + (count > 3 ? " …" : "")
            let share = count < all ? "\(count) of \(all)" : all == 2 ? "both" : "all \(all)"
            let others = count == 1 ? "" : "\(share) nodes ended by themselves: "
            return ("NO VERDICT", reason.map { others + $0 } ?? ends, nil)
        }
        if run.isPartial {
            let length = "ended after \(Int(run.end.sinceStart.inSeconds)) s"
            return ("PARTIAL", "\(length): \(verdict.findings.reason)", nil)
        }
        if verdict.validity == .valid, let remark = run.remarkOnSuccess {
            return (verdict.validity.word, "as in Maelstrom, but \(remark)", verdict.reason)
        }
        return (verdict.validity.word, reason ?? verdict.reason, reason.map { _ in verdict.reason })
    }
}

extension RecordedRun {
    /// True if the run is valid, within the limits of its challenge, and without a mistake that
    /// only Maelstrom lets pass.
    public var isPassed: Bool {
        exitStatus == 0 && Judgement(verdict, of: self).isWithinLimits
            && !causes.contains(where: \.kind.isDecisive)
    }

    /// The costs of a value beside those over a star, which are the lowest that need no delay.
    fileprivate var costs: Mistake? {
        guard let count = measurements.traffic.messagesPerBroadcast else { return nil }
        let others = plan.names.count - 1
        let latency = Int(plan.scenario.network.latency.meanMilliseconds)
        return Mistake(
            .tooCostly, of: Mistake.allNodes, at: end,
            "sent \(Int(count.rounded())) messages for each value, over \(plan.scenario.shape.name)",
            advice:
                "Over a star, a value needs \(others) messages and 2 steps of \(latency) ms: let all "
                + "nodes send what is new to one of them, and that one to all others. To save more, "
                + "collect values for a moment before you send them.")
    }

    /// The mistake that Maelstrom lets pass in a valid run, or the number of requests without an
    /// answer; nil if there is none.
    fileprivate var remarkOnSuccess: String? {
        let causes = causes
        let openCount = measurements.traffic.timeOutCount
        let requestCount = verdict.total.all
        if let cause = causes.first(where: { !$0.kind.isConsequence && $0.kind != .oddReply }) {
            return cause.clause
        }
        guard !causes.isEmpty, openCount > 0 else { return nil }
        return "\(openCount) of \(requestCount) requests had no answer"
    }
}
