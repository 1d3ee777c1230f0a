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

        // `rumor` records only the updates that nodes hear. An update `alive` is a refutation.
        let states = snapshot.nodeStates
        func hasAnyLiveNodeHeard(_ status: MemberStatus) -> Bool {
            rumor.liveBelieverCount(status, states) > 0
        }

        let isRefuted = states[rumor.node.index] != .down && hasAnyLiveNodeHeard(.alive)
        if isRefuted {
            status = .alive
        } else if hasAnyLiveNodeHeard(.dead) {
            status = .dead
        } else if hasAnyLiveNodeHeard(.suspect) {
            status = .suspect
        } else {
            status = nil
        }
    }

    /// The node that the rumour is about.
    var subject: NodeID { rumor.node }

    private var subjectName: String { snapshot.names[subject] }
    private var isSubjectDown: Bool { snapshot.nodeStates[subject.index] == .down }

    /// The live nodes that believe `status`, with the times at which they heard it, earliest first.
    private var informed: [ValueArrivals.Arrival] {
        rumor.beliefs.enumerated().compactMap { index, belief in
            guard let belief, belief.status == status, snapshot.nodeStates[index] != .down else {
                return nil
            }
            return ValueArrivals.Arrival(node: NodeID(index), at: belief.at)
        }.sorted { $0.at < $1.at }
    }

    private var otherLiveCount: Int { snapshot.liveCount - (isSubjectDown ? 0 : 1) }

    /// Returns the sentence below the map. With `hasTime`, it states the `detectionTime` once that
    /// is known.
    func caption(hasTime: Bool) -> StyledText {
        let share = StyledText.metric("\(informed.count.grouped) of \(otherLiveCount.grouped)")
        let isPaused = snapshot.nodeStates[subject.index] == .paused
        let correction = isPaused ? "It is only paused." : "It is alive."

        switch status {
        case nil:
            // Before the first suspicion, there is a rumour only if the node has crashed or paused.
            let outage = isSubjectDown ? "down" : "paused"
            return .metric(subjectName) + .label(" is \(outage). Nobody has noticed.")
        case .suspect:
            let truth = isSubjectDown ? "" : " \(correction)"
            return share + .label(" nodes suspect ") + .metric(subjectName) + .label(".\(truth)")
        case .dead where isSubjectDown:
            guard hasTime, let time = detectionTime?.inSeconds.fixed(1) else {
                return share + .label(" nodes know that ") + .metric(subjectName)
                    + .label(" is dead.")
            }
            return .label("All know that ") + .metric(subjectName) + .label(" is dead after ")
                + .metric("\(time) s") + .label(".")
        case .dead:
            // The node is not down, so the verdict is false. If other live nodes share its fate,
            // say so: "3 live nodes are declared dead: n3 by 12 of 24."
            let falselyDeadCount = snapshot.declaredDeadCount
            if falselyDeadCount > 1 {
                return StyledText("\(falselyDeadCount.grouped) live nodes are declared dead", .fail)
                    + .label(": ") + .metric(subjectName) + .label(" by ") + share + .label(".")
            }
            return share + .label(" nodes have declared ") + .metric(subjectName)
                + .label(" dead. ")
                + StyledText(correction, .fail)
        case .alive:
            return .metric(subjectName) + .label(" refuted it: ") + share
                + .label(" nodes see it as alive again.")
        }
    }

    /// The time from the node's failure until the last node declared it dead; nil before, and for
    /// a node that did not fail.
    private var detectionTime: TimeSpan? {
        let informed = informed
        guard status == .dead, isSubjectDown, informed.count >= otherLiveCount else { return nil }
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
            notes.append("first suspicion of \(subjectName) after \(delay.inSeconds.fixed(1)) s")
        }
        return ProtocolState.Headline("time to detection", notes: notes)
    }
}
