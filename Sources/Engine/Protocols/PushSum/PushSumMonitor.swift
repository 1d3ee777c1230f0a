import Text

/// The observer of push-sum, which knows the true mean and judges the estimates by it.
///
/// In push-sum (`PushSumNode`), each node estimates the mean of all inputs from its mass: a sum and
/// a weight. Lost or duplicated mass shifts the value on which the estimates settle. The monitor
/// takes its numbers from an `PushSumSnapshot`, decides when a run is over, and writes the report. Its
/// output for the dashboard is in `PushSumMonitor+State`.
///
/// The estimates are *right* if all are within 0.1 % of the true mean. They are *settled* if they
/// agree so closely that they will hardly change again, whether they are right or not.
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
    /// A sample of each of the latest rounds, oldest first; empty unless a dashboard shows the run.
    private(set) var history: [PushSumSnapshot.EstimateRange] = []

    /// Starts counting the rounds until convergence again.
    mutating func restart(at now: Instant) {
        startTime = now
        roundsToConverge = nil
    }

    /// Records the round in `history` and `roundsToConverge`. Returns the reason to end the run, by
    /// the first rule that applies; nil to go on.
    ///
    /// 1. All estimates are right: `converged`.
    /// 2. They agree on a wrong value: `shifted`.
    /// 3. After lasting faults, each connected part of the cluster has settled: `unreachable` if
    ///    there are several parts, and otherwise `shifted`. Parts that cannot exchange mass need
    ///    not ever agree, so rule 2 alone might not end the run.
    mutating func endRound(of cluster: MonitoredCluster) -> RunEnding? {
        // The rules need only the estimates, on which the mass in flight has no effect yet.
        let averaging = PushSumSnapshot(cluster, messages: [])
        guard let sample = averaging.latest else { return nil }

        if cluster.isWatched {
            if history.count == Self.historyLength { history.removeFirst() }
            history.append(sample)
        }

        if sample.isWithinTolerance {
            roundsToConverge = roundsToConverge ?? roundCount(in: cluster)
            return .converged
        }
        if sample.isSettled { return .shifted }

        // `permanentComponents` are the groups of live nodes that can exchange messages from now on. They
        // are nil, for example, before the first fault and while a fault is due to end.
        guard let parts = cluster.permanentComponents(),
            parts.allSatisfy({ averaging.isSettled($0, of: cluster) })
        else { return nil }
        return parts.count > 1 ? .unreachable : .shifted
    }

    /// Returns the number of rounds that have begun since push-sum started or an input changed.
    func roundCount(in cluster: MonitoredCluster) -> Int {
        Int(cluster.now.round(of: cluster.roundLength) - startTime.round(of: cluster.roundLength))
    }

    func metrics(of averaging: PushSumSnapshot) -> ProtocolMetricValues {
        [
            Self.mean: averaging.trueMean, Self.estimate: averaging.eventualEstimate,
            Self.error: averaging.latest?.error,
        ]
    }

    // MARK: Reports

    func report(on cluster: MonitoredCluster) -> ProtocolReport {
        let averaging = PushSumSnapshot(cluster, messages: cluster.messagesInFlight())
        let latest = averaging.latest
        let partCount = cluster.permanentComponents()?.count ?? 1
        let isConverged = latest?.isWithinTolerance ?? false
        let isChanging = latest.map { !$0.isSettled } ?? false
        let verdict = latest.map { self.verdict(on: $0, of: averaging, partCount: partCount) }
        return ProtocolReport(
            metrics: metrics(of: averaging), lines: lines(about: averaging, isSplit: partCount > 1),
            jsonFields: jsonMembers(about: averaging),
            progress: ProtocolReport.Progress(
                goal: Self.goal, isMet: isConverged,
                verdict: verdict ?? "no node is running", rounds: roundsToConverge,
                isChanging: isChanging))
    }

    /// Returns the result in one clause, such as `estimates are up to … off`.
    private func verdict(
        on latest: PushSumSnapshot.EstimateRange, of averaging: PushSumSnapshot, partCount: Int
    ) -> String {
        let hasDownNodes = averaging.downCount > 0
        let meanName = hasDownNodes ? "the live nodes' mean" : "the true mean"
        if latest.isWithinTolerance { return "\(Self.goal.condition) of \(meanName)" }

        let error = latest.error.percentText
        if partCount > 1 {
            return "the live nodes are split into \(partCount.grouped) parts, and their estimates "
                + "are up to \(error) off"
        }
        if hasDownNodes, latest.isSettled {
            return "the live nodes settle at \(latest.middle.fixed(2)), which is \(error) off "
                + "their mean, \(averaging.trueMean.fixed(2))"
        }
        return "estimates are up to \(error) off"
    }

    /// Returns the lines of the text report. `isSplit` is true if faults have divided the cluster.
    private func lines(about averaging: PushSumSnapshot, isSplit: Bool) -> [ProtocolField] {
        var meanText = averaging.trueMean.fixed(4)
        let hasEstimates = averaging.latest != nil
        if averaging.downCount > 0, hasEstimates {
            let nodeCount = averaging.estimates.count
            meanText +=
                " of the \((nodeCount - averaging.downCount).grouped("live node")), "
                + "\(averaging.meanOfAll.fixed(4)) of all \(nodeCount.grouped)"
        }
        let range = averaging.latest.map {
            "\($0.estimates.lowerBound.fixed(4)) to \($0.estimates.upperBound.fixed(4)), "
                + "at most \($0.error.percentText) off"
        }
        return [
            ProtocolField("true mean", .text(meanText)),
            ProtocolField("estimates", .text(range ?? "none")),
            ProtocolField("mass", .text(massText(of: averaging, isSplit: isSplit))),
        ]
    }

    /// Returns how much mass was lost or added, and the result to which that leads.
    private func massText(of averaging: PushSumSnapshot, isSplit: Bool) -> String {
        guard averaging.isMassChanged else { return "conserved: nothing was lost or duplicated" }

        let lost = averaging.lostMass
        let isLoss = lost.weight >= 0
        let change = isLoss ? "lost" : "added by duplicates or restarts"
        let sum = isLoss ? lost.sum : -lost.sum
        // Each node starts with the weight 1.
        let initialWeight = averaging.estimates.count
        var text =
            "weight \(abs(lost.weight).fixed(3)) of \(initialWeight) and sum "
            + "\(sum.fixed(3)) \(change)"

        // A split cluster has no single result, because each part has a result of its own.
        if !isSplit, let limit = averaging.eventualEstimate {
            let error = abs(limit - averaging.trueMean) / averaging.trueMean
            text += ", which shifts the result to \(limit.fixed(4)) (\(error.percentText) off)"
        }
        return text
    }

    /// Returns the members of the JSON report.
    private func jsonMembers(about averaging: PushSumSnapshot) -> [ProtocolField] {
        let latest = averaging.latest
        // Report mere rounding errors as no loss.
        let lost = averaging.isMassChanged ? averaging.lostMass : PushSumMass(sum: 0, weight: 0)
        return [
            ProtocolField("true-mean", .number(averaging.trueMean)),
            ProtocolField("lowest-estimate", .number(latest?.estimates.lowerBound)),
            ProtocolField("highest-estimate", .number(latest?.estimates.upperBound)),
            ProtocolField("max-relative-error", .number(latest?.error)),
            ProtocolField("converged?", .flag(latest?.isWithinTolerance == true)),
            ProtocolField("rounds", .number(roundsToConverge.map(Double.init))),
            ProtocolField("lost-sum", .number(lost.sum)),
            ProtocolField("lost-weight", .number(lost.weight)),
            ProtocolField("limit", .number(averaging.eventualEstimate)),
        ]
    }
}
