/// The runs to which the undo key returns, each with the state of its screen.
struct RunStack: Sendable {
    typealias Entry = (clusters: Clusters, run: RunState)

    /// Large runs use a lot of memory.
    private static let maxDepth = 5

    /// Oldest first, and at most `maxDepth`.
    private var entries: [Entry] = []

    var count: Int { entries.count }
    var isEmpty: Bool { entries.isEmpty }

    /// A full stack forgets its oldest run.
    mutating func push(_ clusters: Clusters, shownAs run: RunState) {
        entries = entries.suffix(Self.maxDepth - 1) + [(clusters, run)]
    }

    mutating func pop() -> Entry? { entries.popLast() }
}
