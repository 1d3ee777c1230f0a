/// A hub and its term. The higher term wins; for equal terms, the lower node ID wins.
struct Leadership: Hashable, Comparable, Sendable {
    var term: Int
    var hub: NodeID

    static func < (left: Leadership, right: Leadership) -> Bool {
        (left.term, right.hub) < (right.term, left.hub)
    }
}
