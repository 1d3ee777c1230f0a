import Engine
import Formats

/// A session that is repeated without a screen. Its periods come from the commands, and its
/// latencies from the single arrivals, so it shares no bookkeeping with the dashboard.
struct ReplayedRun {
    /// The values between two commands.
    struct Part {
        let scenario: Scenario
        let paths: [ValueArrivals]
        /// The values that some node lacks because of a fault.
        var heldUpValues = Set<ValueID>()
        /// Earlier values, of which only the deliveries since `caughtAt` belong to the part.
        var caughtPaths: [ValueArrivals] = []
        var caughtAt = Instant.zero
        /// Those of these deliveries that have not happened yet.
        var caughtCount = 0

        /// The same values, without those that have met a fault.
        var undisturbed: Part {
            Part(
                scenario: scenario,
                paths: paths.filter { $0.lateNodes.isEmpty && !heldUpValues.contains($0.value) })
        }

        var latencies: [TimeSpan] {
            latencies(late: false) + latencies(late: true)
        }

        /// Returns the latencies of the nodes that the map shows as late, or of the others,
        /// ascending.
        func latencies(late: Bool) -> [TimeSpan] {
            (paths + caughtPaths).flatMap { path in
                path.arrivals.dropFirst()
                    .filter { $0.at > caughtAt && path.lateNodes.contains($0.node) == late }
                    .map { $0.at - path.acceptedAt }
            }.sorted()
        }

        /// The deliveries that have not happened yet.
        var missingCount: Int { paths.reduce(0) { $0 + scenario.nodeCount - $1.arrivals.count } }

        var diameter: Int { scenario.topology.diameter(nodeCount: scenario.nodeCount) ?? 0 }

        /// The milliseconds of the slowest flood without faults and jitter.
        var bound: Double {
            Double(diameter)
                * (100 + (scenario.broadcastProtocol.batching.interval?.inMilliseconds ?? 0))
        }
    }

    /// A command, with the number of values before it and the settings after it.
    struct Mark {
        let instant: Instant
        let valueCount: Int
        let scenario: Scenario
    }

    private(set) var run: WatchedRun
    /// The start, and each change of the topology or the batches.
    private(set) var settings: [Mark]
    /// The latest cut, and the start of the settings at its time.
    private(set) var cut: (mark: Mark, settings: Mark, links: LinkGroup)?
    private(set) var healing: Mark?
    /// The commands that have been repeated.
    private var entries: [RunHistory.Entry] = []

    init(_ session: Session) {
        run = WatchedRun(session.scenario)
        settings = [Mark(instant: .zero, valueCount: 0, scenario: session.scenario)]
        repeatRest(of: session)
    }

    /// Becomes the replay of `session`. It starts again only if the session has another past.
    mutating func catchUp(with session: Session) {
        let nextMoment = session.entries.dropFirst(entries.count).first?.moment ?? session.end
        let isContinued =
            session.scenario == run.scenario && session.entries.starts(with: entries)
            && nextMoment?.instant ?? .zero >= run.now
        if isContinued { repeatRest(of: session) } else { self = ReplayedRun(session) }
    }

    private mutating func repeatRest(of session: Session) {
        for entry in session.entries.dropFirst(entries.count) {
            run.run(until: entry.moment.instant)
            let old = run.currentScenario
            run.apply(entry.command)
            let new = run.currentScenario
            let mark = Mark(
                instant: run.now, valueCount: run.snapshot(newest: 0).valueCount, scenario: new)

            if old.topology != new.topology
                || old.broadcastProtocol.batching != new.broadcastProtocol.batching
            {
                settings.append(mark)
            }
            if case .strike(.cut(let links)) = entry.command {
                // A cut that meets missing values continues the answer to the previous cut.
                let continued = run.latestEpisode?.start == run.now ? nil : cut
                cut = (
                    continued?.mark ?? mark, continued?.settings ?? settings[settings.count - 1],
                    links
                )
            }
            if case .healLinks = entry.command { healing = mark }
        }
        run.run(until: session.end?.instant ?? run.now)
        entries = session.entries
    }

    /// Returns the values from `start` up to `end`, or up to now.
    func part(from start: Mark, to end: Mark? = nil) -> Part {
        let values = run.spreads(of: start.valueCount..<(end?.valueCount ?? .max))
        let snapshot = run.snapshot(newest: 0)
        // Without a fault, a flood misses no node.
        let heldUp = snapshot.valueStates.incomplete.map(\.value).filter {
            snapshot.backlog(of: $0.index..<$0.index + 1).hasMissing
        }
        return Part(
            scenario: start.scenario, paths: values.compactMap { run.arrivals(of: $0.value) },
            heldUpValues: Set(heldUp))
    }

    /// Returns the values between two commands that have met neither a fault nor a new setting.
    func undisturbedPart(from start: Mark, to end: Mark) -> Part {
        let part = part(from: start, to: end).undisturbed
        let change = settings.first { $0.valueCount >= end.valueCount && $0.instant >= end.instant }
        let paths = part.paths.filter { path in
            change.flatMap { path.caught(at: $0.instant) } == nil
        }
        return Part(scenario: part.scenario, paths: paths)
    }

    /// Returns the values since `cut`, and the earlier values that were still spreading then.
    func part(sinceCut cut: Mark) -> Part {
        let earlier = part(from: settings[0], to: cut)
        var since = part(from: cut)
        since.caughtPaths = earlier.paths.compactMap { $0.caught(at: cut.instant) }
        since.caughtAt = cut.instant
        since.caughtCount = since.caughtPaths.reduce(0) { $0 + 25 - $1.arrivals.count }
        since.heldUpValues.formUnion(earlier.heldUpValues)
        return since
    }

    /// The values under the present settings.
    var present: Part { part(from: settings[settings.count - 1]) }

    /// The values under the settings before those; nil if the settings have not changed.
    var previous: Part? { settings.dropLast().last.map { part(from: $0, to: settings.last) } }
}

extension ValueArrivals {
    /// Returns the path with only the late nodes after `instant`; nil if all 25 nodes had the value
    /// by then.
    func caught(at instant: Instant) -> ValueArrivals? {
        let reached = NodeSet(arrivals.filter { $0.at <= instant }.map(\.node))
        var path = self
        path.lateNodes = lateNodes.subtracting(reached)
        return reached.count < 25 ? path : nil
    }
}
