import Drawing
import Engine

/// The news about a node that may be dead, as the picture shows it: like that of a value, with the
/// time at which each node heard it. A suspicion is only a pattern, and a death a colour.
struct DeathStory {
    let news: DeathNews
    let snapshot: ClusterSnapshot
    /// The latest news about the node, which is `alive` if it has contradicted; nil if nobody has
    /// noticed anything.
    let claim: MemberClaim?

    init(_ news: DeathNews, in snapshot: ClusterSnapshot) {
        (self.news, self.snapshot) = (news, snapshot)
        let count = { news.count($0, snapshot.nodeStates) }
        let isContradicted = snapshot.nodeStates[news.node.index] != .down && count(.alive) > 0
        claim = isContradicted ? .alive : [.dead, .suspect].first { count($0) > 0 }
    }

    private var name: String { snapshot.names[news.node] }
    private var isDown: Bool { snapshot.nodeStates[news.node.index] == .down }

    /// The nodes that have heard the latest news, in the order in which they did.
    private var hearers: [ValueArrivals.Arrival] {
        news.beliefs.enumerated().compactMap { index, belief in
            guard let belief, belief.claim == claim, snapshot.nodeStates[index] != .down else {
                return nil
            }
            return ValueArrivals.Arrival(node: NodeID(index), at: belief.at)
        }.sorted { $0.at < $1.at }
    }

    /// The number of live nodes beside the one that the news is about.
    private var audience: Int { snapshot.liveCount - (isDown ? 0 : 1) }

    // MARK: Picture

    /// The number that stands for the news in the picture, where values have theirs.
    private static let number = ValueID(Int(Int32.max))

    /// Shows the news in place of a value, without the marks that are about values: those who
    /// have heard it are its holders.
    func show(in pane: inout ClusterPane) {
        let hearers = hearers
        var spread = ValueSpread(
            value: Self.number, origin: hearers.first?.node ?? news.node,
            acceptedAt: hearers.first?.at ?? news.start, holders: NodeSet(hearers.map(\.node)))
        if claim == .suspect { spread.presumedHolders = spread.holders }
        pane.focus = spread
        pane.news =
            hearers.isEmpty
            ? nil
            : NewsMap(
                ValueArrivals(of: Self.number, hearers), nodeCount: snapshot.neighbors.count,
                usual: NewsMap.usualTime(in: snapshot.scenario))
        pane.snapshot.outdatedNodes = NodeSet()
        pane.snapshot.waitingCounts = []
        (pane.arrivals, pane.followed, pane.formerCut) = (nil, nil, .none)
        if pane.caption != nil { pane.caption = caption }
    }

    // MARK: Words

    /// The sentence below the picture.
    private var caption: StyledText {
        let count = hearers.count
        let share = StyledText.figure("\(count.grouped) of \(audience.grouped)")
        let isPaused = snapshot.nodeStates[news.node.index] == .paused
        switch claim {
        case nil:
            return .figure(name) + .label(" is \(isDown ? "dead" : "paused"). Nobody has noticed.")
        case .suspect:
            let truth = isDown ? "" : isPaused ? " It is only paused." : " It lives."
            return share + .label(" nodes suspect ") + .figure(name) + .label(".\(truth)")
        case .dead where isDown:
            return share + .label(" nodes know that ") + .figure(name) + .label(" is dead.")
        case .dead where snapshot.buriedCount > 1:
            return StyledText("\(snapshot.buriedCount.grouped) live nodes are thought dead", .fail)
                + .label(": ") + .figure(name) + .label(" by ") + share + .label(".")
        case .dead:
            return share + .label(" nodes think ") + .figure(name) + .label(" dead. ")
                + StyledText(isPaused ? "It is only paused." : "It lives.", .fail)
        case .alive:
            return .figure(name) + .label(" has contradicted: ") + share
                + .label(" nodes think it alive again.")
        }
    }

    /// The time since the node fell silent, until the latest news has reached everybody.
    func stopwatch(step: TimeSpan) -> Stopwatch {
        let hearers = hearers
        let isEverywhere = hearers.count >= audience && claim != .suspect
        let end = isEverywhere ? hearers.last?.at ?? snapshot.now : snapshot.now
        let words =
            switch claim {
            case nil: "nobody misses \(name) yet"
            case .suspect: "\(name) is suspected"
            case .dead: isEverywhere ? "all think \(name) dead after" : "\(name) is thought dead"
            case .alive: isEverywhere ? "all know that \(name) lives after" : "\(name) contradicts"
            }
        let suspicion = news.alarm.flatMap { $0 > news.start ? $0 : nil }.map {
            "first suspected after \(($0 - news.start).wholeMilliseconds) ms"
        }
        return Stopwatch(
            words: words, time: max(.zero, end - news.start),
            isRunning: !isEverywhere, step: max(step, .milliseconds(100)), comparison: suspicion)
    }
}

extension DashboardState {
    /// The news about a node that may be dead, unless the user has asked for a value since; nil if
    /// there is none.
    var deathStory: DeathStory? {
        guard let news = details.deathNews, selectedValue == nil else { return nil }
        if let answer, answer.start > news.alarm ?? news.start { return nil }
        return DeathStory(news, in: snapshot)
    }
}
