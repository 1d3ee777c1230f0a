import Drawing
import Engine
import Text

/// The spread of the membership updates about one suspected or dead node, in words.
struct RumorView {
    let rumor: FailureRumor
    let snapshot: ClusterSnapshot
    /// The node's latest status, which is `alive` after a refutation; nil if no node has suspected
    /// it.
    let status: MemberStatus?

    init(_ rumor: FailureRumor, in snapshot: ClusterSnapshot) {
        (self.rumor, self.snapshot) = (rumor, snapshot)
        let count = { rumor.count($0, snapshot.nodeStates) }
        let isRefuted = snapshot.nodeStates[rumor.node.index] != .down && count(.alive) > 0
        status = isRefuted ? .alive : [.dead, .suspect].first { count($0) > 0 }
    }

    private var name: String { snapshot.names[rumor.node] }
    private var isDown: Bool { snapshot.nodeStates[rumor.node.index] == .down }

    /// The nodes that have received the latest update, in order of arrival.
    private var informed: [ValueArrivals.Arrival] {
        rumor.beliefs.enumerated().compactMap { index, belief in
            guard let belief, belief.status == status, snapshot.nodeStates[index] != .down else {
                return nil
            }
            return ValueArrivals.Arrival(node: NodeID(index), at: belief.at)
        }.sorted { $0.at < $1.at }
    }

    /// The number of live nodes other than the node in question.
    private var audience: Int { snapshot.liveCount - (isDown ? 0 : 1) }

    /// The sentence below the picture.
    var caption: StyledText {
        let count = informed.count
        let share = StyledText.metric("\(count.grouped) of \(audience.grouped)")
        let isPaused = snapshot.nodeStates[rumor.node.index] == .paused
        switch status {
        case nil:
            return .metric(name) + .label(" is \(isDown ? "down" : "paused"). Nobody has noticed.")
        case .suspect:
            let truth = isDown ? "" : isPaused ? " It is only paused." : " It is alive."
            return share + .label(" nodes suspect ") + .metric(name) + .label(".\(truth)")
        case .dead where isDown:
            return share + .label(" nodes know that ") + .metric(name) + .label(" is dead.")
        case .dead where snapshot.declaredDeadCount > 1:
            return StyledText(
                "\(snapshot.declaredDeadCount.grouped) live nodes are declared dead", .fail)
                + .label(": ") + .metric(name) + .label(" by ") + share + .label(".")
        case .dead:
            return share + .label(" nodes have declared ") + .metric(name) + .label(" dead. ")
                + StyledText(isPaused ? "It is only paused." : "It is alive.", .fail)
        case .alive:
            return .metric(name) + .label(" refuted it: ") + share
                + .label(" nodes see it as alive again.")
        }
    }

    /// Returns the time from the node's failure until the latest update has reached every node.
    func stopwatch(step: TimeSpan) -> Stopwatch {
        let informed = informed
        let isEverywhere = informed.count >= audience && status != .suspect
        let end = isEverywhere ? informed.last?.at ?? snapshot.now : snapshot.now
        let words =
            switch status {
            case nil: "nobody suspects \(name) yet"
            case .suspect: "\(name) is suspected"
            // The map may show the view of a node that disagrees.
            case .dead where !isEverywhere && !isDown:
                "\(informed.count.grouped) of \(audience.grouped) declared \(name) dead"
            case .dead:
                isEverywhere ? "all declared \(name) dead after" : "\(name) is declared dead"
            case .alive: isEverywhere ? "all know \(name) is alive after" : "\(name) refutes it"
            }
        let suspicion = rumor.alarm.flatMap { $0 > rumor.start ? $0 : nil }.map {
            "first suspected after \(($0 - rumor.start).wholeMilliseconds) ms"
        }
        return Stopwatch(
            words: words, time: max(.zero, end - rumor.start),
            isRunning: !isEverywhere, step: max(step, .milliseconds(100)), comparison: suspicion)
    }
}
