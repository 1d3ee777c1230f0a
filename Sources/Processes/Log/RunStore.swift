package import Files
import Histories
import Maelstrom
import Platform
import SystemPackage

/// The folder of one run: its log, its history, its results, and what each node printed to standard
/// error.
///
/// As in Maelstrom, it is `store/WORKLOAD/TIME`, and `store/latest` and `store/current` lead to it.
package final class RunStore {
    /// A file that grows with the run.
    private struct GrowingFile {
        let descriptor: FileDescriptor
        /// The end that has not been written yet.
        var block: [UInt8] = []
        /// The number of bytes written.
        var length = 0

        init(at path: String) throws {
            descriptor = try .open(
                FilePath(path), .writeOnly,
                options: [.create, .truncate, .append, .closeOnExec],
                permissions: [.ownerReadWrite, .groupRead, .otherRead])
        }

        mutating func flush() throws {
            if block.isEmpty { return }
            try descriptor.writeAll(block)
            length += block.count
            block.removeAll(keepingCapacity: true)
        }
    }

    private static let blockLength = 1 << 18
    /// The maximum size of a history in bytes. Each read of a set lists all its values.
    private static let longestHistory = 1 << 28

    /// The path of the folder.
    package let path: String
    private var log: GrowingFile
    /// The history; nil if it was too long, and is gone.
    private var history: GrowingFile?
    private let links: [(path: String, target: String)]
    /// The reason why nothing more is written; nil if all is well.
    package private(set) var failure: SystemFailure?

    /// Returns the path of the log if `path` is the folder of a run, and otherwise `path` itself.
    package static func log(in path: String) -> String {
        let log = "\(path)/log.ndjson"
        return LineFile.exists(at: log) ? log : path
    }

    /// Makes the folder of a run of `workload` inside the folder `root`. It is named after `time`,
    /// nil for now, or after a time a little later if there is one already.
    init(in root: String, workload: String, at time: timespec? = nil) throws {
        var now = timespec()
        unsafe clock_gettime(CLOCK_REALTIME, &now)
        let time = time ?? now
        try Folder.create("\(root)/\(workload)")
        var milliseconds = time.tv_sec * 1_000 + time.tv_nsec / 1_000_000
        var name = Self.timestamp(milliseconds)
        while try !Folder.createNew("\(root)/\(workload)/\(name)") {
            milliseconds += 1
            name = Self.timestamp(milliseconds)
        }
        path = "\(root)/\(workload)/\(name)"
        try Folder.create(NodeErrors.folder(in: path))
        log = try GrowingFile(at: "\(path)/log.ndjson")
        history = try GrowingFile(at: "\(path)/history.edn")
        links = [
            ("\(root)/latest", "\(workload)/\(name)"), ("\(root)/current", "\(workload)/\(name)"),
            ("\(root)/\(workload)/latest", name),
        ]
    }

    /// Lets `latest` and `current` lead to this folder.
    func becomeLatest() {
        for (path, target) in links { Folder.link(path, to: target) }
    }

    deinit {
        flush()
        try? log.descriptor.close()
        try? history?.descriptor.close()
    }

    /// Returns the local time in Maelstrom's format, such as `20261218T162140.250+0000`, for a
    /// number of milliseconds since 1970.
    private static func timestamp(_ milliseconds: Int) -> String {
        var seconds = milliseconds / 1_000
        var parts = unsafe tm()
        unsafe localtime_r(&seconds, &parts)
        let text = { (format: String) in
            var characters = [CChar](repeating: 0, count: 40)
            let length = unsafe strftime(&characters, characters.count, format, &parts)
            return String(
                decoding: characters[..<length].map(UInt8.init(bitPattern:)), as: UTF8.self)
        }
        let fraction = "\(1_000 + milliseconds % 1_000)".dropFirst()
        return "\(text("%Y%m%dT%H%M%S")).\(fraction)\(text("%z"))"
    }

    /// Appends whole lines to the log.
    func append(_ write: (inout [UInt8]) -> Void) {
        guard failure == nil else { return }
        write(&log.block)
        if log.block.count > Self.blockLength { flush() }
    }

    /// Appends a line to the log.
    func append(_ line: JSONValue) {
        append { bytes in
            line.write(into: &bytes)
            bytes.append(UInt8(ascii: "\n"))
        }
    }

    /// Appends the latest entries of operations to the history, in Maelstrom's form.
    func append(_ operations: [HistoryOperation]) {
        guard failure == nil, var file = history.take() else { return }
        for operation in operations { operation.writeEntry(into: &file.block) }
        let isLong = file.block.count > Self.blockLength
        history = file
        if isLong { flush() }
    }

    /// Writes the rest of the log and the history to the disk. After a failure, nothing more is
    /// written.
    func flush() {
        guard failure == nil else { return }
        do {
            try log.flush()
            try history?.flush()
            if let length = history?.length, length > Self.longestHistory {
                try history?.descriptor.close()
                history = nil
                unsafe unlink("\(path)/history.edn")
            }
        } catch {
            failure = SystemFailure("\(error)")
        }
    }

    /// Writes a file of its own into the folder.
    func write(_ text: String, to name: String) {
        guard failure == nil else { return }
        do {
            var file = try GrowingFile(at: "\(path)/\(name)")
            defer { try? file.descriptor.close() }
            file.block = Array("\(text)\n".utf8)
            try file.flush()
        } catch {
            failure = SystemFailure("\(error)")
        }
    }
}
