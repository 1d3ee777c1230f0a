/// Follows the nodes' standard error in their `NodeLogs`, like `tail -f`.
package struct StderrTail {
    /// The most bytes that one call reads of each file.
    private static var pieceSize: Int64 { 1 << 16 }

    private let nodeNames: [String]
    private let folder: String
    /// The number of bytes read of each node's file.
    private var positions: [String: Int64] = [:]

    /// Creates a reader for nodes that have just started, in the run with the folder `store`.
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
        // The file may have been truncated.
        let part = FilePart(of: path, atMost: Self.pieceSize) { length in min(position, length) }

        guard let end = Self.endOfLastLine(in: part.bytes) else {
            positions[node] = part.offset
            return []
        }
        let endsAtLineBreak = part.bytes[end] == UInt8(ascii: "\n")
        positions[node] = part.offset + Int64(endsAtLineBreak ? end + 1 : end)

        let lines = part.bytes[..<end].split(
            separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        return lines.map { "\(node): \(String(decoding: $0, as: UTF8.self))" }
    }

    /// Returns the index after the text of the last line or piece; nil if neither is complete.
    private static func endOfLastLine(in bytes: [UInt8]) -> Int? {
        if let lineBreak = bytes.lastIndex(of: UInt8(ascii: "\n")) { return lineBreak }
        guard bytes.count == pieceSize else { return nil }

        // A line that fills the buffer is taken in pieces. The last character, of up to four bytes,
        // may be incomplete, so it is left for the next piece.
        let lastCharacterStart = bytes.suffix(4).lastIndex { !UTF8.isContinuation($0) }
        return lastCharacterStart ?? bytes.count - 1
    }
}
