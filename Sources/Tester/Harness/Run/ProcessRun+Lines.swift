import Checkers
import Engine
import Maelstrom
import Workloads

/// Reports lines on standard output that are not valid messages: "n1 printed an empty line".
///
/// A valid line is one JSON object, the *envelope*, such as
/// `{"src":"n0","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}`. Maelstrom stops reading a
/// node's output at its first invalid line. So does the tester, unless it is `--forgiving`.
///
/// A *merged line* has more text after a valid message, as in `{…}{…}`. The first such line of a
/// node is not reported at once, but kept in `monitor.firstMultiMessageLines`, because a later
/// empty line may show its cause.
///
/// A report has a *finding*, which follows the node's name ("printed an empty line"), and advice.
/// `ReplyMistake` is a pair of the two.
extension ProcessRun {
    /// Reports a mistake, and reads nothing more from the node, as Maelstrom does. With
    /// `--forgiving`, only the line is skipped. `line` is quoted as evidence.
    func reject(
        _ nodeIndex: Int, _ kind: Mistake.Kind, _ finding: String, _ line: ArraySlice<UInt8>? = nil,
        advice: String
    ) {
        if plan.isForgiving {
            let remark = ReplyMistake(finding, advice: "\(advice)\nThe line is skipped.")
            report(kind, nodeIndex, remark, line)
            return
        }

        let node = plan.nodeNames[nodeIndex]
        let consequence =
            "Maelstrom reads nothing more from \(node); with --forgiving, only the line is skipped."
        // `report` ignores a kind of mistake that the node has made before. Forget any earlier one,
        // because the line that silences the node must always be reported.
        monitor.reportedKinds[node]?.remove(kind)
        report(kind, nodeIndex, ReplyMistake(finding, advice: "\(advice)\n\(consequence)"), line)
        programs[nodeIndex]?.wantsOutput = false
    }

    /// Rejects a line that could not be parsed as a message, with the finding that fits `error`.
    func reject(_ nodeIndex: Int, _ error: PrintedLineError, _ line: ArraySlice<UInt8>) {
        // `{…}{…}` and later an empty line: two threads have printed their messages first, and
        // their newlines afterwards.
        let earlierMergedLine = monitor.firstMultiMessageLines.removeValue(forKey: nodeIndex)
        if error == .blank, let earlierMergedLine, earlierMergedLine.hasTwoEnvelopes {
            reject(
                nodeIndex, .mixedLines, "printed two messages on one line, and later an empty line",
                earlierMergedLine, advice: Self.writingAdvice)
            return
        }

        // `{"dest":"c1",{"dest":"c2",…`: one message has been printed into the middle of another.
        if case .notJSON = error, line.beginsWithBrace, line.hasTwoEnvelopes {
            reject(
                nodeIndex, .mixedLines, "printed parts of two messages on one line", line,
                advice: Self.writingAdvice)
            return
        }

        let finding =
            switch error {
            case .blank: "printed an empty line"
            case .notJSON(let syntaxError): "printed a line that is not JSON (\(syntaxError))"
            case .malformed(let mistake): "printed a line that is no message (\(mistake))"
            }
        let advice = advice(on: error, in: line, from: nodeIndex)
        reject(nodeIndex, .notAMessage, finding, line, advice: advice)
    }

    /// Returns the advice for a line that is no message. Each rule shows a line that it is for.
    private func advice(on error: PrintedLineError, in line: ArraySlice<UInt8>, from nodeIndex: Int)
        -> String
    {
        switch error {
        case .blank:
            return "Print no empty lines: one newline after each message, not two."

        case .malformed(let mistake):
            // `{"src":null,"dest":"n1","body":{"type":"gossip"}}`, before the node knows its name.
            // A reply to `init` is excluded, because the node is then already handling `init`.
            let isSentBeforeInit =
                mistake.hasPrefix("'src' is null") && awaitsInitialization(nodeIndex)
                && !line.contains("init_ok".utf8)
            if isSentBeforeInit { return Self.initializationAdvice }
            return "A message has 'src', 'dest' and 'body', and all else inside the body."

        case .notJSON(let syntaxError):
            // `{`, the first line of indented JSON: the parser has reached the end too early.
            if "\(syntaxError)".hasSuffix("found the end") {
                return "Each message must be complete, and on one line: JSON without indentation."
            }
            // `{'src': 'n0'}`, as Python prints a dictionary.
            if line.beginsWithBrace {
                return "Print only valid JSON to standard output, as json.dumps() or "
                    + "JSON.stringify() write it, and all else to standard error."
            }
            // `starting up`
            return "Print only messages to standard output, one JSON object a line, and all else "
                + "to standard error."
        }
    }

    /// Rejects a line that is too long. It may not have ended yet.
    func rejectLine(from nodeIndex: Int, byteCount: Int) {
        let megabytes = byteCount >> 20
        let maxMegabytes = Packet.lineLimit >> 20
        reject(
            nodeIndex, .notAMessage, "printed a line of \(megabytes) MB",
            advice:
                "Lines have at most \(maxMegabytes) MB. End each message with a newline, and "
                + "send long lists in parts.")
    }

    /// Reports a reply that is longer than `maxReplyLength`. The lists and objects in its body were
    /// not parsed, and count as empty.
    func reportLongReply(to request: ClientRequest, _ nodeIndex: Int, _ line: ArraySlice<UInt8>) {
        let kilobytes = line.count >> 10
        report(
            .longReply, nodeIndex, "answered \(request.type) with \(kilobytes) KB",
            evidence: [line.excerpt()],
            advice:
                "That is much more than clients have sent, so it counts as empty, and there is no "
                + "verdict. Maelstrom would read it.\nOf the values in a reply, list each only once; "
                + "a poll may return a few at a time.")
    }

    private static let writingAdvice =
        "Write each message and its newline in one call, under a lock if several threads print."

    /// The advice for a program that sends messages before it has answered `init`.
    static let initializationAdvice =
        "It has not answered init yet. Handle init before anything else: it brings the node's name."

    /// True if the node at `nodeIndex` has not answered `init` yet.
    func awaitsInitialization(_ nodeIndex: Int) -> Bool {
        clientTracker.pendingSetupCalls.contains {
            $0.node.index == nodeIndex && $0.request.type == "init"
        }
    }

    /// Reports the node's merged line, if it has one that no empty line has explained.
    func reportTrailingText(from nodeIndex: Int) {
        guard let line = monitor.firstMultiMessageLines.removeValue(forKey: nodeIndex) else {
            return
        }
        let finding =
            line.hasTwoEnvelopes
            ? "printed more than one message on a line" : "printed text after a message on its line"
        report(
            .notAMessage, nodeIndex, finding, evidence: [line.excerpt()],
            advice: "Only the first message of a line is read. \(Self.writingAdvice)")
    }
}

extension ArraySlice<UInt8> {
    fileprivate var beginsWithBrace: Bool { first == UInt8(ascii: "{") }

    /// True if the line has the key `dest` at least twice. Of a long line, only the first and the
    /// last 4,000 bytes are searched.
    fileprivate var hasTwoEnvelopes: Bool {
        let endLength = 4_000
        let ends = Array(prefix(endLength)) + dropFirst(endLength).suffix(endLength)
        return ends.ranges(of: "\"dest\"".utf8).count > 1
    }
}
