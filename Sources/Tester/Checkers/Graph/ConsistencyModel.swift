import Text

/// A consistency model, with the anomalies that it forbids according to Maelstrom.
///
/// An anomaly is identified by its *type*, which is its name in Maelstrom. For example,
/// `read-committed` forbids the cycle `G1c` and the aborted read `G1a`, but allows `lost-update`.
///
/// Most anomalies are cycles of transactions. A stronger model forbids more cases of `Cycle.Form`,
/// or counts the edges of a higher `Cycle.OrderingLevel`.
package struct ConsistencyModel: Hashable, Sendable {
    /// The name in Maelstrom, such as `read-committed`.
    package let name: String
    /// The ordering edges that a forbidden cycle may contain.
    let ordering: Cycle.OrderingLevel
    private let forbiddenTypes: Set<String>

    /// Creates the model with this name or alias, such as `PL-SI`; nil if Maelstrom has no such
    /// model.
    package init?(named name: String) {
        let name = Self.aliases[name] ?? name
        guard let model = Self.all.first(where: { $0.name == name }) else { return nil }
        self = model
    }

    private init(forbiddingNothing name: String) {
        self.name = name
        ordering = .none
        forbiddenTypes = []
    }

    /// Creates a model that forbids `otherTypes`, and the cycles from G0 up to `lastForm` whose
    /// ordering edges go up to `ordering`. Up to `.g1c` with `.process`, these are `G0`, `G1c`,
    /// `G0-process` and `G1c-process`.
    private init(
        _ name: String, upTo lastForm: Cycle.Form, ordering: Cycle.OrderingLevel = .none,
        and otherTypes: Set<String>
    ) {
        var types = otherTypes
        for form in Cycle.Form.allCases where form <= lastForm {
            for level in Cycle.OrderingLevel.allCases where level <= ordering {
                types.insert(form.name + level.anomalySuffix)
                // Maelstrom has a second name for some such cycles: `PL-1-cycle-exists`.
                types.insert(form.cycleExistsName(level))
            }
        }

        self.name = name
        self.ordering = ordering
        forbiddenTypes = types
    }

    package func forbids(_ type: String) -> Bool { forbiddenTypes.contains(type) }

    /// Returns true if this model forbids every anomaly that `other` forbids.
    package func implies(_ other: ConsistencyModel) -> Bool {
        forbiddenTypes.isSuperset(of: other.forbiddenTypes)
    }

    /// Returns true if every history that satisfies `other` satisfies this model, but not the other
    /// way round.
    func isWeaker(than other: ConsistencyModel) -> Bool {
        forbiddenTypes.isStrictSubset(of: other.forbiddenTypes)
    }
}

// MARK: The known models

extension ConsistencyModel {
    // The types of the anomalies besides dependency cycles. Each set is named after a model that
    // forbids it. G1a is a read of an aborted write, G1b a read of a write that its transaction
    // later overwrote, and `internal` a read that contradicts its own transaction.
    private static let readUncommitted: Set = ["cyclic-versions", "duplicate-elements"]
    private static let readCommitted = readUncommitted.union([
        "G1a", "G1b", "dirty-update", "future-read", "incompatible-order",
    ])
    private static let cursorStability = readCommitted.union(["lost-update"])
    private static let readAtomic = readCommitted.union(["internal"])
    private static let updateAtomic = cursorStability.union(readAtomic)

    /// The best known models, the weakest first.
    package static let commonModels = [
        "read-uncommitted", "read-committed", "snapshot-isolation", "repeatable-read",
        "serializable", "strict-serializable",
    ].compactMap { ConsistencyModel(named: $0) }

    /// All models that Maelstrom knows.
    package static let all: [ConsistencyModel] =
        modelsWithAnomalies
        + [
            "1SR", "PRAM", "causal", "linearizable", "monotonic-reads", "monotonic-writes",
            "read-your-writes", "sequential", "session-serializable", "view-serializable",
            "writes-follow-reads",
        ].map { ConsistencyModel(forbiddingNothing: $0) }

    /// The aliases that Maelstrom accepts, built on the isolation levels (`PL-…`) of Adya's thesis.
    private static let aliases = [
        "PL-1": "read-uncommitted", "PL-2": "read-committed", "PL-CS": "cursor-stability",
        "PL-2L": "monotonic-view", "PL-MSR": "monotonic-snapshot-read", "PL-2+": "consistent-view",
        "PL-FCV": "forward-consistent-view", "PL-SI": "snapshot-isolation",
        "PL-2.99": "repeatable-read", "PL-3U": "update-serializable", "PL-3": "serializable",
        "PL-SS": "strict-serializable",
        "strong-session-PL-1": "strong-session-read-uncommitted",
        "strong-session-PL-2": "strong-session-read-committed",
        "strong-PL-1": "strong-read-uncommitted", "strong-PL-2": "strong-read-committed",
    ]

    private static let modelsWithAnomalies: [ConsistencyModel] = [
        .init("read-uncommitted", upTo: .g0, and: readUncommitted),
        .init(
            "strong-session-read-uncommitted", upTo: .g0, ordering: .process, and: readUncommitted),
        .init("strong-read-uncommitted", upTo: .g0, ordering: .realtime, and: readUncommitted),
        .init("read-committed", upTo: .g1c, and: readCommitted),
        .init("monotonic-atomic-view", upTo: .g1c, and: readCommitted),
        .init("monotonic-snapshot-read", upTo: .g1c, and: readCommitted),
        .init("monotonic-view", upTo: .g1c, and: readCommitted),
        .init("strong-session-read-committed", upTo: .g1c, ordering: .process, and: readCommitted),
        .init("strong-read-committed", upTo: .g1c, ordering: .realtime, and: readCommitted),
        .init("read-atomic", upTo: .g1c, and: readAtomic),
        .init("causal-cerone", upTo: .g1c, and: readAtomic),
        .init("prefix", upTo: .g1c, and: readAtomic),
        .init("cursor-stability", upTo: .g1c, and: cursorStability),
        .init("update-atomic", upTo: .g1c, and: updateAtomic),
        .init("parallel-snapshot-isolation", upTo: .g1c, and: updateAtomic),
        .init("consistent-view", upTo: .gSingle, and: cursorStability),
        .init("forward-consistent-view", upTo: .gSingle, and: cursorStability),
        .init("update-serializable", upTo: .gSingle, and: cursorStability),
        .init("snapshot-isolation", upTo: .gNonadjacent, and: updateAtomic),
        .init(
            "strong-session-snapshot-isolation", upTo: .gNonadjacent, ordering: .process,
            and: updateAtomic),
        .init(
            "strong-snapshot-isolation", upTo: .gNonadjacent, ordering: .realtime, and: updateAtomic
        ),
        .init("repeatable-read", upTo: .g2, and: cursorStability),
        .init("serializable", upTo: .g2, and: updateAtomic),
        .init("conflict-serializable", upTo: .g2, and: updateAtomic),
        .init("strong-session-serializable", upTo: .g2, ordering: .process, and: updateAtomic),
        .init("strict-serializable", upTo: .g2, ordering: .realtime, and: updateAtomic),
        .init("strong-serializable", upTo: .g2, ordering: .realtime, and: updateAtomic),
    ]
}

// MARK: Suggestions for a misspelled name

extension ConsistencyModel {
    /// Returns up to three names that are closest to `name`. Ties are broken by name.
    package static func names(near name: String) -> [String] {
        let knownNames = all.map(\.name) + aliases.keys
        let candidates = knownNames.map { (name: $0, distance: name.editDistance(to: $0)) }
        let closestFirst = candidates.sorted { ($0.distance, $0.name) < ($1.distance, $1.name) }
        return closestFirst.prefix(3).map(\.name)
    }
}
