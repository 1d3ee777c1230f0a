/// A program's standard error, classified into errors with their stack traces, logged messages, and
/// other lines. One parser serves all languages.
struct ErrorLog {
    /// The role of a line.
    enum Role {
        /// The line has a word such as "exception" or "panic".
        case error
        /// The line has a word such as "warning" or "failed".
        case warning
        /// A part of a stack trace, or a line that runtimes print around one.
        case trace
        /// A line that only logs a message, such as `Received {…}`.
        case message
        case other
    }

    /// An error or a warning, with the lines that belong to it.
    struct Entry {
        /// The index of the line that names the error.
        let errorLineIndex: Int
        /// The indices of all of its lines.
        let range: Range<Int>
        /// False for a warning.
        let isError: Bool
    }

    let lines: [Substring]
    private(set) var roles: [Role] = []
    private(set) var entries: [Entry] = []

    init(_ lines: [Substring]) {
        self.lines = lines
        roles = lines.indices.map(role(at:))
        var next = 0
        for index in lines.indices where index >= next {
            guard roles[index] == .error || roles[index] == .warning else { continue }
            entries.append(entry(at: index, notBefore: next))
            next = entries.last?.range.upperBound ?? next
        }
    }

    /// Returns the error of an entry, with its location in the author's code.
    func error(of entry: Entry) -> ProgramError {
        // The line after an error may be an unrelated one, which names a location of its own.
        let isPanic = lines[entry.errorLineIndex].contains(" panicked at ")
        let later = (entry.errorLineIndex + 1..<entry.range.upperBound).filter {
            roles[$0] == .trace || isPanic
        }
        let trace = lines[entry.range.lowerBound...entry.errorLineIndex] + later.map { lines[$0] }
        return ProgramError(
            at: entry.errorLineIndex - entry.range.lowerBound, in: Array(trace)[...])
    }

    /// Returns a key that is equal for lines that differ only in numbers or in a quoted message.
    static func deduplicationKey(of line: Substring) -> [UInt8] {
        line.utf8.prefix(200).prefix { $0 != UInt8(ascii: "{") }.filter(\.isLetter)
    }

    // MARK: Entries

    private func entry(at index: Int, notBefore limit: Int) -> Entry {
        // Python prints the stack trace before the error.
        var start = index
        while start > limit, roles[start - 1] == .trace { start -= 1 }
        let isPython = lines[start..<index].contains { $0.contains(" File \"") }
        var end = index + 1
        // The error may continue in a second line, which is the message of a panic in Rust.
        if end < lines.count {
            let isPanic = lines[index].hasSuffix(":") && lines[index].contains(" panicked at ")
            if isPanic || roles[end] == .other { end += 1 }
        }
        while end < lines.count, roles[end] == .trace, !startsPythonTrace(end) { end += 1 }
        let first = isPython || (start..<index).contains(where: startsPythonTrace) ? start : index
        return Entry(errorLineIndex: index, range: first..<end, isError: roles[index] == .error)
    }

    private func startsPythonTrace(_ index: Int) -> Bool {
        let text = lines[index].utf8
        return text.starts(with: Self.pythonTracebackHeader.utf8)
            || text.starts(with: "  File \"".utf8)
    }

    // MARK: Roles

    /// The start of a stack trace in Python.
    static let pythonTracebackHeader = "Traceback (most recent call last)"

    /// The starts of the lines that runtimes print around stack traces.
    private static let traceStarts = [
        "\t", "  ", pythonTracebackHeader, "During handling of the above",
        "The above exception was",
        "future: <", "RuntimeWarning: Enable tracemalloc", "Caused by:", "stack backtrace:",
        "note: run with `RUST_", "note: Some details are omitted", "runtime stack:", "[signal SIG",
        "exit status ", "Node.js v", "}", "Aborted",
    ].map { Array($0.utf8) }

    private static let errorEndings = ["error", "exception"]
    private static let errorWords: Set = [
        "panic", "panicked", "fatal", "uncaught", "unhandled", "assertion", "terminate", "died",
    ]
    private static let warningWords: Set = [
        "warn", "failed", "unknown", "unexpected", "cannot", "invalid", "unsupported",
    ]
    private static let warningPhrases = [["no", "handler"], ["not", "found"], ["no", "such"]]

    /// The words with which libraries log messages. Single letters are left over from node names
    /// and timestamps.
    private static let messageWords: Set = [
        "received", "receive", "receiving", "recv", "got", "read", "in", "incoming", "input",
        "sent", "send", "sending", "out", "outgoing", "output", "reply", "replying", "response",
        "request", "message", "msg", "handling", "from", "to", "node", "info", "debug", "trace",
    ]

    private func role(at index: Int) -> Role {
        let text = Array(lines[index].utf8)
        // Python indents the members of an exception group.
        let bare = text.drop { $0 == UInt8(ascii: " ") }
        if bare.starts(with: "| ".utf8), bare.dropFirst(2).first?.isLetter == true {
            let name = Self.words(in: bare).first ?? ""
            if name.hasSuffix("error") { return .error }
        }
        if Self.traceStarts.contains(where: { text.starts(with: $0) }) || isGoTrace(index) {
            return .trace
        }
        if lines[index].announcesPythonTrace || isQuotedSource(index) { return .trace }
        // A message may be of the type "error".
        let messageStart = Self.startOfMessage(in: text)
        let rest = text.lastIndex { $0 == UInt8(ascii: "}") || $0 == UInt8(ascii: "]") }
        let words =
            Self.words(in: text[..<(messageStart ?? text.count)])
            + (messageStart == nil ? [] : Self.words(in: text[(rest ?? text.count)...]))
        let isError = words.contains { word in
            Self.errorWords.contains(word) || Self.errorEndings.contains(where: word.hasSuffix)
        }
        let isOfShell = words.suffix(3) == ["command", "not", "found"]
        if isError || isOfShell || index > 0 && endsPythonTrace(index) { return .error }
        let isWarning =
            words.contains { Self.warningWords.contains($0) || $0.hasSuffix("warning") }
            || zip(words, words.dropFirst()).contains { Self.warningPhrases.contains([$0, $1]) }
        if isWarning { return .warning }
        let isMessage = words.allSatisfy { $0.utf8.count == 1 || Self.messageWords.contains($0) }
        return messageStart != nil && isMessage ? .message : .other
    }

    /// True if the line follows a Python stack frame, and so names an exception such as
    /// `queue.Empty`.
    private func endsPythonTrace(_ index: Int) -> Bool {
        lines[index - 1].utf8.first == UInt8(ascii: " ")
            && lines[..<index].suffix(3).contains { $0.utf8.starts(with: "  File \"".utf8) }
    }

    /// True for the three lines before a Node.js error: a location, its code, and a caret.
    private func isQuotedSource(_ index: Int) -> Bool {
        (max(index, 2)..<max(2, min(index + 3, lines.count))).contains { caret in
            let text = lines[caret].utf8
            return text.last == UInt8(ascii: "^") && !text.contains(where: \.isLetter)
                && lines[caret - 2].last?.isNumber == true
        }
    }

    /// True for the heading of a goroutine, and for a function, which its file follows.
    private func isGoTrace(_ index: Int) -> Bool {
        let line = lines[index]
        if line.utf8.starts(with: "goroutine ".utf8), line.hasSuffix("]:") { return true }
        guard index + 1 < lines.count, lines[index + 1].utf8.first == UInt8(ascii: "\t") else {
            return false
        }
        return line.hasSuffix(")") && !lines[index + 1].hasPrefix("\tat ")
            || line.hasPrefix("created by ")
    }

    /// Returns the index at which a line begins to quote an object, or a Go map.
    private static func startOfMessage(in text: [UInt8]) -> Int? {
        text.indices.first { index in
            text[index] == UInt8(ascii: "{")
                || text[index] == UInt8(ascii: "[") && text[..<index].suffix(3) == Self.map
        }
    }

    private static let map = Array("map".utf8)[...]

    /// Returns the runs of letters, in lower case.
    private static func words(in text: ArraySlice<UInt8>) -> [String] {
        text.split { !$0.isLetter }.map { String(decoding: $0.map { $0 | 0x20 }, as: UTF8.self) }
    }
}

extension Substring {
    /// True for the line with which Python begins the report on a thread or a task that has failed.
    var announcesPythonTrace: Bool {
        hasPrefix("Exception in thread ") && hasSuffix(":") && !contains("\"")
            || hasPrefix("Exception ignored in thread started by")
            || hasSuffix("Task exception was never retrieved")
    }
}

extension UInt8 {
    /// True for an ASCII letter.
    fileprivate var isLetter: Bool { (self | 0x20) &- UInt8(ascii: "a") < 26 }
}
