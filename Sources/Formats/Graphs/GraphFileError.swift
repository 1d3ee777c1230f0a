import Text

/// A mistake in a graph file, such as `net.dot:3: expected the name of a node, found '}'`.
///
/// A parser throws it if the file cannot be read, and otherwise collects it as a warning.
package struct GraphFileError: Error, Equatable, CustomStringConvertible {
    package let problem: String
    /// The line number, counted from 1; 0 if the mistake is not in a single line.
    package let line: Int
    package let file: String?

    init(_ problem: String, line: Int = 0, file: String? = nil) {
        self.problem = problem
        self.line = line
        self.file = file
    }

    /// The problem after as much of its place as is known: `net.dot:3: …`, `net.dot: …` or
    /// `line 3: …`.
    package var description: String {
        guard let file else { return line > 0 ? "line \(line): \(problem)" : problem }
        return line > 0 ? "\(file):\(line): \(problem)" : "\(file): \(problem)"
    }
}

extension String {
    /// The start of the text in quotes, for a message: `'New York'`. Control characters are
    /// escaped.
    var quotedExcerpt: String {
        // Combining marks take no columns on the screen, so the width alone is no limit.
        let maximumScalarCount = 80
        let maximumColumnCount = 40
        let start = String(unicodeScalars.prefix(maximumScalarCount))
        return "'\(start.shortened(to: maximumColumnCount).terminalEscaped)'"
    }
}

extension [UInt8] {
    /// Returns the number of the line with the byte at `offset`. O(offset).
    func line(at offset: Int) -> Int { 1 + prefix(offset).count { $0 == UInt8(ascii: "\n") } }
}
