package import Engine
import Text

/// The caption below the cluster: how far the value in focus has spread, and whether nodes lack
/// other values.
///
/// `Value 12, new at n7: 9 of 25 nodes have it.   4 nodes lack other values.`
///
/// The value in focus is the one that the map shows in colour. The result of `text(within:)` is
/// meant for the `caption` of a `ClusterPane`.
package struct ClusterCaption {
    let snapshot: ClusterSnapshot
    /// The value in focus; nil for none.
    let focus: ValueSpread?
    /// The time that the value took to reach the last node; nil before then, or if unknown.
    let latency: TimeSpan?
    /// True if anti-entropy delivered the value to nodes that had missed it.
    let isRepaired: Bool
    /// False if a pane beside the picture already shows the time.
    let hasTime: Bool
    /// The start of the next value, to count down to; nil for no countdown.
    package var nextValueTime: Instant?
    /// False to only count the nodes, and not say whether the value can reach the others.
    package var tellsFate = true
    /// True if the value spread under other settings than those of the map.
    package var isFromEarlierSettings = false

    package init(
        snapshot: ClusterSnapshot, focus: ValueSpread?, latency: TimeSpan? = nil,
        isRepaired: Bool = false, hasTime: Bool = true
    ) {
        self.snapshot = snapshot
        self.focus = focus
        self.latency = latency
        // If gossip is all there is, it repairs nothing.
        self.isRepaired = isRepaired && !snapshot.scenario.broadcastProtocol.rule.sendsNothing
        self.hasTime = hasTime && !snapshot.hasHiddenValues
    }

    /// Returns as much of the sentence as fits into `columns`.
    package func text(within columns: Int) -> StyledText {
        guard snapshot.liveCount > 0 else { return StyledText("All nodes are down.", .crashed) }

        // The candidates, best first. A warning displaces any countdown.
        let long = spread(isDetailed: true)
        let warning = warning
        let waits = warning.columns == 0 ? warmUpTexts + countdowns.map { long + $0 } : []
        var texts = waits + [.joining([long, warning], by: "   ")]
        // Without a focus, the warning explains the grey nodes, and the rest only counts values.
        if focus == nil, warning.columns > 0 { texts.append(warning) }

        return texts.first { $0.columns <= columns }
            ?? .joining([briefSpread(within: columns), warning], by: "   ", within: columns)
    }

    /// Returns a short sentence about the value or, if that is too long, only its numbers.
    private func briefSpread(within columns: Int) -> StyledText {
        let sentence = spread(isDetailed: false)
        guard sentence.columns > columns, let focus else { return sentence }
        return .label("Value ") + .metric("\(focus.value)") + .label(" is at ")
            + .metric("\(focus.holderCount.grouped) of \(snapshot.liveCount.grouped)")
            + .label(" nodes.")
    }

    /// The sentences for the time before the first value, longest first; empty after the warm-up.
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

    /// The sentences about the next value, longest first; empty if it is not awaited.
    private var countdowns: [StyledText] {
        guard let nextValueTime, focus != nil else { return [] }
        let wait = seconds(until: nextValueTime)
        return [.label("   The next value starts in \(wait)."), .label(" Next in \(wait).")]
    }

    /// Returns the time until `instant`, rounded up to seconds.
    private func seconds(until instant: Instant) -> String {
        "\(Int(((instant - snapshot.now).microseconds + 999_999) / 1_000_000).grouped) s"
    }

    /// Returns the sentence about the value in focus or, without one, about the workload.
    /// `isDetailed` adds details such as the value's origin or its final time.
    private func spread(isDetailed: Bool) -> StyledText {
        if let answers = snapshot.answers { return summary(of: answers) }
        guard let focus else {
            return snapshot.valueCount == 0
                ? .label("Clients give values to single nodes. All nodes must get them.")
                : .label(snapshot.valueCount.grouped("value") + " so far.")
        }

        let live = snapshot.liveCount
        let noun = live < snapshot.nodeStates.count ? "live node" : "node"
        if focus.holderCount >= live {
            return completion(of: focus, live: live, noun: noun, isDetailed: isDetailed)
        }
        if tellsFate, let obstacle = obstacle(to: focus, live: live, isDetailed: isDetailed) {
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
        let time = isDetailed && hasTime ? latency : nil
        let all = isRepaired ? "Repaired: all" : "All"
        return StyledText(live == 1 ? "1" : "\(all) \(live.grouped)", .pass)
            + .label(live == 1 ? " \(noun) has value " : " \(noun)s have value ")
            + .metric("\(focus.value)")
            + .label(time.map { " after \($0.wholeMilliseconds) ms" } ?? "")
            + .label(isDetailed && isFromEarlierSettings ? ", before the last change." : ".")
    }

    /// Returns a sentence that says why the value does not reach all `live` nodes: it is stranded,
    /// or a cut will stop it. Nil if neither is the case.
    private func obstacle(to focus: ValueSpread, live: Int, isDetailed: Bool) -> StyledText? {
        let state = snapshot.valueStates.state(of: focus.value)
        if state.isStranded {
            return .label("Value ") + .metric("\(focus.value)") + .label(" \(state.predicate()): ")
                + .metric(focus.holderCount.grouped + (isDetailed ? " of \(live.grouped)" : ""))
                + .label(focus.holderCount == 1 ? " has it." : " have it.")
        }

        // The nodes of a protocol file may reach fewer nodes than their links do, or more.
        guard !snapshot.blockedLinks.isEmpty, !snapshot.runsProtocolFile else { return nil }
        let reachableCount = snapshot.reachableNodes(of: focus).count
        guard reachableCount < live, focus.holderCount > 0 else { return nil }

        let share = StyledText.metric("\(reachableCount.grouped) of \(live.grouped)")
        return .label("Only ") + share + .label(" can get value ")
            + .metric("\(focus.value)") + .label(isDetailed ? ". The cut stops it." : ".")
    }

    /// Returns a summary of the replies, for workloads that broadcast no values.
    private func summary(of answers: NodeAnswers) -> StyledText {
        let total = answers.counts.reduce(0, +)
        guard answers.hasNumbers else {
            return .label(total.grouped("reply", plural: "replies") + " so far.")
        }
        let current = snapshot.neighbors.indices.count { answers.isCurrent(at: NodeID($0)) }
        return .label("The sum is ") + .metric("\(answers.sum)") + .label(", and ")
            + .metric("\(current) of \(snapshot.neighbors.count)") + .label(" nodes show it.")
    }

    /// The second sentence, about live nodes that are declared dead or lack values; empty for none.
    private var warning: StyledText {
        if snapshot.declaredDeadCount > 0 {
            let words = snapshot.declaredDeadCount.grouped("live node is", plural: "live nodes are")
            return StyledText("\(words) declared dead.", .fail)
        }

        let others = snapshot.valueStates.incomplete.filter { $0.value != focus?.value }
        // The first sentence already covers nodes that lack only the value in focus.
        let count = snapshot.outdatedNodes.count { node in
            guard let focus, !focus.holders.contains(node) else { return true }
            return others.contains { !$0.holders.contains(node) }
        }
        guard count > 0 else { return .empty }

        let sentence =
            focus == nil
            ? "\(count.grouped("node has", plural: "nodes have")) missed values."
            : "\(count.grouped("node lacks", plural: "nodes lack")) other values."
        return StyledText(sentence, .fail)
    }
}
