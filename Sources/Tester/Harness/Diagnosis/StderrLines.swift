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
    /// The maximum number of bytes that are read to skip long lines.
    private static let maxWindowBytes: Int64 = 16 << 20

    private(set) var lines: [Substring] = []

    /// Splits a text into lines, and shortens the long ones.
    init(_ bytes: [UInt8]) {
        var start = 0
        while start < bytes.count {
            let end = bytes.firstIndex(of: UInt8(ascii: "\n"), from: start) ?? bytes.count
            lines += Self.shortened(bytes[start..<end]).split(whereSeparator: \.isNewline)
            start = end + 1
        }
    }

    /// Reads about `length` bytes of lines from the end of the file at `path`, but nothing before
    /// the offset `start`; none if the file cannot be read. A dump of the program's stacks at the
    /// end of the file is left out.
    init(endOf path: String, from start: Int64 = 0, length: Int64 = 1 << 16) {
        let end = NodeLogs.lengthWithoutStacks(of: path)
        // If `start` is beyond the end, the file was too long and has been truncated.
        let firstOffset = start > end ? 0 : start

        // Read a window at the end of the file. If it has long lines, little text remains once
        // they are shortened, so try again with a larger window.
        let enoughBytes = length / 16
        var windowBytes = length
        var windowStart = end
        var window = StderrLines([])
        while windowStart > firstOffset, windowBytes <= Self.maxWindowBytes,
            window.byteCount < enoughBytes
        {
            windowStart = max(firstOffset, end - windowBytes)
            let part = FilePart(of: path, atMost: end - windowStart, start: { _ in windowStart })
            window = StderrLines(part.bytes)
            windowBytes *= 4
        }
        lines = window.lines

        // The window may begin in the middle of a line.
        if windowStart > firstOffset, lines.count > 1 { lines.removeFirst() }

        keepLastLines(fitting: length)
    }

    /// The length of all lines, with a line break after each.
    private var byteCount: Int { lines.reduce(0) { $0 + $1.utf8.count + 1 } }

    /// Removes the first lines until the rest, joined by line breaks, fits into `maxBytes`.
    private mutating func keepLastLines(fitting maxBytes: Int64) {
        var bytesWithBreaks = 0
        for index in lines.indices.reversed() {
            bytesWithBreaks += lines[index].utf8.count + 1
            // The last line needs no line break.
            if bytesWithBreaks > maxBytes + 1 {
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

    /// Returns the indices of the lines that contain one of `keywords`, which are not empty.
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
