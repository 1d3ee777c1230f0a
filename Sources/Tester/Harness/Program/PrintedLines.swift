import Maelstrom

/// Splits the output of a node's program into lines, each of which should be a JSON message.
///
/// A long line also gets an *outline*: the message with the lists and objects in its body emptied.
///
///     line      {"dest":"n2","body":{"type":"gossip","messages":[1,2,3,…]}}
///     outline   {"dest":"n2","body":{"type":"gossip","messages":[]}}
///
/// The outline grows as the pieces of the line arrive, so that finding the line's receiver never
/// needs megabytes to be parsed at once.
struct PrintedLines {
    static let outlineThresholdBytes = 1 << 20

    /// A line with its outline. The outline is nil for a short line, and for a line above
    /// `Packet.lineLimit`, of which the splitter keeps only the length.
    typealias Line = (line: LineSplitter.Line, outline: [UInt8]?)

    private var splitter = LineSplitter(limit: Packet.lineLimit)
    /// The outline of the *unfinished* line, whose line break has not arrived yet.
    private var outline = Self.emptyOutline
    /// The number of bytes of the unfinished line that `outline` has been given.
    private var outlinedLength = 0

    /// An outline that keeps two levels: the message and its body.
    private static var emptyOutline: JSONOutline { JSONOutline(depth: 2) }

    mutating func append(_ piece: ArraySlice<UInt8>) { splitter.append(piece) }

    /// Returns the next complete line, if any. At the end of the output, the remainder counts as a
    /// line.
    mutating func next(atEnd isAtEnd: Bool) -> Line? {
        guard let line = takeLine(atEnd: isAtEnd) else {
            // No line is complete. Let the outline catch up with what has arrived of a long one.
            if unfinishedLength > Self.outlineThresholdBytes { extendOutline(to: unfinishedLine) }
            return nil
        }

        // The following line needs an outline of its own.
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

    private mutating func takeLine(atEnd isAtEnd: Bool) -> LineSplitter.Line? {
        splitter.next() ?? (isAtEnd ? splitter.takeUnterminatedLine() : nil)
    }

    private mutating func extendOutline(to line: ArraySlice<UInt8>) {
        outline.append(line.dropFirst(outlinedLength))
        outlinedLength = line.count
    }

    /// The unfinished line; empty if it is too long to keep.
    var unfinishedLine: ArraySlice<UInt8> { splitter.unfinishedLine(atMost: .max) }

    var unfinishedLength: Int { splitter.unfinishedLength }
}
