import Checkers
import Engine
package import Files
import Maelstrom
import Platform
import SystemPackage
import Text

/// The folder of one run, with its log, history, results and the nodes' standard error.
///
/// As in Maelstrom, its path is `store/WORKLOAD/TIME`, and `store/latest` and `store/current` link
/// to it.
///
/// The folder needs no cleanup if the process is killed, because readers accept a truncated log,
/// and results are renamed into place.
package final class RunStore {
    /// A file that grows with the run.
    private struct AppendOnlyFile {
        let descriptor: FileDescriptor
        /// The marker that follows the last line while the file is unfinished.
        ///
        /// A history needs it, because a verdict without the final reads could be wrong in either
        /// direction. Every write ends with the marker, which the next write replaces and a
        /// finished run removes. The marker thus survives `kill -9` and copying.
        let mark: [UInt8]
        /// The buffered bytes that have not been written yet.
        var block: [UInt8] = []
        /// The number of bytes written, without the mark.
        var length: Int64 = 0

        init(at path: String, mark: String = "") throws {
            self.mark = Array(mark.utf8)
            descriptor = try .open(
                FilePath(path), .writeOnly, options: [.create, .truncate, .closeOnExec],
                permissions: [.ownerReadWrite, .groupRead, .otherRead])
        }

        /// Writes the buffered bytes. On failure, the file is left unchanged.
        mutating func flush() throws {
            if block.isEmpty { return }
            defer { block.removeAll(keepingCapacity: true) }
            block += mark
            do {
                try writeOverMark(block)
            } catch {
                try? removeMark()
                try? writeOverMark(mark)
                throw error
            }
            length += Int64(block.count - mark.count)
        }

        private func writeOverMark(_ bytes: [UInt8]) throws {
            try descriptor.seek(offset: length, from: .start)
            try descriptor.writeAll(bytes)
        }

        func removeMark() throws { try descriptor.resize(to: length) }
    }

    private static let blockLength = 1 << 18
    /// The maximum size of a history in bytes. Each read of a set lists all its values.
    private static let maxHistorySize: Int64 = 1 << 28

    /// The path of the folder.
    package let path: String
    private var log: AppendOnlyFile
    /// The history; nil if it grew too large and was deleted.
    private var history: AppendOnlyFile?
    private let links: [(path: String, target: String)]
    /// The error that stopped all writing; nil if there was none.
    package private(set) var failure: SystemFailure?

    /// Returns the path of the log if `path` is the folder of a run, and otherwise `path` itself.
    package static func logPath(in path: String) -> String {
        let log = "\(path)/log.ndjson"
        return LineFile.exists(at: log) ? log : path
    }

    /// Creates the folder for a run of `workload` in `root`. It is named after `time` (nil for
    /// now), or after the next free millisecond.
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
        try Folder.create(NodeLogs.folder(in: path))
        log = try AppendOnlyFile(at: "\(path)/log.ndjson")
        history = try AppendOnlyFile(
            at: "\(path)/history.edn", mark: "\(HistoryReader.unfinishedMark)\n")
        links = Self.links(to: name, of: workload, in: root)
    }

    /// Points `latest` and `current` at this folder.
    ///
    /// It replaces them only if they are links to a run, because `--store` may name any folder.
    func linkAsLatest() {
        for (path, target) in links { Self.link(path, toRunAt: target) }
    }

    /// Points `latest` and `current` in `root` at the earlier run in the folder `path`.
    package static func linkAsLatest(_ path: String, in root: String) {
        let (folder, name) = path.pathParts
        guard SourceTree.isRunFolderName(name) else { return }
        let workload = String(folder.dropLast()).pathParts.name
        for (path, target) in links(to: name, of: workload, in: root) {
            link(path, toRunAt: target)
        }
    }

    private static func links(
        to name: String, of workload: String, in root: String
    ) -> [(path: String, target: String)] {
        [
            ("\(root)/latest", "\(workload)/\(name)"), ("\(root)/current", "\(workload)/\(name)"),
            ("\(root)/\(workload)/latest", name),
        ]
    }

    /// Points the symbolic link at `path` to the folder of a run. Anything at `path` other than a
    /// link to a run is the user's, and stays.
    private static func link(_ path: String, toRunAt target: String) {
        Folder.updateSymbolicLink(path, to: target) {
            SourceTree.isRunFolderName($0.pathParts.name)
        }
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

    /// Appends the latest entries of operations to the history, in Maelstrom's form. With that
    /// file, Elle, Porcupine and Maelstrom can check our verdicts.
    func append(_ operations: [HistoryOperation]) {
        guard failure == nil, var file = history.take() else { return }
        for operation in operations {
            operation.writeEDNEntry(into: &file.block) { listed, bytes in
                let start = bytes.count
                for value in listed as? ValueSet ?? ValueSet() {
                    if bytes.count > start { bytes.append(UInt8(ascii: " ")) }
                    bytes.append(decimal: value.index)
                }
            }
        }
        let isLong = file.block.count > Self.blockLength
        history = file
        if isLong { flush() }
    }

    /// Flushes the log and the history. After a failure, nothing more is written.
    func flush() {
        attempt {
            try log.flush()
            try history?.flush()
            if let length = history?.length, length > Self.maxHistorySize {
                try history?.descriptor.close()
                history = nil
                unsafe unlink("\(path)/history.edn")
            }
        }
    }

    /// Flushes the history, and removes the marker that prevents it from being judged.
    func finishHistory() {
        flush()
        attempt { try history?.removeMark() }
    }

    /// Writes a file into the folder atomically.
    func write(_ text: String, to name: String) {
        attempt {
            try writeTemporary(Array("\(text)\n".utf8)) { temporaryPath in
                guard unsafe rename(temporaryPath, "\(path)/\(name)") == 0 else {
                    throw Errno(rawValue: errno)
                }
            }
        }
    }

    /// Sets `failure` if the disk is full. The last page of the log may still have room when nodes
    /// can no longer write to standard error.
    func checkDiskSpace() {
        attempt { try writeTemporary(Array(repeating: UInt8(ascii: " "), count: 1 << 14)) { _ in } }
    }

    /// Writes a temporary file, and passes its path to `use`.
    private func writeTemporary(_ bytes: [UInt8], use: (String) throws -> Void) throws {
        let temporaryPath = "\(path)/.part"
        defer { unsafe unlink(temporaryPath) }
        var file = try AppendOnlyFile(at: temporaryPath)
        defer { try? file.descriptor.close() }
        file.block = bytes
        try file.flush()
        try use(temporaryPath)
    }

    /// Performs `work` and records its error. Does nothing after an earlier failure.
    private func attempt(_ work: () throws -> Void) {
        guard failure == nil else { return }
        do {
            try work()
        } catch {
            failure = SystemFailure("\(error)")
        }
    }

    /// The failure with advice, as a sentence without its full stop; nil if there is none.
    package var failureMessage: String? {
        failure.map {
            "'\(path)' cannot be written: \($0): make room, or name another folder with '--store'"
        }
    }

    /// Returns true if the log at `path` belongs to an interrupted or ongoing run. Reads only the
    /// log's first bytes and its end.
    package static func isUnfinished(logAt path: String) -> Bool {
        let start = FilePart(of: path, atMost: 9).bytes
        guard start.elementsEqual(#"{"trace":"#.utf8) else { return false }
        let end = FilePart(of: path, atMost: 1 << 20) { max(0, $0 - 1 << 20) }.bytes
        let events = end.split(separator: UInt8(ascii: "\n")).reversed().lazy.map {
            (try? JSONValue(parsing: $0)) ?? .null
        }
        guard events.first?.value(at: "event") == "end" else { return true }
        // A run whose nodes never got ready has a failure.
        return events.first?.value(at: "failure")?.string == nil
            && events.first { $0.value(at: "event") == "entered" }?.value(at: "phase") != "finished"
    }
}
