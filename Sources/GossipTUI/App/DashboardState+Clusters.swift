import Drawing
import Engine

extension DashboardState {
    /// Takes the latest snapshot and details from the clusters.
    mutating func updateState(from clusters: Clusters) {
        let previous = snapshot.now
        let demonstration = latestChange.demonstration
        snapshot = clusters.first.snapshot(
            columns: max(columns, demonstrationDepth), including: selectedValue)
        updateMode(from: clusters)
        if clusters.rivals.isEmpty { topologies.update(from: clusters.first.history) }
        latestChange = ChangeDetector(of: clusters.first, for: self).change
        show(clusters.failure ?? (view == .statistics ? clusters.trial?.failure : nil))
        // While playback is paused, a change of speed must not change the picture.
        if playback != .paused || snapshot.now != previous || focus == nil {
            pictureSpeed = speed
            moveFocus(after: demonstration)
        }
        if selectedValue == nil { focus = mode.behavior.focus(in: self) }
        if selectedValue != nil && !isValuePinned { selectedValue = focus ?? selectedValue }

        details = clusters.first.details(for: self)
        let printed = clusters.first.printedEntries(among: details.entries, for: self)
        if printed != fileStatus.printed { fileStatus.printed = printed }
        for rival in clusters.rivals {
            let arrivals = shownValue.flatMap(rival.arrivals)
            details.rivalArrivals.append(arrivals)
            if mode.traits.isNarrated {
                details.rivalMemberships.append(rival.history.run.membership)
            }
            details.crossings.append(arrivals.flatMap(rival.crossing))
        }

        updateForecasts(from: clusters)
        timeline = clusters.timeline
        noteTourSteps()
    }

    /// The number of newest values that the snapshot needs for the demonstration. Under load, its
    /// value stays in the picture while many newer values begin.
    private var demonstrationDepth: Int {
        guard let shown = latestChange.demonstration, let value = shown.value,
            value == focus || shown.isBeingRepaired
        else { return 0 }
        return min(snapshot.valueCount - value.index + 128, 2_048)
    }

    /// Shows the `failure` of a protocol file, or none. A new failure selects its node.
    private mutating func show(_ failure: ProtocolFailure?) {
        guard failure != fileStatus.failure else { return }
        fileStatus.failure = failure
        if let node = failure?.occasion?.node { (selectedNode, marksSelection) = (node, true) }
    }

    /// Gives the mode its part of the clusters.
    private mutating func updateMode(from clusters: Clusters) {
        let rivals = clusters.rivals.map { $0.snapshot(columns: columns, including: selectedValue) }
        switch mode {
        case .intro: break
        case .playground(var playground):
            playground.realNodes = clusters.first.realNodes(for: self)
            mode = .playground(playground)
        case .minimalRun(var minimal):
            minimal.realNodes = clusters.first.realNodes(for: self)
            mode = .minimalRun(minimal)
        case .race(var racing):
            guard !rivals.isEmpty else { break }
            let runs = clusters.all
            racing.race.rivals = rivals
            let faults = runs.flatMap(\.faultPeriods)
            racing.race.course.follow([snapshot] + rivals, faults: faults) { side, value in
                runs[side].arrivals(of: value)
            }
            mode = .race(racing)
        case .lesson(var lesson):
            if !rivals.isEmpty { lesson.rivals = rivals }
            lesson.shown.hasEnded = clusters.now >= lesson.shown.end || clusters.isOver || isFull
            mode = .lesson(lesson)
        }
    }

    /// Moves the focus to the value of a new demonstration, and then from value to value.
    private mutating func moveFocus(after previous: LatestChange.Demonstration?) {
        // The final picture of a run always has a value in focus, as has a lesson.
        guard speed.isWatchable || mode.traits.isNarrated || snapshot.phase == .finished,
            awaitedValue == nil
        else {
            focus = nil
            return
        }

        if let shown = latestChange.demonstration, let spread = snapshot.spread(of: shown.value) {
            let isNew = shown != previous || focus == nil
            let age = snapshot.now - max(shown.start, spread.acceptedAt)
            if shown.isBeingRepaired || (isNew && age < LatestChange.Demonstration.timeout) {
                focus = spread.value
            }
            if shown.isBeingRepaired { return }
        }

        let shown = latestChange.demonstration.flatMap { $0.value == focus ? $0 : nil }
        let path = details.arrivals.flatMap { $0.value == focus ? $0 : nil }
        let rest = shown?.readingTime ?? .seconds(1)
        let rule = Focus(
            snapshot: snapshot, lastArrival: path?.arrivals.last?.at,
            rest: speed.clusterTime(of: rest), asked: shown?.start)
        focus = rule.following(focus)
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
