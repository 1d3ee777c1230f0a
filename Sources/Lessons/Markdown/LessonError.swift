/// A mistake in a lesson file, or a *remark*: a warning that does not keep the lesson from being
/// read, such as about Markdown that a terminal cannot show.
package struct LessonError: Error, Hashable, Sendable {
    /// The number of the line, from 1.
    package let line: Int
    /// The mistake, and what would be right.
    package let message: String

    /// A very long message is cut off.
    init(line: Int, _ message: String) {
        self.line = line
        self.message = message.clipped
    }

    /// Returns the result of `body`. A `LessonError` passes through; any other error becomes a
    /// mistake in `line`.
    static func attributingToLine<Value>(_ line: Int, _ body: () throws -> Value)
        throws(LessonError) -> Value
    {
        do {
            return try body()
        } catch {
            throw error as? LessonError
                ?? LessonError(line: line, "\(error)".replacing("\n", with: " "))
        }
    }

    /// Returns the mistake as compilers print it: `mine.md:12: …`.
    package func diagnostic(in file: String) -> String { "\(file):\(line): \(message)" }

    /// Like `diagnostic(in:)`, for a remark: `mine.md:12: remark: …`.
    package func diagnostic(asRemarkIn file: String) -> String {
        "\(file):\(line): remark: \(message)"
    }
}

/// The mistakes that keep a lesson from being read.
package struct InvalidLesson: Error, CustomStringConvertible {
    package let file: String
    /// At least one mistake, in the order of the lines.
    package let errors: [LessonError]

    package var description: String {
        errors.map { $0.diagnostic(in: file) }.joined(separator: "\n")
    }
}
