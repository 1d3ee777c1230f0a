/// The handling of reports, and of the answers with which a spoke catches up.
///
/// One node is the hub, and the others are spokes. A spoke sends its new entries (values with their
/// origin and sequence number) in a *report*. The receiver is the hub or, after failed reports,
/// another spoke, which passes the entries on.
///
/// A spoke that may have missed entries has `gaps`. To close them, it starts a *comparison* by
/// adding a *request* to its report. A request is the sender's version vector, a summary of the
/// entries that the sender has.
///
///     spoke ── report: a request ───────────────────────────────────────────────────▶ hub
///     spoke ◀─ answer: what the spoke lacks, and a request if the hub lacks entries ─ hub
///     spoke ── next report: what the hub lacks ─────────────────────────────────────▶ hub
///
/// Optionally, the nodes also run anti-entropy (`vectorExchange`): comparisons with random peers.
extension HubNode {
    /// Handles a report, whose entries the node has already stored. Answers it if it has a request.
    mutating func receiveReport(
        _ report: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        // The hub's next message to all spokes has a receipt for each report.
        if isHub { reportsAwaitingReceipt.append((source, report.number, host.now)) }
        guard let sendersVector = report.request else { return }

        // Find the entries that the sender lacks. With anti-entropy, each peer has a budget of
        // bytes, and the list is empty once that is spent.
        let missing =
            vectorExchange?.serveRequest(sendersVector, of: source, log: log, on: &host)
            ?? log.entries(missingFrom: sendersVector)

        // An answer has the same fields as a report, and repeats the number of that report.
        let ownRequest = log.vectorIfLackingEntries(for: sendersVector)
        let answer = HubMessage.Report(number: report.number, request: ownRequest)
        host.send(message(.answer(answer), carrying: missing), to: source)
    }

    /// Ends a comparison with its answer, whose entries the node has already stored.
    mutating func receiveAnswer(
        _ answer: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        // Ignore the answer to a report from before the latest change of hub or restart.
        let reportTime = Self.time(ofReport: answer.number)
        guard reportTime >= followingSince else { return }
        isAwaitingVectorAnswer = false

        // The receiver is reachable, so stop retrying. The entries of later reports, and the gaps
        // that have opened since, may still need a repair: `confirmations` watches those.
        unacknowledged = []
        let isFromHub = source == leadership.hub
        confirmations.recordAnswer(toReportAt: reportTime, isFromHub: isFromHub, at: host.now)

        if isFromHub {
            gaps.close()
            cancelTimeoutAndTakeover(on: &host)
        } else if hasVectorAntiEntropy {
            // A spoke's answer may lack some of the missed entries, but anti-entropy brings those.
            gaps.close()
        }

        // Queue all entries that the sender lacks for the next report. They can replace the queue,
        // because `log` has the queued entries too. No budget of bytes is needed here, because the
        // answer proves that its sender receives reports.
        let requested = answer.request.map { log.entries(missingFrom: $0) }
        if let requested { queuedEntries = requested }
        if isFromHub {
            confirmations.recordRequestOfHub(
                for: requested ?? [], answering: reportTime, at: host.now)
        }
    }

    /// Compares with the hub if a confirmation is overdue, and reports the entries in doubt again.
    ///
    /// The report takes no detour, because only the hub can confirm. It starts no time-out, because
    /// the hub has just sent a batch, and `confirmations` has it repeated.
    mutating func compareIfOverdue(on host: inout some NodeHost) {
        guard !confirmations.isEmpty else { return }

        // A report may just have missed a batch, and then waits a whole interval for the next.
        let slack = batchInterval + Self.timingMargin * 2
        guard let entries = confirmations.takeEntriesIfOverdue(at: host.now, slack: slack) else {
            return
        }

        let report = HubMessage.Report(
            number: Self.number(ofReportAt: host.now), request: log.vector)
        host.send(message(.report(report), carrying: entries), to: leadership.hub)
        latestReportTime = host.now
    }
}
