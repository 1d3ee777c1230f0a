/// The limit on the bytes that a node sends in answer to the requests of one peer.
///
/// An answer carries all entries that the peer's version vector lacks, however many.
///
/// A request shows that the peer can send, but not that it can receive: behind a one-way cut, it
/// keeps requesting entries that never reach it. So after 16 kB of values, the budget is
/// *exhausted*, and the peer gets no further answer until there is evidence that it can receive.
struct AnswerBudget: Sendable {
    private static let byteLimit = 16_000

    /// The bytes of the values in all answers since the budget was last renewed.
    private var spentBytes = 0
    /// The entries of the answer that has exhausted the budget; nil while it is not exhausted.
    private var exhaustingAnswer: VersionVector?

    /// Returns the entries of `log` that the peer's `vector` lacks, and spends their bytes; nil if
    /// the budget is exhausted. A vector that contains the exhausting answer renews the budget.
    mutating func nextAnswer(
        to vector: VersionVector, from log: OriginLog, on host: inout some NodeHost
    ) -> [SequencedValue]? {
        if let exhaustingAnswer {
            // That answer has repeated whatever the peer lacked of the earlier answers, so it is
            // the only one to check. A vector that has merely grown would prove nothing, because a
            // third node may be sending to the peer.
            let hasWholeAnswer = exhaustingAnswer.subtracting(vector).isEmpty
            guard hasWholeAnswer else { return nil }
            renew()
        }

        let missing = log.entries(missingFrom: vector)
        for entry in missing { spentBytes += host.size(of: entry.value) }
        if spentBytes >= Self.byteLimit { exhaustingAnswer = VersionVector(of: missing) }
        return missing
    }

    /// Call this when the peer has shown that it can receive.
    mutating func renew() {
        spentBytes = 0
        exhaustingAnswer = nil
    }
}
