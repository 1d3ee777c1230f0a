/// Keeps goals and races from rewarding a setting for its low *reach*, the share of the nodes that
/// its values get to.
///
/// Most latencies cover only the deliveries that have happened, so a protocol that reaches just the
/// nearest nodes would look fast. In an invalid run, a goal therefore reads a variant of the
/// latency in which a missing delivery is infinitely late.
extension Metric {
    /// Returns true if two shares of the nodes differ by at most 1 %.
    package static func isSameReach(_ one: Double, _ other: Double) -> Bool {
        min(one, other) >= 0.99 * max(one, other)
    }

    /// True if a goal on the metric says how many nodes a value must reach.
    package var boundsReach: Bool {
        if Self.ofReach.contains(self) || Self.coverageColumns.contains(self) { return true }
        if Self.withMisses[self] != nil { return true }
        return Quantiles<Int>.shares.dropFirst().contains { share in
            self == Self.untilAll(share) || self == Self.untilNearlyAll(share)
        }
    }

    /// The latencies that leave out missing deliveries, each with a metric that counts them as
    /// infinitely late.
    fileprivate static let withMisses: [Metric: Metric] = {
        var metrics: [Metric: Metric] = [:]
        func add(_ metric: Metric, _ value: @escaping @Sendable (RunReport) -> Double?) {
            metrics[metric] = Metric(
                "\(metric.name) with misses", metric.unit, metric.title, "", .report(value))
        }

        add(deliveryMean) { $0.missedDeliveryCount > 0 ? .infinity : deliveryMean.value(in: $0) }
        add(rounds) { $0.isNeverComplete(at: 1) ? .infinity : rounds.value(in: $0) }

        // All quantiles but the minimum.
        for share in Quantiles<Int>.shares.dropFirst() {
            metrics[latency(share)] = untilAll(share)
            add(stable(share)) {
                $0.isNeverComplete(at: share) ? .infinity : stable(share).value(in: $0)
            }
            add(delivery(share)) { $0.deliveryLatencyWithMisses(at: share) }
        }
        return metrics
    }()
}

extension RunReport {
    /// Returns true if the quantile `share` of the values' times to all nodes is "never".
    fileprivate func isNeverComplete(at share: Double) -> Bool {
        Metric.untilAll(share).value(in: self) == .infinity
    }

    /// Returns the quantile `share` of the latencies of all due deliveries, in milliseconds. The
    /// missed deliveries rank last, so it is infinite if the quantile falls among them.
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
        guard !isValid, operand.instant == nil, let metric = Metric.withMisses[operand.metric]
        else { return operand }
        return Quantity(metric)
    }
}
