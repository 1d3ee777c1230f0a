import Files
import Platform
import SystemPackage

/// The files that hold the nodes' standard error, such as `node-logs/n0.log`.
///
/// A node writes straight to its file, so a noisy node slows only itself, and not the thread that
/// carries all messages. To limit the files, the tester calls `truncateIfTooLong` for each of them
/// ten times a second.
package enum NodeLogs {
    /// `store` is the folder with all files of one run.
    static func folder(in store: String) -> String { "\(store)/node-logs" }

    /// `folder` comes from `folder(in:)`.
    static func path(of node: String, in folder: String) -> String { "\(folder)/\(node).log" }

    static let maxByteCount: Int64 = 64 << 20

    /// Keeps only the first `limit / 2` bytes of the file at `path` if it exceeds `limit`, and
    /// returns true if it did. The node's later output is appended.
    static func truncateIfTooLong(_ path: String, limit: Int64 = maxByteCount) -> Bool {
        // This runs for each node many times a second, so it avoids `FileDescriptor.open`, whose
        // `FilePath` is slow to make.
        let descriptor = unsafe Platform.open(path, O_RDWR | O_APPEND | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        let file = FileDescriptor(rawValue: descriptor)
        defer { try? file.close() }

        do {
            guard try file.seek(offset: 0, from: .end) > limit else { return false }
            try file.resize(to: limit / 2)
        } catch {
            return false
        }
        _ = try? file.writeAll("\n… lines are left out here, because there were too many …\n".utf8)
        return true
    }

    /// Returns the length of the file at `path` in bytes; 0 if it cannot be read.
    static func length(of path: String) -> Int64 {
        // The offset of an empty part at the end of the file is the file's length.
        let end = FilePart(of: path, atMost: 0, start: { fileLength in fileLength })
        return end.offset
    }

    static func append(_ bytes: some Sequence<UInt8>, to path: String) {
        guard let file = try? FileDescriptor.open(FilePath(path), .writeOnly, options: .append)
        else { return }
        _ = try? file.writeAll(bytes)
        try? file.close()
    }

    // MARK: Stacks

    // After a run, the tester has stuck nodes print their stack traces into their logs. A footer
    // records the offset of the heading, so that the node's own output can be read without them:
    //
    //     --- The run is over. The tester asks for the stacks. ---
    //     goroutine 1 [running]: …
    //     --- End of the stacks, which begin at byte 512. ---

    /// The line before the stacks at the end of a log.
    static let stacksHeading = "\n--- The run is over. The tester asks for the stacks. ---\n"

    private static let footerStart = "--- End of the stacks, which begin at byte "

    static func stacksFooter(from offset: Int64) -> String { "\n\(footerStart)\(offset). ---\n" }

    /// Returns the length of the file at `path` without the stacks at its end.
    static func lengthWithoutStacks(of path: String) -> Int64 {
        // The footer need not be the last line: a program may finish a write while it is killed.
        let tailLength: Int64 = 1 << 12
        let tail = FilePart(
            of: path, atMost: tailLength, start: { fileLength in max(0, fileLength - tailLength) })
        let length = tail.offset + Int64(tail.bytes.count)

        guard let stacksOffset = offsetInLastFooter(of: tail.bytes) else { return length }
        return min(length, max(0, stacksOffset))
    }

    /// Returns 512 if the last footer is `--- End of the stacks, which begin at byte 512. ---`.
    private static func offsetInLastFooter(of bytes: [UInt8]) -> Int64? {
        let lines = bytes.split(separator: UInt8(ascii: "\n"))
        guard let footer = lines.last(where: { $0.starts(with: footerStart.utf8) }) else {
            return nil
        }
        let digits = footer.dropFirst(footerStart.utf8.count).prefix { $0 != UInt8(ascii: ".") }
        return Int64(String(decoding: digits, as: UTF8.self))
    }
}
