/// The parts that the parsers for the thread dumps of Go, Java and Python share.
///
/// All three runtimes print one *section* for each thread: a heading, such as
/// `goroutine 1 [running]:`, and then the thread's calls, which become `Frame`s.
extension ThreadStack {
    /// A call on a stack.
    struct Frame {
        let function: Substring
        let path: Substring
        let lineNumber: Substring

        var fileName: Substring { path.afterLast("/") }

        /// The file and the line, such as `main.go:31`.
        var location: String { "\(fileName):\(lineNumber)" }
    }

    /// Splits `lines` before each heading, and drops the lines before the first heading.
    static func sections(
        of lines: ArraySlice<Substring>, isHeading: (Substring) -> Bool
    ) -> [[Substring]] {
        let starts = lines.indices.filter { isHeading(lines[$0]) }
        let ends = starts.dropFirst() + [lines.endIndex]
        return zip(starts, ends).map { start, end in Array(lines[start..<end]) }
    }
}

extension Substring {
    /// Returns the part after the last `separator`; everything if there is none.
    func afterLast(_ separator: Character) -> Substring {
        guard let position = lastIndex(of: separator) else { return self }
        return self[index(after: position)...]
    }

    /// Returns the part before the last `separator`; everything if there is none.
    func beforeLast(_ separator: Character) -> Substring {
        guard let position = lastIndex(of: separator) else { return self }
        return self[..<position]
    }
}
