/// Keeps a protocol from looking good merely because its values get to few nodes. The fraction of
/// the nodes that they get to is its *reach*.
///
/// A *goal* is a condition such as `latency <= 500`, for which the user wants the best settings.
/// Most latencies cover only the deliveries that have happened, so settings that reach just the
/// nearest nodes would meet it easily. There are two defences:
///
/// * In an invalid run, such as one whose values have missed nodes, a goal reads a variant of the
///   latency in which a missing delivery is infinitely late (`RunOutcome.judged`).
/// * If no goal demands any reach (`boundsReach`), the search for the best settings considers only
///   those with the highest reach (`isSameReach`).
///
/// The latencies come in families, with one metric for each quantile. In this file, `share` always
/// means that quantile: 0.5 for the median, and 1 for the maximum.
///
/// Two families count a miss as infinitely late, and so need no variant:
///
///     untilAll         the time until all live nodes have a value
///     untilNearlyAll   the time until 99 % of them have it
///
/// Three families leave misses out, so `variantsWithMisses` has a variant for each:
///
///     latency          like `untilAll`, but only over the values that reached all live nodes
///     stable           the time until clients' reads keep showing a value
///     delivery         the time until one node has a value
///
/// Two single metrics also leave misses out and have variants: `deliveryMean`, and `rounds`, the
/// gossip rounds until convergence.
extension Metric {
    /// Returns true if two reaches differ by at most 1 % of the larger.
    package static func isSameReach(_ one: Double, _ other: Double) -> Bool {
        min(one, other) >= 0.99 * max(one, other)
    }

    /// True if a goal on this metric is taken to demand some reach, so that the second defence is
    /// skipped.
    ///
    /// The time of the goal is not considered, although the first defence works only at the end of
    /// a run. So a goal on `latency` at an earlier instant has neither defence.
    package var boundsReach: Bool {
        // `ofReach` has counts of nodes and values, such as `reached`. `coverageColumns` has the
        // time, the rounds and the messages until 90 % or 95 % of the live nodes have a value.
        if Self.ofReach.contains(self) || Self.coverageColumns.contains(self) { return true }

        // These metrics leave misses out, but a goal on them does not: at the end of a run with
        // misses, it reads their variant instead (the first defence).
        let hasVariantWithMisses = Self.variantsWithMisses[self] != nil
        if hasVariantWithMisses { return true }

        // These two families count misses themselves. They have no metric for the minimum.
        return Self.sharesAboveMinimum.contains { share in
            self == Self.untilAll(share) || self == Self.untilNearlyAll(share)
        }
    }

    /// For each latency that leaves out missing deliveries, the variant that counts them as
    /// infinitely late.
    fileprivate static let variantsWithMisses: [Metric: Metric] = {
        var variants: [Metric: Metric] = [:]
        func addVariant(of metric: Metric, _ value: @escaping @Sendable (RunReport) -> Double?) {
            variants[metric] = Metric(
                "\(metric.name) with misses", metric.unit, metric.title, noDefinition,
                .report(value))
        }

        addVariant(of: deliveryMean) { report in
            report.missedDeliveryCount > 0 ? .infinity : deliveryMean.value(in: report)
        }
        addVariant(of: rounds) { report in
            let isAnyValueIncomplete = report.isNeverComplete(at: 1)
            return isAnyValueIncomplete ? .infinity : rounds.value(in: report)
        }

        for share in sharesAboveMinimum {
            // `latency` needs no new variant, because `untilAll` is just that.
            variants[latency(share)] = untilAll(share)
            addVariant(of: stable(share)) { report in
                report.isNeverComplete(at: share) ? .infinity : stable(share).value(in: report)
            }
            addVariant(of: delivery(share)) { $0.deliveryLatencyWithMisses(at: share) }
        }
        return variants
    }()
}

extension RunReport {
    /// Returns true if so many values never reached all nodes that the quantile `share` of the
    /// values' latencies falls among them. For the maximum, one such value is enough.
    fileprivate func isNeverComplete(at share: Double) -> Bool {
        Metric.untilAll(share).value(in: self) == .infinity
    }

    /// Returns the quantile `share` of the latencies of all due deliveries, in milliseconds. The
    /// missed deliveries rank last, so it is infinite if the quantile falls among them.
    ///
    /// With 80 deliveries made and 20 missed, the median is the 50th of 100. That is the quantile
    /// 50 / 80 of those that were made.
    fileprivate func deliveryLatencyWithMisses(at share: Double) -> Double? {
        let madeCount = Double(deliveries.count)
        let rank = share * (madeCount + Double(missedDeliveryCount))
        guard madeCount > 0, rank <= madeCount else { return .infinity }
        return deliveries.quantile(rank / madeCount)?.inMilliseconds
    }
}

extension RunOutcome {
    /// Returns the quantity that a goal reads in place of `operand`. For a latency at the end of an
    /// invalid run, that is the variant with the missing deliveries; otherwise it is `operand`.
    package func judged(_ operand: Quantity) -> Quantity {
        let isAtEnd = operand.instant == nil
        guard !isValid, isAtEnd, let variant = Metric.variantsWithMisses[operand.metric] else {
            return operand
        }
        return Quantity(variant)
    }
}
