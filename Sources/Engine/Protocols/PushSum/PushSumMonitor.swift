import Text

/// The observer of push-sum, which knows the true mean and judges the estimates by it. It takes its
/// numbers from a `PushSumSnapshot`, and decides when a run is over.
struct PushSumMonitor: ProtocolMonitor {
    static let goal = ProtocolGoal(
        subject: "the estimates", condition: "every estimate is within 0.1 %")

    static let mean = ProtocolMetric(
        "mean", .decimal, "The true mean of the live nodes' inputs in push-sum.")
    static let estimate = ProtocolMetric(
        "estimate", .decimal,
        "The value that push-sum's estimates approach if no more mass is lost.")
    static let error = ProtocolMetric(
        "error", .share, "The largest error of an estimate in push-sum, relative to the true mean.")

    /// The number of rounds that the dashboard can chart.
    private static let historyLength = 480

    /// The time at which push-sum started or an input last changed.
    private var startTime = Instant.zero
    /// The number of rounds from then until every estimate was within the tolerance; nil before.
    private var roundsToConverge: Int?
    /// The estimates in the latest rounds, oldest first; empty unless a dashboard shows the run.
    private var history: [PushSumSnapshot.EstimateRange] = []

    mutating func restart(at now: Instant) {
        startTime = now
        roundsToConverge = nil
    }

    /// Records the round in `history` and `roundsToConverge`. Returns the reason to end the run, by
    /// the first rule that applies; nil to go on.
    ///
    /// 1. All estimates are within the tolerance: `converged`.
    /// 2. They agree on a wrong value: `shifted`.
    /// 3. After lasting faults, each connected part of the cluster has settled: `unreachable` if
    ///    there are several parts, and otherwise `shifted`. Parts that cannot exchange mass need
    ///    not ever agree, so rule 2 alone might not end the run.
    mutating func endRound(of cluster: MonitoredCluster) -> RunEnding? {
        // The rules need only the estimates, on which the mass in flight has no effect yet.
        let snapshot = PushSumSnapshot(cluster, messages: [])
        guard let latest = snapshot.latest else { return nil }

        if cluster.isObserved {
            if history.count == Self.historyLength { history.removeFirst() }
            history.append(latest)
        }

        if latest.isWithinTolerance {
            roundsToConverge = roundsToConverge ?? roundCount(in: cluster)
            return .converged
        }
        if latest.isSettled { return .shifted }

        // The parts are nil, for example, before the first fault and while a fault is due to end.
        guard let parts = cluster.permanentComponents(),
            parts.allSatisfy({ snapshot.isSettled($0, of: cluster) })
        else { return nil }
        return parts.count > 1 ? .unreachable : .shifted
    }

    /// Returns the number of rounds that have begun since push-sum started or an input changed.
    private func roundCount(in cluster: MonitoredCluster) -> Int {
        Int(
            cluster.now.roundIndex(interval: cluster.roundLength)
                - startTime.roundIndex(interval: cluster.roundLength))
    }

    private func metrics(of snapshot: PushSumSnapshot) -> ProtocolMetricValues {
        [
            Self.mean: snapshot.trueMean, Self.estimate: snapshot.eventualEstimate,
            Self.error: snapshot.latest?.error,
        ]
    }

    // MARK: Reports

    func report(on cluster: MonitoredCluster) -> ProtocolReport {
        let snapshot = PushSumSnapshot(cluster, messages: cluster.messagesInFlight())
        let latest = snapshot.latest
        let partCount = cluster.permanentComponents()?.count ?? 1
        let isConverged = latest?.isWithinTolerance ?? false
        let isChanging = latest.map { !$0.isSettled } ?? false
        let verdict = latest.map { self.verdict(on: $0, of: snapshot, partCount: partCount) }
        return ProtocolReport(
            metrics: metrics(of: snapshot), lines: lines(about: snapshot, isSplit: partCount > 1),
            jsonFields: jsonFields(about: snapshot),
            progress: ProtocolReport.Progress(
                goal: Self.goal, isMet: isConverged,
                verdict: verdict ?? "no node is running", rounds: roundsToConverge,
                isChanging: isChanging))
    }

    /// Returns the result in one clause, such as `estimates are up to … off`.
    private func verdict(
        on latest: PushSumSnapshot.EstimateRange, of snapshot: PushSumSnapshot, partCount: Int
    ) -> String {
        let hasDownNodes = snapshot.excludedDownCount > 0
        let meanName = hasDownNodes ? "the live nodes' mean" : "the true mean"
        if latest.isWithinTolerance { return "\(Self.goal.condition) of \(meanName)" }

        let error = latest.error.percentText
        if partCount > 1 {
            return "the live nodes are split into \(partCount.grouped) parts, and their estimates "
                + "are up to \(error) off"
        }
        if hasDownNodes, latest.isSettled {
            return "the live nodes settle at \(latest.middle.fixed(2)), which is \(error) off "
                + "their mean, \(snapshot.trueMean.fixed(2))"
        }
        return "estimates are up to \(error) off"
    }

    /// `isSplit` is true if faults have divided the cluster.
    private func lines(about snapshot: PushSumSnapshot, isSplit: Bool) -> [ProtocolField] {
        var meanText = snapshot.trueMean.fixed(4)
        let hasEstimates = snapshot.latest != nil
        if snapshot.excludedDownCount > 0, hasEstimates {
            let nodeCount = snapshot.estimates.count
            meanText +=
                " of the \((nodeCount - snapshot.excludedDownCount).groupedWithNoun("live node")), "
                + "\(snapshot.meanOfAll.fixed(4)) of all \(nodeCount.grouped)"
        }
        let range = snapshot.latest.map {
            "\($0.estimates.lowerBound.fixed(4)) to \($0.estimates.upperBound.fixed(4)), "
                + "at most \($0.error.percentText) off"
        }
        return [
            ProtocolField("true mean", .text(meanText)),
            ProtocolField("estimates", .text(range ?? "none")),
            ProtocolField("mass", .text(massText(of: snapshot, isSplit: isSplit))),
        ]
    }

    private func massText(of snapshot: PushSumSnapshot, isSplit: Bool) -> String {
        guard snapshot.isMassChanged else { return "conserved: nothing was lost or duplicated" }

        let lost = snapshot.lostMass
        let isLoss = lost.weight >= 0
        let change = isLoss ? "lost" : "added by duplicates or restarts"
        let sum = isLoss ? lost.sum : -lost.sum
        // Each node starts with the weight 1.
        let initialWeight = snapshot.estimates.count
        var text =
            "weight \(abs(lost.weight).fixed(3)) of \(initialWeight) and sum "
            + "\(sum.fixed(3)) \(change)"

        // A split cluster has no single result, because each part has a result of its own.
        if !isSplit, let result = snapshot.eventualEstimate {
            let error = abs(result - snapshot.trueMean) / snapshot.trueMean
            text += ", which shifts the result to \(result.fixed(4)) (\(error.percentText) off)"
        }
        return text
    }

    private func jsonFields(about snapshot: PushSumSnapshot) -> [ProtocolField] {
        let latest = snapshot.latest
        // Report mere rounding errors as no loss.
        let lost = snapshot.isMassChanged ? snapshot.lostMass : PushSumMass(sum: 0, weight: 0)
        return [
            ProtocolField("true-mean", .number(snapshot.trueMean)),
            ProtocolField("lowest-estimate", .number(latest?.estimates.lowerBound)),
            ProtocolField("highest-estimate", .number(latest?.estimates.upperBound)),
            ProtocolField("max-relative-error", .number(latest?.error)),
            ProtocolField("converged?", .flag(latest?.isWithinTolerance == true)),
            ProtocolField("rounds", .number(roundsToConverge.map(Double.init))),
            ProtocolField("lost-sum", .number(lost.sum)),
            ProtocolField("lost-weight", .number(lost.weight)),
            ProtocolField("limit", .number(snapshot.eventualEstimate)),
        ]
    }
}

// MARK: The dashboard

extension PushSumMonitor {
    /// The relative errors at which an estimate's shade moves one step further from 0.
    private static let shadeThresholds = [PushSumSnapshot.tolerance, 0.01, 0.1, 0.3]

    /// Returns the shade (colour) of an estimate on the map, from -4 for more than 30 % below
    /// `mean` to 4 for as much above it. It is 0 within 0.1 % of the mean.
    static func shade(of estimate: Double, mean: Double) -> Int {
        let distance = shadeThresholds.count { abs(estimate - mean) > $0 * mean }
        return estimate < mean ? -distance : distance
    }

    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let snapshot = PushSumSnapshot(cluster, messages: cluster.messagesInFlight())
        let round = roundCount(in: cluster)
        let mapCaption = caption(about: snapshot, in: round)
        var marking = marking(of: snapshot)
        marking.caption = mapCaption
        let headline = headline(about: snapshot, in: round, mapCaption: mapCaption)
        return ProtocolState(
            metrics: metrics(of: snapshot), headline: headline, markings: [marking],
            charts: [estimatesChart(of: snapshot), errorChart(of: snapshot)])
    }

    private func headline(
        about snapshot: PushSumSnapshot, in round: Int, mapCaption: Marking.Caption
    )
        -> ProtocolState.Headline
    {
        guard let latest = snapshot.latest else {
            return ProtocolState.Headline("largest error", notes: ["No node is running."])
        }

        var note = "of an estimate of the mean"
        if latest.isWithinTolerance, let roundsToConverge {
            note = "within 0.1 % after \(roundsToConverge.withNoun("round"))"
        }
        let error = ProtocolState.Headline.percent(latest.error)
        var headline = ProtocolState.Headline(
            "largest error in round \(round)", error, "%", notes: [note])

        // A headline's captions replace the map's caption if no statistics pane is shown. A caption
        // of success or warning already states the result, so it stays.
        let captionStatesResult = mapCaption.tone != .neutral
        if captionStatesResult { return headline }

        let start = "round \(round): "
        let mean = "true mean \(snapshot.trueMean.fixed(2))"
        headline.captions = [
            "\(start)largest error \(error) %, \(mean)", "\(start)error \(error) %, \(mean)",
            "\(start)error \(error) %",
        ]
        return headline
    }

    private func marking(of snapshot: PushSumSnapshot) -> Marking {
        // There is one group for each shade, starting with the lowest: -4 is at index 0.
        var groups = Marking.scaleGroups
        for (index, estimate) in snapshot.estimates.enumerated() {
            guard let estimate else { continue }
            let shade = Self.shade(of: estimate, mean: snapshot.trueMean)
            groups[shade - NodeMark.shades.lowerBound].nodes.insert(NodeID(index))
        }
        return Marking(
            groups: groups, numbers: snapshot.estimates,
            scale: Marking.Scale(low: "30 % too low", middle: "within 0.1 %", high: "too high"))
    }

    private func caption(about snapshot: PushSumSnapshot, in round: Int) -> Marking.Caption {
        guard let latest = snapshot.latest else { return .noNode }
        let mean = snapshot.trueMean.fixed(2)

        if latest.isWithinTolerance {
            let rounds = roundsToConverge.map { " after \($0.withNoun("round"))" } ?? ""
            let text = "within 0.1 % of \(mean)"
            return Marking.Caption(
                versions: ["all estimates are \(text)\(rounds)", text + rounds, text],
                tone: .success)
        }

        // Some nodes are down, and the others agree on a wrong value.
        if snapshot.excludedDownCount > 0, latest.isSettled {
            let result = latest.middle.fixed(2)
            let versions = [
                "the live nodes settle at \(result), but their mean is \(mean)",
                "live nodes settle at \(result), not \(mean)", "\(result), not \(mean)",
            ]
            return Marking.Caption(versions: versions, tone: .warning)
        }

        // Lost or added mass has shifted the value that the estimates approach. That value is not
        // known while nodes are down, because the messages to them keep losing mass.
        if snapshot.excludedDownCount == 0, snapshot.isMassChanged,
            let eventual = snapshot.eventualEstimate,
            abs(eventual - snapshot.trueMean) > PushSumSnapshot.tolerance * snapshot.trueMean
        {
            let cause = snapshot.lostMass.weight >= 0 ? "lost mass" : "added mass"
            let result = "\(eventual.fixed(2)), not \(mean)"
            let versions = [
                "\(cause) shifts the result to \(result)", "\(cause): the result is \(result)",
                "result \(result)", result,
            ]
            return Marking.Caption(versions: versions, tone: .warning)
        }

        let range = latest.rangeText
        return Marking.Caption(versions: [
            "round \(round): estimates \(range), true mean \(mean)",
            "round \(round): \(range), mean \(mean)", range,
        ])
    }

    // MARK: Charts

    private static let noNodeNotes = [ProtocolChart.Note(label: "no node is running")]

    private func estimatesChart(of snapshot: PushSumSnapshot) -> ProtocolChart {
        var notes = Self.noNodeNotes
        if let latest = snapshot.latest {
            notes = [
                ProtocolChart.Note(label: "true mean", value: snapshot.trueMean.fixed(2)),
                ProtocolChart.Note(value: latest.rangeText),
            ]
        }
        return ProtocolChart(
            name: "estimates", subtitle: "lowest to highest", axis: .linear,
            target: history.last?.trueMean ?? snapshot.trueMean, samples: samples(\.estimates),
            notes: notes)
    }

    private func errorChart(of snapshot: PushSumSnapshot) -> ProtocolChart {
        var notes = Self.noNodeNotes
        if let latest = snapshot.latest {
            notes = [
                ProtocolChart.Note(label: "max", value: latest.error.percentText),
                massNote(about: snapshot),
            ]
        }
        return ProtocolChart(
            name: "error", subtitle: "of the worst estimate", axis: .logarithmicShare,
            target: PushSumSnapshot.tolerance, samples: samples { 0...$0.error },
            notes: notes)
    }

    private func massNote(about snapshot: PushSumSnapshot) -> ProtocolChart.Note {
        guard snapshot.isMassChanged else { return ProtocolChart.Note(label: "no mass lost") }
        let lost = snapshot.lostMass.weight
        let change = "weight \(abs(lost).fixed(2)) \(lost >= 0 ? "lost" : "added")"
        return ProtocolChart.Note(value: change, isWarning: true)
    }

    private func samples(
        _ range: (PushSumSnapshot.EstimateRange) -> ClosedRange<Double>
    ) -> [ProtocolChart.Sample] {
        history.map {
            ProtocolChart.Sample(
                instant: $0.instant, range: range($0), isOnTarget: $0.isWithinTolerance)
        }
    }
}

extension PushSumSnapshot.EstimateRange {
    fileprivate var rangeText: String {
        "\(estimates.lowerBound.fixed(2)) to \(estimates.upperBound.fixed(2))"
    }
}
