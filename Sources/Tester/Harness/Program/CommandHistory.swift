import Files
import Maelstrom
import Platform
import Synchronization
import SystemPackage
import Text

/// The commands that this user has given to the tester, which a log may therefore start again.
///
/// Anybody can write a log, and an unpacked archive belongs to the user, so nothing in a store
/// proves where it came from. The history is kept in the user's state folder instead.
///
/// Each entry is a file of its own, so concurrent tests need no lock. The file's name is a hash of
/// its content. That hash is not cryptographic, so `contains` compares the content too.
///
/// Errors are ignored: without a state folder, only this process remembers its commands.
enum CommandHistory {
    /// The number of the latest entries that are always kept. There are at most twice as many.
    private static let keptEntryCount = 1_000

    /// Entries are compared as bytes, because equal Swift strings may name different files.
    private static let entriesOfThisProcess = Mutex<Set<[UInt8]>>([])

    private static var folder: String? { UserFolder.state.path().map { "\($0)/commands" } }

    static func add(_ entry: JSONObject) {
        let bytes = entry.bytes
        let isNew = entriesOfThisProcess.withLock { $0.insert(bytes).inserted }
        guard isNew, let folder else { return }

        try? Folder.create(folder)
        try? write(bytes, to: path(of: bytes, in: folder))
        removeOldEntries(in: folder)
    }

    static func contains(_ entry: JSONObject) -> Bool {
        let bytes = entry.bytes
        if entriesOfThisProcess.withLock({ $0.contains(bytes) }) { return true }

        guard let folder else { return false }
        let stored = FilePart(of: path(of: bytes, in: folder), atMost: Int64(bytes.count + 1))
        return stored.bytes == bytes
    }

    private static func path(of bytes: [UInt8], in folder: String) -> String {
        "\(folder)/\(String(bytes.stableHash(), radix: 16)).json"
    }

    /// Writes over an existing entry, to renew its time. The file is never emptied, because another
    /// process may be reading it. Only the user may read it, because arguments may hold secrets.
    private static func write(_ bytes: [UInt8], to path: String) throws {
        let file = try FileDescriptor.open(
            FilePath(path), .writeOnly, options: [.create, .closeOnExec, .noFollow],
            permissions: .ownerReadWrite)
        defer { try? file.close() }
        try file.writeAll(bytes)
        try file.resize(to: Int64(bytes.count))
    }

    private static func removeOldEntries(in folder: String) {
        let names = Folder.entries(of: folder).map(\.name).filter { $0.hasSuffix(".json") }
        guard names.count > 2 * keptEntryCount else { return }

        let entries: [(path: String, seconds: Int)] = names.compactMap { name in
            let path = "\(folder)/\(name)"
            guard let status = try? Stat(FilePath(path)) else { return nil }
            return (path, status.st_mtim.tv_sec)
        }
        let newestFirst = entries.sorted { $0.seconds > $1.seconds }
        for entry in newestFirst.dropFirst(keptEntryCount) { unsafe unlink(entry.path) }
    }
}
