import Engine
import Workloads

/// Finds out where the messages of a finished run went, which habits of the nodes are to blame, and
/// what advice follows from that.
///
/// A `TrafficAudit` must know in which JSON fields the messages carry values.
///
/// Suppose that n1 returns 7 in a read, but no client gave it 7, and no message to n1 had 7 in
/// these fields. Then 7 is *hidden*: it must have come in another field. The fields *explain the
/// reads* if messages have values in them, and at most one value is hidden.
extension TestRun {
    /// Returns the habits of forwarding that explain a storm, time-outs without a fault, or a
    /// missed limit. In other runs they have done no harm.
    func harmfulHabits(in diagnosis: Diagnosis) -> [Mistake] {
        let known = record.mistakes.map(\.kind)
        guard record.plan.workload.spreadsValues, !known.contains(where: \.isDecisive) else {
            return []
        }

        let hasUnexplainedTimeouts =
            record.measurements.traffic.timeOutCount > 0
            && diagnosis.trafficLog.timing.lastFault == nil
        let hasCollapsed =
            processRun.storms.hasEndedRun || (record.hasEndedInFailure && hasUnexplainedTimeouts)
        guard hasCollapsed || record.judgement.challengeToAdviseOn != nil,
            let habits = diagnosis.forwardingHabits
        else { return [] }

        var found: [Mistake?] = []
        if !known.contains(.forwardingLoop) {
            found.append(habits.findForwardingOfKnownValues(as: .forwardingKnownValues))
        }
        // Waiting makes no storm, and calls in turn alone make no client time out.
        if !processRun.storms.hasEndedRun || hasUnexplainedTimeouts {
            found.append(
                habits.findLateAnswers() ?? (hasCollapsed ? nil : habits.findCallsInTurn()))
        }
        return found.compactMap(\.self)
    }

    /// Returns where the messages went; nil if the nodes sent no messages or the clients no values.
    /// If no fields explain the reads, the findings lack roles and advice, or are nil after Ctrl-C.
    func trafficFindings(_ diagnosis: Diagnosis) -> TrafficFindings? {
        let traffic = record.measurements.traffic
        guard traffic.serverSendCount > 0, traffic.broadcastCount > 0 else { return nil }

        // `messageReader` has audited the messages during the run.
        var findings = TrafficFindings(hasHiddenValues: !messageReader.hiddenValues.isEmpty)
        var reader = messageReader

        let doKnownFieldsExplainReads = messageReader.explainsShownValues
        if !doKnownFieldsExplainReads {
            // After Ctrl-C, there is no time to search all messages for values.
            let wasEndedEarly = record.isPartial
            if wasEndedEarly { return nil }

            guard let inferredFields = diagnosis.valueFlow?.valueFields,
                let secondReader = readLog(withValuesIn: inferredFields)
            else { return findings }
            findings.valueFields = inferredFields
            reader = secondReader
        }
        findings.countsByRole = reader.audit.countsByRole
        findings.propagation = reader.stopwatch.times

        // The audit takes each value that crosses a link again for a retry.
        if record.mistakes.contains(where: \.kind.forwardsKnownValues) {
            findings.countsByRole[.forwardedAgain] = findings.countsByRole.removeValue(
                forKey: .retry)
        }

        if let advisor = advisor(for: reader.audit), let recommendation = advisor.recommendation {
            let cost = advisor.cost(after: recommendation)
            findings.advice = recommendation.adviceLines(for: advisor.limits, predictedCost: cost)
            findings.predictedCost = cost
        }
        return findings
    }

    /// Reads the log again, with the values in `fields`. Returns nil unless they explain the reads.
    ///
    /// The audit during the run knows only the values under `--value-keys`, because other fields
    /// are inferred at the end. The last line of the log stores the inferred fields.
    private func readLog(withValuesIn fields: [String]) -> MessageReader? {
        store.flush()
        guard !fields.isEmpty, store.failure == nil else { return nil }

        var reader = MessageReader(record.plan, fields: fields)
        do {
            try reader.readLog(at: RunStore.logPath(in: store.path))
        } catch {
            // The report can do without the roles of the messages.
            return nil
        }
        return reader.explainsShownValues ? reader : nil
    }

    /// Returns the advisor that suggests how to keep a challenge's limits on latency and messages.
    /// Returns nil unless the nodes are correct, and their design may be why they miss a limit.
    private func advisor(for audit: TrafficAudit) -> CostAdvisor? {
        guard let result = record.judgement.challengeToAdviseOn, let limits = result.limits else {
            return nil
        }
        let advisor = CostAdvisor(audit, of: record, limits: limits)

        // If values already take at most two hops, as in a star, and hardly wait at nodes, a busy
        // machine is to blame for high latencies.
        let verdict = result.overallVerdict
        let isMachineSuspect = record.isCPUStarved || verdict.failures.isEmpty
        let isOnlySlow = verdict.measuredExcesses.allSatisfy(\.metric.isTime)
        let isDesignFast = audit.deliveries.maxHops <= 2 && advisor.meanWait <= advisor.hopLatency
        return isMachineSuspect && isOnlySlow && isDesignFast ? nil : advisor
    }
}

extension CostAdvisor {
    init(_ audit: TrafficAudit, of record: TestRecord, limits: ChallengeLimits) {
        self.init(
            audit: audit, traffic: record.measurements.traffic, plan: record.plan, limits: limits,
            stableLatencies: record.judgement.stableLatencies,
            isMachineBusy: record.busyMachineWarning != nil || record.isCPUStarved,
            fullOperationCount: record.load.fullCountIfHeldBack,
            waitsForPeers: record.mistakes.contains { $0.kind == .waitingForPeers },
            forwardsKnownValues: record.mistakes.contains(where: \.kind.forwardsKnownValues))
    }
}
