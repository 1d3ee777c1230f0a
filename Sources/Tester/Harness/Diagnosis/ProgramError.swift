/// An error that a program has printed to standard error.
struct ProgramError: Hashable, Sendable, CustomStringConvertible {
    /// The error in the program's own words, such as `KeyError: 'echo'`.
    let message: String
    /// The location in the author's code, such as `line 9 of node.py`; nil if it is not known.
    let location: String?

    var description: String { message + (location.map { " (\($0))" } ?? "") }

    /// The maximum number of characters shown of an error.
    private static let maxCharacters = 160

    /// Finds the last error that a program has printed, caught or not; nil if there is none.
    init?(endingIn output: StderrLines) {
        let log = ErrorLog(output.lines)
        guard let entry = log.entries.last(where: \.isError) else { return nil }
        self = log.error(of: entry)
    }

    /// Reads the error that the line at `index` names. The other lines are its stack trace.
    init(at index: Int, in lines: ArraySlice<Substring>) {
        var words = lines[index]
        if let thread = words.firstMatch(of: #/^Exception in thread "[^"]*" /#) {
            words = words[thread.range.upperBound...]
        }
        if words.contains(" panicked at "), index + 1 < lines.endIndex, words.hasSuffix(":") {
            words = "panic: " + lines[index + 1]
        }
        // Python indents the members of an exception group.
        words = words.trimmingPrefix(#/\s+\| /#)
        let text = Self.withoutLocation(words).trimmingPrefix(while: \.isWhitespace)
        self.message =
            text.count > Self.maxCharacters
            ? text.prefix(Self.maxCharacters) + " …" : String(text)
        location = Self.location(in: lines, around: index)
    }

    /// Returns the line without the location with which some languages begin it.
    private static func withoutLocation(_ line: Substring) -> Substring {
        guard let match = match(in: line), line[match.end...].hasPrefix(":") else { return line }
        // Only the program's name may precede such a location.
        guard line[..<match.file.startIndex].count(where: \.isWhitespace) < 2 else { return line }
        let rest = line[match.end...].trimmingPrefix(/[:\d\s]+/)
            .trimmingPrefix(#/in [`'].*?': /#)
        return rest.isEmpty ? line : rest
    }

    // MARK: The location

    /// Parts of the paths of code that the author did not write.
    private static let libraries = [
        "/usr/lib", "/lib/python", "site-packages", "node_modules", "(node:", " node:", "<frozen",
        "/rustc/", ".cargo/", "/go/src/", "/libexec/src/", "/pkg/mod/", "/src/runtime/",
        "java.base", "/nix/store", "internal/",
    ]

    /// The number of lines on each side of an error in which its location is looked for.
    private static let reach = 200

    /// Returns the innermost location in the author's own code.
    private static func location(in lines: ArraySlice<Substring>, around index: Int) -> String? {
        // Python lists the innermost call last, and others first.
        if lines[..<index].suffix(reach).contains(where: { $0.contains(" File \"") }) {
            return lines[...index].suffix(reach).reversed().lazy.compactMap(location(in:)).first
        }
        return lines[index...].prefix(reach).lazy.compactMap(location(in:)).first
    }

    /// Returns the location that a line names; nil if there is none, or if it is in a library.
    static func location(in line: Substring) -> String? {
        if libraries.contains(where: { line.contains($0) }) { return nil }
        return match(in: line).map { match in
            "line \(match.number) of \(match.file.split(separator: "/").last ?? match.file)"
        }
    }

    private static func match(
        in line: Substring
    ) -> (file: Substring, number: Substring, end: Substring.Index)? {
        // Most lines have no line number, so skip them before compiling the regular expressions.
        let hasNumber = zip(line.utf8, line.utf8.dropFirst()).contains { before, byte in
            (before == UInt8(ascii: ":") || before == UInt8(ascii: " "))
                && (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
        }
        guard hasNumber else { return nil }
        // A path begins after a delimiter. Trying every character would take quadratic time.
        let match =
            line.firstMatch(of: /File "([^"]+)", line (\d+)/)
            ?? line.firstMatch(
                of: /(?:^|[\s"'()\[\]:])([^\s"'()\[\]:]+\.[A-Za-z]+):(?:line )?(\d+)/)
            ?? line.firstMatch(of: /(?:^|[\s"'()\[\]:])([^\s"'()\[\]:]+\.[A-Za-z]+),? line (\d+)/)
            ?? line.firstMatch(of: /(?:^|[\s"'()\[\]:])([^\s"'()\[\]:]+): line (\d+)/)
        return match.map { ($0.1, $0.2, $0.range.upperBound) }
    }
}

extension NodeLogs {
    /// Returns the error that a node has printed last or, if there is none, its last lines, at most
    /// `count` of them.
    package static func errorOrLastLines(
        _ count: Int, of node: String, in store: String, prefersError isBrief: Bool = true
    ) -> [String] {
        let end = StderrLines(endOf: path(of: node, in: folder(in: store)))
        if isBrief, let error = ProgramError(endingIn: end) { return [error.description] }
        return end.lines.suffix(count).map { String($0) }
    }
}
