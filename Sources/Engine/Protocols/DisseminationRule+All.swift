extension DisseminationRule {
    /// The built-in rules for spreading a value (`--protocol`), with their default settings, in
    /// menu order. Each is declared beside its protocol in this folder.
    package static let all = [
        flood, infectAndDie(), direct, antiEntropyOnly, plumtree(), hub, memberlist(), rumor(),
        pushSum(), gossipSub(), ackedFlood,
    ]
}
