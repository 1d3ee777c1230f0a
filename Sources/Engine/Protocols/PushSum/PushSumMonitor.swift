import Text

/// The observer of push-sum, which knows the true mean and judges the estimates by it.
///
/// In push-sum (`PushSumNode`), each node estimates the mean of all inputs from its mass: a sum and
/// a weight. Lost or duplicated mass shifts the value on which the estimates settle. The monitor
/// takes its numbers from a `PushSumSnapshot`, decides when a run is over, and writes the report.
///
/// The *tolerance* of an estimate is 0.1 % of the true mean. The estimates are *settled* if they
/// agree so closely that they will hardly change again, even if on a wrong value.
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
    private(set) var roundsToConverge: Int?
    /// The estimates in the latest rounds, oldest first; empty unless a dashboard shows the run.
    private(set) var history: [PushSumSnapshot.EstimateRange] = []

    /// Starts counting the rounds until convergence again.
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
    func roundCount(in cluster: MonitoredCluster) -> Int {
        Int(
            cluster.now.roundIndex(interval: cluster.roundLength)
                - startTime.roundIndex(interval: cluster.roundLength))
    }

    func metrics(of snapshot: PushSumSnapshot) -> ProtocolMetricValues {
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

    /// Returns the lines of the text report. `isSplit` is true if faults have divided the cluster.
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

    /// Returns how much mass was lost or added, and the result to which that leads.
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

    /// Returns the fields of the JSON report.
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
