/// A dependency cycle: each transaction precedes the next, and the last precedes the first.
///
/// No serial order of the transactions can satisfy such a cycle. Its `form` and `ordering` name the
/// anomaly. For example, if A completed before B began, but B missed A's write, the cycle has a
/// real-time edge and one anti-dependency: `G-single-item-realtime`. `DependencyGraph` explains the
/// kinds of edges.
struct Cycle {
    /// The classes of cycles, by their edges, as in Adya's and Elle's anomalies. The most
    /// severe comes first.
    enum Form: CaseIterable, Comparable {
        /// Only write-write dependencies: a write cycle.
        case g0
        /// Write-write and write-read dependencies: circular information flow.
        case g1c
        /// Exactly one anti-dependency.
        case gSingle
        /// Several anti-dependencies, no two of them adjacent.
        case gNonadjacent
        /// At least two adjacent anti-dependencies, as in write skew.
        case g2

        /// Returns true if a cycle of this form also counts as a case of `other`.
        ///
        /// The forms make two families: G0 and G1c without anti-dependencies, and the rest with
        /// them. A form implies itself and the less severe forms of its family. So G-single implies
        /// G2, but G1c does not imply G-single.
        func implies(_ other: Form) -> Bool {
            self <= other && hasAntiDependencies == other.hasAntiDependencies
        }

        private var hasAntiDependencies: Bool { self >= .gSingle }

        /// The kinds of edges for finding a cycle of this form. A search takes one edge A → B, and
        /// looks for a path from B back to A along these kinds and the ordering edges.
        ///
        /// For G-single, A → B is the only anti-dependency, so the path back has no `readWrite`.
        var kinds: DependencyGraph.Kinds {
            switch self {
            case .g0: [.writeWrite, .continuation]
            case .g1c, .gSingle: [.writeWrite, .writeRead, .continuation]
            case .gNonadjacent, .g2: .data  // The same kinds, and `readWrite`.
            }
        }

        /// Returns the name for a cycle that Maelstrom detects but cannot show in this form, such
        /// as `PL-1-cycle-exists`. Maelstrom shows only one edge from a transaction to the next.
        /// With registers, it prefers `writeRead` to `writeWrite`, so a G0 cycle may look like G1c.
        ///
        /// The name begins with a consistency model that forbids the cycle. `PL-1` is Adya's name
        /// for read uncommitted, `PL-2` for read committed, and `PL-3` for serializable.
        func cycleExistsName(_ ordering: OrderingLevel) -> String {
            let model =
                switch self {
                case .g0: "PL-1"
                case .g1c: "PL-2"
                case .gSingle, .gNonadjacent: ordering == .none ? "PL-SI" : "snapshot-isolation"
                case .g2: ordering == .none ? "PL-3" : "serializable"
                }
            return ordering.modelPrefix + model + "-cycle-exists"
        }

        /// The name in Maelstrom, without the suffix for ordering edges.
        var name: String {
            switch self {
            case .g0: "G0"
            case .g1c: "G1c"
            case .gSingle: "G-single-item"
            case .gNonadjacent: "G-nonadjacent-item"
            case .g2: "G2-item"
            }
        }
    }

    /// The ordering edges that a cycle may contain besides data dependencies.
    enum OrderingLevel: CaseIterable, Comparable {
        case none
        case process
        case realtime

        var kinds: DependencyGraph.Kinds {
            switch self {
            case .none: []
            case .process: [.process]
            case .realtime: [.process, .realtime]
            }
        }

        /// The prefix of the consistency models that forbid such cycles.
        var modelPrefix: String {
            switch self {
            case .none: ""
            case .process: "strong-session-"
            case .realtime: "strong-"
            }
        }

        var anomalySuffix: String {
            switch self {
            case .none: ""
            case .process: "-process"
            case .realtime: "-realtime"
            }
        }
    }

    /// A transaction, and the edge from it to the next transaction.
    struct Step {
        let transaction: Int32
        let kind: DependencyGraph.Kinds
        /// The number that stands for the key and value written or read; -1 for an ordering edge.
        var version: Int32
    }

    let steps: [Step]

    init(steps: [Step]) {
        self.steps = steps
    }

    /// Creates the cycle of `edges`, each of which starts where the previous edge ends.
    /// A path through auxiliary nodes becomes a single step.
    init(_ edges: [DependencyGraph.Edge]) {
        var steps: [Step] = []
        for edge in edges {
            // A continuation is part of the preceding step. At most one edge of a step has a
            // version, and the others have -1, so `max` selects it.
            if edge.kind == .continuation, let last = steps.last {
                steps[steps.count - 1].version = max(last.version, edge.version)
            } else {
                steps.append(Step(transaction: edge.source, kind: edge.kind, version: edge.version))
            }
        }
        self.steps = steps
    }

    var isSimple: Bool { Set(steps.map(\.transaction)).count == steps.count }

    var form: Form {
        switch steps.count(where: { $0.kind == .readWrite }) {
        case 0: return steps.contains { $0.kind == .writeRead } ? .g1c : .g0
        case 1: return .gSingle
        default: return hasAdjacentAntiDependencies ? .g2 : .gNonadjacent
        }
    }

    private var hasAdjacentAntiDependencies: Bool {
        steps.indices.contains { index in
            steps[index].kind == .readWrite && step(after: index).kind == .readWrite
        }
    }

    /// Returns the step that follows the step at `index`. The first step follows the last.
    func step(after index: Int) -> Step { steps[(index + 1) % steps.count] }

    /// The lowest level that allows all ordering edges of the cycle.
    var ordering: OrderingLevel {
        if steps.contains(where: { $0.kind == .realtime }) { return .realtime }
        return steps.contains { $0.kind == .process } ? .process : .none
    }
}
