import Engine

/// Finds out where the messages of a finished run went, and what advice follows from that.
///
/// A `TrafficAudit` must know in which JSON fields the messages carry values.
///
/// Suppose that n1 returns 7 in a read, but no client gave it 7, and no message to n1 had 7 in
/// these fields. Then 7 is *hidden*: it must have come in another field. The fields *explain the
/// reads* if messages have values in them, and at most one value is hidden.
extension TestRun {
    /// Returns where the messages went; nil if the nodes sent no messages or the clients no values.
    /// If no fields explain the reads, the findings lack roles and advice, or are nil after Ctrl-C.
    func trafficFindings(_ diagnosis: Diagnosis) -> TrafficFindings? {
        let traffic = record.measurements.traffic
        guard traffic.serverSendCount > 0, traffic.broadcastCount > 0 else { return nil }

        // `messageReader` has audited the messages during the run.
        var findings = TrafficFindings(hasHiddenValues: !messageReader.hiddenValues.isEmpty)
        var audit = messageReader.audit

        let doKnownFieldsExplainReads = messageReader.explainsShownValues
        if !doKnownFieldsExplainReads {
            // After Ctrl-C, there is no time to search all messages for values.
            let wasEndedEarly = record.isPartial
            if wasEndedEarly { return nil }

            guard let inferredFields = diagnosis.valueFlow?.valueFields,
                let secondAudit = auditLog(withValuesIn: inferredFields)
            else { return findings }
            findings.valueFields = inferredFields
            audit = secondAudit
        }
        findings.countsByRole = audit.countsByRole

        if let advisor = advisor(for: audit), let recommendation = advisor.recommendation {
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
    private func auditLog(withValuesIn fields: [String]) -> TrafficAudit? {
        store.flush()
        guard !fields.isEmpty, store.failure == nil else { return nil }

        var reader = MessageReader(record.plan, fields: fields)
        do {
            try reader.readLog(at: RunStore.logPath(in: store.path))
        } catch {
            // The report can do without the roles of the messages.
            return nil
        }
        return reader.explainsShownValues ? reader.audit : nil
    }

    /// Returns the advisor that suggests how to keep a challenge's limits on latency and messages.
    /// If the run was started for no particular challenge, the limits are those of the last
    /// challenge that it has missed. Returns nil unless the nodes are correct, and miss a limit
    /// because of their design.
    private func advisor(for audit: TrafficAudit) -> CostAdvisor? {
        let judgement = record.judgement
        guard let cause = judgement.cause, cause.kind.isMissedLimit,
            let limits = judgement.decisiveResults.last?.limits
        else { return nil }

        // If the nodes waited for CPUs and values already take at most two hops, as in a star, the
        // machine is to blame for high latencies.
        let isOnlySlow = judgement.exceededLimits.allSatisfy(\.metric.isTime)
        let hasShortPaths = audit.deliveries.maxHops <= 2
        let isDueToMachine = record.isCPUStarved && isOnlySlow && hasShortPaths
        return isDueToMachine ? nil : CostAdvisor(audit, of: record, limits: limits)
    }
}

extension CostAdvisor {
    init(_ audit: TrafficAudit, of record: TestRecord, limits: ChallengeLimits) {
        self.init(
            audit: audit, traffic: record.measurements.traffic, plan: record.plan, limits: limits,
            stableLatencies: record.judgement.stableLatencies,
            isMachineBusy: record.busyMachineWarning != nil || record.isCPUStarved)
    }
}
