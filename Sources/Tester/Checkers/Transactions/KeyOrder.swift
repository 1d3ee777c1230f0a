/// The assumption from which the version order of each register is inferred.
///
/// A key's *version order* is the order in which it held its values. A history reveals that order
/// only in part, so the user can choose further assumptions. For example, if three clients in turn
/// write 1, write 2 and read 1, only `linearizable` shows that the read is stale.
package enum KeyOrder: Sendable {
    /// A transaction that reads 1 from a key and then writes 2 puts 1 before 2. This is the only
    /// assumption that Maelstrom makes.
    case ofTransactions
    /// In addition, no client observes a version older than a version that it observed before.
    case sequential
    /// In addition, no transaction observes a version older than any observed before it began.
    case linearizable
}
