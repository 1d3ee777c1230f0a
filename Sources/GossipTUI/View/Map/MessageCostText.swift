import Drawing
import Engine
import Text

/// The last lines of `MetricsPane`: what the protocol costs in messages, and a detail.
///
/// ```
/// 56 messages per value
/// 24 useful (first to arrive), 32 redundant
/// ```
struct MessageCostText {
    @Indirect var snapshot: ClusterSnapshot
    /// True to give the cost as the duplicates that a node receives, and not in messages.
    let showsCostAsDuplicates: Bool

    /// The line with the cost, and the candidates for the line of detail, in order of preference.
    private typealias Wording = (line: StyledText, details: [String])

    var mainLine: StyledText { wording.line }

    /// True if the cost is hard to judge without its detail, which relates it to the limits of the
    /// challenges or to the article. The verdict of a finished run does that instead.
    var needsDetail: Bool {
        ChallengeLimits.areMeant(for: snapshot.scenario) && snapshot.phase != .finished
    }

    func lines(within columns: Int) -> [StyledText] {
        let (line, details) = wording
        guard let detail = details.first(where: { $0.displayWidth <= columns }) else {
            return [line]
        }
        return [line, .label(detail)]
    }

    private var wording: Wording {
        // A protocol that spreads no values has no cost per value, and reports what it has sent.
        guard snapshot.protocolState.hasValues else { return (snapshot.sentText, []) }
        // The challenges limit the messages per client operation.
        if ChallengeLimits.areMeant(for: snapshot.scenario) { return operationCost }
        return showsCostAsDuplicates ? duplicateCost : valueCost
    }

    private var operationCost: Wording {
        let bounds = ChallengeLimits.all.map {
            "\($0.messagesPerOperation.withNoDecimals) in \($0.shortName)"
        }
        let limits = "limit \(bounds.joined(separator: ", "))"
        guard let cost = OperationCost(snapshot) else {
            return (.label("messages per operation: –"), [limits])
        }
        let gossip = snapshot.gossipText(cost.gossipCount(in: snapshot))
        let remarks = gossip.map { ["\($0) of them are gossip"] } ?? remarkOnArticle
        return (.metric(cost.text) + .label(" messages per operation"), remarks + [limits])
    }

    /// The wordings of a remark on the article, which reports 16 messages per operation for a heap
    /// with batches. If the cluster has that topology and batch interval, the remark says why its
    /// cost differs. It is empty if there is nothing to explain.
    private var remarkOnArticle: [String] {
        let article = NamedScenario.blogHeapBatched.scenario
        let broadcast = snapshot.scenario.broadcastProtocol
        guard snapshot.scenario.topology == article.topology, broadcast.rule.floods,
            broadcast.batching.interval == article.broadcastProtocol.batching.interval
        else { return [] }

        guard broadcast.batching.sendsEmpty else {
            return [
                "The article has 16, because it also sends empty batches.",
                "article: 16, as it sends empty batches too", "article: 16 with empty batches",
            ]
        }
        // The cluster sends empty batches too. Those after the last request are yet to be counted,
        // unless the run has finished.
        guard snapshot.phase != .finished else { return [] }
        return [
            "Empty batches after the last request will raise it to about 16.",
            "empty batches will raise it to about 16", "will rise to about 16",
        ]
    }

    /// The mean number of messages per value; nil until the first value has finished spreading.
    private var messagesPerValue: Double? { snapshot.valueOnceSpread(.messagesPerValue) }

    private var duplicateCost: Wording {
        guard let messagesPerValue else { return (snapshot.duplicatesText, []) }
        return (snapshot.duplicatesText, ["\(messagesPerValue.asMessageCount) messages per value"])
    }

    private var valueCost: Wording {
        guard let cost = snapshot.statistics.valueCost, let mean = messagesPerValue,
            let outcomes = snapshot.outcomesPerValue(scale: outcomeScale)
        else { return (.label("messages per value: –"), []) }
        let messageCount = Int((mean * Double(outcomeScale)).rounded())
        let line = StyledText.metric(mean.asMessageCount) + .label(" \(mean.messageNoun) per value")

        // Real programs may pass values on in a form that hides which messages were useful.
        guard snapshot.areOutcomesKnown else { return (line, []) }

        if let gossip = snapshot.gossipText(cost.gossipCount) {
            return (
                line,
                ["\(gossip) of them are gossip, to repair losses", "\(gossip) of them are gossip"]
            )
        }

        let valuesPerBatch = cost.newValuesPerUsefulMessage
        let sendsBatches = snapshot.scenario.broadcastProtocol.batching != .eager
        if sendsBatches, cost.hasNotableBatches {
            let sizeToOneDecimal = ((valuesPerBatch * 10).rounded() / 10).grouped
            let details = [
                "a useful batch has \(sizeToOneDecimal) new values",
                "\(sizeToOneDecimal) new values per batch",
            ]
            return (line, details)
        }

        let usefulWords = ["useful (first to arrive)", "useful (new)", "useful"]
        let details = otherOutcomes(of: outcomes, among: messageCount).flatMap { others in
            usefulWords.map { "\(text(of: outcomes[.useful])) \($0), \(others)" }
        }
        return (line, details)
    }

    /// The units of the outcomes in one message: tenths if the cost has a decimal, so that they add
    /// up to it.
    private var outcomeScale: Int {
        messagesPerValue?.asMessageCount.contains(".") == true ? 10 : 1
    }

    private func text(of outcomeCount: Int) -> String {
        (Double(outcomeCount) / Double(outcomeScale)).grouped
    }

    /// Returns wordings for the messages among `total` that are not useful. They name every
    /// outcome, then the first (`30 redundant, 2 other`), and then none (`32 not useful`).
    private func otherOutcomes(of counts: OutcomeCounts, among total: Int) -> [String] {
        func words(_ outcome: MessageOutcome) -> String {
            "\(text(of: counts[outcome])) \(outcome.rawValue)"
        }
        let rest = total - counts[.useful]
        guard rest > 0 else { return [words(.redundant)] }

        let shortest = "\(text(of: rest)) not useful"
        let others = counts.occurring.filter { $0 != .useful }
        // The counts are an estimate, and can fall short of `total`. Naming them all would then
        // contradict the line above.
        guard let first = others.first, counts.total == total else { return [shortest] }

        let brief = "\(words(first)), \(text(of: rest - counts[first])) other"
        return [others.map(words).joined(separator: ", "), brief, shortest]
    }
}
