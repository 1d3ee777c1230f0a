/// An error in the text of a history, such as `line 1, column 28: expected ']', found '}'`.
///
/// A long file is read in *pieces*. An error is first located within its piece, and
/// `locatedInFile` then converts that location to one in the whole file.
package struct HistoryError: Error, Hashable, CustomStringConvertible {
    /// A line and a column, both counted from 1. Columns count characters, not bytes.
    struct Location: Hashable {
        var line: Int
        var column: Int

        static var startOfFile: Location { Location(line: 1, column: 1) }
    }

    /// The mistake, in a clause without a full stop.
    package let reason: String
    private var location: Location
    /// True if `location` is known to be in the whole file, rather than in a piece of it.
    private var isInWholeFile = false

    package var line: Int { location.line }
    package var column: Int { location.column }

    package var description: String { "line \(line), column \(column): \(reason)" }

    /// Creates an error about the byte at `index` of `text`, which starts in line `firstLine`.
    /// O(index).
    init(_ reason: String, at index: Int, in text: ArraySlice<UInt8>, firstLine: Int = 1) {
        self.reason = reason
        location = Location(of: index, in: text, firstLine: firstLine)
    }

    /// Returns the error relative to the whole file, given that it was found in a piece that starts
    /// at `origin`. Line 2 of a piece that starts in line 10 is line 11. An error that has been
    /// converted already is returned unchanged.
    func locatedInFile(textOrigin origin: Location) -> HistoryError {
        if isInWholeFile { return self }
        var error = self
        error.location = location.inFile(textOrigin: origin)
        error.isInWholeFile = true
        return error
    }
}

extension HistoryError.Location {
    /// Creates the location of the byte at `index` of `text`, which starts in line `firstLine`.
    /// O(index).
    init(of index: Int, in text: ArraySlice<UInt8>, firstLine: Int = 1) {
        let before = text[..<min(index, text.endIndex)]
        line = firstLine + before.count { $0 == UInt8(ascii: "\n") }

        // Only the first byte of a character counts. In UTF-8, the others begin with the bits 10.
        let lineStart = before.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? text.startIndex
        column = 1 + before[lineStart...].count { $0 & 0b1100_0000 != 0b1000_0000 }
    }

    /// Converts a location in a piece that starts at `origin` to a location in the whole file.
    func inFile(textOrigin origin: Self) -> Self {
        var location = self
        location.line += origin.line - 1
        // Only the first line of the piece can begin in the middle of a line of the file.
        if line == 1 { location.column += origin.column - 1 }
        return location
    }
}
