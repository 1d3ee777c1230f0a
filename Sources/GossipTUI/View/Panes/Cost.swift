import Drawing
import Engine
import Text

/// The messages per operation, once there are enough samples to show the number.
struct Cost {
    let total: Double
    /// The part of the total that anti-entropy accounts for; 0 if that is unknown.
    let repair: Double

    /// The sample size that suffices: complete values or, if values are lost or the workload has
    /// none, operations.
    private static let enough = (values: 3, operations: 50)

    /// Creates the cost of a run; nil at the start, when most messages for the first values have
    /// not been sent yet.
    init?(_ run: ClusterSnapshot) {
        let traffic = run.statistics.traffic
        guard let total = traffic.messagesPerOperation,
            run.phase == .finished || run.statistics.propagation.count >= Self.enough.values
                || traffic.operationCount >= Self.enough.operations
        else { return nil }
        self.total = total
        // Traffic counts include messages of any other purpose among the repairs.
        let isKnown = run.scenario.broadcastProtocol.traits.verbs.allSatisfy {
            $0.purpose == .dissemination || $0.purpose == .repair
        }
        repair = isKnown && !run.runsProtocolFile ? traffic.repairsPerOperation ?? 0 : 0
    }

    /// The total: `27.8`, `1,944`.
    var text: String { total < 100 ? total.withOneDecimal : total.whole }

    /// The breakdown, `28 to spread + 13 to repair`; nil without anti-entropy traffic.
    var parts: String? {
        let number = { (part: Double) in part < 10 ? part.withOneDecimal : part.whole }
        return repair > 0
            ? "\(number(total - repair)) to spread + \(number(repair)) to repair" : nil
    }
}

extension ClusterSnapshot {
    /// The redundant copies per node and value: `4.87 duplicates per node`.
    var duplicatesText: StyledText {
        let metric = Metric.duplicatesPerNode
        guard let count = self[.settledDuplicates] else { return .label("\(metric.title): –") }
        return .metric(count.withTwoDecimals) + .label(" \(metric.title)")
    }
}
