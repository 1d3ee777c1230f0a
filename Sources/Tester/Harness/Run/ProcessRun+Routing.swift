import Checkers
import Engine
import Maelstrom
import Workloads

/// Routing: parses the lines that the nodes print, checks their senders, and passes them on.
///
/// A *node* is a program under test. The tester provides the *clients*, which send it requests, and
/// the *services*, such as the key-value store `lin-kv`. A node prints a line such as
/// `{"src":"n0","dest":"n1","body":{"type":"gossip"}}`. Its `src` and `dest` decide on its way:
///
///     src                 dest                way
///     node or service     node or service     `send`: the simulated network, and later `arrive`
///     client              node or service     `forward`: without latency
///     any                 client              `handleReply`: at once
///
/// In the second row, a node passes a client's request on, under the client's name. Nodes and
/// services are in `idsByAddress`, and any other address is taken for a client's.
///
/// A bad line is *reported* as the node's mistake. A *rejected* line is also dropped, and nothing
/// more is read from the node, as in the Maelstrom test bench, unless the user gave `--forgiving`.
///
/// A very long line comes with an *outline*: the same message without the nested contents of its
/// body. It shows the receiver without megabytes being parsed.
extension ProcessRun {
    /// Handles all whole lines that the node at `nodeIndex` has printed. Stops if a bad line
    /// turns `wantsOutput` off.
    func receiveLines(from nodeIndex: Int) {
        while let program = programs[nodeIndex], program.wantsOutput,
            let (line, outline) = program.nextLine()
        {
            // Count the line, for the check of whether the node prints too many lines per second.
            monitor.recentLineCounts[nodeIndex, default: NodeMonitor.Lines(since: machine.time)]
                .count += 1

            switch line {
            case .whole(let bytes): receiveLine(bytes, outline: outline, from: nodeIndex)
            case .tooLong(let count): rejectLine(from: nodeIndex, byteCount: count)
            }

            // While this line was incomplete, the node may have been reported for not ending it.
            // The report stands if the output again stops mid-line, as when a node does not flush.
            let hasUnfinishedLine = program.unfinishedLength > 0
            if !hasUnfinishedLine { withdraw(.unfinishedLine, of: nodeIndex) }
        }
    }

    private func receiveLine(_ line: ArraySlice<UInt8>, outline: [UInt8]?, from nodeIndex: Int) {
        let isHandledByFastPath = receiveLongReadReply(line, from: nodeIndex)
        if isHandledByFastPath { return }

        do throws(PrintedLineError) {
            route(try message(in: line, outline), from: nodeIndex, line)
        } catch {
            reject(nodeIndex, error, line)
        }
    }

    /// The maximum length of a reply that is parsed in full: 1 MiB, and 16 bytes for each client
    /// operation so far, because a read may list a value for each operation.
    ///
    /// The limit is generous, because Maelstrom accepts a list that repeats values. 16 bytes hold a
    /// value twice, as in `1234567,1234567,`. The 1 MiB leaves room for more copies.
    var maxReplyLength: Int {
        let bytesPerOperation = 16
        return PrintedLines.outlineThresholdBytes + bytesPerOperation * operationCount
    }

    /// Returns the message in a line, or only its outline if it is a reply to a client that is
    /// longer than `maxReplyLength`.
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

    /// Passes a message on by the table above, if `checkSender` accepts it.
    private func route(_ message: PrintedMessage, from nodeIndex: Int, _ line: ArraySlice<UInt8>) {
        // Text after a message, as in `{…}{…}`, is a mistake, but its cause is not known yet: if an
        // empty line follows, two threads have printed at the same time. So keep the node's first
        // such line for a later report, as a copy that does not hold on to the output buffer.
        if message.hasTrailingText && monitor.firstMultiMessageLines[nodeIndex] == nil {
            monitor.firstMultiMessageLines[nodeIndex] = Array(line)[...]
        }
        guard checkSender(of: message, from: nodeIndex, line) else { return }

        guard let destination = idsByAddress[message.destination] else {
            // The message is for a client.
            let reply = NodeReply(
                body: message.body, source: message.source, client: message.destination,
                nodeIndex: nodeIndex, line: line)
            handleReply(reply)
            return
        }
        if let source = idsByAddress[message.source] {
            send(message.body, from: source, to: destination)
        } else {
            // The message has a client's name as its `src`.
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
        if isOwnName || clientTracker.isActiveClient(message.source) { return true }

        // A node learns its name from the request `init`.
        let isSentBeforeInit = awaitsInitialization(nodeIndex) && message.body["type"] != "init_ok"
        let advice =
            isSentBeforeInit
            ? Self.initializationAdvice
            : "'src' must be the node's own name, which 'init' gives as 'node_id'."
        let source = JSONValue.string(message.source).summary

        // A node may forward another node's message, but must reply to clients under its own name.
        let isFromNodeOrService = idsByAddress[message.source] != nil
        if isFromNodeOrService {
            let isToClient = idsByAddress[message.destination] == nil
            if isToClient {
                let remark = ReplyMistake("signed a message as \(source)", advice: advice)
                report(.unknownSender, nodeIndex, remark, line)
            }
            return true
        }

        if clientTracker.isKnownClient(message.source) {
            reject(
                nodeIndex, .lateReply,
                "signed a message as the client \(source), which had given up", line,
                advice: "Clients wait \(clientTimeoutText) for a reply. Pass requests on sooner.")
        } else {
            reject(
                nodeIndex, .unknownSender, "signed a message as \(source), which does not exist",
                line, advice: advice)
        }
        return false
    }
}
