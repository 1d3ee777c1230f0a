package import Engine
import Text

/// The caption below the cluster: how far the value in focus has spread, and whether nodes lack
/// other values.
///
/// `Value 12, new at n7: 9 of 25 nodes have it.   4 nodes lack other values.`
///
/// The first sentence is about the *spread* of the value in focus. The second is a *warning* or, if
/// there is nothing to warn of, may be a countdown or a remark.
package struct ClusterCaption {
    let snapshot: ClusterSnapshot
    let focus: ValueSpread?
    /// The time that the value took to reach the last node; nil before then, or if unknown.
    let latency: TimeSpan?
    /// True if anti-entropy delivered the value to nodes that had missed it.
    let isRepaired: Bool
    /// True if the caption may state the `latency`.
    let statesLatency: Bool
    /// The start of the next value, to count down to; nil for no countdown.
    package var nextValueTime: Instant?
    /// True if the caption may say that the value cannot reach all nodes. It is false while the
    /// user is asked to predict the result, and the caption then only counts the nodes.
    package var explainsObstacle = true
    /// True if the value finished spreading before the latest change of settings.
    package var isFromEarlierSettings = false
    /// False if the value is still on its way to its first node, and may get another number.
    package var isNumberKnown = true
    /// The wordings of a sentence about the messages of a finished value.
    package var remarks: [String] = []

    package init(
        snapshot: ClusterSnapshot, focus: ValueSpread?, latency: TimeSpan? = nil,
        isRepaired: Bool = false, hasTime: Bool = true
    ) {
        self.snapshot = snapshot
        self.focus = focus
        self.latency = latency

        // If anti-entropy is the protocol's only way to spread values, its deliveries are normal,
        // and are not called a repair.
        let usesOnlyAntiEntropy = snapshot.scenario.broadcastProtocol.rule.sendsNothing
        self.isRepaired = isRepaired && !usesOnlyAntiEntropy

        // Real nodes may send values in a form that cannot be recognized in their messages. The
        // true latency of such hidden values is unknown.
        statesLatency = hasTime && !snapshot.hasHiddenValues
    }

    /// Returns as much of the sentence as fits into `columns`.
    package func text(within columns: Int) -> StyledText {
        guard snapshot.liveCount > 0 else { return StyledText("All nodes are down.", .crashed) }

        let detailedSpread = spread(isDetailed: true)
        let warning = warning
        let hasWarning = warning.columns > 0

        // Best first. Countdowns appear only if there is no warning.
        var candidates: [StyledText] = []
        if !hasWarning {
            let endings = countdowns + remarks.map { StyledText.label(" \($0)") }
            candidates = warmUpTexts + endings.map { detailedSpread + $0 }
        }
        candidates.append(.joining([detailedSpread, warning], by: "   "))
        // Without a value in focus, the first sentence says little. If only one sentence fits, the
        // warning is the better one, because it explains the nodes that the map sets apart.
        if focus == nil, hasWarning { candidates.append(warning) }

        if let fitting = candidates.first(where: { $0.columns <= columns }) { return fitting }

        return .joining([briefSpread(within: columns), warning], by: "   ", within: columns)
    }

    /// Returns a short sentence about the value or, if that is too long, only its numbers.
    private func briefSpread(within columns: Int) -> StyledText {
        let sentence = spread(isDetailed: false)
        guard sentence.columns > columns, let focus else { return sentence }
        return .label("Value ") + .metric("\(focus.value)") + .label(" is at ")
            + .metric("\(focus.holderCount.grouped) of \(snapshot.liveCount.grouped)")
            + .label(" nodes.")
    }

    // MARK: Countdowns

    /// The wordings for the time before the first value; empty after the warm-up.
    private var warmUpTexts: [StyledText] {
        let scenario = snapshot.scenario
        let workload = scenario.workload
        guard snapshot.valueCount == 0, snapshot.now.sinceStart < workload.warmUp else { return [] }
        let wait = seconds(until: .zero + workload.warmUp)

        let texts =
            scenario.broadcastProtocol.traits.sending.hasMesh
            ? [
                "Warm-up: the nodes form their mesh. Values start in \(wait).",
                "Warm-up: the mesh forms. Values in \(wait).",
            ] : []
        return (texts + ["Warm-up: values start in \(wait)."]).map(StyledText.label)
    }

    /// The wordings of the countdown; empty without a `nextValueTime` or a focus.
    private var countdowns: [StyledText] {
        guard let nextValueTime, focus != nil else { return [] }
        let wait = seconds(until: nextValueTime)
        return [.label("   The next value starts in \(wait)."), .label(" Next in \(wait).")]
    }

    /// Returns the time until `instant`, rounded up to seconds.
    private func seconds(until instant: Instant) -> String {
        let microseconds = (instant - snapshot.now).microseconds
        let wholeSeconds = Int((microseconds + 999_999) / 1_000_000)
        return "\(wholeSeconds.grouped) s"
    }

    // MARK: The spread

    /// Returns the sentence about the value in focus or, without one, about the workload.
    /// `isDetailed` adds details such as the value's origin or its final time.
    private func spread(isDetailed: Bool) -> StyledText {
        // A snapshot has `answers` only if its workload broadcasts no values.
        if let answers = snapshot.answers { return summary(of: answers) }

        guard let focus else {
            return snapshot.valueCount == 0
                ? .label("Clients give values to single nodes. All nodes must get them.")
                : .label(snapshot.valueCount.groupedWithNoun("value") + " so far.")
        }

        guard isNumberKnown else {
            return .label("A new value is on its way to \(snapshot.label(of: focus.origin)).")
        }

        let live = snapshot.liveCount
        let isSomeNodeDown = live < snapshot.nodeStates.count
        let noun = isSomeNodeDown ? "live node" : "node"
        if focus.holderCount >= live {
            return completion(of: focus, live: live, noun: noun, isDetailed: isDetailed)
        }
        if explainsObstacle, let obstacle = obstacle(to: focus, live: live, isDetailed: isDetailed)
        {
            return obstacle
        }
        guard focus.holderCount > 0 else {
            return .label("No node has value ") + .metric("\(focus.value)") + .label(".")
        }

        let origin = isDetailed ? ", new at \(snapshot.label(of: focus.origin))" : ""
        return .label("Value ") + .metric("\(focus.value)") + .label("\(origin): ")
            + .metric("\(focus.holderCount.grouped) of \(live.grouped)")
            + .label(" \(noun)s \(focus.holderCount == 1 ? "has" : "have") it.")
    }

    /// Returns the sentence for a value that all `live` nodes have:
    /// `All 25 nodes have value 4 after 600 ms.`
    private func completion(of focus: ValueSpread, live: Int, noun: String, isDetailed: Bool)
        -> StyledText
    {
        let all = isRepaired ? "Repaired: all" : "All"
        let count = live == 1 ? "1" : "\(all) \(live.grouped)"
        let nodesHave = live == 1 ? "\(noun) has" : "\(noun)s have"

        var time = ""
        if isDetailed, statesLatency, let latency {
            time = " after \(latency.wholeMilliseconds) ms"
        }
        let ending = isDetailed && isFromEarlierSettings ? ", before the last change." : "."

        return StyledText(count, .pass) + .label(" \(nodesHave) value ")
            + .metric("\(focus.value)") + .label(time) + .label(ending)
    }

    /// Returns a sentence that says why the value does not reach all `live` nodes, or nil if no
    /// reason is known. Either the value is *stranded*, which means that it has stopped, is blocked
    /// or waits for a repair, or it is still spreading, but cut links will stop it.
    private func obstacle(to focus: ValueSpread, live: Int, isDetailed: Bool) -> StyledText? {
        let state = snapshot.valueStates.state(of: focus.value)
        if case .blocked(let obstacle) = state {
            let share = "\((live - focus.holderCount).grouped) of \(live.grouped)"
            return .label("The \(obstacle.noun) keeps value ") + .metric("\(focus.value)")
                + .label(" from ") + .metric(share) + .label(isDetailed ? " nodes." : ".")
        }
        if state.isStranded {
            return .label("Value ") + .metric("\(focus.value)") + .label(" \(state.verbPhrase()): ")
                + .metric(focus.holderCount.grouped + (isDetailed ? " of \(live.grouped)" : ""))
                + .label(focus.holderCount == 1 ? " has it." : " have it.")
        }

        // The forecast follows the links that are not cut. It does not hold for a protocol file,
        // whose nodes may ignore links, or send to any node.
        guard !snapshot.blockedLinks.isEmpty, !snapshot.runsProtocolFile else { return nil }
        let reachableCount = snapshot.reachableNodes(of: focus).count
        guard reachableCount < live, focus.holderCount > 0 else { return nil }

        let share = StyledText.metric("\(reachableCount.grouped) of \(live.grouped)")
        return .label("Only ") + share + .label(" can get value ")
            + .metric("\(focus.value)") + .label(isDetailed ? ". The cut stops it." : ".")
    }

    private func summary(of answers: NodeAnswers) -> StyledText {
        let total = answers.counts.reduce(0, +)
        // Only counters answer with numbers. Until one has done so, just count the replies.
        guard answers.hasNumbers else {
            return .label(total.groupedWithNoun("reply", plural: "replies") + " so far.")
        }

        // A counter is current if it last showed the sum of all additions.
        let current = snapshot.neighbors.indices.count { answers.isCurrent(at: NodeID($0)) }
        return .label("The sum is ") + .metric("\(answers.sum)") + .label(", and ")
            + .metric("\(current) of \(snapshot.neighbors.count)") + .label(" nodes show it.")
    }

    // MARK: The warning

    /// The second sentence, about live nodes that a failure detector has wrongly declared dead, or
    /// else about nodes that lack values; empty for none.
    private var warning: StyledText {
        if snapshot.declaredDeadCount > 0 {
            let words = snapshot.declaredDeadCount.groupedWithNoun(
                "live node is", plural: "live nodes are")
            return StyledText("\(words) declared dead.", .fail)
        }

        let count = countOfNodesLackingOtherValues
        guard count > 0 else { return .empty }

        let sentence =
            focus == nil
            ? "\(count.groupedWithNoun("node is", plural: "nodes are")) missing values."
            : "\(count.groupedWithNoun("node misses", plural: "nodes miss")) other values."
        return StyledText(sentence, .fail)
    }

    /// The number of nodes that miss a value. Those that miss only the value in focus are left to
    /// the first sentence.
    private var countOfNodesLackingOtherValues: Int {
        guard let focus else { return snapshot.outdatedNodes.count }

        let otherValues = snapshot.valueStates.incomplete.filter { $0.value != focus.value }
        return snapshot.outdatedNodes.count { node in
            // If an outdated node has the value in focus, it must lack another value.
            if focus.holders.contains(node) { return true }
            return otherValues.contains { !$0.holders.contains(node) }
        }
    }
}

extension ValueState.Obstacle {
    fileprivate var noun: String {
        switch self {
        case .cut: "cut"
        case .pause: "pause"
        case .crash: "crash"
        }
    }
}
