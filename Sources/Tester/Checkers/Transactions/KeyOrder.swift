/// The assumption from which the version order of each register is inferred.
///
/// The *version order* is the order in which a register held its values. A history reveals it only
/// in part, so the user can choose further assumptions. For example, if three clients in turn write
/// 1, write 2 and read 1, only `linearizable` shows that the read is stale.
package enum KeyOrder: Sendable {
    /// Only a transaction that reads and then writes a key orders its versions, as in Maelstrom.
    case ofTransactions
    /// In addition, no client observes a version older than a version that it observed before.
    case sequential
    /// In addition, no transaction observes a version older than any observed before it began.
    case linearizable
}
