import Files
import SystemPackage

/// Reads what nodes print to standard error while they do.
public struct ErrorTail {
    private let names: [String]
    private let folder: String
    /// The number of bytes read of each node's file.
    private var positions: [Int64]

    /// Creates a reader for a run whose nodes have just started.
    public init(of run: JudgedRun) {
        names = run.record.plan.names
        folder = run.store.errorFolder
        positions = Array(repeating: 0, count: names.count)
    }

    /// Returns the whole lines since the last call, each with the name of its node.
    public mutating func next() -> [String] {
        names.indices.flatMap { place in lines(of: place).map { "\(names[place]): \($0)" } }
    }

    private mutating func lines(of place: Int) -> [String] {
        let path = FilePath(NodeErrors.path(of: names[place], in: folder))
        guard let file = try? FileDescriptor.open(path, .readOnly) else { return [] }
        defer { try? file.close() }
        var bytes = [UInt8](repeating: 0, count: 1 << 16)
        // A file that was too long has been cut.
        let length = (try? file.seek(offset: 0, from: .end)) ?? 0
        let position = min(positions[place], length)
        positions[place] = position
        _ = try? file.seek(offset: position, from: .start)
        let count = (try? file.read(into: &bytes)) ?? 0
        // A line that fills the buffer is taken in pieces.
        let isFull = count == bytes.count
        guard
            let end = bytes[..<count].lastIndex(of: UInt8(ascii: "\n"))
                ?? (isFull ? count - 1 : nil)
        else { return [] }
        positions[place] += Int64(end + 1)
        return bytes[..<end].split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }
}
