/// A program's standard error, classified into errors with their stack traces, logged messages, and
/// other lines. One parser serves all languages.
///
/// A *message* is a protocol message that the program quotes, such as `{"type":"echo"}`.
///
/// First each line gets a `Role`. Then each error or warning is grouped with the lines that belong
/// to it into an `Entry`:
///
///     Received {"type":"echo"}                  message
///     Traceback (most recent call last):        trace   ┐
///       File "node.py", line 9, in handle       trace   │ one entry
///     KeyError: 'echo'                          error   ┘
struct ErrorLog {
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
        let range: Range<Int>
        /// False for a warning.
        let isError: Bool

        var indicesAfterError: Range<Int> { errorLineIndex + 1..<range.upperBound }
    }

    let lines: [Substring]
    private(set) var lineRoles: [Role] = []
    /// The errors and warnings, in order. They do not overlap.
    private(set) var entries: [Entry] = []

    init(_ lines: [Substring]) {
        self.lines = lines
        lineRoles = lines.indices.map(role(at:))

        var previousEnd = 0
        for index in lines.indices where index >= previousEnd {
            guard lineRoles[index] == .error || lineRoles[index] == .warning else { continue }
            let range = startOfEntry(at: index, notBefore: previousEnd)..<endOfEntry(at: index)
            entries.append(
                Entry(errorLineIndex: index, range: range, isError: lineRoles[index] == .error))
            previousEnd = range.upperBound
        }
    }

    /// Returns the error of an entry, with its location in the program's own code.
    func error(of entry: Entry) -> ProgramError {
        var errorLines = Array(lines[entry.range.lowerBound...entry.errorLineIndex])

        // The line after an error may be an unrelated one, which names a location of its own. So
        // only lines of the trace are added, except in Rust, whose panic message follows the
        // error's line.
        let isRustPanic = lines[entry.errorLineIndex].contains(" panicked at ")
        for index in entry.indicesAfterError where lineRoles[index] == .trace || isRustPanic {
            errorLines.append(lines[index])
        }
        return ProgramError(at: entry.errorLineIndex - entry.range.lowerBound, in: errorLines[...])
    }

    /// Returns a key that is equal for lines that differ only in numbers or in a quoted message:
    /// the letters before the first `{`, within the first 200 bytes.
    static func deduplicationKey(of line: Substring) -> [UInt8] {
        line.utf8.prefix(200).prefix { $0 != UInt8(ascii: "{") }.filter(\.isLetter)
    }

    // MARK: Entries

    /// The start of a stack trace in Python.
    static let pythonTracebackHeader = "Traceback (most recent call last)"
    /// The start of a stack frame in Python, such as `  File "node.py", line 9, in handle`.
    static let pythonFramePrefix = "  File \""

    /// Returns the first line of the entry whose error is at `index`. That is the error itself,
    /// except in Python, which prints the stack trace before the error.
    private func startOfEntry(at index: Int, notBefore limit: Int) -> Int {
        var start = index
        while start > limit, lineRoles[start - 1] == .trace { start -= 1 }

        let isPython = (start..<index).contains {
            lines[$0].contains(" File \"") || startsPythonTrace($0)
        }
        return isPython ? start : index
    }

    /// Returns the index after the last line of the entry whose error is at `index`.
    private func endOfEntry(at index: Int) -> Int {
        var end = index + 1

        // The error may continue in a second line. In Rust, that is the message which follows
        // `thread 'main' panicked at src/main.rs:14:30:`.
        if end < lines.count {
            let isRustPanic = lines[index].hasSuffix(":") && lines[index].contains(" panicked at ")
            if isRustPanic || lineRoles[end] == .other { end += 1 }
        }

        // A Python trace belongs to the next error.
        while end < lines.count, lineRoles[end] == .trace, !startsPythonTrace(end) { end += 1 }
        return end
    }

    private func startsPythonTrace(_ index: Int) -> Bool {
        let text = lines[index].utf8
        return text.starts(with: Self.pythonTracebackHeader.utf8)
            || text.starts(with: Self.pythonFramePrefix.utf8)
    }

    // MARK: Roles

    /// Returns the role of a line, by the first rule that applies:
    ///
    /// 1. A member of a Python exception group is an error, although it is indented.
    /// 2. The shape of the line, or of its neighbours, shows a stack trace.
    /// 3. Its words show an error, or it ends a Python trace.
    /// 4. Its words show a warning.
    /// 5. It quotes a message, and says nothing else.
    private func role(at index: Int) -> Role {
        let text = Array(lines[index].utf8)
        if Self.isErrorInExceptionGroup(text) { return .error }
        if isTrace(index, text: text) { return .trace }

        // The words in a quoted message do not count: a message may be of the type "error".
        let messageStart = Self.startOfMessage(in: text)
        let words = Self.words(in: text, outsideMessageAt: messageStart)
        if Self.namesError(words) || endsPythonTrace(index) { return .error }
        if Self.namesWarning(words) { return .warning }

        let quotesMessage = messageStart != nil
        return quotesMessage && words.allSatisfy(Self.isLoggingWord) ? .message : .other
    }

    // MARK: Stack traces

    /// The starts of the lines that runtimes print around stack traces.
    private static let traceStarts = [
        "\t", "  ",
        // Python
        pythonTracebackHeader, "During handling of the above", "The above exception was",
        "future: <", "RuntimeWarning: Enable tracemalloc",
        // Java
        "Caused by:",
        // Rust
        "stack backtrace:", "note: run with `RUST_", "note: Some details are omitted",
        // Go
        "runtime stack:", "[signal SIG", "exit status ",
        // Node.js
        "Node.js v", "}",
        // Shells
        "Aborted",
    ].map { Array($0.utf8) }

    private func isTrace(_ index: Int, text: [UInt8]) -> Bool {
        Self.traceStarts.contains { text.starts(with: $0) }
            || isGoTrace(index)
            || lines[index].announcesPythonTrace
            || isQuotedSource(index)
    }

    /// Returns true for the heading of a goroutine, and for a function with its file in the next
    /// line:
    ///
    ///     goroutine 1 [running]:
    ///     main.main()
    ///     <tab>/home/me/node.go:12 +0x1d
    private func isGoTrace(_ index: Int) -> Bool {
        let line = lines[index]
        if line.utf8.starts(with: "goroutine ".utf8), line.hasSuffix("]:") { return true }

        guard index + 1 < lines.count else { return false }
        let next = lines[index + 1]
        guard next.utf8.first == UInt8(ascii: "\t") else { return false }

        let precedesJavaFrame = next.hasPrefix("\tat ")
        return (line.hasSuffix(")") && !precedesJavaFrame) || line.hasPrefix("created by ")
    }

    /// Returns true for the three lines before a Node.js error: a location, its code, and a caret.
    ///
    ///     /home/me/node.js:20
    ///         default: throw new Error('unknown message');
    ///                  ^
    private func isQuotedSource(_ index: Int) -> Bool {
        // The caret is in this line, or in one of the next two.
        for caretIndex in index..<min(index + 3, lines.count) where caretIndex >= 2 {
            let text = lines[caretIndex].utf8
            let isCaret = text.last == UInt8(ascii: "^") && !text.contains(where: \.isLetter)
            guard isCaret else { continue }

            // The location ends with its line number.
            let location = lines[caretIndex - 2]
            if let last = location.last, last.isNumber { return true }
        }
        return false
    }

    /// Returns true if the line follows a Python stack frame, and so names an exception such as
    /// `queue.Empty`.
    private func endsPythonTrace(_ index: Int) -> Bool {
        let followsIndentedLine = index > 0 && lines[index - 1].utf8.first == UInt8(ascii: " ")
        guard followsIndentedLine else { return false }
        return lines[..<index].suffix(3).contains {
            $0.utf8.starts(with: Self.pythonFramePrefix.utf8)
        }
    }

    /// Returns true for an error that Python indents as a member of an exception group:
    /// `    | KeyError: 'echo'`.
    private static func isErrorInExceptionGroup(_ text: [UInt8]) -> Bool {
        let unindented = text.drop { $0 == UInt8(ascii: " ") }
        guard unindented.starts(with: "| ".utf8), let initial = unindented.dropFirst(2).first,
            initial.isLetter, let name = words(in: unindented).first
        else { return false }
        return name.hasSuffix("error")
    }

    // MARK: Words

    private static let errorEndings = ["error", "exception"]
    private static let errorWords: Set = [
        "panic", "panicked", "fatal", "uncaught", "unhandled", "assertion", "terminate", "died",
    ]
    private static let warningWords: Set = [
        "warn", "failed", "unknown", "unexpected", "cannot", "invalid", "unsupported",
    ]
    private static let warningPhrases = [["no", "handler"], ["not", "found"], ["no", "such"]]

    /// The words with which libraries log messages.
    private static let messageWords: Set = [
        "received", "receive", "receiving", "recv", "got", "read", "in", "incoming", "input",
        "sent", "send", "sending", "out", "outgoing", "output", "reply", "replying", "response",
        "request", "message", "msg", "handling", "from", "to", "node", "info", "debug", "trace",
    ]

    /// Returns true for the words of `KeyError: 'echo'`, or of a shell's `jqq: command not found`.
    private static func namesError(_ words: [String]) -> Bool {
        let hasErrorWord = words.contains { word in
            errorWords.contains(word) || errorEndings.contains(where: word.hasSuffix)
        }
        return hasErrorWord || words.suffix(3) == ["command", "not", "found"]
    }

    /// Returns true for the words of `send failed`, or of `No handler for gossip_ok`.
    private static func namesWarning(_ words: [String]) -> Bool {
        if words.contains(where: { warningWords.contains($0) || $0.hasSuffix("warning") }) {
            return true
        }
        return zip(words, words.dropFirst()).contains { warningPhrases.contains([$0, $1]) }
    }

    /// Returns true for each word of `n0 received from c1`. Single letters are left over from node
    /// names and timestamps.
    private static func isLoggingWord(_ word: String) -> Bool {
        word.utf8.count == 1 || messageWords.contains(word)
    }

    /// Returns the index at which a line begins to quote an object, as in `Sent {"type":"read"}`,
    /// or a Go map, as in `got map[type:read]`.
    private static func startOfMessage(in text: [UInt8]) -> Int? {
        text.indices.first { index in
            if text[index] == UInt8(ascii: "{") { return true }
            return text[index] == UInt8(ascii: "[") && text[..<index].suffix(3) == goMapKeyword
        }
    }

    private static let goMapKeyword = Array("map".utf8)[...]

    /// Returns the words before a quoted message and after the last closing bracket; all words if
    /// the line quotes no message.
    private static func words(in text: [UInt8], outsideMessageAt messageStart: Int?) -> [String] {
        guard let messageStart else { return words(in: text[...]) }

        let lastBracket = text.lastIndex { $0 == UInt8(ascii: "}") || $0 == UInt8(ascii: "]") }
        let messageEnd = lastBracket ?? text.count
        return words(in: text[..<messageStart]) + words(in: text[messageEnd...])
    }

    /// Returns the runs of letters, in lower case.
    private static func words(in text: ArraySlice<UInt8>) -> [String] {
        text.split { !$0.isLetter }.map { letters in
            String(decoding: letters.map { $0.lowercasedLetter }, as: UTF8.self)
        }
    }
}

extension Substring {
    /// True for the line with which Python begins the report on a thread or a task that has failed,
    /// such as `Exception in thread Thread-1 (work):`.
    var announcesPythonTrace: Bool {
        // Java begins with the same words, but puts the thread's name in quotation marks.
        let namesThread = hasPrefix("Exception in thread ") && hasSuffix(":") && !contains("\"")
        return namesThread
            || hasPrefix("Exception ignored in thread started by")
            || hasSuffix("Task exception was never retrieved")
    }
}

extension UInt8 {
    /// The lower case of an ASCII letter, which differs from the upper case in one bit.
    fileprivate var lowercasedLetter: UInt8 { self | 0x20 }

    /// True for an ASCII letter. A byte below `a` wraps around to a large number.
    fileprivate var isLetter: Bool { lowercasedLetter &- UInt8(ascii: "a") < 26 }
}
