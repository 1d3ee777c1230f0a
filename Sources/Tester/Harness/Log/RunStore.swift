import Checkers
import Engine
package import Files
import Maelstrom
import Platform
import SystemPackage
import Text

/// The folder of one test run, with its log, history, results and the nodes' standard error.
///
/// As in Maelstrom, its path is `store/WORKLOAD/TIME`, and `store/latest` and `store/current` link
/// to it:
///
///     store/echo/20261218T162140.250+0000/log.ndjson     all events
///     store/echo/20261218T162140.250+0000/history.edn    the clients' operations
///
/// Writing does not throw. The first error is kept as `failure`, and stops all further writing.
///
/// The folder needs no cleanup if the process is killed, because readers accept a truncated log,
/// and results are renamed into place.
package final class RunStore {
    /// A file that grows with the run.
    private struct AppendOnlyFile {
        let descriptor: FileDescriptor
        /// The text that follows the last line while the file is unfinished; empty for none.
        ///
        /// A history needs a marker, because a verdict on a history that lacks its last reads could
        /// be wrong in either direction. Every write ends with the marker, which the next write
        /// replaces and a finished run removes. The marker thus survives `kill -9` and copying.
        let marker: [UInt8]
        var buffer: [UInt8] = []
        /// The number of bytes written, without the marker.
        var length: Int64 = 0

        init(at path: String, marker: String = "") throws {
            self.marker = Array(marker.utf8)
            descriptor = try .open(
                FilePath(path), .writeOnly, options: [.create, .truncate, .closeOnExec],
                permissions: .readWriteForAll)
        }

        /// Writes the buffered bytes. On failure, the file is left unchanged.
        mutating func flush() throws {
            if buffer.isEmpty { return }
            defer { buffer.removeAll(keepingCapacity: true) }

            buffer += marker
            do {
                try writeOverMarker(buffer)
            } catch {
                // Discard the part that was written, and restore the marker.
                try? removeMarker()
                try? writeOverMarker(marker)
                throw error
            }
            length += Int64(buffer.count - marker.count)
        }

        private func writeOverMarker(_ bytes: [UInt8]) throws {
            try descriptor.seek(offset: length, from: .start)
            try descriptor.writeAll(bytes)
        }

        func removeMarker() throws { try descriptor.resize(to: length) }
    }

    /// A symbolic link to the folder of a run. `target` is relative to the link's own folder.
    private struct Link {
        let path: String
        let target: String

        /// Creates or redirects the link. The option `--store` may name any folder, so `path` may
        /// already hold something of the user's. Only a link to a run is replaced.
        func update() {
            Folder.updateSymbolicLink(path, to: target) { oldTarget in
                SourceTree.isRunFolderName(oldTarget.pathParts.name)
            }
        }
    }

    /// The number of buffered bytes beyond which the files are flushed.
    private static let flushThreshold = 1 << 18
    /// The maximum size of a history in bytes. It can grow fast, because each read of a set lists
    /// all its values.
    private static let maxHistorySize: Int64 = 1 << 28

    package let path: String
    private var log: AppendOnlyFile
    /// The history; nil if it grew too large and was deleted.
    private var history: AppendOnlyFile?
    private let links: [Link]
    /// The error that stopped all writing; nil if there was none.
    package private(set) var failure: SystemFailure?

    /// The names of the files whose ends the failure has kept from being written.
    private var cutOffFiles: Set<String> = []
    /// The names of the files that the failure has kept from being written at all.
    private var missingFiles: [String] = []

    /// The failure with advice and the `damage` so far, as a sentence without its full stop; nil if
    /// there is none.
    package var failureMessage: String? {
        guard let failure else { return nil }
        let message =
            "'\(path)' cannot be written: \(failure): make room, or name another folder with "
            + "'--store'"
        return ([message] + damage).joined(separator: ". ")
    }

    /// Sentences that name the files which could not be written, without their full stops.
    private var damage: [String] {
        [("Cut off", cutOffFiles.sorted()), ("Missing", missingFiles)].compactMap { state, names in
            names.isEmpty ? nil : "\(state): \(names.joined(separator: ", "))"
        }
    }

    // MARK: Creating the folder

    /// Creates the folder for a run of `workload` in `root`. It is named after `time` (nil for
    /// now), or after the next free millisecond.
    init(in root: String, workload: String, at time: timespec? = nil) throws {
        var now = timespec()
        unsafe clock_gettime(CLOCK_REALTIME, &now)
        let name = try Self.createRunFolder(in: "\(root)/\(workload)", at: time ?? now)
        path = "\(root)/\(workload)/\(name)"

        try Folder.create(NodeLogs.folder(in: path))
        log = try AppendOnlyFile(at: "\(path)/log.ndjson")
        history = try AppendOnlyFile(
            at: "\(path)/history.edn", marker: "\(HistoryReader.unfinishedMark)\n")
        links = Self.links(to: name, of: workload, in: root)
    }

    deinit {
        flush()
        try? log.descriptor.close()
        try? history?.descriptor.close()
    }

    /// Creates a folder in `parent` for the first free millisecond from `time`. Returns its name.
    private static func createRunFolder(in parent: String, at time: timespec) throws -> String {
        try Folder.create(parent)

        var milliseconds = time.tv_sec * 1_000 + time.tv_nsec / 1_000_000
        while true {
            let name = timestamp(milliseconds)
            if try Folder.createNew("\(parent)/\(name)") { return name }
            milliseconds += 1
        }
    }

    /// Returns the local time in Maelstrom's format, such as `20261218T162140.250+0000`, for a
    /// number of milliseconds since 1970.
    private static func timestamp(_ milliseconds: Int) -> String {
        var seconds = milliseconds / 1_000
        var localTime = unsafe tm()
        unsafe localtime_r(&seconds, &localTime)

        func formatted(_ format: String) -> String {
            var characters = [CChar](repeating: 0, count: 40)
            let length = unsafe strftime(&characters, characters.count, format, &localTime)
            let bytes = characters[..<length].map(UInt8.init(bitPattern:))
            return String(decoding: bytes, as: UTF8.self)
        }

        // Adding 1,000 and dropping the leading 1 pads the fraction to three digits.
        let fraction = "\(1_000 + milliseconds % 1_000)".dropFirst()
        return "\(formatted("%Y%m%dT%H%M%S")).\(fraction)\(formatted("%z"))"
    }

    // MARK: Links

    func linkAsLatest() {
        for link in links { link.update() }
    }

    /// Points `latest` and `current` in `root` at the earlier run in the folder `path`.
    package static func linkAsLatest(_ path: String, in root: String) {
        let (parentWithSlash, name) = path.pathParts
        guard SourceTree.isRunFolderName(name) else { return }

        let workload = String(parentWithSlash.dropLast()).pathParts.name
        for link in links(to: name, of: workload, in: root) { link.update() }
    }

    private static func links(to name: String, of workload: String, in root: String) -> [Link] {
        [
            Link(path: "\(root)/latest", target: "\(workload)/\(name)"),
            Link(path: "\(root)/current", target: "\(workload)/\(name)"),
            Link(path: "\(root)/\(workload)/latest", target: name),
        ]
    }

    // MARK: Writing

    /// Appends to the log the bytes that `write` adds, which must be whole lines.
    func append(_ write: (inout [UInt8]) -> Void) {
        guard failure == nil else { return }
        write(&log.buffer)
        if log.buffer.count > Self.flushThreshold { flush() }
    }

    func append(_ line: JSONValue) {
        append { bytes in
            line.write(into: &bytes)
            bytes.append(UInt8(ascii: "\n"))
        }
    }

    /// Appends a line to the history for each operation: its outcome or, if it has none yet, its
    /// request. The format is Maelstrom's, so other checkers (Elle, Porcupine and Maelstrom itself)
    /// can verify our verdicts.
    func append(_ operations: [HistoryOperation]) {
        // `take` moves the file out of `history`, so that its buffer grows without being copied.
        guard failure == nil, var file = history.take() else { return }
        for operation in operations {
            operation.writeEDNEntry(into: &file.buffer, writeReadValues: Self.writeReadValues)
        }
        let needsFlush = file.buffer.count > Self.flushThreshold
        history = file

        if needsFlush { flush() }
    }

    /// Appends the values that a read has returned, with spaces between them: `0 1 4`. The history
    /// keeps them without a type, but they are a `ValueSet`.
    private static func writeReadValues(_ values: any Sendable, into bytes: inout [UInt8]) {
        let start = bytes.count
        for value in values as? ValueSet ?? ValueSet() {
            if bytes.count > start { bytes.append(UInt8(ascii: " ")) }
            bytes.append(decimal: value.index)
        }
    }

    /// Flushes the log and the history. A history beyond `maxHistorySize` is deleted.
    func flush() {
        attempt { try log.flush() }
        if failure != nil { cutOffFiles.insert("log.ndjson") }
        flushHistory()
    }

    private func flushHistory() {
        attempt {
            try history?.flush()

            if let length = history?.length, length > Self.maxHistorySize {
                try history?.descriptor.close()
                history = nil
                unsafe unlink("\(path)/history.edn")
            }
        }
        if failure != nil, history != nil { cutOffFiles.insert("history.edn") }
    }

    /// Flushes the history, and removes its marker. A history with the marker cannot be judged.
    func finishHistory() {
        flushHistory()
        attempt { try history?.removeMarker() }
    }

    /// Writes a file into the folder atomically.
    func write(_ text: String, to name: String) {
        attempt {
            var file = try AtomicFile(path: "\(path)/\(name)", mayReplaceKinds: [.anything])
            try file.write("\(text)\n")
            try file.finish()
        }
        if failure != nil { missingFiles.append(name) }
    }

    /// Sets `failure` if the disk is full, which it tests by writing a small file. Writing the log
    /// is no such test: its last disk block may still have room when nodes can no longer write to
    /// standard error.
    func checkDiskSpace() {
        let filler = Array(repeating: UInt8(ascii: " "), count: 16 * 1_024)
        attempt {
            // The file is never finished, so it leaves nothing behind.
            var file = try AtomicFile(path: "\(path)/filler", mayReplaceKinds: [.anything])
            try file.write(filler)
        }
    }

    private func attempt(_ work: () throws -> Void) {
        guard failure == nil else { return }
        do {
            try work()
        } catch {
            failure = SystemFailure("\(error)")
        }
    }

    // MARK: The logs of earlier runs

    /// Returns the path of the log if `path` is the folder of a run, and otherwise `path` itself.
    package static func logPath(in path: String) -> String {
        let log = "\(path)/log.ndjson"
        return LineFile.exists(at: log) ? log : path
    }

    /// Returns true if the log at `path` belongs to an interrupted or ongoing run. Reads only the
    /// log's first bytes and its end. The log of a finished run has these lines:
    ///
    ///     {"trace":1,…}
    ///     {…,"event":"entered","phase":"finished"}
    ///     {…,"event":"end",…,"failure":null,…}
    package static func isUnfinished(logAt path: String) -> Bool {
        // A file that does not begin like a log belongs to no run.
        let headerStart = #"{"trace":"#.utf8
        let firstBytes = FilePart(of: path, atMost: Int64(headerStart.count)).bytes
        guard firstBytes.elementsEqual(headerStart) else { return false }

        let tailLength: Int64 = 1 << 20
        let tail = FilePart(
            of: path, atMost: tailLength, start: { fileLength in max(0, fileLength - tailLength) })
        let linesFromEnd = tail.bytes.split(separator: UInt8(ascii: "\n")).reversed().lazy.map {
            (try? JSONValue(parsing: $0)) ?? .null
        }
        guard let lastLine = linesFromEnd.first, lastLine.value(at: "event") == "end" else {
            return true
        }

        // A run that could not start or continue, for example because its nodes never got ready,
        // has a failure. It is over, although it need not have entered the phase `finished`.
        if lastLine.value(at: "failure")?.string != nil { return false }

        let lastPhaseChange = linesFromEnd.first { $0.value(at: "event") == "entered" }
        return lastPhaseChange?.value(at: "phase") != "finished"
    }
}
