import Files
import Platform
import SystemPackage

/// The files that hold the nodes' standard error.
///
/// A node writes straight to its file, so a noisy node slows only itself, and not the thread that
/// carries all messages. `ProcessRun` checks the sizes of the files ten times a second.
package enum NodeLogs {
    /// Returns the folder with these files, which is in the folder of a run.
    static func folder(in store: String) -> String { "\(store)/node-logs" }

    /// Returns the path of a node's file in that folder.
    static func path(of node: String, in folder: String) -> String { "\(folder)/\(node).log" }

    /// The size in bytes at which a log is truncated.
    static let maxByteCount: Int64 = 64 << 20

    /// Truncates the file at `path` to half of `limit` if it exceeds `limit`, and returns true if
    /// it did. The node's later output is appended.
    static func truncateIfTooLong(_ path: String, limit: Int64 = maxByteCount) -> Bool {
        // This runs for each node many times a second, and making a `FilePath` is slow.
        let descriptor = unsafe Platform.open(path, O_RDWR | O_APPEND | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        let file = FileDescriptor(rawValue: descriptor)
        defer { try? file.close() }
        guard let length = try? file.seek(offset: 0, from: .end), length > limit,
            (try? file.resize(to: limit / 2)) != nil
        else { return false }
        _ = try? file.writeAll("\n… lines are left out here, because there were too many …\n".utf8)
        return true
    }

    /// Returns the length of the file at `path` in bytes; 0 if it cannot be read.
    static func length(of path: String) -> Int64 { FilePart(of: path, atMost: 0) { $0 }.offset }

    /// Adds bytes to the end of the file at `path`, if that is possible.
    static func append(_ bytes: some Sequence<UInt8>, to path: String) {
        guard let file = try? FileDescriptor.open(FilePath(path), .writeOnly, options: .append)
        else { return }
        _ = try? file.writeAll(bytes)
        try? file.close()
    }

    // MARK: Stacks

    /// The line before the stacks at the end of a log.
    static let stacksHeading = "\n--- The run is over. The tester asks for the stacks. ---\n"

    private static let stacksEnding = "--- End of the stacks, which begin at byte "

    /// Returns the line after the stacks whose heading is at `offset`.
    static func stacksFooter(from offset: Int64) -> String { "\n\(stacksEnding)\(offset). ---\n" }

    /// Returns the length of the file at `path` without the stacks at its end.
    static func lengthWithoutStacks(of path: String) -> Int64 {
        // A program may finish a last write while it is killed.
        let end = FilePart(of: path, atMost: 1 << 12) { max(0, $0 - 1 << 12) }
        let line = end.bytes.split(separator: UInt8(ascii: "\n"))
            .last { $0.starts(with: stacksEnding.utf8) }
        let digits = line?.dropFirst(stacksEnding.utf8.count).prefix { $0 != UInt8(ascii: ".") }
        let length = end.offset + Int64(end.bytes.count)
        let offset = digits.flatMap { Int64(String(decoding: $0, as: UTF8.self)) }
        return min(length, max(0, offset ?? length))
    }
}

/// Some bytes of a file; none if it cannot be read.
struct FilePart {
    /// The file offset of the first byte.
    private(set) var offset: Int64 = 0
    private(set) var bytes: [UInt8] = []

    /// Reads from the offset that `start` returns when given the file's length.
    init(of path: String, atMost limit: Int64, start: (Int64) -> Int64 = { _ in 0 }) {
        guard let file = try? FileDescriptor.open(FilePath(path), .readOnly) else { return }
        defer { try? file.close() }
        let length = (try? file.seek(offset: 0, from: .end)) ?? 0
        offset = start(length)
        bytes = [UInt8](repeating: 0, count: Int(max(0, min(length - offset, limit))))
        _ = try? file.seek(offset: offset, from: .start)
        bytes.removeLast(bytes.count - ((try? file.read(into: &bytes)) ?? 0))
    }
}

/// Follows the nodes' standard error, like `tail -f`.
package struct StderrTail {
    private let names: [String]
    private let folder: String
    /// The number of bytes read of each node's file.
    private var positions: [String: Int64] = [:]

    /// Creates a reader for nodes that have just started, in the run with the folder `store`.
    package init(of names: [String], in store: String) {
        (self.names, folder) = (names, NodeLogs.folder(in: store))
    }

    /// Returns the complete lines since the previous call, each prefixed with its node's name.
    package mutating func readNewLines() -> [String] {
        names.flatMap { node -> [String] in
            // The file may have been truncated.
            let part = FilePart(of: NodeLogs.path(of: node, in: folder), atMost: 1 << 16) {
                min(positions[node] ?? 0, $0)
            }
            // A line that fills the buffer is taken in pieces.
            let last = part.bytes.count == 1 << 16 ? part.bytes.count - 1 : nil
            let end = part.bytes.lastIndex(of: UInt8(ascii: "\n")) ?? last
            positions[node] = part.offset + Int64(end.map { $0 + 1 } ?? 0)
            guard let end else { return [] }
            return part.bytes[..<end].split(
                separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false
            )
            .map { "\(node): \(String(decoding: $0, as: UTF8.self))" }
        }
    }
}
