package import Engine

/// The results that a pool keeps of its runs.
///
/// A run is *valid* if Maelstrom would accept it. It *passes* only if there is also no `Objection`
/// to it, such as a deadlock. With `--must-pass`, a valid run with an objection counts as failed.
extension TestPool {
    /// A proven mistake or an exceeded limit, which Maelstrom's verdict need not show.
    package struct Objection: Hashable, Sendable {
        /// The kind for exceeded limits.
        static let exceededLimitsKind = "too costly or slow"

        /// The kind in a few words, such as `deadlock`. It is equal for runs with the same mistake.
        package let kind: String
        /// The finding of one run, as a clause.
        package let text: String

        /// The kind of failure of a valid run that must pass, such as `not passed (deadlock)`.
        package var failure: String { "not passed (\(kind))" }
    }

    /// The result of one run.
    package struct Outcome: Hashable, Sendable {
        package let seed: UInt64
        /// The exit status that the run alone would have had.
        package let exitStatus: Int32
        /// The kinds of failure in a few words, the most important first; empty for a valid run,
        /// unless it must pass and does not.
        package let failures: [String]
        /// The folder of the run.
        package let path: String
        /// The idle time that virtual time skipped.
        package var skippedTime = TimeSpan.zero
        /// The reason for falling back from virtual to real time; nil if there was no fallback.
        package var virtualTimeObstacle: String?
        /// True if the run was under stress, and must be repeated in real time.
        package var isStressedInRealTime = false
        /// A line from the standard error of a node that never got ready, or else the reason why
        /// the run could not start or continue, such as a request that got no reply.
        package var errorLine: String?
        /// The reason why the run does not pass, even if it is valid; nil if there is none.
        package var objection: Objection?
        /// The families of random faults that the run had.
        package var faultFamilies: [Nemesis.Family] = []
        /// True if the challenge requires partitions, and the run has not had them.
        package var lacksPartitions = false
        /// The result in the challenge that was named; nil for none.
        package var challengeResult: ChallengeResult?
        /// The reasons why the run is not judged in its challenge.
        package var reasonsNotJudged: [ChallengeVerdict.Gap] = []
        /// True if the replies prove the nodes wrong, whatever size of test they are meant for.
        var hasConclusiveAnomaly = false

        /// The most important kind of failure; nil for a valid run.
        package var failure: String? { failures.first }

        /// True if the run is valid, has no objection, and has passed its challenge if it has one.
        package var isPassed: Bool {
            failure == nil && objection == nil && reasonsNotJudged.isEmpty
        }

        /// False if the program did not even start.
        package var hasStarted: Bool { failure != TestRecord.neverReadyKind }

        /// False if the program did not start, or if the run only exceeds limits, which do not
        /// apply to smaller runs.
        package var canBeShrunk: Bool {
            hasStarted && objection?.kind != Objection.exceededLimitsKind
        }
    }
}

extension TestPool.Outcome {
    /// Creates the result of a run that has ended. If `mustPass` is true, a valid run with an
    /// objection fails.
    package init(_ run: TestRun, mustPass: Bool) {
        let record = run.record
        let path = run.store.path
        let errorLine = Self.startupErrorLine(of: record, in: path) ?? record.failure
        let objection = record.objection
        let judgement = record.judgement

        let exitStatus: Int32
        let failures: [String]
        if mustPass, record.exitStatus == 0, let objection {
            exitStatus = 1
            failures = [objection.failure]
        } else {
            exitStatus = record.exitStatus
            failures = record.failureKinds
        }

        self.init(
            seed: record.plan.scenario.seed, exitStatus: exitStatus, failures: failures,
            path: path, skippedTime: record.skippedTime,
            virtualTimeObstacle: record.virtualTimeObstacle,
            isStressedInRealTime: record.isStressedInRealTime,
            errorLine: errorLine, objection: objection,
            faultFamilies: record.plan.scenario.nemesis.families,
            lacksPartitions: record.lacksPartitions, challengeResult: judgement.ownChallengeResult,
            reasonsNotJudged: judgement.reasonsNotJudged,
            hasConclusiveAnomaly: record.hasConclusiveAnomaly)
    }

    /// Returns a line from the standard error of the first node that has one, if the nodes never
    /// got ready; nil otherwise.
    private static func startupErrorLine(of record: TestRecord, in folder: String) -> String? {
        let neverGotReady = record.failure != nil && record.eventCount == 0
        guard neverGotReady else { return nil }

        for node in record.plan.nodeNames {
            if let line = NodeLogs.errorOrLastLines(1, of: node, in: folder).first { return line }
        }
        return nil
    }
}
