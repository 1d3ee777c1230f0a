import Maelstrom

/// The last non-empty lines of a program's standard error.
///
/// The middle of long lines is removed, so that search time does not depend on line length.
struct StderrLines {
    /// The bytes that are kept of each end of a long line. An error begins with its name, and may
    /// end with its location.
    private static let kept = (start: 400, end: 200)
    /// The maximum number of bytes that are read to skip long lines.
    private static let maxScanLength: Int64 = 16 << 20

    private(set) var lines: [Substring] = []

    /// Splits a text into lines.
    init(_ bytes: [UInt8]) {
        var start = 0
        while start < bytes.count {
            let end = bytes.firstIndex(of: UInt8(ascii: "\n"), from: start) ?? bytes.count
            lines += Self.shortened(bytes[start..<end]).split(whereSeparator: \.isNewline)
            start = end + 1
        }
    }

    /// Reads about `length` bytes of lines from the end of the file at `path`, but nothing before
    /// the offset `start`, and no stacks; none if the file cannot be read.
    init(endOf path: String, from start: Int64 = 0, length: Int64 = 1 << 16) {
        let end = NodeLogs.lengthWithoutStacks(of: path)
        // A file that was too long has been truncated.
        let start = start > end ? 0 : start
        var (limit, offset) = (length, end)
        while offset > start, limit <= Self.maxScanLength, byteCount < length / 16 {
            offset = max(start, end - limit)
            self = StderrLines(FilePart(of: path, atMost: end - offset) { _ in offset }.bytes)
            limit *= 4
        }
        // The first line may lack its start.
        if offset > start, lines.count > 1 { lines.removeFirst() }
        var size = 0
        let last = lines.lastIndex { line in
            size += line.utf8.count + 1
            return size > length + 1
        }
        lines.removeFirst(last.map { $0 + 1 } ?? 0)
    }

    private var byteCount: Int { lines.reduce(0) { $0 + $1.utf8.count + 1 } }

    private static func shortened(_ line: ArraySlice<UInt8>) -> String {
        guard line.count > kept.start + kept.end else {
            return String(decoding: line, as: UTF8.self)
        }
        let start = String(decoding: line.prefix(kept.start), as: UTF8.self)
        return "\(start) … \(String(decoding: line.suffix(kept.end), as: UTF8.self))"
    }

    /// Returns the indices of the lines that contain one of `marks`, which are not empty.
    ///
    /// It compares bytes, which is many times as fast as comparing characters.
    func indices(ofLinesWithAnyOf marks: [String]) -> [Int] {
        let marks = marks.map { Array($0.utf8) }
        return lines.indices.filter { index in
            let line = Array(lines[index].utf8)
            return marks.contains { mark in
                var start = 0
                while let found = line.firstIndex(of: mark[0], from: start) {
                    if line[found...].starts(with: mark) { return true }
                    start = found + 1
                }
                return false
            }
        }
    }
}
