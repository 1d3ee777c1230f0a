/// An error that a program has printed to standard error, reduced to one line for a report:
/// `KeyError: 'echo' (line 9 of node.py)`.
///
/// `ErrorLog` finds the lines that belong to an error. This type extracts the message and the
/// location from them, in any programming language.
struct ProgramError: Hashable, Sendable, CustomStringConvertible {
    /// The error in the program's own words, such as `KeyError: 'echo'`.
    let message: String
    /// The location in the author's code, such as `line 9 of node.py`; nil if it is not known.
    let location: String?

    var description: String {
        guard let location else { return message }
        return "\(message) (\(location))"
    }

    private static let maxCharacters = 160

    /// Finds the last error that a program has printed, caught or not; nil if there is none.
    init?(endingIn output: StderrLines) {
        let log = ErrorLog(output.lines)
        guard let entry = log.entries.last(where: \.isError) else { return nil }
        self = log.error(of: entry)
    }

    /// Reads the error that the line at `index` names. The other lines are its stack trace.
    init(at index: Int, in lines: ArraySlice<Substring>) {
        let text = Self.message(at: index, in: lines)
        let isTooLong = text.count > Self.maxCharacters
        message = isTooLong ? text.prefix(Self.maxCharacters) + " …" : String(text)
        location = Self.location(in: lines, around: index)
    }

    // MARK: The message

    /// Returns the error at `index` without the thread or the location that a runtime adds to it.
    private static func message(at index: Int, in lines: ArraySlice<Substring>) -> Substring {
        var text = lines[index]

        // Java: Exception in thread "main" java.lang.NullPointerException: no message
        if let thread = text.firstMatch(of: #/^Exception in thread "[^"]*" /#) {
            text = text[thread.range.upperBound...]
        }

        // Rust prints the message in the line after: thread 'main' panicked at src/main.rs:14:30:
        let announcesPanic = text.contains(" panicked at ") && text.hasSuffix(":")
        if announcesPanic, index + 1 < lines.endIndex {
            text = "panic: " + lines[index + 1]
        }

        // Python indents the members of an exception group: "    | KeyError: 'echo'"
        text = text.trimmingPrefix(#/\s+\| /#)

        return withoutLeadingLocation(text).trimmingPrefix(while: \.isWhitespace)
    }

    /// Returns the line without the location with which some languages begin it:
    /// `main.swift:8: Fatal error: Index out of range` becomes `Fatal error: Index out of range`.
    private static func withoutLeadingLocation(_ line: Substring) -> Substring {
        guard let match = LocationMatch(firstIn: line) else { return line }
        let afterLocation = line[match.end...]
        guard afterLocation.hasPrefix(":") else { return line }

        // At most the program's name may precede the location: node: node.c:12: main: Assertion …
        let beforeLocation = line[..<match.path.startIndex]
        let followsAtMostOneWord = beforeLocation.count(where: \.isWhitespace) < 2
        guard followsAtMostOneWord else { return line }

        // A column may follow the line number: node.c:12:5: error
        let afterColumn = afterLocation.trimmingPrefix(/[:\d\s]+/)
        // Ruby adds the method: node.rb:9:in `block in <main>': undefined method
        let message = afterColumn.trimmingPrefix(#/in [`'].*?': /#)
        return message.isEmpty ? line : message
    }

    // MARK: The location

    /// Parts of the paths of code that the author did not write.
    private static let libraryPathParts = [
        "/usr/lib", "/lib/python", "site-packages", "node_modules", "(node:", " node:", "<frozen",
        "/rustc/", ".cargo/", "/go/src/", "/libexec/src/", "/pkg/mod/", "/src/runtime/",
        "java.base", "/nix/store", "internal/",
    ]

    /// The number of lines on each side of an error in which its location is looked for.
    private static let searchDistance = 200

    /// Returns the innermost location in the author's own code, in the stack trace of the error in
    /// the line at `index`.
    private static func location(in lines: ArraySlice<Substring>, around index: Int) -> String? {
        // Python lists the calls before the error, the innermost last. Other languages list the
        // innermost call first.
        let linesBefore = lines[..<index].suffix(searchDistance)
        let isPythonTrace = linesBefore.contains { $0.contains(" File \"") }
        if isPythonTrace {
            return firstLocation(among: lines[...index].suffix(searchDistance).reversed())
        }
        return firstLocation(among: lines[index...].prefix(searchDistance))
    }

    private static func firstLocation(among lines: some Sequence<Substring>) -> String? {
        for line in lines {
            if let location = location(in: line) { return location }
        }
        return nil
    }

    /// Returns the location that a line names; nil if there is none, or if it is in a library.
    /// `at Node.main(Node.java:18)` gives `line 18 of Node.java`.
    static func location(in line: Substring) -> String? {
        let isInLibrary = libraryPathParts.contains { line.contains($0) }
        guard !isInLibrary, let match = LocationMatch(firstIn: line) else { return nil }

        let fileName = match.path.split(separator: "/").last ?? match.path
        return "line \(match.lineNumber) of \(fileName)"
    }
}

/// A path with a line number, such as `src/main.rs:14`, within a line of standard error.
private struct LocationMatch {
    let path: Substring
    let lineNumber: Substring
    /// The index after the line number.
    let end: Substring.Index

    /// Finds a location in the first format that matches; nil if none does.
    init?(firstIn line: Substring) {
        // Most lines have no line number, so skip them before compiling the regular expressions.
        guard Self.mayContainLineNumber(line), let match = Self.firstMatch(in: line) else {
            return nil
        }
        let (_, path, lineNumber) = match.output
        self.path = path
        self.lineNumber = lineNumber
        end = match.range.upperBound
    }

    /// Returns true if a digit follows a colon or a space somewhere in the line.
    private static func mayContainLineNumber(_ line: Substring) -> Bool {
        zip(line.utf8, line.utf8.dropFirst()).contains { previous, byte in
            let followsSeparator = previous == UInt8(ascii: ":") || previous == UInt8(ascii: " ")
            return followsSeparator && (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
        }
    }

    /// Returns a match that captures the path and the line number.
    ///
    /// An unquoted path begins at the start of the line or after a delimiter: white space, a quote,
    /// a bracket or a colon. Trying every character would take quadratic time.
    private static func firstMatch(
        in line: Substring
    ) -> Regex<(Substring, Substring, Substring)>.Match? {
        // Python: File "/home/me/node.py", line 7, in <module>
        let python = /File "([^"]+)", line (\d+)/
        if let match = line.firstMatch(of: python) { return match }

        // Most languages: /home/me/node.go:12 +0x1d
        // C#: at Program.Main() in /home/me/Program.cs:line 12
        let common = /(?:^|[\s"'()\[\]:])([^\s"'()\[\]:]+\.[A-Za-z]+):(?:line )?(\d+)/
        if let match = line.firstMatch(of: common) { return match }

        // Perl: Died: no key at node.pl line 12, <STDIN> line 3.
        let perl = /(?:^|[\s"'()\[\]:])([^\s"'()\[\]:]+\.[A-Za-z]+),? line (\d+)/
        if let match = line.firstMatch(of: perl) { return match }

        // A shell: ./node.sh: line 4: jqq: command not found
        let shell = /(?:^|[\s"'()\[\]:])([^\s"'()\[\]:]+): line (\d+)/
        return line.firstMatch(of: shell)
    }
}

extension NodeLogs {
    /// Returns the error that a node has printed last. If there is none, or if `prefersError` is
    /// false, returns the node's last lines, at most `count` of them. `store` is the folder in
    /// which a run's results are stored, with one log of standard error for each node.
    package static func errorOrLastLines(
        _ count: Int, of node: String, in store: String, prefersError: Bool = true
    ) -> [String] {
        let logPath = path(of: node, in: folder(in: store))
        let output = StderrLines(endOf: logPath)
        if prefersError, let error = ProgramError(endingIn: output) { return [error.description] }
        return output.lines.suffix(count).map { String($0) }
    }
}
