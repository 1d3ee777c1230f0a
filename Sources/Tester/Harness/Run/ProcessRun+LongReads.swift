import Checkers
import Engine
import Maelstrom
import Workloads

/// The fast path for the replies to the reads of a set workload, such as `broadcast`, whose lists
/// grow throughout a run:
///
///     {"src":"n0","dest":"c3","body":{"type":"read_ok","in_reply_to":7,"messages":[0,1,2,…]}}
///
/// `readListParser` reads the list, and only the rest of the line is parsed as JSON.
extension ProcessRun {
    /// Handles a long, well-formed reply to a read, with the same effect as `handleReply`. Returns
    /// false and does nothing for any other line.
    func receiveLongReadReply(_ line: ArraySlice<UInt8>, from nodeIndex: Int) -> Bool {
        let canUseFastPath = plan.workload.spreadsValues && !plan.reportsClientMessages
        guard canUseFastPath, line.count <= maxReplyLength else { return false }

        // 1. With its list emptied, the line is a message from this node to a client.
        guard let parts = ReadListParser.Parts(line) else { return false }
        let lineWithEmptyList = parts.rest[...]
        guard let message = try? PrintedMessage(parsing: lineWithEmptyList),
            !message.hasTrailingText,
            message.source == plan.nodeNames[nodeIndex], idsByAddress[message.destination] == nil
        else { return false }

        // 2. It is a well-formed reply to that client's pending read.
        let body = message.body
        guard
            case .reply(let call) = clientTracker.disposition(of: body, sentTo: message.destination),
            let job = call.job, job.operation.action == .read
        else { return false }
        let request = call.request
        guard case .ok = plan.workload.check(body, to: request.type) else { return false }

        // 3. The list is the result of the read, and has only distinct values that were broadcast.
        guard let key = plan.workload.replyFieldsByType[request.type]?.first?.name,
            body[key] == [],
            let values = readListParser.values(in: parts.list, of: nodeIndex, below: valueCount)
        else { return false }

        // 4. Record the reply. Its text, which serves as evidence, keeps only the list's beginning.
        trafficLog.recordSend(
            body, parts.shortText(of: body), from: message.source, to: message.destination,
            at: timeOfRun)
        trafficLog.attachReadList(values, byteCount: parts.list.count)

        // 5. End the read. The simulation gets the values that the node's previous read lacked.
        clientTracker.end(call)
        clientMessages[job.operation.number] = .values(values, key: key, in: body)
        continueClient(after: job, isIndeterminate: false)
        let newValues = readListParser.takeNewValues(in: values, of: nodeIndex)
        simulation?.complete(job.operation, showing: newValues, by: NodeID(nodeIndex))
        queueSimulationEvents()
        return true
    }
}
