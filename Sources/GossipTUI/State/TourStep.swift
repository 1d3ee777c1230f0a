import Drawing
import Engine

/// The ideas of the article, in its order. The screen names the key for the first that the user has
/// not seen yet.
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
}

extension DashboardState {
    /// True if the user plays with a simulated flood, as in the article.
    private var isOnTour: Bool {
        guard case .playground = run.mode else { return false }
        return run.cluster.realNodes == nil
            && run.cluster.snapshot.scenario.broadcastProtocol.rule.floods
            && run.cluster.snapshot.scenario.nodeCount > 1
    }

    /// The step to suggest; nil if none is left, or if its key would do something else.
    var nextTourStep: TourStep? {
        guard isOnTour, run.views.current == .map, !run.cluster.isOver, run.clock.sessionEnd == nil
        else { return nil }

        let open = TourStep.allCases.filter { !preferences.seenSteps.contains($0) }
        guard run.cluster.snapshot.blockedLinks.isEmpty else {
            return open.contains(.healing) && run.cluster.snapshot.isHealable ? .healing : nil
        }
        return open.first { step in
            step != .healing && (step != .heap || run.cluster.snapshot.overlay == .grid)
                && keys.watching.contains { $0.action == step.action && !$0.keys.isEmpty }
        }
    }

    /// Notes the steps whose effects are on the screen, whichever command has caused them.
    mutating func noteTourSteps() {
        if case .race = run.mode { preferences.seenSteps.insert(.race) }
        guard isOnTour else { return }

        if run.cluster.snapshot.overlay == .heap { preferences.seenSteps.insert(.heap) }
        if run.cluster.latestChange.comparison?.isAboutPartition == true {
            preferences.seenSteps.insert(.cut)
        }
        if run.cluster.latestChange.healing != nil { preferences.seenSteps.insert(.healing) }
        if run.cluster.snapshot.sendsBatches { preferences.seenSteps.insert(.batches) }
    }
}
