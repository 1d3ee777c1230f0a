import Maelstrom

/// The last non-empty lines of a program's standard error, in which the diagnosis looks for errors.
///
/// The middle of long lines is replaced by ` … `, so that search time does not depend on line
/// length.
struct StderrLines {
    /// The bytes that are kept of the start of a long line. An error begins with its name.
    private static var keptStartBytes: Int { 400 }
    /// The bytes that are kept of the end of a long line. An error may end with its location.
    private static var keptEndBytes: Int { 200 }
    /// The maximum number of bytes that are read from the end of a file, however long its lines
    /// are.
    private static let maxWindowBytes: Int64 = 16 << 20

    private(set) var lines: [Substring] = []

    init(_ bytes: [UInt8]) {
        var start = 0
        while start < bytes.count {
            let end = bytes.firstIndex(of: UInt8(ascii: "\n"), from: start) ?? bytes.count
            lines += Self.shortened(bytes[start..<end]).split(whereSeparator: \.isNewline)
            start = end + 1
        }
    }

    /// Reads the last lines of the file at `path`, but nothing before the offset `start`; none if
    /// the file cannot be read. Once shortened, the lines have at most `length` bytes together.
    ///
    /// If the tester has made the program print the stacks of its threads at the end of the file,
    /// these are left out.
    init(endOf path: String, from start: Int64 = 0, length: Int64 = 1 << 16) {
        let end = NodeLogs.lengthWithoutStacks(of: path)
        // If `start` is beyond the end, the file has since been truncated for being too long.
        let firstOffset = start > end ? 0 : start

        // Read a window with the last `length` bytes. One pass of the loop is usually enough. But
        // long lines shrink when they are shortened: if less than a sixteenth of `length` remains,
        // try again with a window four times as large, as far as the file and the limit allow.
        let enoughBytes = length / 16
        var windowBytes = length
        var windowStart = end
        var window = StderrLines([])
        while windowStart > firstOffset, windowBytes <= Self.maxWindowBytes,
            window.byteCount < enoughBytes
        {
            windowStart = max(firstOffset, end - windowBytes)
            window = StderrLines(Self.bytes(of: path, from: windowStart, to: end))
            windowBytes *= 4
        }
        lines = window.lines

        // Drop a first line that may be incomplete, unless it is the only one.
        let mayBeginMidLine = windowStart > firstOffset
        if mayBeginMidLine, lines.count > 1 { lines.removeFirst() }

        keepLastLines(fitting: length)
    }

    private static func bytes(of path: String, from start: Int64, to end: Int64) -> [UInt8] {
        FilePart(of: path, atMost: end - start, start: { _ in start }).bytes
    }

    /// The length of all lines, with a line break after each.
    private var byteCount: Int { lines.reduce(0) { $0 + $1.utf8.count + 1 } }

    /// Removes the first lines until the rest, joined by line breaks, fits into `maxBytes`.
    private mutating func keepLastLines(fitting maxBytes: Int64) {
        var bytesWithBreaks = 0
        for index in lines.indices.reversed() {
            bytesWithBreaks += lines[index].utf8.count + 1
            let joinedBytes = bytesWithBreaks - 1  // The last line needs no line break.
            if joinedBytes > maxBytes {
                lines.removeFirst(index + 1)
                return
            }
        }
    }

    private static func shortened(_ line: ArraySlice<UInt8>) -> String {
        guard line.count > keptStartBytes + keptEndBytes else {
            return String(decoding: line, as: UTF8.self)
        }
        let start = String(decoding: line.prefix(keptStartBytes), as: UTF8.self)
        let end = String(decoding: line.suffix(keptEndBytes), as: UTF8.self)
        return "\(start) … \(end)"
    }

    // MARK: Searching

    /// Returns the indices of the lines that contain one of `keywords`. No keyword may be empty.
    ///
    /// It compares bytes, which is many times as fast as comparing characters.
    func indices(ofLinesWithAnyOf keywords: [String]) -> [Int] {
        let keywords = keywords.map { Array($0.utf8) }
        return lines.indices.filter { index in
            let line = Array(lines[index].utf8)
            return keywords.contains { Self.occurs($0, in: line) }
        }
    }

    private static func occurs(_ keyword: [UInt8], in line: [UInt8]) -> Bool {
        var searchStart = 0
        while let candidate = line.firstIndex(of: keyword[0], from: searchStart) {
            if line[candidate...].starts(with: keyword) { return true }
            searchStart = candidate + 1
        }
        return false
    }
}
