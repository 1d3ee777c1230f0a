import Drawing
import Engine
import Text

/// The cost of a run in `TrafficPane`, and a bar that divides the messages by their *outcomes*,
/// such as useful (it brought a new value) or redundant:
///
/// ```
///  27.8 messages per operation
///  ███████████████▒▒▒▒▒▒▒▒▒▒│▒▒▒▒▒▒▒▒▒·▁▁▁│
///  █ 11.5 useful  ▒ 15.3 redundant
///  · 1.0 undelivered  │ 20 and 30 allowed
/// ```
///
/// An *operation* is a client's request, such as a read or the broadcast of a value.
extension TrafficPane {
    /// The unit in which the pane states the cost.
    enum CostUnit {
        /// `27.8 messages per operation`, the usual unit.
        case messagesPerOperation
        /// `56 messages per value`, for a run in which each operation is one value.
        case messagesPerValue
        /// `4.87 duplicates per node`, for a run that measures the deliveries of values to nodes.
        case duplicatesPerNode
        /// `4,800 messages sent`, for a protocol that has no values.
        case messagesSent
    }

    // MARK: The cost

    var costUnit: CostUnit {
        guard snapshot.protocolState.hasValues else { return .messagesSent }
        if measuresDeliveries { return .duplicatesPerNode }
        // Under load, the cost per operation is far too low while the first values spread.
        let prefersCostPerValue = messagesPerValue != nil || snapshot.isUnderLoad
        if areBothCostsEquivalent && prefersCostPerValue { return .messagesPerValue }
        return .messagesPerOperation
    }

    /// The cost with its unit; nil while there are too few values for a cost per operation.
    var costText: StyledText? {
        switch costUnit {
        case .messagesPerOperation:
            OperationCost(snapshot).map { .metric($0.text) + .label(" messages per operation") }
        case .messagesPerValue: perValueText
        case .duplicatesPerNode: snapshot.duplicatesText
        case .messagesSent: snapshot.sentText
        }
    }

    /// The messages per value as a further detail; empty if they are the cost or not known yet.
    var perValueDetail: [StyledText] {
        guard costUnit != .messagesPerValue, let perValueText else { return [] }
        return [perValueText]
    }

    /// True if the messages per value and the messages per operation measure the same thing: every
    /// operation is a broadcast, and no steady load keeps some values spreading.
    private var areBothCostsEquivalent: Bool {
        let hasSteadyLoad = snapshot.scenario.workload.sendsAtRandomTimes
        let traffic = statistics.traffic
        return !hasSteadyLoad && traffic.operationCount == traffic.broadcastCount
    }

    /// The messages per value; nil until some value has finished spreading.
    private var messagesPerValue: Double? { snapshot.valueOnceSpread(.messagesPerValue) }

    private var perValueText: StyledText? {
        messagesPerValue.map { .metric($0.asMessageCount) + .label(" \($0.messageNoun) per value") }
    }

    // MARK: The outcomes

    /// Returns the bar of outcomes and its legend.
    func outcomeLines(columns: Int) -> [StyledText] {
        guard snapshot.spreadsValues else { return [] }
        guard snapshot.areOutcomesKnown else {
            return "Outcomes unknown: some values were not found in the messages."
                .wrapped(to: columns, style: .label)
        }
        return outcomeBar.lines(columns: columns)
    }

    /// The share of useful messages, which stands in for the bar if the pane has a single line.
    var usefulShare: StyledText {
        let outcomes = statistics.traffic.outcomes
        guard snapshot.spreadsValues, snapshot.areOutcomesKnown, outcomes.total > 0 else {
            return .empty
        }
        let percent = 100 * Double(outcomes[.useful]) / Double(outcomes.total)
        return .metric("\(percent.withNoDecimals) %") + .label(" useful")
    }

    private var outcomeBar: TrafficBar {
        switch costUnit {
        case .messagesPerOperation: barPerOperation
        case .messagesPerValue: barPerValue ?? barPerOperation
        case .duplicatesPerNode, .messagesSent: TrafficBar(counts: statistics.traffic.outcomes)
        }
    }

    private var barPerOperation: TrafficBar {
        let traffic = statistics.traffic
        var bar = TrafficBar(counts: traffic.outcomes, divisor: traffic.operationCount)

        // Two of Fly.io's challenges, which are standard tests, allow 20 and 30 messages per
        // operation. Mark these limits if the run has the cluster and the load of those tests.
        if ChallengeLimits.areMeant(for: snapshot.scenario) {
            bar.limits = ChallengeLimits.all.map(\.messagesPerOperation).sorted()
        }
        return bar
    }

    /// The bar in messages per value; nil until some value has finished spreading.
    private var barPerValue: TrafficBar? {
        // The bar takes whole numbers, so it gets tenths of a message to keep one decimal.
        guard let tenths = snapshot.outcomesPerValue(scale: 10) else { return nil }
        return TrafficBar(counts: tenths, divisor: 10)
    }
}

extension ClusterSnapshot {
    /// The cost of a run without values: `4,800 messages sent`.
    var sentText: StyledText {
        let count = statistics.traffic.serverSendCount
        return .metric(count.grouped) + .label(count == 1 ? " message sent" : " messages sent")
    }
}
