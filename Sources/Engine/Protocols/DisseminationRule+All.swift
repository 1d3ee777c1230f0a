extension DisseminationRule {
    /// All rules with their default settings, in menu order.
    package static let all = [
        flood, infectAndDie(), direct, gossipOnly, plumtree(), hub, memberlist(), rumor(),
        pushSum(), gossipSub(), ackedFlood,
    ]
}
