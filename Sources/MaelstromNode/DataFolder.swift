import Files
import Formats
import Maelstrom
import Synchronization

/// The folder of `--data-dir`, in which a node keeps its clients' values so that they survive a
/// crash.
///
/// Each node has a file named after it, such as `n0.values`, so that all nodes of a cluster can
/// have the same command line. A process opens only the file of its own node.
final class DataFolder: ServiceStorage {
    private let folder: String
    /// The file of this process's node; nil until `open` has opened it. `LockedFile` keeps other
    /// processes out. The mutex lets this class be `Sendable`, as `ServiceStorage` requires.
    private let file = Mutex<LockedFile?>(nil)

    /// Creates the folder at `path` unless it exists.
    init(path: String) throws(SystemFailure) {
        folder = path
        try Folder.create(path)

        // A power failure may lose a new directory unless its parent is synced too. Any directory
        // on the path may be new, so for `a/b`, sync `a/b/..` and then `a/b/../..`.
        var ancestor = path
        for _ in path.split(separator: "/") {
            ancestor += "/.."
            Folder.synchronize(ancestor)
        }
    }

    func path(of node: String) -> String { "\(folder)/\(Self.fileName(of: node))" }

    /// Returns a file name that no other node has, even if the file system ignores case. Capitals
    /// and special characters are percent-encoded: the file of `N/1` is `%4e%2f1.values`.
    private static func fileName(of node: String) -> String {
        let name = node.utf8.map { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
                UInt8(ascii: "-"), UInt8(ascii: "_"), UInt8(ascii: "."):
                String(UnicodeScalar(byte))
            default: byte.percentEncoded.lowercased()
            }
        }
        return name.joined() + ".values"
    }

    func open(_ node: String) throws -> [UInt8] {
        try file.withLock { file in
            // If an earlier `init` request failed after opening the file, we still hold its lock,
            // and opening it again would fail. Closing the file releases the lock.
            file = nil
            file = try LockedFile(appendingTo: path(of: node))
            return try file?.readRest() ?? []
        }
    }

    func truncate(to length: Int) throws {
        try file.withLock { try $0?.truncate(to: Int64(length)) }
    }

    func append(_ bytes: [UInt8]) throws {
        try file.withLock { try $0?.append(bytes) }
    }

    func synchronize() throws {
        try file.withLock { try $0?.synchronize() }
    }
}
