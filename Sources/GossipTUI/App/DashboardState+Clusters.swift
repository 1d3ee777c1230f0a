import Drawing
import Engine
import Formats

/// Copying the moment shown from the clusters into the state, once for each frame.
///
/// The steps build on each other: the snapshot comes first, then the comparison of the latest
/// change, then the *focus* (the value that the map follows), and last the details about that
/// value. A *control run* repeats the values since a change without the change, for the comparison.
extension DashboardState {
    /// Takes the latest snapshot and details from the clusters, and waits for a control run.
    mutating func updateState(from clusters: Clusters) {
        var clusters = clusters
        updateState(from: &clusters) { true }
    }

    /// Takes the latest snapshot and details from the clusters. Their control run, if they need
    /// one, continues while `shouldContinue` returns true.
    mutating func updateState(
        from clusters: inout Clusters, runningControlWhile shouldContinue: () -> Bool
    ) {
        let previousTime = run.cluster.snapshot.now
        let previousDemonstration = run.cluster.demonstration

        run.cluster.snapshot = clusters.first.snapshot(
            columns: max(columns, demonstrationDepth), including: run.selection.followedValue)
        updateMode(from: clusters)
        updateComparison(from: &clusters, runningControlWhile: shouldContinue)

        // A race's load test is visible only in the statistics, and so is its failure.
        let showsLoadTest = run.views.current == .statistics
        show(clusters.failure ?? (showsLoadTest ? clusters.trial?.failure : nil))

        updateFocus(since: previousTime, after: previousDemonstration)
        updateDetails(from: clusters)
        run.cluster.timeline = clusters.timeline
        preferences.seenSteps.formUnion(TourStep.shown(in: run))
    }

    /// Chooses the value that the map follows. The arguments are from the previous update.
    private mutating func updateFocus(since previous: Instant, after demonstration: Demonstration?)
    {
        // While playback is paused, a change of speed must not change the picture.
        let isStill = run.clock.playback == .paused && run.cluster.snapshot.now == previous
        if !isStill || run.selection.focus == nil {
            run.clock.pictureSpeed = run.clock.speed
            run.selection.moveFocus(in: context, at: run.clock.speed, after: demonstration)
        }

        // Unless the user follows a value, the mode has the last word. A followed value moves on
        // with the focus, unless it is pinned.
        if run.selection.followedValue == nil {
            run.selection.focus = run.mode.behavior.focus(in: run)
        } else if !run.selection.isPinned {
            run.selection.followedValue = run.selection.focus ?? run.selection.followedValue
        }
    }

    /// Finds the latest change in the history of the first cluster, and measures its effect.
    private mutating func updateComparison(
        from clusters: inout Clusters, runningControlWhile shouldContinue: () -> Bool
    ) {
        run.exploration.noteTopologies(of: clusters)
        let snapshot = run.cluster.snapshot
        let findings = ChangeDetector(of: clusters.first, at: snapshot, for: run)?.findings

        run.cluster.demonstration = findings?.demonstration
        run.cluster.comparison = clusters.first.measure(
            findings?.change, at: snapshot, while: shouldContinue)
    }

    /// Fetches what the visible panes need about the selected node and value.
    private mutating func updateDetails(from clusters: Clusters) {
        run.cluster.details = clusters.first.details(for: self)
        let printed = clusters.first.printedEntries(among: run.cluster.details.entries, for: self)
        if printed != run.cluster.fileStatus.printed { run.cluster.fileStatus.printed = printed }

        let times = run.clock.pictureSpeed.trailTimes
        let value = run.selection.value
        run.cluster.details.trails = clusters.all.map {
            $0.history.run.trails(times, following: value)
        }

        for rival in clusters.rivals {
            let arrivals = run.selection.value.flatMap(rival.arrivals)
            run.cluster.details.rivalArrivals.append(arrivals)
            if run.mode.traits.isNarrated {
                run.cluster.details.rivalMemberships.append(rival.history.run.membership)
            }
            run.cluster.details.crossings.append(arrivals.flatMap(rival.crossing))
        }

        if run.views.showsSpread {
            run.views.spread.updateForecasts(from: clusters, for: run.shownValue)
        } else {
            run.views.spread.forecasts = []
        }
    }

    /// The number of newest values that the snapshot needs for the demonstration. Under load, its
    /// value stays in the picture while many newer values begin.
    private var demonstrationDepth: Int {
        guard let shown = run.cluster.demonstration, let value = shown.value,
            value == run.selection.focus || shown.isBeingRepaired
        else { return 0 }

        // The count is from the previous snapshot, so leave room for the values since then.
        let headroom = 128
        let maxDepth = 2_048
        return min(run.cluster.snapshot.valueCount - value.index + headroom, maxDepth)
    }

    /// Shows the `failure` of a protocol file, or none. A new failure selects its node.
    private mutating func show(_ failure: ProtocolFailure?) {
        guard failure != run.cluster.fileStatus.failure else { return }
        run.cluster.fileStatus.failure = failure
        if let node = failure?.occasion?.node { run.selection.mark(node) }
    }

    /// Takes the rivals and the real nodes, and lets the mode follow them.
    private mutating func updateMode(from clusters: Clusters) {
        let rivals = clusters.rivals.map {
            $0.snapshot(columns: columns, including: run.selection.followedValue)
        }
        // The placeholders of a chapter stay until its clusters have started.
        let awaitsRivals = rivals.isEmpty && !run.mode.behavior.clusterNames.isEmpty
        if !awaitsRivals { run.cluster.rivals = rivals }
        run.cluster.realNodes = clusters.first.realNodes(for: self)

        switch run.mode {
        case .intro, .playground, .minimalRun: break
        case .race(var racing):
            guard !rivals.isEmpty else { break }
            let runs = clusters.all
            let faults = runs.flatMap(\.faultPeriods)
            racing.race.course.follow(run.cluster.snapshots, faults: faults) { side, value in
                runs[side].arrivals(of: value)
            }
            run.mode = .race(racing)
        case .lesson(var lesson):
            lesson.shown.hasEnded =
                clusters.now >= lesson.shown.end || clusters.isOver || run.cluster.isFull
            run.mode = .lesson(lesson)
        }
    }
}

extension Exploration {
    /// Adds the topologies that a single cluster has had to those that the user has tried.
    mutating func noteTopologies(of clusters: Clusters) {
        guard clusters.rivals.isEmpty else { return }
        topologies.update(
            from: clusters.first.history, after: clusters.first.comparisons.facts.predecessor)
    }
}

extension ClusterRun {
    /// The cuts, crashes and pauses up to the moment shown.
    fileprivate var faultPeriods: [FaultLog.Period] {
        let log = history.run.faultLog
        return log.cuts.map(\.period)
            + (0..<scenario.nodeCount).flatMap { log.outages(of: NodeID($0)) }
    }
}
