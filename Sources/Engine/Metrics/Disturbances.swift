/// The kinds of changes and faults that have occurred in a run, whether or not they are over.
/// `Measurements` records them, and they are part of the evidence by which a challenge is judged.
package struct Disturbances: Hashable, Sendable {
    /// True if a setting was changed.
    package private(set) var hasChanges = false
    /// True if a node, a link or a message had a fault.
    package internal(set) var hasFaults = false
    /// True if a link was cut. A random partition may leave all nodes on one side.
    package private(set) var hasCutLinks = false
    /// The longest time for which one cut has left some node without any path to another node.
    /// A cut counts when it ends, or when the clients stop.
    package private(set) var longestSeparation = TimeSpan.zero
    /// The latest of those separations; nil if there was none.
    package private(set) var latestSeparation: Range<Instant>?
    /// The start of the present separation; nil if there is none.
    private var separatedSince: Instant?

    /// Creates the facts that a stored run keeps, by which challenges are judged.
    package init(
        hasChanges: Bool = false, hasFaults: Bool = false, longestSeparation: TimeSpan = .zero
    ) {
        self.hasChanges = hasChanges
        self.hasFaults = hasFaults
        self.longestSeparation = longestSeparation
    }

    mutating func record(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .changed: hasChanges = true
        case .cut(let links):
            hasCutLinks = hasCutLinks || !links.isEmpty
            hasFaults = hasFaults || hasCutLinks

            // The new set of blocked links replaces the previous cut.
            endSeparation(at: instant)
            if links.separatesNodes { separatedSince = instant }
        case .entered(let phase) where phase != .operating: endSeparation(at: instant)
        case .impaired(let faults) where !faults.isEmpty: hasFaults = true
        case .nodes(let nodes, _) where !nodes.isEmpty: hasFaults = true
        case .dropped, .duplicated: hasFaults = true
        default: break
        }
    }

    private mutating func endSeparation(at instant: Instant) {
        guard let start = separatedSince.take() else { return }
        longestSeparation = max(longestSeparation, instant - start)
        latestSeparation = start..<max(start, instant)
    }
}
