import Drawing
import Engine
import Formats

/// Copying the moment shown from the clusters into the state, once for each frame.
///
/// The steps build on each other: the snapshot comes first, then the comparison of the latest
/// change, then the value that the map shows, and last the details about that value.
extension DashboardState {
    /// Takes the latest snapshot and details from the clusters. A control run advances while
    /// `shouldContinue` returns true.
    mutating func updateState(
        from clusters: inout Clusters, runningControlWhile shouldContinue: () -> Bool
    ) {
        let previousTime = run.cluster.snapshot.now
        let previousDemonstration = run.cluster.demonstration

        updateSnapshot(from: clusters)
        updateRivalsAndRealNodes(from: clusters)
        updateMode(from: clusters)
        updateComparison(from: &clusters, runningControlWhile: shouldContinue)
        updateFileFailure(from: clusters)
        if !keepsPausedPicture(since: previousTime) {
            adaptPictureToPlayback(after: previousDemonstration)
        }
        updateValueOnMap()
        updateDetails(from: clusters)
        run.cluster.timeline = clusters.timeline

        preferences.seenSteps.formUnion(TourStep.shown(in: run))
    }

    /// Updates the state in the same way, but gives a control run all the time that it needs.
    mutating func updateState(from clusters: Clusters) {
        var clusters = clusters
        updateState(from: &clusters, runningControlWhile: { true })
    }

    private mutating func updateSnapshot(from clusters: Clusters) {
        run.cluster.snapshot = clusters.first.snapshot(
            recentValueCount: max(drawableValueCount, valueCountToIncludeDemonstration),
            including: run.selection.followedValue)
    }

    /// The most values that a row of the screen can show: one in each column.
    private var drawableValueCount: Int { columns }

    /// The number of newest values that reaches back to the demonstration, up to a limit; 0 if that
    /// is no longer needed. Under load, newer values would otherwise push it out of the snapshot.
    private var valueCountToIncludeDemonstration: Int {
        guard let demonstration = run.cluster.demonstration, let value = demonstration.value
        else { return 0 }

        let isInFocus = value == run.selection.focus
        let areNodesCatchingUpAfterCut = demonstration.isBeingRepaired
        guard isInFocus || areNodesCatchingUpAfterCut else { return 0 }

        // The count is from the previous snapshot, so leave room for the values since then.
        let headroom = 128
        let maxCount = 2_048
        let countFromValueOn = run.cluster.snapshot.valueCount - value.index
        return min(countFromValueOn + headroom, maxCount)
    }

    private mutating func updateRivalsAndRealNodes(from clusters: Clusters) {
        let rivals = clusters.rivals.map {
            $0.snapshot(
                recentValueCount: drawableValueCount, including: run.selection.followedValue)
        }
        // A chapter may be on the screen before its clusters have started. Until then, its rivals
        // keep the placeholder snapshots with which a new run begins.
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
        run.cluster.adoptCostOfComparison()
    }

    /// Shows the failure of a protocol file, or none. A new failure selects its node.
    private mutating func updateFileFailure(from clusters: Clusters) {
        var failure = clusters.protocolFailure
        // Only the statistics view shows a race's load test, and so a failure in that test.
        if failure == nil, run.views.current == .statistics {
            failure = clusters.loadTest?.protocolFailure
        }

        guard failure != run.cluster.fileStatus.failure else { return }
        run.cluster.fileStatus.failure = failure
        if let node = failure?.occasion?.node { run.selection.highlight(node) }
    }

    // MARK: The value on the map

    /// Returns true if a value is in focus, and playback is still paused at `previousTime`. Such a
    /// picture must not change when the user chooses another speed.
    private func keepsPausedPicture(since previousTime: Instant) -> Bool {
        let isStill = run.clock.playback == .paused && run.cluster.snapshot.now == previousTime
        return isStill && run.selection.focus != nil
    }

    /// Updates the two things that depend on the playback speed: the speed for which messages are
    /// drawn, and the focus.
    private mutating func adaptPictureToPlayback(after previousDemonstration: Demonstration?) {
        run.clock.pictureSpeed = run.clock.speed
        run.selection.moveFocus(
            in: context, at: run.clock.speed, isWatchable: isSpeedWatchable,
            after: previousDemonstration)
    }

    /// Updates the value that the panes show, `selection.value`, and whether the map shows it too.
    private mutating func updateValueOnMap() {
        if run.selection.followedValue == nil {
            // The map shows the focus, which the mode may replace. A race takes its latest value.
            run.selection.focus = run.mode.behavior.focus(in: run)
        } else if !run.selection.isPinned, let focus = run.selection.focus {
            // The user has not pinned one value, and so follows each value that comes into focus.
            run.selection.followedValue = focus
        }
        run.selection.isFocusOnMap = showsFocusOnMap
    }

    /// True unless the map is about messages. That is so under load, if it has the room to draw
    /// them, and the user has not just broadcast a value.
    private var showsFocusOnMap: Bool {
        guard run.cluster.snapshot.isUnderLoad, run.cluster.phase != .finished,
            !run.mode.traits.isAboutSingleValues, !run.views.showsSpread
        else { return true }

        if let demonstration = run.cluster.demonstration, demonstration.isRequested {
            let isInFocus = demonstration.value != nil && demonstration.value == run.selection.focus
            if isInFocus || run.cluster.awaitedValue != nil { return true }
        }
        let layout = ScreenGeometry(state: self).clusterLayout
        return layout.isTerritory || (layout.hasUngroupedDots && !run.cluster.snapshot.showsLinks)
    }

    // MARK: Details

    /// Fetches what the visible panes need about the selected node and the value on the map.
    private mutating func updateDetails(from clusters: Clusters) {
        run.cluster.details = clusters.first.details(for: self)
        let printed = clusters.first.printedEntries(among: run.cluster.details.entries, for: self)
        // `fileStatus` is a copy-on-write box, which even an equal assignment may copy.
        if printed != run.cluster.fileStatus.printed { run.cluster.fileStatus.printed = printed }

        let times = run.clock.pictureSpeed.trailTimes
        let value = run.selection.valueOnMap
        run.cluster.details.trails = clusters.all.map {
            $0.history.run.trails(times, following: value)
        }

        addDetails(ofRivals: clusters.rivals)
        if !run.cluster.snapshot.isUnderLoad {
            let arrivals = run.shownValue.arrivalsByCluster
            run.cluster.details.redundantCopies = zip(clusters.all, arrivals).map {
                cluster, value in
                value.flatMap(cluster.history.run.redundantCopies) ?? []
            }
        }
        updateTreeForecasts(from: clusters)
    }

    /// Forecasts the finished broadcast tree of the value on the map. The spread view needs that to
    /// lay out the tree while it grows.
    private mutating func updateTreeForecasts(from clusters: Clusters) {
        guard run.views.showsSpread else {
            run.views.spread.forecasts = []
            return
        }
        let progress = run.shownValue
        run.views.spread.updateForecasts(from: clusters, for: progress)
    }

    private mutating func addDetails(ofRivals rivals: [ClusterRun]) {
        let isLesson = run.mode.traits.isNarrated
        for rival in rivals {
            let arrivals = run.selection.value.flatMap(rival.arrivals)
            run.cluster.details.rivalArrivals.append(arrivals)
            run.cluster.details.arrivalsAcrossCut.append(arrivals.flatMap(rival.arrivalAcrossCut))
            if isLesson {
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
        return log.cuts.map(\.period) + log.allOutages
    }
}
