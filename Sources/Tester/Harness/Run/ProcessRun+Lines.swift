import Checkers
import Engine
import Maelstrom
import Workloads

/// Lines on standard output that are not valid messages.
extension ProcessRun {
    /// Reports a mistake, and reads nothing more from the node, as Maelstrom does.
    func reject(
        _ nodeIndex: Int, _ kind: Mistake.Kind, _ finding: String, _ line: ArraySlice<UInt8>? = nil,
        advice: String
    ) {
        let consequence =
            plan.isForgiving
            ? "The line is skipped."
            : "Maelstrom reads nothing more from \(plan.nodeNames[nodeIndex]); with --forgiving, only the "
                + "line is skipped."
        // Always report the line that silences a node, even after a harmless mistake of its kind.
        if !plan.isForgiving { monitor.reportedKinds[plan.nodeNames[nodeIndex]]?.remove(kind) }
        report(kind, nodeIndex, ReplyMistake(finding, advice: "\(advice)\n\(consequence)"), line)
        if !plan.isForgiving { programs[nodeIndex]?.isOutputRead = false }
    }

    func reject(_ nodeIndex: Int, _ error: PrintedLineError, _ line: ArraySlice<UInt8>) {
        let merged = monitor.mergedLines.removeValue(forKey: nodeIndex)
        if error == .blank, let merged, merged.hasTwoEnvelopes {
            return reject(
                nodeIndex, .mixedLines, "printed two messages on one line, and later an empty line",
                merged, advice: Self.writingAdvice)
        }
        if case .notJSON = error, line.first == UInt8(ascii: "{"), line.hasTwoEnvelopes {
            return reject(
                nodeIndex, .mixedLines, "printed parts of two messages on one line", line,
                advice: Self.writingAdvice)
        }
        let finding =
            switch error {
            case .blank: "printed an empty line"
            case .notJSON(let error): "printed a line that is not JSON (\(error))"
            case .malformed(let mistake): "printed a line that is no message (\(mistake))"
            }
        let advice =
            switch error {
            case .blank: "Print no empty lines: one newline after each message, not two."
            case .malformed(let mistake)
            where mistake.hasPrefix("'src' is null") && awaitsInitialization(nodeIndex)
                && !line.contains("init_ok".utf8):
                Self.initializationAdvice
            case .malformed: "A message has 'src', 'dest' and 'body', and all else inside the body."
            case .notJSON(let error) where "\(error)".hasSuffix("found the end"):
                "Each message must be complete, and on one line: JSON without indentation."
            case .notJSON where line.first == UInt8(ascii: "{"):
                "Print only valid JSON to standard output, as json.dumps() or JSON.stringify() "
                    + "write it, and all else to standard error."
            default:
                "Print only messages to standard output, one JSON object a line, and all else to "
                    + "standard error."
            }
        reject(nodeIndex, .notAMessage, finding, line, advice: advice)
    }

    /// Rejects a line that is too long. It may not have ended yet.
    func rejectLine(from nodeIndex: Int, byteCount: Int) {
        reject(
            nodeIndex, .notAMessage, "printed a line of \(byteCount >> 20) MB",
            advice:
                "Lines have at most \(Packet.lineLimit >> 20) MB. End each message with a newline, and "
                + "send long lists in parts.")
    }

    /// Reports a reply of which only the outline was read.
    func reportLongReply(to call: ClientRequest, _ nodeIndex: Int, _ line: ArraySlice<UInt8>) {
        report(
            .longReply, nodeIndex, "answered \(call.type) with \(line.count >> 10) KB",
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
            $0.node.index == nodeIndex && $0.call.type == "init"
        }
    }

    /// Reports that a node has continued a line after a message.
    func reportTrailingText(from nodeIndex: Int) {
        guard let line = monitor.mergedLines.removeValue(forKey: nodeIndex) else { return }
        let finding =
            line.hasTwoEnvelopes
            ? "printed more than one message on a line" : "printed text after a message on its line"
        report(
            .notAMessage, nodeIndex, finding, evidence: [line.excerpt()],
            advice: "Only the first message of a line is read. \(Self.writingAdvice)")
    }
}

extension ArraySlice<UInt8> {
    /// True if the line has the key `dest` twice. Only its ends are searched.
    fileprivate var hasTwoEnvelopes: Bool {
        let ends = Array(prefix(4_000)) + dropFirst(4_000).suffix(4_000)
        return ends.ranges(of: "\"dest\"".utf8).count > 1
    }
}
