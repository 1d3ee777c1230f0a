package import Engine

/// The results that a pool keeps of each run.
///
/// A valid run passes only if there is no `Objection` to it, such as a deadlock. With
/// `--must-pass`, a valid run with an objection counts as failed.
extension TestPool {
    /// A proven mistake or an exceeded limit, which Maelstrom's verdict need not show.
    package struct Objection: Hashable, Sendable {
        /// The `kind` of the objection that a run exceeds the limits of a challenge.
        static let exceededLimitsKind = "too costly or slow"

        /// The kind in a few words, such as `deadlock`. It is equal for runs with the same mistake.
        package let kind: String
        /// The finding of one run, as a clause.
        package let text: String

        /// The kind of failure of a valid run that must pass, such as `not passed (deadlock)`.
        package var failure: String { "not passed (\(kind))" }
    }

    package struct Outcome: Hashable, Sendable {
        package let seed: UInt64
        /// The exit status that a command with only this run would have had; 0 for success.
        package let exitStatus: Int32
        /// The kinds of failure in a few words, the most important first; empty for a valid run,
        /// unless it must pass and does not.
        package let failures: [String]
        package let path: String
        package var skippedTime = TimeSpan.zero
        package var virtualTimeObstacle: String?
        /// True if the run had a deliberately disturbed schedule, and took real time. Repetitions
        /// then need real time too, because virtual time may hide a race condition.
        package var isStressedInRealTime = false
        /// A line from the standard error of a node that never got ready, or else the reason why
        /// the run could not start or continue, such as a request that got no reply.
        package var errorLine: String?
        /// The reason why the run does not pass, even if it is valid; nil if there is none.
        package var objection: Objection?
        package var faultFamilies: [Nemesis.Family] = []
        package var lacksPartitions = false
        /// True if a partition has separated nodes for long enough to count.
        package var wasPartitioned = false
        /// The result in the challenge that the user named; nil if the user named none.
        package var challengeResult: ChallengeResult?
        package var reasonsNotJudged: [ChallengeVerdict.Gap] = []
        /// True if the replies are wrong in a way that no short run or small cluster excuses.
        var hasConclusiveAnomaly = false

        package var failure: String? { failures.first }

        package var isPassed: Bool {
            failure == nil && objection == nil && reasonsNotJudged.isEmpty
        }

        package var hasStarted: Bool { failure != TestRecord.neverReadyKind }

        /// True if a search for a smaller failing run makes sense. It does not if the program did
        /// not start, or if the run only exceeds limits, which do not apply to smaller runs.
        package var canBeShrunk: Bool {
            hasStarted && objection?.kind != Objection.exceededLimitsKind
        }
    }
}

extension TestPool.Outcome {
    package init(_ run: TestRun, mustPass: Bool) {
        let record = run.record
        let path = run.store.path
        let errorLine = Self.startupErrorLine(of: record, in: path) ?? record.failure
        let objection = record.objection
        let judgement = record.judgement
        let longestSeparation = record.measurements.disturbances.longestSeparation

        let exitStatus: Int32
        let failures: [String]
        let maelstromStatus = record.exitStatus
        let isValid = maelstromStatus == 0
        if mustPass, isValid, let objection {
            exitStatus = 1
            failures = [objection.failure]
        } else {
            exitStatus = maelstromStatus
            failures = record.failureKinds
        }

        self.init(
            seed: record.plan.scenario.seed, exitStatus: exitStatus, failures: failures,
            path: path, skippedTime: record.skippedTime,
            virtualTimeObstacle: record.virtualTimeObstacle,
            isStressedInRealTime: record.isStressedInRealTime,
            errorLine: errorLine, objection: objection,
            faultFamilies: record.plan.scenario.nemesis.families,
            lacksPartitions: record.lacksPartitions,
            wasPartitioned: longestSeparation >= ChallengeRules.minSeparation,
            challengeResult: judgement.ownChallengeResult,
            reasonsNotJudged: judgement.reasonsNotJudged,
            hasConclusiveAnomaly: record.hasConclusiveAnomaly)
    }

    /// Returns a line from the standard error of the first node that has one, if the nodes never
    /// got ready; nil otherwise.
    private static func startupErrorLine(of record: TestRecord, in folder: String) -> String? {
        let wasAborted = record.failure != nil
        let neverGotReady = wasAborted && record.eventCount == 0
        guard neverGotReady else { return nil }

        for node in record.plan.nodeNames {
            if let line = NodeLogs.errorOrLastLines(1, of: node, in: folder).first { return line }
        }
        return nil
    }
}
