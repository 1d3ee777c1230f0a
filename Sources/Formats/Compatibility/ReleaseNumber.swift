import Engine
package import JSON
import Text

/// The version number of a release, such as 0.9.0. Stored runs, and command lines that repeat a
/// run, are read according to the release that wrote them.
package struct ReleaseNumber: Comparable, Hashable, Sendable, CustomStringConvertible {
    /// The major, the minor and the patch number.
    private let parts: [Int]

    /// The version of these programs. If it cannot be parsed, it counts as later than any release.
    package static let current = ReleaseNumber(Release.version) ?? ReleaseNumber(.max, 0)

    /// The last release that wrote files which do not tell their release.
    private static var lastWithUnnamedFiles: ReleaseNumber { ReleaseNumber(0, 10) }

    init(_ major: Int, _ minor: Int) { parts = [major, minor, 0] }

    /// Creates the number from text such as `0.9.0` or `0.9`; nil for any other text.
    package init?(_ text: some StringProtocol) {
        let words = String(text).split(separator: ".", omittingEmptySubsequences: false)
        let numbers = words.compactMap { Int(digits: $0) }
        guard numbers.count == words.count, (2...3).contains(numbers.count) else { return nil }

        let lacksPatchNumber = numbers.count == 2
        parts = lacksPatchNumber ? numbers + [0] : numbers
    }

    /// Creates the only release that had `engine`; nil if several releases have it.
    init?(having engine: EngineVersion) {
        // Engines 1, 2 and 3 belong to 0.4.0, 0.5.0 and 0.6.0. All later releases have engine 4.
        guard engine.number <= 3 else { return nil }
        self.init(0, 3 + engine.number)
    }

    /// Creates the number of the release that wrote `file`. If the file does not say, this is the
    /// latest release that could have written it.
    package init(of file: JSONValue) {
        let named = ReleaseNumber(file.text(at: "version"))
        let ofEngine = (try? EngineVersion(of: file)).flatMap(ReleaseNumber.init(having:))
        self = named ?? ofEngine ?? Self.lastWithUnnamedFiles
    }

    package var description: String { parts.map(String.init).joined(separator: ".") }

    package static func < (left: Self, right: Self) -> Bool {
        left.parts.lexicographicallyPrecedes(right.parts)
    }

    // MARK: Vocabulary

    // The *vocabulary* of each release: the names of the options, presets, protocols and topologies
    // that it could print in a command line for repeating a run.
    //
    // People copy such lines from reports, and a line may not say which release printed it. The
    // vocabulary then rules releases out: a line with the word `gossipsub` cannot come from 0.7.0.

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

private struct VocabularyRow {
    let release: ReleaseNumber
    let words: [Substring]

    init(_ release: ReleaseNumber, _ text: String) {
        self.release = release
        words = text.split(separator: " ")
    }
}
