/// Keeps goals and races from rewarding a setting for reaching few nodes.
///
/// Most latencies cover only what has arrived. In a goal, a delivery that never happens is late.
extension Metric {
    /// Returns true if two shares of the nodes differ by at most 1 %.
    package static func isSameReach(_ one: Double, _ other: Double) -> Bool {
        min(one, other) >= 0.99 * max(one, other)
    }

    /// True if a goal on the metric says how many nodes a value must reach.
    package var boundsReach: Bool {
        let shares = Quantiles<Int>.shares.dropFirst()
        let quantiles: [(Double) -> Metric] = [Self.untilAll, Self.untilNearlyAll]
        return Self.ofReach.contains(self) || Self.withMisses[self] != nil
            || Self.coverageColumns.contains(self)
            || quantiles.contains { shares.map($0).contains(self) }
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
        add(rounds) { untilAll(1).value(in: $0) == .infinity ? .infinity : rounds.value(in: $0) }
        for share in Quantiles<Int>.shares.dropFirst() {
            metrics[latency(share)] = untilAll(share)
            add(stable(share)) {
                untilAll(share).value(in: $0) == .infinity ? .infinity : stable(share).value(in: $0)
            }
            add(delivery(share)) { report in
                let count = Double(report.deliveries.count)
                let rank = share * (count + Double(report.missedDeliveryCount))
                guard count > 0, rank <= count else { return .infinity }
                return report.deliveries.quantile(rank / count)?.inMilliseconds
            }
        }
        return metrics
    }()
}

extension RunOutcome {
    /// Returns the quantity that a goal reads in place of `operand`.
    package func judged(_ operand: Quantity) -> Quantity {
        guard !isValid, operand.instant == nil, let metric = Metric.withMisses[operand.metric]
        else { return operand }
        return Quantity(metric)
    }
}
