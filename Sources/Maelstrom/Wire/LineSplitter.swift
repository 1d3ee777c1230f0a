/// Splits a stream of bytes, which arrives in pieces of any size, into lines.
///
/// The search for a line break continues where it stopped, so a long line is not searched again for
/// each piece. The bytes of a line that is longer than the limit are dropped, and the caller gets
/// only their number.
///
/// After each `append`, call `next` until it returns nil. At the end of the stream, call
/// `takeUnterminatedLine`.
///
/// Here `next` has returned two lines, and has then searched the rest in vain:
///
///     bytes   {"a":1}\n{"b":2}\n{"c":3,"d":4,
///             └── lines taken ─┘^ lineStart  ^ searchStart
package struct LineSplitter: Sendable {
    package enum Line: Hashable {
        /// A line without its line break.
        case whole(ArraySlice<UInt8>)
        /// A line longer than the limit.
        case tooLong(byteCount: Int)
    }

    /// The maximum length of a line in bytes.
    package let limit: Int
    private var bytes: [UInt8] = []
    private var lineStart = 0
    private var searchStart = 0
    /// The number of bytes of the current line that were dropped because it is too long.
    private var droppedCount = 0

    package init(limit: Int) {
        self.limit = limit
    }

    /// Appends the next piece of the stream.
    ///
    /// The lines that `next` has returned are slices of `bytes`. Do not keep such a line during
    /// this call, or copy-on-write has to copy the buffer.
    package mutating func append(_ piece: ArraySlice<UInt8>) {
        bytes.removeSubrange(..<lineStart)
        searchStart -= lineStart
        lineStart = 0

        bytes.append(contentsOf: piece)
    }

    /// Returns nil if more of the stream is needed.
    package mutating func next() -> Line? {
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n"), from: searchStart) else {
            searchStart = bytes.count
            dropLineIfTooLong()
            return nil
        }

        return takeLine(upTo: end, nextLineStart: end + 1)
    }

    /// Returns the text after the last line break, once the stream has ended; nil if there is none.
    package mutating func takeUnterminatedLine() -> Line? {
        guard unfinishedLength > 0 else { return nil }
        return takeLine(upTo: bytes.count, nextLineStart: bytes.count)
    }

    /// The length of the line that has not ended yet, in bytes.
    package var unfinishedLength: Int { droppedCount + bytes.count - lineStart }

    /// Returns the first `count` bytes of the line that has not ended yet, or all if it has fewer.
    /// Bytes that were dropped because the line is too long are missing.
    package func unfinishedLine(atMost count: Int) -> ArraySlice<UInt8> {
        bytes[lineStart...].prefix(count)
    }

    /// Returns the current line, which ends before the index `end`, and moves on to the next line.
    private mutating func takeLine(upTo end: Int, nextLineStart: Int) -> Line {
        let start = lineStart
        let length = droppedCount + end - start

        lineStart = nextLineStart
        searchStart = nextLineStart
        droppedCount = 0
        return length > limit ? .tooLong(byteCount: length) : .whole(bytes[start..<end])
    }

    private mutating func dropLineIfTooLong() {
        guard unfinishedLength > limit else { return }

        droppedCount = unfinishedLength
        bytes.removeAll()
        lineStart = 0
        searchStart = 0
    }
}
