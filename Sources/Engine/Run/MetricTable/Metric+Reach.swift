/// Keeps a protocol from looking good merely because its values get to few nodes. The fraction of
/// the nodes that they get to is its *reach*.
///
/// A *goal* is a condition such as `latency <= 500`, for which the user wants the best settings.
/// Most latencies cover only the deliveries that have happened, so settings that reach just the
/// nearest nodes would meet it easily.
///
/// So such a latency has a *variant with misses*, which counts a missing delivery as infinitely
/// late. At the end of an invalid run, such as one whose values have missed nodes, a goal reads the
/// variant in place of the latency.
///
/// In this file, `share` means a quantile: 0.5 for the median, and 1 for the maximum.
extension Metric {
    /// Returns true if two reaches differ by at most 1 % of the larger.
    package static func isSameReach(_ one: Double, _ other: Double) -> Bool {
        min(one, other) >= 0.99 * max(one, other)
    }

    /// True if a goal on this metric demands some reach by itself. If none of the user's goals
    /// does, only the settings with the highest reach can be the answer.
    ///
    /// The goal's time is ignored, although only a goal for the end of a run reads a variant.
    package var demandsReachAsGoal: Bool {
        // These count nodes and values, or measure the way to 90 % or 95 % of the live nodes.
        if Self.reachMetrics.contains(self) || Self.allCoverageMetrics.contains(self) {
            return true
        }

        if Self.variantsWithMisses[self] != nil { return true }

        // These times already count a miss as infinitely late.
        return Self.quantilesAboveMinimum.contains { share in
            self == Self.timeToAllNodes(share) || self == Self.timeToNearlyAllNodes(share)
        }
    }

    /// The variant with misses for each of these metrics, which leave out missing deliveries:
    ///
    ///     latency               the time until all live nodes have a value, if they ever do
    ///     stableLatency         the time until clients' reads keep showing a value
    ///     deliveryLatency       the time until one node has a value
    ///     meanDeliveryLatency   the mean of those times
    ///     rounds                the gossip rounds until convergence
    fileprivate static let variantsWithMisses: [Metric: Metric] = {
        var variants: [Metric: Metric] = [:]
        func addVariant(of metric: Metric, _ value: @escaping @Sendable (RunReport) -> Double?) {
            let name = "\(metric.name) with misses"
            variants[metric] = Metric(name, metric.unit, metric.title, noDefinition, .report(value))
        }

        addVariant(of: meanDeliveryLatency) { report in
            report.missedDeliveryCount > 0 ? .infinity : meanDeliveryLatency.value(in: report)
        }
        addVariant(of: rounds) { report in
            let isAnyValueIncomplete = report.isNeverComplete(at: 1)
            return isAnyValueIncomplete ? .infinity : rounds.value(in: report)
        }

        for share in quantilesAboveMinimum {
            // `timeToAllNodes` is `latency` with the misses counted.
            variants[latency(share)] = timeToAllNodes(share)
            addVariant(of: stableLatency(share)) { report in
                report.isNeverComplete(at: share)
                    ? .infinity : stableLatency(share).value(in: report)
            }
            addVariant(of: deliveryLatency(share)) { $0.deliveryLatencyWithMisses(at: share) }
        }
        return variants
    }()
}

extension RunReport {
    /// Returns true if so many values never reached all nodes that the quantile `share` of the
    /// values' latencies falls among them. For the maximum, one such value is enough.
    fileprivate func isNeverComplete(at share: Double) -> Bool {
        Metric.timeToAllNodes(share).value(in: self) == .infinity
    }

    /// Returns the quantile `share` of the latencies of all due deliveries, in milliseconds. The
    /// missed deliveries rank last, so it is infinite if the quantile falls among them.
    ///
    /// With 80 deliveries made and 20 missed, the median is the 50th of 100. That is the quantile
    /// 50 / 80 of those that were made.
    fileprivate func deliveryLatencyWithMisses(at share: Double) -> Double? {
        let madeCount = Double(deliveryLatencies.count)
        let rank = share * (madeCount + Double(missedDeliveryCount))
        guard madeCount > 0, rank <= madeCount else { return .infinity }
        return deliveryLatencies.quantile(rank / madeCount)?.inMilliseconds
    }
}

extension RunOutcome {
    /// Returns the quantity that a goal reads in place of `operand`. For a latency at the end of an
    /// invalid run, that is the variant with the missing deliveries; otherwise it is `operand`.
    package func quantityForGoal(_ operand: Quantity) -> Quantity {
        let isAtEnd = operand.instant == nil
        guard !isValid, isAtEnd, let variant = Metric.variantsWithMisses[operand.metric] else {
            return operand
        }
        return Quantity(variant)
    }
}
