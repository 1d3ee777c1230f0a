import Drawing
import Engine

/// A step of the tour for new users, through the ideas of the article "Efficient Gossip in
/// Distributed Systems" in its order.
///
/// The screen hints at the key for the first step that the user has not seen yet, such as "t turns
/// the grid into a heap". `Preferences.seenSteps` collects the steps that `shown(in:)` reports.
enum TourStep: CaseIterable, Hashable {
    case heap
    case cut
    case healing
    case batches
    case race

    var action: Action {
        switch self {
        case .heap: .cluster(.nextTopology)
        case .cut, .healing: .cluster(.toggleCut)
        case .batches: .cluster(.cycleBatchInterval)
        case .race: .run(.toggleRace)
        }
    }

    /// The effect of the key.
    var words: String {
        switch self {
        case .heap: "turns the grid into a heap"
        case .cut: "cuts the cluster in two"
        case .healing: "heals the cut"
        case .batches: "sends values in batches"
        case .race: "races two clusters"
        }
    }

    /// Returns true if the user plays with a simulated flood, as in the article.
    private static func applies(to run: RunState) -> Bool {
        guard case .playground = run.mode, run.cluster.realNodes == nil else { return false }
        let scenario = run.cluster.snapshot.scenario
        return scenario.broadcastProtocol.rule.floods && scenario.nodeCount > 1
    }

    /// Returns the step to suggest; nil if none is left, or if its key would do something else.
    static func next(in run: RunState, _ preferences: Preferences) -> TourStep? {
        guard applies(to: run), run.views.current == .map, !run.cluster.isOver,
            run.clock.sessionEnd == nil
        else { return nil }

        let snapshot = run.cluster.snapshot
        let unseen = allCases.filter { !preferences.seenSteps.contains($0) }

        // During a cut, the only hint is to heal it.
        guard snapshot.blockedLinks.isEmpty else {
            return unseen.contains(.healing) && snapshot.isHealable ? .healing : nil
        }

        return unseen.first { step in
            // Without a cut there is nothing to heal, and only the grid is followed by the heap.
            if step == .healing { return false }
            if step == .heap, snapshot.overlay != .grid { return false }

            // The user's configuration may have taken the key for another action.
            let binding = preferences.keys.watching.first { $0.action == step.action }
            return binding?.keys.isEmpty == false
        }
    }

    /// Returns the steps whose effects are on the screen, whichever command has caused them.
    static func shown(in run: RunState) -> [TourStep] {
        if case .race = run.mode { return [.race] }
        guard applies(to: run) else { return [] }

        return allCases.filter { step in
            switch step {
            case .heap: run.cluster.snapshot.overlay == .heap
            case .cut: run.cluster.comparison?.change.isAboutPartition == true
            case .healing: run.cluster.comparison?.change.healing != nil
            case .batches: run.cluster.snapshot.sendsBatches
            case .race: false
            }
        }
    }
}
