import Drawing
import Engine
import Search

/// Shrinking a failure, and playing back the minimal run.
extension DashboardState {
    /// The longest playback time for the clients' operations, not counting pauses for reading.
    private static let longestShow = TimeSpan.seconds(12)
    /// The longest pause for reading one line, and for all lines together.
    private static let longestReading = (
        line: Duration.milliseconds(600), all: Duration.seconds(10)
    )
    /// The time before an event at which its run slows down again.
    private static let lead = TimeSpan.milliseconds(20)

    /// Starts or stops the search, or shows the run that it found from the start.
    mutating func shrinkRun() -> Action? {
        let key = keys.label(for: .shrinkRun)
        switch shortest {
        case .found, .shown: return .shrinkRun
        case .searching:
            shortest = .idle
            notice = "the search has stopped; \(key) starts it again"
        case .idle:
            if let obstacle = shrinkingObstacle {
                notice = obstacle
            } else {
                shortest = .searching(ShrinkState.Progress())
            }
        }
        return nil
    }

    /// The reason why the run cannot be shrunk; nil if it can.
    private var shrinkingObstacle: String? {
        let key = keys.label(for: .shrinkRun)
        if race != nil {
            return "a race cannot be shrunk; \(keys.label(for: .toggleRace)) ends it"
        }
        if let realNodes {
            return realNodes.hasFailed
                ? nil
                : "\(key) needs a run that has failed, and shrinks it to a minimal run"
        }
        if snapshot.scenario.workload.timeLimit == nil {
            return "\(key) needs a run with an end: :time-limit 20 starts one"
        }
        let hasLost =
            !snapshot.outdatedNodes.isEmpty || snapshot.statistics.incompleteCount > 0
        return snapshot.phase == .finished && hasLost
            ? nil
            : "\(key) needs a run that has lost values at its end, and shrinks it to a minimal run"
    }

    /// Shows `run`, a cluster of `nodeCount`, from its start and slowly.
    mutating func show(_ run: MinimalRun, nodeCount: Int) {
        reset(nodeCount: nodeCount)
        shortest = .shown(run)
        speed = Self.speed(for: run)
        (view, mode) = (.map, .watching)
        marksSelection = false
        notice =
            "the minimal failing run, at \(speed.label); \(keys.label(for: .popRun)) returns "
            + "to yours"
    }

    private static func speed(for run: MinimalRun) -> Speed {
        .slowest(showing: run.length, within: longestShow)
    }

    /// The next time at which the minimal run pauses so that a line can be read; nil if there is
    /// none, or if the user has raised the speed.
    var readingStop: Instant? {
        guard let run = shortest.shownRun, speed.thousandths <= Self.speed(for: run).thousandths
        else { return nil }
        return run.nextStop(after: now)
    }

    /// The length of the pause after each line of the minimal run.
    var readingTime: Duration {
        let count = shortest.run?.lines.count ?? 0
        return min(Self.longestReading.line, Self.longestReading.all / max(1, count))
    }

    /// The next event after the clients have stopped, if it is far away; nil if there is no time to
    /// skip.
    var endOfQuiet: Waypoint? {
        guard let run = shortest.shownRun, playback == .playing, phase == .recovering else {
            return nil
        }
        guard let next = run.nextStop(after: now) else {
            return Waypoint(limit: .distantFuture, resumesPlayback: true)
        }
        let limit = next - Self.lead
        return limit > now ? Waypoint(limit: limit, resumesPlayback: true) : nil
    }

    // MARK: Keys

    /// The footer text for the shrink key; nil if the key currently does nothing.
    var shortestWord: String? {
        switch shortest {
        case .searching(let progress):
            "stop: \(columns >= 70 ? progress.words : "\(progress.seconds) s")"
        case .shown: "from the start"
        case .found: "minimal run"
        case .idle: shrinkingObstacle == nil ? "minimal run" : nil
        }
    }

    /// The hint beside the outcome of a failed run; nil while shrinking or showing the minimal run.
    var shortestHint: StyledText? {
        switch shortest {
        case .searching, .shown: return nil
        case .found, .idle:
            return shortestWord.map {
                StyledText(keys.label(for: .shrinkRun), .key) + .label(" \($0)")
            }
        }
    }
}

extension Speed {
    /// Returns the slowest speed at which `span` of the cluster's time takes at most `limit`.
    static func slowest(showing span: TimeSpan, within limit: TimeSpan) -> Speed {
        all.first { $0.clusterTime(of: limit) >= span } ?? .real
    }
}
