import Engine
import Formats

/// The choice of the metrics by which a sweep compares its combinations.
extension SweepReport {
    private static let deliveryAxes = Axes(
        x: Quantity(.duplicatesPerNode), y: Quantity(.meanDeliveryLatency))

    /// The largest number of tasks that each get an answer.
    static let maxAnsweredTasks = 8

    /// True if the question is the latency per delivery, and its cost in duplicates and bytes.
    ///
    /// Under a bandwidth limit, the number of messages is a poor measure, because a message of 100
    /// bytes and a message of 100 kB would count alike. Rounds and the challenges' cluster without
    /// a value size keep their own measures, and so do stored runs that lack the metrics of
    /// deliveries.
    var isAboutDeliveries: Bool {
        let isAsked = combinations.lazy.map(\.scenario).contains { scenario in
            let isChallenge =
                ChallengeLimits.areMeant(for: scenario) && scenario.workload.valueSize == 0
            return scenario.workload.valueInterval != nil
                || scenario.network.hasBandwidthLimit && !isChallenge
        }
        return isAsked && !(endsAtConvergence && hasRounds)
            && combinations.lazy.flatMap(\.outcomes).allSatisfy {
                Metric.duplicatesPerNode.value(in: $0) != nil
            }
    }

    /// False if no run has clients, so that only messages and a protocol's own metrics count.
    var hasClients: Bool {
        combinations.isEmpty || combinations.contains(where: \.scenario.hasClients)
    }

    /// The metrics of protocol files that any run has.
    var fileMetrics: [Metric] {
        combinations.flatMap(\.outcomes).protocolMetrics.filter { $0.unit == .real }
    }

    /// The messages along a numeric option or, failing that, the first recorded mean by messages.
    var axesWithoutClients: Axes {
        if let name = CombinationNames(SweepReport(combinations)).lineOption,
            let option = try? Quantity(parsing: "--\(name)")
        {
            return Axes(x: option, y: Quantity(.messages))
        }
        let mean = fileMetrics.first { $0.name.hasSuffix(".mean") }
        return Axes(x: Quantity(.messages), y: Quantity(mean ?? .bytes))
    }

    /// Returns the report with the axes that the user has chosen, and default axes for those that
    /// are nil.
    func choosingAxes(x: Quantity? = nil, y: Quantity? = nil) -> SweepReport {
        var report = self
        if x == nil && y == nil && hasClients {
            if isAboutDeliveries, !CombinationNames(self).isNodeCountSweep {
                report.chosenAxes = Self.deliveryAxes
            }
            return report
        }
        let usual = !hasClients ? axesWithoutClients : isAboutDeliveries ? Self.deliveryAxes : axes
        // A default that the user has taken for the other axis changes places.
        report.chosenAxes = Axes(
            x: x ?? (y?.metric == usual.x.metric ? usual.y : usual.x),
            y: y ?? (x?.metric == usual.y.metric ? usual.x : usual.y))
        return report
    }

    /// Returns the Pareto front of each task; none if there is nothing to compare, or if less is
    /// not better on an axis.
    func paretoFronts(_ names: CombinationNames) -> [[Int]] {
        guard let chosenAxes else { return [front] }
        let tasks = names.tasks(of: self)
        let areCosts = [chosenAxes.x, chosenAxes.y].allSatisfy {
            hasClients && $0.metric.subject != .settings && $0.metric.unit != .real
                && !$0.metric.name.hasPrefix("reached")
        }
        return areCosts && tasks.count < combinations.count ? tasks.map(front(among:)) : []
    }

    /// Returns the lowest combination of each task on each of the chosen axes.
    func lowestOnAxesFacts(_ names: CombinationNames) -> [Fact] {
        let (fronts, axes) = (paretoFronts(names), axes)
        guard fronts.count <= Self.maxAnsweredTasks else { return [] }
        let titles =
            axes == Self.deliveryAxes ? ["fastest", "cheapest"] : ["lowest y", "lowest x"]
        let ends = [fronts.compactMap(\.last), fronts.compactMap(\.first)]
        return zip(titles, ends).flatMap { title, indices in
            indices.map { index in
                let values = [axes.y, axes.x].map { quantity in
                    let mean = combinations[index].mean(of: quantity).mean
                    return "\(quantity.text) \(quantity.metric.text(of: mean))"
                }
                return Fact(
                    index == indices[0] ? title : "",
                    "\(names.name(of: combinations[index])): \(values.joined(separator: ", "))")
            }
        }
    }
}
