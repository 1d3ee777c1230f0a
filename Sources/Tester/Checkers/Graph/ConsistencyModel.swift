/// A consistency model, with the anomalies that it forbids according to Maelstrom.
package struct ConsistencyModel: Hashable, Sendable {
    /// The name in Maelstrom, such as `read-committed`.
    package let name: String
    /// The ordering edges that a forbidden cycle may contain.
    let ordering: Cycle.OrderingLevel
    /// The types of all forbidden anomalies.
    private let types: Set<String>

    /// Creates the model with this name or alias, such as `PL-SI`; nil if Maelstrom has no such
    /// model.
    package init?(named name: String) {
        let name = Self.aliases[name] ?? name
        guard let model = Self.all.first(where: { $0.name == name }) else { return nil }
        self = model
    }

    /// Returns true if this model forbids every anomaly that `other` forbids.
    package func implies(_ other: ConsistencyModel) -> Bool { types.isSuperset(of: other.types) }

    private init(
        _ name: String, _ forms: Set<Cycle.Form> = [], _ time: Cycle.OrderingLevel = .none,
        _ types: Set<String> = []
    ) {
        self.name = name
        self.ordering = time
        let times = Cycle.OrderingLevel.allCases.filter { $0 <= time }
        self.types = types.union(
            forms.flatMap { form in
                times.flatMap { [form.name + $0.anomalySuffix, form.cycleExistsName($0)] }
            })
    }

    /// Returns true if the model forbids anomalies of this type.
    package func forbids(_ type: String) -> Bool { types.contains(type) }

    /// Returns true if every history that satisfies `other` satisfies this model, but not the other
    /// way round.
    func isWeaker(than other: ConsistencyModel) -> Bool { types.isStrictSubset(of: other.types) }
}

extension ConsistencyModel {
    private static let uncommitted: Set = ["cyclic-versions", "duplicate-elements"]
    private static let committed = uncommitted.union([
        "G1a", "G1b", "dirty-update", "future-read", "incompatible-order",
    ])
    private static let updating = committed.union(["lost-update"])
    private static let atomic = committed.union(["internal"])
    private static let whole = updating.union(atomic)

    private static let g1c: Set<Cycle.Form> = [.g0, .g1c]
    private static let snapshots = g1c.union([.gSingle, .gNonadjacent])
    private static let every = Set(Cycle.Form.allCases)

    /// The best known models, the weakest first.
    package static let commonModels = [
        "read-uncommitted", "read-committed", "snapshot-isolation", "repeatable-read",
        "serializable", "strict-serializable",
    ].compactMap { ConsistencyModel(named: $0) }

    /// All models that Maelstrom knows.
    package static let all: [ConsistencyModel] =
        families
        + [
            "1SR", "PRAM", "causal", "linearizable", "monotonic-reads", "monotonic-writes",
            "read-your-writes", "sequential", "session-serializable", "view-serializable",
            "writes-follow-reads",
        ].map { ConsistencyModel($0) }

    /// Adya's names and the other aliases that Maelstrom accepts.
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

    /// The models that forbid at least one anomaly.
    private static let families: [ConsistencyModel] = [
        .init("read-uncommitted", [.g0], .none, uncommitted),
        .init("strong-session-read-uncommitted", [.g0], .process, uncommitted),
        .init("strong-read-uncommitted", [.g0], .realtime, uncommitted),
        .init("read-committed", g1c, .none, committed),
        .init("monotonic-atomic-view", g1c, .none, committed),
        .init("monotonic-snapshot-read", g1c, .none, committed),
        .init("monotonic-view", g1c, .none, committed),
        .init("strong-session-read-committed", g1c, .process, committed),
        .init("strong-read-committed", g1c, .realtime, committed),
        .init("read-atomic", g1c, .none, atomic),
        .init("causal-cerone", g1c, .none, atomic),
        .init("prefix", g1c, .none, atomic),
        .init("cursor-stability", g1c, .none, updating),
        .init("update-atomic", g1c, .none, whole),
        .init("parallel-snapshot-isolation", g1c, .none, whole),
        .init("consistent-view", g1c.union([.gSingle]), .none, updating),
        .init("forward-consistent-view", g1c.union([.gSingle]), .none, updating),
        .init("update-serializable", g1c.union([.gSingle]), .none, updating),
        .init("snapshot-isolation", snapshots, .none, whole),
        .init("strong-session-snapshot-isolation", snapshots, .process, whole),
        .init("strong-snapshot-isolation", snapshots, .realtime, whole),
        .init("repeatable-read", every, .none, updating),
        .init("serializable", every, .none, whole),
        .init("conflict-serializable", every, .none, whole),
        .init("strong-session-serializable", every, .process, whole),
        .init("strict-serializable", every, .realtime, whole),
        .init("strong-serializable", every, .realtime, whole),
    ]

    /// Returns up to three names that are closest to `name`.
    package static func names(near name: String) -> [String] {
        (all.map(\.name) + aliases.keys)
            .map { ($0, editDistance(from: Array(name.utf8), to: Array($0.utf8))) }
            .sorted { ($0.1, $0.0) < ($1.1, $1.0) }
            .prefix(3).map(\.0)
    }

    /// Returns the Levenshtein distance.
    private static func editDistance(from left: [UInt8], to right: [UInt8]) -> Int {
        var row = Array(0...right.count)
        for (leftIndex, letter) in left.enumerated() {
            var corner = row[0]
            row[0] = leftIndex + 1
            for (index, other) in right.enumerated() {
                let changed = corner + (letter == other ? 0 : 1)
                corner = row[index + 1]
                row[index + 1] = min(changed, row[index] + 1, corner + 1)
            }
        }
        return row[right.count]
    }
}
