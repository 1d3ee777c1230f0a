import Drawing
import Engine
import Text

extension MembershipMatrix {
    /// Returns the most important fact of the matrix, as a sentence with its style.
    ///
    /// Unless all nodes are down, it is the first of these that applies: a split brain, live nodes
    /// that are declared dead, suspected nodes, and the detection of the nodes that are down.
    func finding(in snapshot: ClusterSnapshot) -> (text: String, style: Style) {
        let states = snapshot.nodeStates
        guard snapshot.liveCount > 0 else { return ("All nodes are down.", .crashed) }

        let sides = splitBrainSides
        if !sides.isEmpty {
            let who =
                sides.count > 2
                ? "\(sides.count.grouped) groups"
                : "\(sides[0].count.grouped) and \(sides[1].count.grouped) nodes"
            return ("Split brain: \(who) consider each other dead.", .fail)
        }

        let wronglyDead = unionOfRows.dead.filter { states[$0.index] != .down }
        if wronglyDead.count > 1 {
            return ("\(wronglyDead.count.grouped) live nodes are declared dead.", .fail)
        }
        if let node = wronglyDead.first {
            return (sentence(about: node, .dead, in: snapshot), .fail)
        }

        let suspects = Array(unionOfRows.suspects)
        if suspects.count > 1 {
            return ("\(suspects.count.grouped) nodes are suspected.", .lagging)
        }
        if let node = suspects.first {
            // If the node is really down, some may have declared it dead while others suspect it.
            let status: MemberStatus = unionOfRows.dead.contains(node) ? .dead : .suspect
            return (sentence(about: node, status, in: snapshot), .lagging)
        }

        return findingAboutDownNodes(in: snapshot)
    }

    /// Returns the finding if no node is suspected or wrongly declared dead: how far the nodes that
    /// are down have been detected.
    private func findingAboutDownNodes(in snapshot: ClusterSnapshot) -> (text: String, style: Style)
    {
        let down = Array(snapshot.downNodes)
        guard let first = down.first else { return ("All nodes consider each other alive.", .pass) }
        if down.count == 1 { return (sentence(about: first, .dead, in: snapshot), .label) }

        // A failure is detected once every live node has declared the node dead.
        let detected = down.count { node in self.count(.dead, of: node) == snapshot.liveCount }
        let text =
            "\(down.count.grouped) nodes are down; "
            + "all have declared \(detected.grouped) of them dead."
        return (text, .label)
    }

    /// Returns the true state of `node`, and the number of nodes that give it `status`: "n3 is
    /// paused; 5 of 24 consider it dead."
    private func sentence(
        about node: NodeID, _ status: MemberStatus, in snapshot: ClusterSnapshot
    ) -> String {
        let state = snapshot.nodeStates[node.index]
        let truth =
            if state == .down { "down" } else if state == .paused { "paused" } else { "alive" }
        // `liveCount` includes the node itself, unless that is down.
        let otherLiveCount = snapshot.liveCount - (state == .down ? 0 : 1)
        let share = "\(count(status, of: node).grouped) of \(otherLiveCount.grouped)"
        return "\(snapshot.names[node]) is \(truth); \(share) consider it \(status)."
    }
}
