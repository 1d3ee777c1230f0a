import Engine
import Formats

/// The facts that decide whether an action is possible, and the keys that its notice may name.
///
/// A *refusal* is the text that tells the user why an action is not possible. The footer and the
/// help use the same refusals to leave keys out.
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
        keys.mainScreen.filter { binding in
            let changesCluster = if case .cluster = binding.action { true } else { false }
            let needsRunningCluster = changesCluster || binding.action == .time(.togglePause)
            if needsRunningCluster && cluster.isOver { return false }
            return refusal(of: binding.action) == nil
        }
    }

    /// The actions whose keys the help leaves out: those that need a missing feature, unless the
    /// help lists the keys of that feature in any case.
    var inapplicableActions: [Action] {
        keys.mainScreen.map(\.action).filter { action in
            action.features.contains { !$0.isAlwaysInHelp && refusal(of: $0) != nil }
        }
    }

    // MARK: Commands that notices suggest

    /// Returns the text that the user types to run the command `line`, such as `:heal` for `heal`.
    func typedCommand(_ line: String) -> String {
        let commandLineKey = keys.label(for: .input(.openCommandLine("")))
        return commandLineKey + line
    }

    /// Returns the text that the user types to cut `nodes` off, such as `:partition n3,n7`.
    func typedPartitionCommand(of nodes: NodeSet) -> String {
        // One or two nodes are written out. `NodeGroup` shortens a longer list to ranges: `n3-n6`.
        let list =
            nodes.count <= 2
            ? nodes.map(\.description).joined(separator: ",") : "\(NodeGroup.nodes(nodes))"
        return typedCommand("partition \(withTypedNames(list))")
    }

    /// Replaces the default names (n0, n1 …) in `list` with the names that the user must type.
    private func withTypedNames(_ list: String) -> String {
        // Real nodes are addressed by their own names.
        if cluster.realNodes != nil { return cluster.snapshot.names.naming(list) }

        // Simulated nodes need their own names only where the default names would be misread, as
        // in a loaded graph that calls its first node "n3".
        return cluster.snapshot.scenario.disambiguatingNodeNames(list)
    }

    /// An example of the command `partition` whose nodes exist: n3 and n4, or else n0.
    var partitionExample: String {
        let hasNode4 = cluster.snapshot.scenario.nodeCount > 4
        let indices = hasNode4 ? [3, 4] : [0]
        return typedPartitionCommand(of: NodeSet(indices.map(NodeID.init)))
    }

    // MARK: The end of the run

    /// Returns `effect` with its `notice`, or a refusal if the run is over.
    func performUnlessOver(_ effect: Effect, notice: String? = nil) -> ActionResult {
        if let reason = refusalIfOver { return .notice(reason) }
        return .perform(effect, notice: notice)
    }

    /// The notice that the run is over and takes no more commands; nil while it takes them. A move
    /// in a puzzle is always allowed, because it starts the run again.
    var refusalIfOver: String? {
        if !cluster.isOver || mode.traits.commandsAreMoves { return nil }

        let hasProtocolFileFailed = cluster.fileStatus.failure != nil
        if hasProtocolFileFailed {
            return "the run has stopped at an error: save the file, or go back with "
                + keys.label(for: .time(.stepBack(nil)))
        }
        let reason =
            cluster.hasReachedValueLimit
            ? "the limit of \(cluster.maxValues) values is reached" : "the run is over"
        return "\(reason): \(keys.label(for: .run(.again))) runs it again, "
            + "\(keys.label(for: .run(.newSeed))) with a new seed"
    }
}
