/// The kinds of changes and faults that have occurred in a run, whether or not they are over.
package struct Disturbances: Hashable, Sendable {
    /// True if a setting was changed.
    package private(set) var hasChanges = false
    /// True if a node, a link or a message had a fault.
    package internal(set) var hasFaults = false
    /// True if a link was cut. A random partition may leave all nodes on one side.
    package private(set) var hasCutLinks = false

    mutating func record(_ event: RunEvent) {
        switch event {
        case .changed: hasChanges = true
        case .cut(let links) where !links.isEmpty:
            hasCutLinks = true
            hasFaults = true
        case .impaired(let faults) where !faults.isEmpty: hasFaults = true
        case .nodes(let nodes, _) where !nodes.isEmpty: hasFaults = true
        case .dropped, .duplicated: hasFaults = true
        default: break
        }
    }

    /// Returns true if Maelstrom's partitions, at their usual interval, have cut a link. A
    /// scheduled cut does not count, because it may be harmless.
    package func hasRandomPartitions(in scenario: Scenario) -> Bool {
        hasCutLinks && scenario.faults.isEmpty && scenario.nemesis.families.contains(.partition)
            && scenario.nemesis.interval == Nemesis().interval
    }
}
