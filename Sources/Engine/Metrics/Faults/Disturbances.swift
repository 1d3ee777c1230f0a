/// The kinds of changes and faults that have occurred in a run, whether or not they are over.
/// A challenge uses them to judge whether a run met its conditions.
///
/// A *separation* is the time for which one cut leaves some node without any path to another node.
package struct Disturbances: Hashable, Sendable {
    /// True if a setting was changed.
    package private(set) var hasChanges = false
    /// True if a node, a link or a message had a fault.
    package internal(set) var hasFaults = false
    /// True if a link was cut. A partition alone does not imply that: in a very small cluster,
    /// some kinds of partition cut nothing.
    package private(set) var hasCutLinks = false
    /// The length of the longest separation that has ended. A separation ends when its cut is
    /// healed or replaced, or when the clients stop operating.
    package private(set) var longestSeparation = TimeSpan.zero
    /// The latest separation that has ended; nil if there was none.
    package private(set) var latestSeparation: Range<Instant>?
    /// The start of the present separation; nil if there is none.
    private var separatedSince: Instant?

    /// Creates disturbances from the three facts that are saved with a run; by default, none.
    package init(
        hasChanges: Bool = false, hasFaults: Bool = false, longestSeparation: TimeSpan = .zero
    ) {
        self.hasChanges = hasChanges
        self.hasFaults = hasFaults
        self.longestSeparation = longestSeparation
    }

    mutating func record(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .changed: hasChanges = true
        case .cut(let links):
            hasCutLinks = hasCutLinks || !links.isEmpty
            hasFaults = hasFaults || hasCutLinks

            // The new set of blocked links replaces the previous cut.
            endSeparation(at: instant)
            if links.separatesNodes { separatedSince = instant }
        case .entered(let phase):
            let haveClientsStopped = phase != .operating
            if haveClientsStopped { endSeparation(at: instant) }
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
