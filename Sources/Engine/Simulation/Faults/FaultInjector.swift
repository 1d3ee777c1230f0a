/// The faults that are in force, and the random choices behind them. The simulation puts them into
/// effect.
///
/// A fault comes from the scenario's schedule, from a command, or from a turn of one of the
/// nemesis's timelines.
struct FaultInjector: Sendable {
    /// The active faults, in the order in which they began. Each affects some node or link.
    private(set) var active: [ActiveFault] = []

    private let nodeCount: Int
    /// The random numbers for the kinds, times and places of faults.
    private var random: RandomStream
    /// The timelines of every nemesis so far. None is removed, because queued events refer to them
    /// by index.
    private var timelines: [NemesisTimeline] = []
    /// The number of `timelines`, from the first on, that belong to an earlier nemesis.
    private var retiredTimelineCount = 0

    init(nodeCount: Int, seed: UInt64) {
        self.nodeCount = nodeCount
        random = RandomStream(seed: seed, purpose: .faults)
    }

    /// Makes the random choices of `fault`, and returns the result, which is now active unless it
    /// affects nothing.
    mutating func begin(_ fault: Fault, cause: ActiveFault.Cause) -> ActiveFault {
        let begun = ActiveFault(fault, cause: cause, nodeCount: nodeCount, random: &random)
        if !begun.isEmpty { active.append(begun) }
        return begun
    }

    @discardableResult
    mutating func end(where isOver: (ActiveFault) -> Bool) -> [ActiveFault] {
        let over = active.filter(isOver)
        active.removeAll(where: isOver)
        return over
    }

    /// Takes `node` out of all kills or out of all pauses. Their other nodes stay stopped.
    mutating func release(_ node: NodeID, from stoppage: ActiveFault.Stoppage) {
        for index in active.indices {
            active[index].release(node, from: stoppage, nodeCount: nodeCount)
        }
        active.removeAll(where: \.isEmpty)
    }

    // MARK: The nemesis

    /// Retires the timelines of the previous nemesis, and queues the first turns of `nemesis`.
    mutating func start(_ nemesis: Nemesis, at now: Instant, in queue: inout EventQueue) {
        retiredTimelineCount = timelines.count
        timelines += NemesisTimeline.timelines(of: nemesis)
        for timeline in retiredTimelineCount..<timelines.count {
            queue.insert(.fault(.nemesisTurn(timeline)), at: now)
        }
    }

    /// Begins or ends a fault on `timeline`, and returns the faults that have changed; nil if the
    /// timeline is retired.
    mutating func takeTurn(on timeline: Int) -> [ActiveFault]? {
        guard timeline >= retiredTimelineCount else { return nil }

        let (family, startsFault) = timelines[timeline].takeTurn(random: &random)
        guard startsFault else { return end { $0.cause == .nemesis(family) } }

        let fault = family.drawFault(nodeCount: nodeCount, random: &random)
        return [begin(fault, cause: .nemesis(family))]
    }

    /// Draws the time from one turn of a timeline to the next.
    mutating func drawGap(of nemesis: Nemesis) -> TimeSpan {
        random.span(below: nemesis.interval * 2)
    }
}
