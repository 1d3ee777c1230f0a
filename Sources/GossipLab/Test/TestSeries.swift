import Engine
import Harness

/// The same test with many seeds, several runs at a time.
///
/// Runs start in groups. In real time, all runs of a group start together, because launching
/// programs would delay running nodes. Groups grow while the machine's timers are on time, and
/// shrink when they are late.
struct TestSeries {
    /// The peak number of concurrent runs, and the lateness of the machine's timers.
    struct MachineLoad: Sendable {
        var concurrency = 0
        var lateness = Duration.zero
    }

    /// The timer lateness above which nodes are disturbed.
    static let maxTimerLateness = Duration.milliseconds(5)
    private static let maxConcurrency = 64

    let plan: TestPlan
    let pool: TestPool
    /// The finished runs, by ascending seeds.
    private(set) var outcomes: [TestPool.Outcome] = []
    private(set) var load = MachineLoad()

    /// Returns the plan of the run at `index` in the series.
    ///
    /// The threads of a traced node seldom run in parallel, which hides data races that involve no
    /// system call. So under stress, every second run from the fourth on uses real time, which has
    /// no stalls. The first three runs use virtual time, so that a plain failure shows at once.
    func plan(at index: Int) -> TestPlan {
        var plan = plan
        plan.scenario.seed &+= UInt64(index)
        if plan.isStressed && index >= 2 && !index.isMultiple(of: 2) {
            plan.usesVirtualTime = false
        }
        return plan
    }

    /// Performs `count` runs. Stops early after a failure if `endsWithFailure` is true, or when
    /// `shouldContinue`, which is called on several threads, returns false.
    mutating func run(
        count: Int, endsWithFailure: Bool, while shouldContinue: @escaping @Sendable () -> Bool
    ) {
        var (size, next) = (2, 0)
        while next < count, pool.obstacle == nil, shouldContinue() {
            let group = next..<min(count, next + size)
            let plans = group.map(plan(at:))
            let (finished, lateness) = pool.run(plans) { [pool] in
                shouldContinue() && !(endsWithFailure && pool.counts.failed > 0)
            }
            outcomes += finished.compactMap(\.self)
            next = group.upperBound
            if !pool.usesVirtualTime(in: plan) {
                load.concurrency = max(load.concurrency, group.count)
            }
            load.lateness = max(load.lateness, lateness)
            // A program that does not start with two seeds will not start with others.
            if outcomes.allSatisfy({ !$0.hasStarted }) { break }
            if endsWithFailure && outcomes.contains(where: { $0.failure != nil }) { break }
            // In virtual time, a group's runs queue for the CPUs, so large groups waste the least.
            let largest = pool.usesVirtualTime(in: plan) ? Self.maxConcurrency : group.count * 2
            size =
                lateness > Self.maxTimerLateness
                ? max(1, size / 2) : min(Self.maxConcurrency, largest)
        }
    }
}

extension [TestPool.Outcome] {
    /// The same runs, with stressed real-time runs last, because they are slow to repeat and
    /// shrink.
    var quickestFirst: Self {
        filter { !$0.isStressedInRealTime } + filter(\.isStressedInRealTime)
    }
}
