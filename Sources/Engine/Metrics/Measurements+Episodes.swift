/// The recording of the latest `FaultEpisode`, and of its curve of missing values.
extension Measurements {
    /// Sets the scenario with which the run begins, whose network may lose messages from the start.
    mutating func begin(_ scenario: Scenario) {
        periods.begin(scenario)
        recordNetworkLoss(scenario.network.loss, at: .zero)
    }

    /// Records an event that may begin or end a fault. Call it before the ledger has the event.
    mutating func recordInEpisode(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .cut, .impaired, .nodes: updateFaults(at: instant) { $0.record(event, at: instant) }
        default: break
        }
    }

    mutating func recordNetworkLoss(_ share: Double, at instant: Instant) {
        updateFaults(at: instant) { $0.recordNetworkLoss(share, at: instant) }
    }

    private mutating func updateFaults(
        at instant: Instant, _ update: (inout FaultSpans) -> FaultSpans.Change?
    ) {
        guard periods.keepsDetail else { return }
        let previous = periods.latestEpisode
        var spans = previous?.spans ?? FaultSpans()
        let wasActive = spans.all.contains(where: \.isActive)
        guard let change = update(&spans) else {
            // The spans also remember losses that only add to one that is active.
            return periods.updateLatestEpisode { $0?.spans = spans }
        }

        // A fault that replaces another at the same instant continues its episode, too.
        var overdueValues = missingCurve.overdueValues
        let continuesEpisode =
            wasActive || previous?.changedAt == instant
            || (!missingCurve.hasEnded && missingValueCount(at: instant, &overdueValues) > 0)
        if !continuesEpisode {
            spans.removeEnded()
            periods.beginEpisode(at: instant, firstValue: ledger.valueCount)
            missingCurve = MissingCurve(from: instant)
        }
        periods.updateLatestEpisode { [valueCount = ledger.valueCount] in
            $0?.record(change, to: spans, at: instant, valueCount: valueCount)
        }
    }

    // MARK: The curve

    /// Samples the curve up to `instant`. Call it before any event that changes what is missing.
    @inline(__always)
    mutating func sampleMissingValues(before instant: Instant) {
        guard missingCurve.nextTime < instant, lateDeliveryLog != nil else { return }
        missingCurve = missingCurve(before: instant)
    }

    /// Returns the curve with all samples before `instant`, which no event may precede that the
    /// measurements have yet to get.
    @inline(never)
    func missingCurve(before instant: Instant) -> MissingCurve {
        var curve = missingCurve
        guard curve.nextTime < instant else { return curve }
        if areFaultsOver(at: curve.nextTime) {
            curve.append(count: 0)
            curve.end()
            return curve
        }

        // Without events the count only grows, so it need not be taken again once it is final.
        var count = missingValueCount(at: curve.nextTime, &curve.overdueValues)
        curve.append(count: count)
        guard curve.nextTime < instant else { return curve }

        var overdueAtEnd = curve.overdueValues
        let finalCount = missingValueCount(at: instant, &overdueAtEnd)
        while curve.nextTime < instant {
            if count != finalCount {
                count = missingValueCount(at: curve.nextTime, &curve.overdueValues)
            }
            curve.append(count: count)
        }
        return curve
    }

    /// Returns true if no fault is active, and all values that met one have reached every live
    /// node.
    private func areFaultsOver(at instant: Instant) -> Bool {
        guard let episode = periods.latestEpisode, let oldValueCount = episode.valueCountAtEnd,
            episode.spans.active.isEmpty, lateDeliveryLog?.isClogged(at: instant) == false
        else { return false }
        return !ledger.incompleteValues.contains { $0.index < oldValueCount || hasMetFault($0) }
    }

    /// Returns the number of values that are missing at some live node, and adds to `overdue` as
    /// `MissingCurve.overdueValues` says. O(incomplete values).
    private func missingValueCount(at instant: Instant, _ overdue: inout ValueSet) -> Int {
        guard let log = lateDeliveryLog else { return 0 }
        var count = 0
        for value in ledger.incompleteValues {
            if !overdue.contains(value) {
                if log.missingNodes(of: ledger.spread(of: value), at: instant).isEmpty { continue }
                if log.isOverdueEverywhere(value, at: instant) { _ = overdue.insert(value) }
            }
            count += 1
        }
        return count
    }
}
