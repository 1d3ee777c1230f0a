import Engine
import Formats
import Text

/// The lines of a report that give the causes of missing values, and advice:
///
///     missing      2 values were stopped by a cut
///
/// A value is *missing* if some node lacks it in the end. The word *lost* is kept for Maelstrom's
/// verdict, which rests only on the clients' reads.
extension RunReport {
    // MARK: Causes

    var missingFacts: [Fact] {
        guard !missingValues.isEmpty, !hasOwnGoal else { return [] }
        let run = PlannedRun(scenario)

        // States with the same cause share a sentence, as several do in a disconnected topology.
        // To compare the causes, each is worded as for a single value.
        let groups = missingValues.grouped { Self.cause(of: $0.state, count: 1, in: run) }
        var sentences: [String] = []
        for (_, stateCounts) in groups {
            let valueCount = stateCounts.map(\.count).reduce(0, +)
            let cause = Self.cause(of: stateCounts[0].state, count: valueCount, in: run)
            sentences.append("\(valueCount.groupedWithNoun("value")) \(cause)")
        }
        var facts = [Fact("missing", sentences.joined(separator: "; "))]

        // A verdict such as `1 lost: 82; 2 missing …` needs a word on the difference. A partial run
        // and a run with a single value (`missingValueVerdict`) have other verdicts.
        let verdictCountsLostValues =
            !isPartial && missingValueVerdict == nil && !workload.lost.isEmpty
        if verdictCountsLostValues {
            facts.append(
                Fact("", "Maelstrom calls a value lost only if the very last read lacks it"))
        }
        return facts
    }

    /// Returns the words that follow `count` values in `state`, such as `were stopped by a cut`.
    private static func cause(of state: ValueState, count: Int, in run: PlannedRun) -> String {
        let were = count == 1 ? "was" : "were"
        let usual = state.verbPhrase(count: count)
        return switch state {
        case .lost(.cut): "\(were) stopped by a cut"
        case .lost(.lost): "\(were) not sent again after a message was dropped"
        case .lost(.down): "\(were) erased or stopped by a crash"
        case .diedOut, .unreachable: lackOfPaths(in: run) ?? usual
        case .complete, .inFlight, .waiting, .blocked, .splitBrain, .unknown: usual
        }
    }

    private static func lackOfPaths(in run: PlannedRun) -> String? {
        // Commands may change the topology during the run. There is one entry for the start and
        // for each change of settings: nil if the topology is then connected.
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
        // A partial run has no verdict.
        let hasFailed = isPartial ? missingValues.contains(where: \.state.isStranded) : !isValid
        guard hasFailed, !hasOwnGoal else { return nil }
        return exampleMissingValue
    }

    // MARK: Advice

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
    /// 1. A split brain has stopped a value.
    /// 2. Values still waited for the bandwidth of an uplink at the end.
    /// 3. A value has stopped spreading, and the protocol recovers only some values.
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
