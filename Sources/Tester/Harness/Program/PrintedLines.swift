import Maelstrom

/// The lines that a program prints.
///
/// A long line also gets an *outline*: the fields of the message's body, without their nested
/// contents. The outline grows as the pieces of the line arrive, so that finding the line's
/// receiver never needs megabytes to be parsed at once.
struct PrintedLines {
    /// The length from which lines have an outline, in bytes.
    static let outlineThresholdBytes = 1 << 20

    /// A line with its outline, which is nil for a short line.
    typealias Line = (line: LineSplitter.Line, outline: [UInt8]?)

    private var splitter = LineSplitter(limit: Packet.lineLimit)
    /// The outline of the unterminated line.
    private var outline = Self.emptyOutline
    /// The number of bytes of that line that are in the outline.
    private var outlinedLength = 0

    /// An outline that keeps two levels: the message and its body.
    private static var emptyOutline: JSONOutline { JSONOutline(depth: 2) }

    mutating func append(_ piece: ArraySlice<UInt8>) { splitter.append(piece) }

    /// Returns the next complete line, if any. At the end of the output, the remainder counts as a
    /// line.
    mutating func next(atEnd isAtEnd: Bool) -> Line? {
        guard let line = splitter.next() ?? (isAtEnd ? splitter.takeUnterminatedLine() : nil) else {
            if unfinishedLength > Self.outlineThresholdBytes { extendOutline(to: unfinishedLine) }
            return nil
        }
        defer {
            outline = Self.emptyOutline
            outlinedLength = 0
        }

        guard case .whole(let bytes) = line, bytes.count > Self.outlineThresholdBytes else {
            return (line, nil)
        }
        extendOutline(to: bytes)
        return (line, outline.text)
    }

    private mutating func extendOutline(to line: ArraySlice<UInt8>) {
        outline.append(line.dropFirst(outlinedLength))
        outlinedLength = line.count
    }

    /// The unterminated line; empty if it is too long to keep.
    var unfinishedLine: ArraySlice<UInt8> { splitter.unfinishedLine(atMost: .max) }

    /// The length of that line so far, in bytes.
    var unfinishedLength: Int { splitter.unfinishedLength }
}
