import Drawing
import Engine
import Text

/// The spread of the membership updates about one suspected or dead node, in words: "12 of 24 nodes
/// suspect n3."
///
/// A failure detector first *suspects* a node, and then declares it *dead*, unless the node
/// *refutes* the suspicion. Each of these updates spreads as a rumour. `SuspicionView` puts the
/// caption below the map, and `MapHeadline` shows the headline.
struct RumorView {
    let rumor: FailureRumor
    let snapshot: ClusterSnapshot
    /// The furthest stage that the rumour has reached at any live node: `suspect`, then `dead`,
    /// then `alive` by a refutation. A refutation does not count if the node is down by now. Nil if
    /// the rumour has reached none of these stages.
    let status: MemberStatus?

    init(_ rumor: FailureRumor, in snapshot: ClusterSnapshot) {
        self.rumor = rumor
        self.snapshot = snapshot

        // `count` gives the number of live nodes that hold a belief about the node.
        let states = snapshot.nodeStates
        let isRefuted =
            states[rumor.node.index] != .down && rumor.liveBelieverCount(.alive, states) > 0
        if isRefuted {
            status = .alive
        } else if rumor.liveBelieverCount(.dead, states) > 0 {
            status = .dead
        } else if rumor.liveBelieverCount(.suspect, states) > 0 {
            status = .suspect
        } else {
            status = nil
        }
    }

    private var name: String { snapshot.names[rumor.node] }
    private var isDown: Bool { snapshot.nodeStates[rumor.node.index] == .down }

    /// The live nodes that believe `status`, with the times at which they heard it, earliest first.
    private var informed: [ValueArrivals.Arrival] {
        rumor.beliefs.enumerated().compactMap { index, belief in
            guard let belief, belief.status == status, snapshot.nodeStates[index] != .down else {
                return nil
            }
            return ValueArrivals.Arrival(node: NodeID(index), at: belief.at)
        }.sorted { $0.at < $1.at }
    }

    /// The number of live nodes other than the node in question.
    private var otherLiveCount: Int { snapshot.liveCount - (isDown ? 0 : 1) }

    /// Returns the sentence below the map. With `hasTime`, it states the `detectionTime` once that
    /// is known.
    func caption(hasTime: Bool) -> StyledText {
        let share = StyledText.metric("\(informed.count.grouped) of \(otherLiveCount.grouped)")
        let isPaused = snapshot.nodeStates[rumor.node.index] == .paused
        let correction = isPaused ? "It is only paused." : "It is alive."

        switch status {
        case nil:
            // Before the first suspicion, there is a rumour only if the node has crashed or paused.
            return .metric(name) + .label(" is \(isDown ? "down" : "paused"). Nobody has noticed.")
        case .suspect:
            let truth = isDown ? "" : " \(correction)"
            return share + .label(" nodes suspect ") + .metric(name) + .label(".\(truth)")
        case .dead where isDown:
            guard hasTime, let time = detectionTime?.inSeconds.fixed(1) else {
                return share + .label(" nodes know that ") + .metric(name) + .label(" is dead.")
            }
            return .label("All know that ") + .metric(name) + .label(" is dead after ")
                + .metric("\(time) s") + .label(".")
        case .dead:
            // The node is not down, so the verdict is false. If other live nodes share its fate,
            // say so: "3 live nodes are declared dead: n3 by 12 of 24."
            let falselyDeadCount = snapshot.declaredDeadCount
            if falselyDeadCount > 1 {
                return StyledText("\(falselyDeadCount.grouped) live nodes are declared dead", .fail)
                    + .label(": ") + .metric(name) + .label(" by ") + share + .label(".")
            }
            return share + .label(" nodes have declared ") + .metric(name) + .label(" dead. ")
                + StyledText(correction, .fail)
        case .alive:
            return .metric(name) + .label(" refuted it: ") + share
                + .label(" nodes see it as alive again.")
        }
    }

    /// The time from the node's failure until the last node declared it dead; nil before, and for
    /// a node that did not fail.
    private var detectionTime: TimeSpan? {
        let informed = informed
        guard status == .dead, isDown, informed.count >= otherLiveCount else { return nil }
        return informed.last.map { $0.at - failureTime }
    }

    /// The time at which the node crashed or paused. For a node that was suspected without having
    /// failed, it is the time of the first suspicion.
    private var failureTime: Instant { rumor.start }

    /// A headline without a number, for the time before the failure is detected. Afterwards the
    /// protocol reports a headline of its own with the measured time, which `MapHeadline` prefers.
    var headline: ProtocolState.Headline {
        var notes = ["Shown once all nodes have declared a failed node dead."]
        if let firstSuspicion = rumor.firstSuspectedAt, firstSuspicion > failureTime {
            let delay = firstSuspicion - failureTime
            notes.append("first suspicion of \(name) after \(delay.inSeconds.fixed(1)) s")
        }
        return ProtocolState.Headline("time to detection", notes: notes)
    }
}
