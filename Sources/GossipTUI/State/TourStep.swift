import Drawing
import Engine

/// A step of the tour for new users, through the ideas of the article in its order.
///
/// The screen hints at the key for the first step that the user has not seen yet, such as "t turns
/// the grid into a heap". `Preferences.seenSteps` collects the steps that `shown(in:)` reports.
enum TourStep: CaseIterable, Hashable {
    case heap
    case cut
    case healing
    case batches
    case race

    /// The action whose key the hint names.
    var action: Action {
        switch self {
        case .heap: .cluster(.nextTopology)
        case .cut, .healing: .cluster(.togglePartition)
        case .batches: .cluster(.cycleBatchInterval)
        case .race: .run(.toggleRace)
        }
    }

    /// The text that follows the key in the hint.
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

    /// Returns the step to suggest; nil if no unseen step can be taken now.
    static func next(in run: RunState, _ preferences: Preferences) -> TourStep? {
        let isReplayingSession = run.clock.sessionEnd != nil
        guard applies(to: run), run.views.current == .map, !run.cluster.isOver, !isReplayingSession
        else { return nil }

        let snapshot = run.cluster.snapshot
        let unseen = allCases.filter { !preferences.seenSteps.contains($0) }

        // During a cut, the only hint is to heal it.
        let hasCut = !snapshot.blockedLinks.isEmpty
        if hasCut {
            return unseen.contains(.healing) && snapshot.areAllCutsHealable ? .healing : nil
        }

        return unseen.first { step in
            // Without a cut there is nothing to heal.
            if step == .healing { return false }
            // The key switches to the next topology, which is the heap only after the grid.
            if step == .heap, snapshot.topology != .grid { return false }

            return step.hasKey(in: preferences.keys)
        }
    }

    /// Returns true if a key of the main screen performs the step. The user's configuration may
    /// have given the usual key to another action.
    private func hasKey(in keyMap: KeyMap) -> Bool {
        guard let binding = keyMap.mainScreen.first(where: { $0.action == action }) else {
            return false
        }
        return !binding.keys.isEmpty
    }

    /// Returns the steps whose effects are on the screen, whichever command has caused them.
    static func shown(in run: RunState) -> [TourStep] {
        if case .race = run.mode { return [.race] }
        guard applies(to: run) else { return [] }

        let change = run.cluster.comparison?.change
        let comparesCut = change?.faults?.isByLinkCommand ?? false
        let comparesHealedCut = change?.healingOfCut != nil

        return allCases.filter { step in
            switch step {
            case .heap: run.cluster.snapshot.topology == .heap
            case .cut: comparesCut
            case .healing: comparesHealedCut
            case .batches: run.cluster.snapshot.sendsBatches
            case .race: false
            }
        }
    }
}
