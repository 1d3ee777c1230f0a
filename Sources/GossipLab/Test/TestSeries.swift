import Engine
import Harness

/// The same test with many seeds, several runs at a time. With `--seed 100 --runs 50`, the seeds
/// are 100 to 149.
///
/// The `pool` executes the runs, and gets them in groups. In real time, all runs of a group start
/// together, because launching programs would delay running nodes. Groups grow while the machine's
/// timers are on time, and shrink when they are late, which shows that the machine is overloaded.
struct TestSeries {
    /// The peak number of concurrent runs in real time, and the worst *lateness* of any group: the
    /// p99 of the time by which the machine's timers overran.
    struct MachineLoad: Sendable {
        var concurrency = 0
        var lateness = Duration.zero
    }

    /// The timer lateness above which nodes are disturbed.
    static let maxTimerLateness = Duration.milliseconds(5)
    private static let firstGroupSize = 2
    private static let maxGroupSize = 64

    let plan: TestPlan
    let pool: TestPool
    /// The finished runs, by ascending seeds.
    private(set) var outcomes: [TestPool.Outcome] = []
    private(set) var load = MachineLoad()

    /// Returns the plan of the run at `index`, whose kind of time depends on `--stress`. That
    /// option looks for data races in the nodes. Its runs mix both kinds of time, which reveal
    /// different races:
    ///
    /// - In virtual time, the tester traces the nodes as a debugger does, so it can stall their
    ///   threads. But traced threads seldom run in parallel, which hides races that involve no
    ///   system call.
    /// - In real time, threads run in parallel, but are not stalled.
    ///
    /// The first three runs use virtual time, so that a plain failure shows at once. From the
    /// fourth on, every second run uses real time.
    func plan(at index: Int) -> TestPlan {
        var plan = plan
        plan.scenario.seed &+= UInt64(index)

        let isRealTimeTurn = index >= 3 && !index.isMultiple(of: 2)
        if plan.isStressed && isRealTimeTurn { plan.usesVirtualTime = false }
        return plan
    }

    /// Performs `count` runs. Stops early after a failure if `endsWithFailure` is true, when the
    /// pool has an `obstacle` such as an unusable store, or when `shouldContinue`, which is called
    /// on several threads, returns false.
    mutating func run(
        count: Int, endsWithFailure: Bool, while shouldContinue: @escaping @Sendable () -> Bool
    ) {
        var groupSize = Self.firstGroupSize
        var nextIndex = 0
        while nextIndex < count, pool.obstacle == nil, shouldContinue() {
            let group = nextIndex..<min(count, nextIndex + groupSize)
            let (groupOutcomes, lateness) = pool.run(
                group.map(plan(at:)),
                while: { [pool] in
                    guard shouldContinue() else { return false }
                    let isEndedByFailure = endsWithFailure && pool.counts.failed > 0
                    return !isEndedByFailure
                })
            // The outcome of an unfinished run is nil.
            outcomes += groupOutcomes.compactMap(\.self)
            nextIndex = group.upperBound

            let isVirtualTime = pool.usesVirtualTime(in: plan)
            if !isVirtualTime { load.concurrency = max(load.concurrency, group.count) }
            load.lateness = max(load.lateness, lateness)

            // A program that does not start with the seeds of the first group is unlikely to start
            // with others.
            let hasEverStarted = outcomes.contains(where: \.hasStarted)
            guard hasEverStarted else { break }
            if endsWithFailure && outcomes.contains(where: { $0.failure != nil }) { break }

            if lateness > Self.maxTimerLateness {
                groupSize = max(1, groupSize / 2)
            } else if isVirtualTime {
                // A group's runs queue for the CPUs, so large groups waste the least.
                groupSize = Self.maxGroupSize
            } else {
                groupSize = min(Self.maxGroupSize, group.count * 2)
            }
        }
    }
}

extension [TestPool.Outcome] {
    /// The same runs, with the real-time runs of `--stress` last, because they are slow to repeat
    /// and to shrink to a smaller failing run.
    var quickestFirst: Self {
        filter { !$0.isStressedInRealTime } + filter(\.isStressedInRealTime)
    }
}
