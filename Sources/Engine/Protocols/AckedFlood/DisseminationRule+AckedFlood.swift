extension DisseminationRule {
    /// The time after which an unacknowledged value is sent again.
    package static let retryInterval = SettingKey("retry-interval", default: TimeSpan.seconds(1))

    package static let ackedFlood = DisseminationRule(
        settings: [retryInterval.setting()],
        traits: ProtocolTraits(
            name: "acked-flood", routing: .scenarioTopology,
            strategyType: { _ in AckedFloodNode.self },
            sending: .init(retriesInBatches: true),
            recovery: .init(partialRepair: { _ in Repair(name: "retries", scope: .lostMessages) }),
            messages: .init(verbs: [
                AckedFloodNode.Verb.forward, AckedFloodNode.Verb.retry, AckedFloodNode.Verb.ack,
            ]),
            wording: .init(summary: "to all neighbours, until they acknowledge it")))
}

extension BroadcastProtocol {
    /// The time between retries if each value is retried in a message of its own; otherwise nil.
    package var singleRetryInterval: TimeSpan? {
        batching == .eager ? rule[DisseminationRule.retryInterval] : nil
    }
}
