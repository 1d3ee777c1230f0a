import Drawing
import Engine
import Formats

/// Copying the moment shown from the clusters into the state, once for each frame.
///
/// The steps build on each other: the snapshot comes first, then the comparison of the latest
/// change, then the value that the map shows, and last the details about that value.
///
/// The map shows one value, `selection.value`. The dashboard proposes a value, the `focus`. But the
/// user may ask for the *path* that a value has taken, and may *pin* the path to that value:
///
///     the user asks for   `followedValue`     the map shows
///     no path             nil                 the focus
///     a path              the latest focus    `followedValue`
///     a pinned path       the pinned value    `followedValue`
///
/// * A *demonstration* is a value that shows the effect of the user's latest command.
/// * A *control run* is a hidden run without the latest change, for the comparison.
/// * *Rivals* are the clusters beside the first, in a race or a lesson.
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

        // A snapshot lists only the newest values: at least as many as its argument `columns` says,
        // which is usually the terminal's width. The first cluster may need more values than that,
        // to include its demonstration.
        let terminalWidth = columns
        let recentValueCount = max(terminalWidth, valueCountToIncludeDemonstration)
        run.cluster.snapshot = clusters.first.snapshot(
            columns: recentValueCount, including: run.selection.followedValue)
        updateRivalsAndRealNodes(from: clusters)
        updateMode(from: clusters)
        updateComparison(from: &clusters, runningControlWhile: shouldContinue)
        updateFileFailure(from: clusters)
        updateFocus(previousTime: previousTime, previousDemonstration: previousDemonstration)
        updateDetails(from: clusters)
        run.cluster.timeline = clusters.timeline

        // Note which of the features that the dashboard suggests to a new user have been seen.
        preferences.seenSteps.formUnion(TourStep.shown(in: run))
    }

    /// The number of newest values that the snapshot needs for the demonstration. Under load, many
    /// newer values begin while the demonstration's value is still on the map, and would push it
    /// out of the snapshot. It is 0 if that value is no longer needed.
    private var valueCountToIncludeDemonstration: Int {
        guard let demonstration = run.cluster.demonstration, let value = demonstration.value
        else { return 0 }

        // The value is needed while the map shows it, and while the repair after a healed cut
        // lasts.
        let isNeeded = value == run.selection.focus || demonstration.isBeingRepaired
        guard isNeeded else { return 0 }

        // The count is from the previous snapshot, so leave room for the values since then.
        let headroom = 128
        let maxCount = 2_048
        let countFromValueOn = run.cluster.snapshot.valueCount - value.index
        return min(countFromValueOn + headroom, maxCount)
    }

    /// Takes the snapshots of the rivals, and the status of real nodes.
    private mutating func updateRivalsAndRealNodes(from clusters: Clusters) {
        let rivals = clusters.rivals.map {
            $0.snapshot(columns: columns, including: run.selection.followedValue)
        }
        // A chapter may be on the screen before its clusters have started. Until then, the state
        // must keep the placeholders for the rivals, which `RunState.next` has made.
        let modeHasRivals = !run.mode.behavior.clusterNames.isEmpty
        let awaitsRivals = modeHasRivals && rivals.isEmpty
        if !awaitsRivals { run.cluster.rivals = rivals }

        run.cluster.realNodes = clusters.first.realNodeFacts(for: self)
    }

    /// Updates the results of a race, or notes whether the run of a lesson's chapter has ended.
    private mutating func updateMode(from clusters: Clusters) {
        switch run.mode {
        case .intro, .playground, .minimalRun: break
        case .race(var racing):
            // The mode is set before the model starts the race's clusters. Wait for those.
            guard !clusters.rivals.isEmpty else { break }
            let runs = clusters.all
            let faults = runs.flatMap(\.faultPeriods)
            racing.race.course.updateHeats(run.cluster.snapshots, faults: faults) { index, value in
                runs[index].arrivals(of: value)
            }
            run.mode = .race(racing)
        case .lesson(var lesson):
            // A cluster is full when it has as many values as memory allows.
            lesson.chapterState.hasEnded =
                clusters.now >= lesson.chapterState.end || clusters.isOver
                || run.cluster.hasReachedValueLimit
            run.mode = .lesson(lesson)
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
        run.cluster.comparison = clusters.first.measureChange(
            findings?.change, at: snapshot, while: shouldContinue)
    }

    /// Shows the failure of a protocol file, or none. A new failure selects its node.
    private mutating func updateFileFailure(from clusters: Clusters) {
        var failure = clusters.protocolFailure
        // A protocol file may also fail in `loadTest`, the load test of a race. Only the statistics
        // view shows that test, so only that view shows its failure.
        if failure == nil, run.views.current == .statistics {
            failure = clusters.loadTest?.protocolFailure
        }

        guard failure != run.cluster.fileStatus.failure else { return }
        run.cluster.fileStatus.failure = failure
        if let node = failure?.occasion?.node { run.selection.highlight(node) }
    }

    // MARK: The value on the map

    /// Chooses the value on the map, and the `pictureSpeed` for which its messages are drawn. The
    /// arguments are from the previous update.
    private mutating func updateFocus(previousTime: Instant, previousDemonstration: Demonstration?)
    {
        // 1. The focus and `pictureSpeed` both follow the playback speed. At a speed too high for
        //    the eye, there is usually no focus. A paused picture of a value must not change when
        //    the user chooses another speed, so both then stay. Without a focus, there is no such
        //    picture to keep, and a lower speed may bring a focus.
        let isStill = run.clock.playback == .paused && run.cluster.snapshot.now == previousTime
        if !isStill || run.selection.focus == nil {
            run.clock.pictureSpeed = run.clock.speed
            run.selection.moveFocus(in: context, at: run.clock.speed, after: previousDemonstration)
        }

        // 2. Without a path, the mode may replace the focus. A race, for example, picks its latest
        //    value. A mode without a preference returns the focus from step 1.
        let showsPath = run.selection.followedValue != nil
        if !showsPath {
            run.selection.focus = run.mode.behavior.focus(in: run)
            return
        }

        // 3. With a path, the mode is not asked. Unless the path is pinned, it moves to the focus
        //    from step 1. While there is no focus, it stays on its value.
        if !run.selection.isPinned, let focus = run.selection.focus {
            run.selection.followedValue = focus
        }
    }

    /// Fetches what the visible panes need about the selected node and value.
    private mutating func updateDetails(from clusters: Clusters) {
        run.cluster.details = clusters.first.details(for: self)
        let printed = clusters.first.printedEntries(among: run.cluster.details.entries, for: self)
        // `fileStatus` is a copy-on-write box, which even an equal assignment may copy.
        if printed != run.cluster.fileStatus.printed { run.cluster.fileStatus.printed = printed }

        // A trail marks a message that took less than a frame, and so was never seen in flight.
        // `times` says, in simulated time, how long a frame lasts and how long a trail stays.
        let times = run.clock.pictureSpeed.trailTimes
        let value = run.selection.value
        run.cluster.details.trails = clusters.all.map {
            $0.history.run.trails(times, following: value)
        }

        addDetails(ofRivals: clusters.rivals)

        // The view of the broadcast tree needs a forecast of the finished tree, for a steady
        // layout.
        if run.views.showsSpread {
            run.views.spread.updateForecasts(from: clusters, for: run.shownValue)
        } else {
            run.views.spread.forecasts = []
        }
    }

    /// Adds an entry for each rival to the lists in `details`. `rivalArrivals` and
    /// `rivalMemberships` are for the rivals alone, whereas `arrivalsAcrossCut` begins with the entry of
    /// the first cluster.
    private mutating func addDetails(ofRivals rivals: [ClusterRun]) {
        for rival in rivals {
            let arrivals = run.selection.value.flatMap(rival.arrivals)
            run.cluster.details.rivalArrivals.append(arrivals)

            // A crossing is the arrival that got the value across a healed cut.
            run.cluster.details.arrivalsAcrossCut.append(arrivals.flatMap(rival.arrivalAcrossCut))

            // Only a lesson is *narrated*, which means that a text explains its picture. A lesson
            // also shows which nodes the rival's failure detector considers alive.
            if run.mode.traits.isNarrated {
                run.cluster.details.rivalMemberships.append(rival.history.run.membership)
            }
        }
    }
}

extension Exploration {
    /// Adds the topologies that a single cluster has had to those that the user has tried.
    mutating func noteTopologies(of clusters: Clusters) {
        guard clusters.rivals.isEmpty else { return }

        // If this run has replaced another to change the topology, the old one was tried first.
        let scenarioOfReplacedRun = clusters.first.comparisonRunner.facts.predecessor
        topologies.update(from: clusters.first.history, after: scenarioOfReplacedRun)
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
