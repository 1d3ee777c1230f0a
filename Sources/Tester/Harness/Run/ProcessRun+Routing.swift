import Checkers
import Engine
import Maelstrom
import Workloads

/// Parses the lines that the nodes print, checks their senders, and passes them on.
///
/// A node prints a line such as `{"src":"n0","dest":"n1","body":{"type":"gossip"}}`. Its `src` and
/// `dest` decide on its way:
///
///     src                 dest                way
///     node or service     node or service     `send`: the simulated network, and later `arrive`
///     client              node or service     `forward`: without latency
///     any                 client              `handleReply`: at once
///
/// In the second row, a node passes a client's request on, under the client's name. Any address
/// that is not in `idsByAddress` is taken for a client's.
extension ProcessRun {
    /// Handles all whole lines that the node at `nodeIndex` has printed. Stops if a bad line
    /// turns `wantsOutput` off.
    func receiveLines(from nodeIndex: Int) {
        while let program = programs[nodeIndex], program.wantsOutput,
            let (line, outline) = program.nextLine()
        {
            monitor.countLine(from: nodeIndex)

            switch line {
            case .whole(let bytes): receiveLine(bytes, outline: outline, from: nodeIndex)
            case .tooLong(let count): reporter.rejectLine(from: nodeIndex, byteCount: count)
            }

            // While this line was incomplete, the node may have been reported for not ending it.
            // The report stands if the output again stops mid-line, as when a node does not flush.
            let hasUnfinishedLine = program.unfinishedLength > 0
            if !hasUnfinishedLine { reporter.withdraw(.unfinishedLine, of: nodeIndex) }
        }
    }

    private func receiveLine(_ line: ArraySlice<UInt8>, outline: [UInt8]?, from nodeIndex: Int) {
        let isHandledByFastPath = receiveLongReadReply(line, from: nodeIndex)
        if isHandledByFastPath { return }

        do throws(PrintedLineError) {
            route(try message(in: line, outline), from: nodeIndex, line)
        } catch {
            invalidLines.reject(nodeIndex, error, line)
        }
    }

    /// The maximum length of a reply that is parsed in full: 1 MiB, and 16 bytes for each client
    /// operation so far, because a read may list a value for each operation.
    ///
    /// The limit is generous, because Maelstrom accepts a list that repeats values. 16 bytes hold a
    /// value twice, as in `1234567,1234567,`. The 1 MiB leaves room for more copies.
    var maxReplyLength: Int {
        let bytesPerOperation = 16
        return PrintedLines.outlineThresholdBytes + bytesPerOperation * clients.operationCount
    }

    /// Returns the message in a line, or only its outline (see `PrintedLines`) if it is a reply to
    /// a client that is longer than `maxReplyLength`.
    private func message(
        in line: ArraySlice<UInt8>, _ outline: [UInt8]?
    ) throws(PrintedLineError) -> PrintedMessage {
        if let outline, line.count > maxReplyLength,
            let outlinedMessage = try? PrintedMessage(parsing: outline[...])
        {
            let isToClient = idsByAddress[outlinedMessage.destination] == nil
            if isToClient { return outlinedMessage }
        }
        return try PrintedMessage(parsing: line)
    }

    private func route(_ message: PrintedMessage, from nodeIndex: Int, _ line: ArraySlice<UInt8>) {
        if message.hasTrailingText { invalidLines.keepMergedLine(line, from: nodeIndex) }
        guard checkSender(of: message, from: nodeIndex, line) else { return }

        guard let destination = idsByAddress[message.destination] else {
            let reply = NodeReply(
                body: message.body, source: message.source, client: message.destination,
                nodeIndex: nodeIndex, line: line)
            handleReply(reply)
            return
        }
        if let source = idsByAddress[message.source] {
            send(message.body, from: source, to: destination)
        } else {
            forward(message, from: nodeIndex, to: destination)
        }
    }

    /// Returns true if a message may be delivered, judging by its `src`:
    ///
    /// 1. The node's own name, or an active client: delivered.
    /// 2. Another node or a service: delivered as in Maelstrom, but reported if it is for a client.
    /// 3. A client that has given up waiting, and was replaced by a new client: rejected.
    /// 4. Any other name: rejected.
    private func checkSender(
        of message: PrintedMessage, from nodeIndex: Int, _ line: ArraySlice<UInt8>
    ) -> Bool {
        let isOwnName = message.source == plan.nodeNames[nodeIndex]
        if isOwnName || clients.tracker.isActiveClient(message.source) { return true }

        // A node learns its name from the request `init`.
        let isSentBeforeInit =
            clients.awaitsInitialization(nodeIndex) && message.body["type"] != "init_ok"
        let advice =
            isSentBeforeInit
            ? InvalidLineReporter.initializationAdvice
            : "'src' must be the node's own name, which 'init' gives as 'node_id'."
        let source = JSONValue.string(message.source).summary

        // A node may forward another node's message, but must reply to clients under its own name.
        let isFromNodeOrService = idsByAddress[message.source] != nil
        if isFromNodeOrService {
            let isToClient = idsByAddress[message.destination] == nil
            if isToClient {
                let remark = ReplyMistake("signed a message as \(source)", advice: advice)
                reporter.report(.unknownSender, nodeIndex, remark, line)
            }
            return true
        }

        if clients.tracker.isKnownClient(message.source) {
            reporter.reject(
                nodeIndex, .lateReply,
                "signed a message as the client \(source), which had given up", line,
                advice: "Clients wait \(clients.timeoutText) for a reply. Pass requests on sooner.")
        } else {
            reporter.reject(
                nodeIndex, .unknownSender, "signed a message as \(source), which does not exist",
                line, advice: advice)
        }
        return false
    }

    // MARK: Long replies to reads

    /// Handles a long, well-formed reply to a read, with the same effect as the general path,
    /// `handleReply`. Returns false for any other line, which the caller must then parse in full.
    ///
    /// This is a fast path. In a workload such as `broadcast`, each read lists the whole set, so
    /// the replies grow throughout a run. `readListParser` reads the list, and only the rest of the
    /// line is parsed as JSON:
    ///
    ///     {"src":"n0","dest":"c3","body":{"type":"read_ok","in_reply_to":7,"messages":[0,1,2,…]}}
    private func receiveLongReadReply(_ line: ArraySlice<UInt8>, from nodeIndex: Int) -> Bool {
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

        // 2. The message must be a well-formed reply to that client's pending read.
        let body = message.body
        let disposition = clients.tracker.disposition(of: body, sentTo: message.destination)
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
        guard
            let values = readListParser.values(
                in: parts.list, of: nodeIndex, below: clients.valueCount)
        else { return false }

        // 5. Log the reply. The logged text has only the list's beginning, which is enough to quote
        // in a report. The whole list is attached as a set.
        trafficLog.recordSend(
            body, parts.shortText(of: body), from: message.source, to: message.destination,
            at: clock.timeOfRun)
        trafficLog.attachReadList(values, byteCount: parts.list.count)

        // 6. End the read as a success. The simulation gets only the values that the node's
        // previous read lacked.
        clients.succeed(job, ending: call, with: .values(values, key: resultKey, in: body))
        planNextFinalRead(after: job)
        let newValues = readListParser.takeNewValues(in: values, of: nodeIndex)
        simulation?.complete(job.operation, showing: newValues, by: NodeID(nodeIndex))
        queueSimulationEvents()
        return true
    }
}
