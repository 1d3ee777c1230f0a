import Engine
import Maelstrom

/// Reports lines on standard output that are not valid messages: "n1 printed an empty line".
///
/// A valid line is one JSON object, the *envelope*, such as
/// `{"src":"n0","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}`.
///
/// A *merged line* has more text after a valid message, as in `{…}{…}`. Its cause is not known at
/// once: if an empty line follows, two threads have printed at the same time. So it is reported
/// with that empty line, or else at the end of the run.
final class InvalidLineReporter {
    private static let writingAdvice =
        "Write each message and its newline in one call, under a lock if several threads print."

    /// The advice for a program that sends messages before it has answered `init`.
    static let initializationAdvice =
        "It has not answered init yet. Handle init before anything else: it brings the node's name."

    private let reporter: RunReporter
    private let clients: RunClients
    /// The first merged line of each node, by node index, until it is reported or the node prints
    /// an invalid line.
    private var firstMergedLines: [Int: ArraySlice<UInt8>] = [:]

    init(reporter: RunReporter, clients: RunClients) {
        self.reporter = reporter
        self.clients = clients
    }

    // MARK: Lines that are no messages

    func reject(_ nodeIndex: Int, _ error: PrintedLineError, _ line: ArraySlice<UInt8>) {
        // `{…}{…}` and later an empty line: two threads have printed their messages first, and
        // their newlines afterwards.
        let earlierMergedLine = firstMergedLines.removeValue(forKey: nodeIndex)
        if error == .blank, let earlierMergedLine, earlierMergedLine.hasTwoEnvelopes {
            reporter.reject(
                nodeIndex, .mixedLines, "printed two messages on one line, and later an empty line",
                earlierMergedLine, advice: Self.writingAdvice)
            return
        }

        // `{"dest":"c1",{"dest":"c2",…`: one message has been printed into the middle of another.
        if case .notJSON = error, line.beginsWithBrace, line.hasTwoEnvelopes {
            reporter.reject(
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
        reporter.reject(nodeIndex, .notAMessage, finding, line, advice: advice)
    }

    /// Each rule shows a line that it is for.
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
                mistake.hasPrefix("'src' is null") && clients.awaitsInitialization(nodeIndex)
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

    // MARK: Merged lines

    func keepMergedLine(_ line: ArraySlice<UInt8>, from nodeIndex: Int) {
        // A copy does not hold on to the output buffer.
        if firstMergedLines[nodeIndex] == nil { firstMergedLines[nodeIndex] = Array(line)[...] }
    }

    /// Reports the node's merged line, if it has one that no empty line has explained.
    func reportTrailingText(from nodeIndex: Int) {
        guard let line = firstMergedLines.removeValue(forKey: nodeIndex) else { return }
        let finding =
            line.hasTwoEnvelopes
            ? "printed more than one message on a line" : "printed text after a message on its line"
        reporter.report(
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
