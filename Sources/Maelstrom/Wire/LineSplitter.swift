/// Splits a stream of bytes, which arrives in pieces of any size, into lines.
///
/// Each byte is examined once, and kept until its line is taken. A line longer than the limit is
/// not kept: it is skipped and reported.
///
/// After each `append`, call `next` until it returns nil. At the end of the stream, call
/// `takeRest`.
///
///     bytes   {"a":1}\n{"b":2}\n{"c":3, ... }\n{"d"
///             └── lines taken ─┘^ start     ^ scanned
package struct LineSplitter: Sendable {
    /// A line of the stream.
    package enum Line: Hashable {
        /// A line without its line break.
        case whole(ArraySlice<UInt8>)
        /// A line longer than the limit.
        case tooLong(byteCount: Int)
    }

    /// The maximum length of a line in bytes.
    package let limit: Int
    private var bytes: [UInt8] = []
    /// The index in `bytes` at which the current line starts.
    private var start = 0
    /// The index in `bytes` up to which the current line has no line break.
    private var scanned = 0
    /// The number of bytes of the current line that were dropped because it is too long.
    private var skipped = 0

    package init(limit: Int) {
        self.limit = limit
    }

    /// Appends the next piece of the stream.
    ///
    /// Release earlier lines first: if a slice of them still exists, this copies all remaining
    /// bytes.
    package mutating func append(_ piece: ArraySlice<UInt8>) {
        // Drop the lines that have been taken.
        bytes.removeSubrange(..<start)
        scanned -= start
        start = 0

        bytes.append(contentsOf: piece)
    }

    /// Returns the next complete line; nil if more of the stream is needed.
    package mutating func next() -> Line? {
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n"), from: scanned) else {
            scanned = bytes.count
            skipIfTooLong()
            return nil
        }

        defer {
            start = end + 1
            scanned = start
        }
        return take(upTo: end)
    }

    /// Returns the text after the last line break, once the stream has ended; nil if there is none.
    package mutating func takeRest() -> Line? {
        guard skipped > 0 || start < bytes.count else { return nil }
        defer {
            start = bytes.count
            scanned = start
        }
        return take(upTo: bytes.count)
    }

    /// The length of the line that has not ended yet, in bytes.
    package var unfinishedLength: Int { skipped + bytes.count - start }

    /// The start of the line that has not ended yet, at most `count` bytes.
    package func unfinishedLine(atMost count: Int) -> ArraySlice<UInt8> {
        bytes[start...].prefix(count)
    }

    /// Returns the current line, which ends before the index `end`.
    private mutating func take(upTo end: Int) -> Line {
        let count = skipped + end - start
        skipped = 0
        return count > limit ? .tooLong(byteCount: count) : .whole(bytes[start..<end])
    }

    /// Drops the bytes of the unfinished line if it is over the limit, and only counts them.
    private mutating func skipIfTooLong() {
        let count = bytes.count - start
        guard skipped + count > limit else { return }

        skipped += count
        bytes.removeAll()
        start = 0
        scanned = 0
    }
}
