import Engine
import Formats

/// The facts that decide whether an action is possible, and the keys that its notice may name.
///
/// The parts of `DashboardState` get a context when they apply an action. A *refusal* is the text
/// that tells the user why an action is not possible. The footer and the help use the same refusals
/// to leave keys out.
struct ActionContext {
    let mode: Mode
    let cluster: ClusterState
    let keys: KeyMap

    /// Returns the reason why `feature` is missing now; nil if it is there.
    func refusal(of feature: Feature) -> String? {
        if let realNodes = cluster.realNodes { return realNodes.refusal(of: feature, in: self) }
        if feature == .realNodes {
            return "this applies only to your own nodes: run 'gossip-tui test'"
        }
        return mode.behavior.refusal(of: feature, keys: keys)
    }

    /// Returns the reason why `action` is not possible now; nil if it is.
    func refusal(of action: Action) -> String? {
        for feature in action.features {
            if let reason = refusal(of: feature) { return reason }
        }
        return nil
    }

    /// The keys that the footer may offer: those that are not refused. Once the run is over, it
    /// also leaves out the pause and the keys that change the cluster.
    var activeBindings: [KeyBinding] {
        keys.watching.filter { binding in
            let changesCluster = if case .cluster = binding.action { true } else { false }
            let needsRunningCluster = changesCluster || binding.action == .time(.togglePause)
            if needsRunningCluster && cluster.isOver { return false }
            return refusal(of: binding.action) == nil
        }
    }

    /// The bound actions that the help leaves out, because they never apply to this run.
    var inapplicableActions: [Action] {
        keys.watching.map(\.action).filter { action in
            action.features.contains { !$0.isAlwaysInHelp && refusal(of: $0) != nil }
        }
    }

    /// Returns the keys that run the command `line`, such as `:heal`.
    func typing(_ line: String) -> String { keys.label(for: .input(.type(""))) + line }

    /// Returns the keys that cut `nodes` off, such as `:partition n3,n7`.
    func typingPartition(of nodes: NodeSet) -> String {
        let list =
            nodes.count <= 2
            ? nodes.map(\.description).joined(separator: ",") : "\(NodeGroup.nodes(nodes))"

        // The nodes may have names of their own, which the command line must understand.
        let snapshot = cluster.snapshot
        let named =
            cluster.realNodes == nil
            ? snapshot.scenario.unambiguous(list) : snapshot.names.naming(list)
        return typing("partition \(named)")
    }

    /// A partition of chosen nodes that works in this cluster.
    var partitionExample: String {
        let indices = cluster.snapshot.scenario.nodeCount > 4 ? [3, 4] : [0]
        return typingPartition(of: NodeSet(indices.map(NodeID.init)))
    }

    /// Returns `effect` with its `notice`, or a refusal if the run is over. A move in a puzzle is
    /// always allowed, because it starts the run again.
    func whileRunning(_ effect: Effect, notice: String? = nil) -> ActionResult {
        if !cluster.isOver || mode.traits.commandsAreMoves {
            return .perform(effect, notice: notice)
        }

        // The code of a protocol file has failed.
        if cluster.fileStatus.failure != nil {
            return .notice(
                "the run has stopped at an error: save the file, or go back with "
                    + keys.label(for: .time(.stepBack(nil))))
        }
        let reason =
            cluster.isFull
            ? "the limit of \(cluster.maxValues) values is reached" : "the run is over"
        return .notice(
            "\(reason): \(keys.label(for: .run(.again))) runs it again, "
                + "\(keys.label(for: .run(.newSeed))) with a new seed")
    }
}
