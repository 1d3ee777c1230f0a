/// The result of a run in a challenge, as `ChallengeRules` decides it.
package enum ChallengeVerdict: Hashable, Sendable {
    /// Every condition was checked, and met.
    case passed
    /// A condition was missed. If a busy machine has left further limits undecided, `doubt` is the
    /// `busyMachine` or `doubtfulPass` gap that names them.
    case notPassed([Failure], doubt: Gap? = nil)
    /// Nothing failed, but the run could not check every condition.
    case notJudged([Gap])

    /// A condition that the run has missed.
    package enum Failure: Hashable, Sendable {
        /// The run is not valid.
        case invalid
        /// The nodes have a proven mistake, although the run is valid.
        case defect
        /// Some node will never get a value.
        case missingValues
        /// A metric is not below its limit.
        case excess(ChallengeLimits.Excess)
    }

    /// A reason why a run says nothing about some condition.
    package enum Gap: Hashable, Sendable {
        case nodeCount(Int, required: Int)
        case rate(Double, required: Double)
        /// Slow replies have held the clients to `count` of the operations that the rate asks for.
        case heldBack(count: Int, of: Int)
        /// The time for which clients operate; nil if they never stop.
        case duration(TimeSpan?, required: TimeSpan)
        /// The quiet time before the final reads.
        case recovery(TimeSpan, required: TimeSpan)
        /// The command-line option with this name, such as `latency`, differs from the challenge's.
        case option(String)
        /// Settings were changed during the run.
        case settingsChanged
        /// The run has faults, and the limits are for runs without any.
        case faults
        /// The challenge requires random partitions, but none has separated nodes for long enough.
        case noPartitions
        /// These limits were missed, but the machine was late by enough to explain that.
        case busyMachine(MachineLateness, [ChallengeLimits.Excess])
        /// The limits of these metrics were kept, but the machine was late by enough to hide a
        /// miss.
        case doubtfulPass(MachineLateness, [Metric])
        /// A metric with a limit has no value.
        case unmeasured
        /// The run has not reached its end.
        case unfinished

        /// True if an idle machine would close the gap.
        package var isBusyMachine: Bool {
            switch self {
            case .busyMachine, .doubtfulPass: true
            default: false
            }
        }
    }

    /// The conditions that were missed; empty unless the verdict is `notPassed`.
    package var failures: [Failure] { if case .notPassed(let all, _) = self { all } else { [] } }

    /// The reasons for `notJudged`; empty for any other verdict.
    package var gaps: [Gap] { if case .notJudged(let all) = self { all } else { [] } }

    package var excesses: [ChallengeLimits.Excess] {
        failures.compactMap { if case .excess(let excess) = $0 { excess } else { nil } }
    }
}
