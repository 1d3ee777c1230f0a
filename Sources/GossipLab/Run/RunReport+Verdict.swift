import Engine
import Formats
import Text

/// The first lines of the report on a run: its verdict and, if values are missing, their causes and
/// advice.
///
///     INVALID      2 missing at some node: 82 83
///     missing      2 values were stopped by a cut
///
/// A value is *missing* if some node lacks it in the end. The word *lost* is kept for the verdict
/// of Maelstrom, the test bench, which sees only the clients' reads. `missingValues` counts the
/// missing values by their *state*, such as blocked or still in flight.
extension RunReport {
    /// The verdict, by the first rule that applies:
    ///
    /// 1. The run was stopped before its end: `PARTIAL`.
    /// 2. It is invalid, and all nodes are down.
    /// 3. The protocol has a goal of its own, other than spreading values: the verdict on that.
    /// 4. The values decide. A run that spreads a single value says where it is missing.
    var verdictFact: Fact {
        if isPartial { return Fact("PARTIAL", partialText) }
        if areAllDown && !isValid { return Fact("INVALID", "all nodes are down in the end") }
        if let goalVerdict { return goalVerdict }
        if isValid { return Fact("valid", validText) }
        return Fact("INVALID", missingValueVerdict ?? lossesText)
    }

    /// The word for a node that must have all values: `node`, or `live node` if those that are down
    /// do not count.
    var nounForJudgedNodes: String { scenario.convergesOnLiveNodes ? nodeNoun : "node" }

    private var partialText: String {
        let ending =
            endsEarly
            ? scenario.earlyEndText(after: duration)
            : "ended after \(duration.inSeconds.fixed(3)) simulated seconds"

        let mayArrive = missingValues.contains { !$0.state.hasStopped }
        return mayArrive ? "\(ending): missing values may still have been on their way" : ending
    }

    private var validText: String {
        if workload.validity == .valid {
            return "every value is at every \(nounForJudgedNodes) in the end"
        }

        // Here the reads have proved nothing. `hasValues` is true if clients could broadcast
        // values, even if they did not.
        if isAboutValues { return "there was no value to lose" }
        return "the run has ended; without clients, nothing is checked"
    }

    /// The numbers of lost and missing values, each with the first few values:
    /// `1 lost: 82; 2 missing at some node: 82 83`.
    private var lossesText: String {
        let lost = workload.lost
        let missing = propagation.incomplete

        var parts: [String] = []
        if !lost.isEmpty { parts.append("\(lost.count) lost: \(lost.listed(atMost: 5))") }
        if !missing.isEmpty {
            parts.append(
                "\(missing.count) missing at some \(nounForJudgedNodes): \(missing.listed(atMost: 5))"
            )
        }
        return parts.joined(separator: "; ")
    }

    /// Returns the verdict of the `chosen` challenge, or else of those whose load the run has.
    func challengeFacts(_ chosen: BroadcastChallenge?) -> [Fact] {
        if chosen == nil, isInterrupted { return [] }
        return BroadcastChallenge.applicable(scenario, chosen: chosen).map {
            Fact($0.result(of: [ChallengeEvidence(self)]))
        }
    }

    // MARK: Causes

    /// The causes of missing values.
    var missingFacts: [Fact] {
        guard !missingValues.isEmpty, !hasOwnGoal else { return [] }
        let run = PlannedRun(scenario)

        // States with the same words share a sentence, as several do in a disconnected topology.
        // The singular serves as the key.
        let groups = missingValues.grouped { Self.cause(of: $0.state, count: 1, in: run) }
        var sentences: [String] = []
        for (_, stateCounts) in groups {
            let valueCount = stateCounts.map(\.count).reduce(0, +)
            let cause = Self.cause(of: stateCounts[0].state, count: valueCount, in: run)
            sentences.append("\(valueCount.groupedWithNoun("value")) \(cause)")
        }
        var facts = [Fact("missing", sentences.joined(separator: "; "))]

        // If the verdict is `lossesText`, explain how its "lost" differs from "missing".
        let verdictCountsLostValues =
            !isPartial && missingValueVerdict == nil && !workload.lost.isEmpty
        if verdictCountsLostValues {
            facts.append(
                Fact("", "Maelstrom calls a value lost only if the very last read lacks it"))
        }
        return facts
    }

    /// Returns the words that follow `count` values in `state`, such as `were stopped by a cut`.
    /// They avoid the word "lost", which a report keeps for Maelstrom's verdict.
    private static func cause(of state: ValueState, count: Int, in run: PlannedRun) -> String {
        let were = count == 1 ? "was" : "were"
        let usual = state.verbPhrase(count: count)
        return switch state {
        // The inner case is the reason why a message with the value was dropped.
        case .lost(.cut): "\(were) stopped by a cut"
        case .lost(.lost): "\(were) not sent again after a message was dropped"
        case .lost(.down): "\(were) erased or stopped by a crash"
        case .diedOut, .unreachable: lackOfPaths(in: run) ?? usual
        case .complete, .inFlight, .waiting, .blocked, .splitBrain, .unknown: usual
        }
    }

    /// Returns the cause if the topology is not connected at some time; otherwise nil.
    private static func lackOfPaths(in run: PlannedRun) -> String? {
        // One entry for each scenario that the run goes through: nil if its topology is connected.
        let warnings = run.successiveScenarios.map(\.unreachableNodesWarning)
        guard let firstWarning = warnings.compactMap(\.self).first else { return nil }

        let wasEverConnected = warnings.contains(nil)
        if wasEverConnected {
            return "died out, or had no path while the topology was not connected"
        }
        return "cannot reach all nodes: \(firstWarning)"
    }

    /// The value for the command `explain`; nil if all have arrived or are merely under way.
    var valueToExplain: ValueID? {
        // A partial run has no verdict. A *stranded* value has stopped, is blocked, or waits for a
        // repair.
        let hasFailed = isPartial ? missingValues.contains(where: \.state.isStranded) : !isValid
        guard hasFailed, !hasOwnGoal else { return nil }
        return exampleMissingValue
    }

    // MARK: Advice

    /// The advice on missing values: on mistakes in the protocol file, or else on the settings.
    var adviceFacts: [Fact] {
        guard !isPartial, !areAllDown, !propagation.incomplete.isEmpty else { return [] }

        let sendsNoValues = traffic.serverSendCount > 0 && traffic.sentCopies == 0
        let adviceOnFile = Fact.adviceOnFile(
            in: scenario, sendsNoValues: sendsNoValues, lateTimer: timerDueAfterEnd)
        if !adviceOnFile.isEmpty { return adviceOnFile }
        return [adviceOnSettings].compactMap(\.self)
    }

    /// The advice for the first of these findings; nil if there is none:
    ///
    /// 1. A split brain has stopped a value: the sides have declared each other dead.
    /// 2. Values still waited for the bandwidth of an uplink at the end.
    /// 3. A value has stopped spreading, and the protocol cannot recover all values.
    private var adviceOnSettings: Fact? {
        if missingValues.contains(where: { $0.state == .splitBrain }) { return .rejoinAdvice }

        if hasQueuedValues {
            return Fact(
                "advice",
                "the uplinks had not sent all copies when the run ended: raise '--recovery' or "
                    + "'--bandwidth'")
        }

        let hasStoppedValues = missingValues.contains(where: \.state.hasStopped)
        guard hasStoppedValues, let limitClause = scenario.broadcastProtocol.repairLimitClause
        else {
            return nil
        }

        // For example: retries do not recover what a crash erases: add …
        var text = "\(limitClause): add '--gossip-mode push-pull-digest'"
        let silentCount = scenario.broadcastProtocol.silentNodes(among: scenario.nodeCount).count
        if silentCount > 0 {
            text =
                "\(silentCount.groupedWithNoun("node is", plural: "nodes are")) silent, and \(text)"
        }
        return Fact("advice", text)
    }
}
