/// Follows the files that receive the nodes' standard error, one for each node, like `tail -f`.
package struct StderrTail {
    /// The most bytes that one call reads of each file. A longer line is returned in *pieces*.
    private static var pieceSize: Int64 { 1 << 16 }

    private let nodeNames: [String]
    private let folder: String
    /// The offset in each node's file at which the next read begins, by the node's name.
    private var positions: [String: Int64] = [:]

    /// Creates a reader for nodes that have just started, in the run whose files are in `store`.
    package init(of names: [String], in store: String) {
        nodeNames = names
        folder = NodeLogs.folder(in: store)
    }

    /// Returns the complete lines since the previous call, each prefixed with its node's name:
    /// `n0: ready`.
    package mutating func readNewLines() -> [String] {
        var lines: [String] = []
        for node in nodeNames { lines += readNewLines(of: node) }
        return lines
    }

    private mutating func readNewLines(of node: String) -> [String] {
        let position = positions[node] ?? 0
        let path = NodeLogs.path(of: node, in: folder)
        // If the file has been truncated to before `position`, continue at its new end.
        let part = FilePart(
            of: path, atMost: Self.pieceSize, start: { fileLength in min(position, fileLength) })

        guard let end = Self.endOfLastLine(in: part.bytes) else {
            positions[node] = part.offset
            return []
        }

        // The next read skips the line break. After a piece of a line, there is none to skip.
        let endsAtLineBreak = part.bytes[end] == UInt8(ascii: "\n")
        positions[node] = part.offset + Int64(endsAtLineBreak ? end + 1 : end)

        let lines = part.bytes[..<end].split(
            separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        return lines.map { "\(node): \(String(decoding: $0, as: UTF8.self))" }
    }

    /// Returns the index at which the text to show ends: that of the last line break, or else the
    /// end of a piece if one line fills all of `bytes`. Returns nil for a short, unfinished line.
    private static func endOfLastLine(in bytes: [UInt8]) -> Int? {
        if let lineBreak = bytes.lastIndex(of: UInt8(ascii: "\n")) { return lineBreak }
        guard bytes.count == pieceSize else { return nil }

        // A line that fills the buffer is taken in pieces. The last character, of up to four bytes,
        // may be incomplete, so it is left for the next piece.
        let lastCharacterStart = bytes.suffix(4).lastIndex { !UTF8.isContinuation($0) }
        return lastCharacterStart ?? bytes.count - 1
    }
}
