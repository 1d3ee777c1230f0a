// Two rules keep a protocol from looking good in a goal merely because its values get to few nodes.
//
// 1. Most latencies cover only the deliveries that have happened, so a protocol that serves just
//    the nearest nodes would look fast. A goal therefore judges a failed run by the latency's
//    *variant with misses*, which counts a missing delivery as infinitely late.
// 2. Some goals, such as a limit on messages, ignore the *reach*, the share of the nodes that the
//    values get to. If the user has only such goals, the search for the best settings considers
//    only those within 1 % of the highest reach.

// MARK: - Rule 1: variants with misses

extension RunOutcome {
    /// Returns the quantity by which a goal on `quantity` judges this run. If the run has failed
    /// its final checks, for example because a value has missed a node, a quantity at the end of
    /// the run is replaced by its variant with misses, if it has one.
    package func quantityForGoal(_ quantity: Quantity) -> Quantity {
        let isAtEndOfRun = quantity.instant == nil
        guard !isValid, isAtEndOfRun else { return quantity }
        guard let variant = Metric.variantsWithMisses[quantity.metric] else { return quantity }
        return Quantity(variant)
    }
}

extension Metric {
    /// The variant with misses for each of these metrics. The last three exist for each quantile
    /// `q`, which is 0.5 for the median and 1 for the maximum.
    ///
    ///     meanDeliveryLatency   the mean time until one node has a value
    ///     rounds                the gossip rounds until convergence
    ///     latency(q)            the time until all live nodes have a value, if they ever do
    ///     stableLatency(q)      the time until clients' reads keep showing a value
    ///     deliveryLatency(q)    the time until one node has a value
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

        // A minimum needs no variant, because adding infinite times does not change it.
        for quantile in quantilesAboveMinimum {
            // `timeToAllNodes` is `latency` with the misses counted.
            variants[latency(quantile)] = timeToAllNodes(quantile)
            addVariant(of: stableLatency(quantile)) { report in
                report.isNeverComplete(at: quantile)
                    ? .infinity : stableLatency(quantile).value(in: report)
            }
            addVariant(of: deliveryLatency(quantile)) { $0.deliveryLatencyWithMisses(at: quantile) }
        }
        return variants
    }()
}

extension RunReport {
    /// Returns true if so many values never reached all live nodes that the `quantile` of the
    /// values' latencies falls among them. For the maximum, one such value is enough.
    fileprivate func isNeverComplete(at quantile: Double) -> Bool {
        Metric.timeToAllNodes(quantile).value(in: self) == .infinity
    }

    /// Returns the `quantile` of the latencies of all deliveries, made or missed, in milliseconds.
    /// The missed deliveries rank last, so it is infinite if the quantile falls among them.
    ///
    /// With 80 deliveries made and 20 missed, the median is the 50th of 100. That is the quantile
    /// 50 / 80 of those that were made.
    fileprivate func deliveryLatencyWithMisses(at quantile: Double) -> Double? {
        let madeCount = Double(deliveryLatencies.count)
        let rank = quantile * (madeCount + Double(missedDeliveryCount))
        guard madeCount > 0, rank <= madeCount else { return .infinity }
        return deliveryLatencies.quantile(rank / madeCount)?.inMilliseconds
    }
}

// MARK: - Rule 2: reach

extension Quantity {
    /// True if a goal on this quantity is assumed to take account of the reach. The search for the
    /// best settings then does not keep to those with the highest reach.
    package var demandsReachAsGoal: Bool {
        let measuresReach = Metric.reachMetrics.contains(metric)
        let needsMostNodes = Metric.allCoverageMetrics.contains(metric)
        let isAtEndOfRun = instant == nil
        let hasVariantWithMisses = isAtEndOfRun && Metric.variantsWithMisses[metric] != nil
        return measuresReach || needsMostNodes || hasVariantWithMisses || metric.isTimeWithMisses
    }
}

extension Metric {
    /// True if this time needs no variant: a value that reaches too few nodes counts as infinite.
    fileprivate var isTimeWithMisses: Bool {
        Self.quantilesAboveMinimum.contains { quantile in
            self == Self.timeToAllNodes(quantile) || self == Self.timeToNearlyAllNodes(quantile)
        }
    }

    /// Returns true if two reaches differ by at most 1 % of the larger.
    package static func isSameReach(_ one: Double, _ other: Double) -> Bool {
        min(one, other) >= 0.99 * max(one, other)
    }
}
