/// The data type that a workload's nodes implement, which decides how it is run and diagnosed.
package enum WorkloadKind: Sendable {
    /// No shared data, so each node can reply on its own: `echo` and `unique-ids`.
    case independent
    /// A grow-only set, all of which the final reads must return: `broadcast` and `g-set`.
    case set
    /// A counter, whose sum the final reads must return: `g-counter` and `pn-counter`.
    case counter
    /// An append-only log per key, which clients poll to its end: `kafka`.
    case log
    /// A register or a list per key, with every read checked: `lin-kv` and the transactions.
    case register
}

extension MaelstromWorkload {
    package var hasFinalReads: Bool { kind == .set || kind == .counter || kind == .log }
    /// True if the final reads may be repeated: each returns its node's whole state.
    package var canRepeatFinalReads: Bool { kind == .set || kind == .counter }
    /// True if each log, register or list has a key, by which requests name it.
    package var hasKeys: Bool { kind == .log || kind == .register }
    /// True if nodes need each other's data to reply correctly.
    package var needsReplication: Bool { kind != .independent }
}
