import Checkers
import Engine
import Maelstrom
import Workloads

/// The fast path for long replies to reads. In a workload such as `broadcast`, clients add *values*
/// (0, 1, 2 …) to a set, and each read lists the whole set, so the replies grow throughout a run:
///
///     {"src":"n0","dest":"c3","body":{"type":"read_ok","in_reply_to":7,"messages":[0,1,2,…]}}
///
/// `readListParser` reads the list, and only the rest of the line is parsed as JSON.
extension ProcessRun {
    /// Handles a long, well-formed reply to a read, with the same effect as the general path,
    /// `handleReply`. Returns false for any other line, which the caller must then parse in full.
    func receiveLongReadReply(_ line: ArraySlice<UInt8>, from nodeIndex: Int) -> Bool {
        // Only the general path can pass on a reply's whole text, or report that it is too long.
        let needsWholeText = plan.reportsClientMessages
        guard plan.workload.spreadsValues, !needsWholeText, line.count <= maxReplyLength else {
            return false
        }

        // 1. Split the line into its list, `0,1,2,…`, and the rest, `{…"messages":[]}}`. The rest
        // must be a message from this node to a client.
        guard let parts = ReadListParser.Parts(line) else { return false }
        let lineWithEmptyList = parts.rest[...]
        guard let message = try? PrintedMessage(parsing: lineWithEmptyList),
            !message.hasTrailingText, message.source == plan.nodeNames[nodeIndex]
        else { return false }
        let isToNodeOrService = idsByAddress[message.destination] != nil
        if isToNodeOrService { return false }

        // 2. The message must be a well-formed reply to that client's pending read. `call` is the
        // pending request, and `job` is the operation to which it belongs.
        let body = message.body
        let disposition = clientTracker.disposition(of: body, sentTo: message.destination)
        guard case .reply(let call) = disposition, let job = call.job, job.operation.action == .read
        else { return false }
        let request = call.request
        guard case .ok = plan.workload.check(body, to: request.type) else { return false }

        // 3. The list must have been cut from the only field that the workload expects in the
        // reply, such as `messages`. The rest has just one list, so that field must now be `[]`.
        guard let resultKey = plan.workload.replyFieldsByType[request.type]?.first?.name else {
            return false
        }
        let isListTheResult = body[resultKey] == []
        guard isListTheResult else { return false }

        // 4. The list must have distinct values, all among the `valueCount` values added so far.
        guard let values = readListParser.values(in: parts.list, of: nodeIndex, below: valueCount)
        else { return false }

        // 5. Log the reply. The logged text has only the list's beginning, which is enough to quote
        // in a report. The whole list is attached as a set.
        trafficLog.recordSend(
            body, parts.shortText(of: body), from: message.source, to: message.destination,
            at: timeOfRun)
        trafficLog.attachReadList(values, byteCount: parts.list.count)

        // 6. End the read as a success, and keep its reply for the event that will report that. The
        // simulation gets only the values that the node's previous read lacked.
        clientTracker.end(call)
        clientMessages[job.operation.number] = .values(values, key: resultKey, in: body)
        continueClient(after: job, isIndeterminate: false)
        let newValues = readListParser.takeNewValues(in: values, of: nodeIndex)
        simulation?.complete(job.operation, showing: newValues, by: NodeID(nodeIndex))
        queueSimulationEvents()
        return true
    }
}
