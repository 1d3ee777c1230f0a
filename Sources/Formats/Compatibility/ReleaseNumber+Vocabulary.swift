/// The *vocabulary* of each release: the names of the options, presets, protocols and topologies
/// that it could print in a command line for repeating a run.
///
/// People copy such lines from reports, and a line may not say which release printed it. The
/// vocabulary then rules releases out: a line with the word `gossipsub` cannot come from 0.7.0.
extension ReleaseNumber {
    // These made-up words stand for features that have no name in a line, such as the percentage in
    // `kill 30%`.
    static let singleMessagesFeature = "(single-messages)"
    static let percentagesFeature = "(percentages)"
    static let anyGraphFeature = "(any-graph)"

    /// The words that each release has added to the lines that it prints. The first row also has
    /// those of earlier releases.
    private static let vocabulary = [
        VocabularyRow(
            ReleaseNumber(0, 6),
            """
            preset node-count topology rate time-limit latency latency-map latency-dist loss \
            network nemesis nemesis-interval dissemination dissemination-fanout batch-interval \
            send-empty-batches gossip-mode gossip-interval gossip-fanout gossip-clock gossip-relay \
            recovery seed value-size round-trip bandwidth link-bandwidth retransmit-mult \
            graft-after durable tcp rest probes probe-interval probe-timeout suspicion-mult \
            indirect-checks lifeguard stall \
            maelstrom-grid blog-fault-tolerant blog-heap blog-heap-batched frontier-3d frontier-3e \
            low-latency memberlist-lan memberlist-wan memberlist-local \
            flood infect-and-die direct none plumtree hub memberlist \
            grid line total tree2 tree3 tree4 ring star heap chords
            """
        ),
        VocabularyRow(
            ReleaseNumber(0, 7),
            """
            legacy-memberlist rejoin-interval dead-gossip-time until-converged round-interval \
            rumor-counter gossip-peers strict-rounds epidemic rumor push-sum \
            \(singleMessagesFeature) \(anyGraphFeature)
            """
        ),
        VocabularyRow(
            ReleaseNumber(0, 8),
            """
            legacy-convergence topology-format link-latency protocol value-interval warm-up d \
            d-low d-high d-out d-lazy heartbeat-interval prune-backoff gossip-factor mcache-len \
            mcache-gossip idontwant idontwant-threshold validation flood-publish \
            flood-publish-limit silent-nodes ethereum gossipsub \(percentagesFeature)
            """
        ),
        VocabularyRow(
            ReleaseNumber(0, 9),
            "fanout push-pull-interval retry-interval acked-flood push pull push-pull"
        ),
    ]

    /// Returns true if this release could print `word`. Releases after the last row of the
    /// vocabulary count as having every word.
    func couldPrint(_ word: String) -> Bool {
        let isAfterLastRow = Self.vocabulary.allSatisfy { $0.release < self }
        if isAfterLastRow { return true }

        return Self.vocabulary.contains { $0.release <= self && $0.words.contains(word[...]) }
    }
}

/// The words that one release has added to the vocabulary.
private struct VocabularyRow {
    let release: ReleaseNumber
    let words: [Substring]

    /// Creates the row from words that are separated by spaces.
    init(_ release: ReleaseNumber, _ text: String) {
        self.release = release
        words = text.split(separator: " ")
    }
}
