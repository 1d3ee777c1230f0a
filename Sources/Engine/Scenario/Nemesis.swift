/// The settings of the random fault injector: the kinds of faults that occur while clients are
/// active, and their frequency.
///
/// The name comes from Jepsen. A simulation carries the settings out with `NemesisTimeline`s.
public struct Nemesis: Hashable, Sendable {
    /// A family of faults. Maelstrom has the first three, under the same names.
    public enum Family: String, CaseIterable, Hashable, Sendable {
        /// The network is partitioned, and later healed.
        case partition
        /// Nodes crash, and later restart without any values.
        case kill
        /// Nodes are paused, and later resume.
        case pause
        /// Half of the messages to and from some nodes are lost for a time.
        case loss
        /// Half of the messages to and from some nodes arrive twice for a time.
        case duplicate
        /// All messages to and from some nodes take half a second longer for a time.
        case clog
    }

    /// The families in use, in the order of `Family.allCases`; empty for no faults.
    public var families: [Family] = []
    /// The mean time between two turns of a timeline, each of which starts or ends a fault. That
    /// time is uniform in 0..<2*interval.
    public var interval = TimeSpan.seconds(10)

    /// Creates a nemesis without faults.
    public init() {}
}

/// One schedule of random faults. At random times, the simulation gives the timeline a turn, on
/// which one of its families starts a fault, or ends its active fault:
///
///     turn        1         2        3       4
///     partition   ├─────────┤        ├───────┤      ├─┤ a fault is active
///
/// As in `jepsen.nemesis.combined`, partitions have their own timeline. Kill and pause share a
/// timeline, on which each turn picks one of the two at random. The families that Maelstrom lacks
/// get a timeline each. The first fault starts at once, and the gaps between turns are uniform
/// between 0 and twice the interval.
struct NemesisTimeline: Sendable {
    private let families: [Nemesis.Family]
    private var activeFamilies: [Nemesis.Family] = []

    static func timelines(of nemesis: Nemesis) -> [NemesisTimeline] {
        let familiesByTimeline: [[Nemesis.Family]] = [
            [.partition], [.kill, .pause], [.loss], [.duplicate], [.clog],
        ]
        return familiesByTimeline.compactMap { families in
            let familiesInUse = families.filter(nemesis.families.contains)
            return familiesInUse.isEmpty ? nil : NemesisTimeline(families: familiesInUse)
        }
    }

    private init(families: [Nemesis.Family]) {
        self.families = families
    }

    /// Returns the family whose turn it is; `startsFault` is true if it starts a fault, and false
    /// if it ends its active fault.
    mutating func takeTurn(
        random: inout RandomStream
    ) -> (family: Nemesis.Family, startsFault: Bool) {
        // A timeline with a single family uses no random number.
        let family = families[families.count == 1 ? 0 : random.integer(below: families.count)]

        if let index = activeFamilies.firstIndex(of: family) {
            activeFamilies.remove(at: index)
            return (family, false)
        }
        activeFamilies.append(family)
        return (family, true)
    }
}

extension Nemesis.Family {
    func drawFault(nodeCount: Int, random: inout RandomStream) -> Fault {
        switch self {
        case .partition:
            let kinds = PartitionKind.kinds(nodeCount: nodeCount)
            return .partition(kinds[random.integer(below: kinds.count)])
        case .kill: return .kill(Self.drawTarget(random: &random))
        case .pause: return .pause(Self.drawTarget(random: &random))
        case .loss:
            return .loss(Self.drawLinks(nodeCount: nodeCount, random: &random), share: 0.5)
        case .duplicate:
            return .duplication(Self.drawLinks(nodeCount: nodeCount, random: &random), share: 0.5)
        case .clog:
            let links = Self.drawLinks(nodeCount: nodeCount, random: &random)
            return .clog(links, by: .milliseconds(500))
        }
    }

    /// Returns all links to and from some random nodes.
    private static func drawLinks(nodeCount: Int, random: inout RandomStream) -> LinkGroup {
        let target = drawTarget(random: &random)
        let nodes = target.draw(nodeCount: nodeCount, random: &random)
        return LinkGroup(from: nodes, to: .everyone, isMutual: true)
    }

    /// Returns a random rule for choosing nodes, such as "one node" or "a majority".
    private static func drawTarget(random: inout RandomStream) -> NodeTarget {
        let choices = NodeTarget.nemesisChoices
        return choices[random.integer(below: choices.count)]
    }
}
