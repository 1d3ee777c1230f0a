import Files
import Maelstrom
import Synchronization

/// The folder of `--data-dir`, in which a node keeps its clients' values so that they survive a
/// crash.
///
/// Each node has a file named after it, such as `n0.values`, so that all nodes of a cluster can
/// have the same command line. A process opens only the file of its own node.
final class DataFolder: ServiceStorage {
    private let folder: String
    /// The file of this process's node, which is locked as long as the process lives.
    private let file = Mutex<LockedFile?>(nil)

    /// Creates the folder at `path` unless it exists.
    init(path: String) throws(SystemFailure) {
        folder = path
        try Folder.create(path)

        // A new directory survives a power failure only if its parent is synced too. Each component
        // of the path may be new, so go up once for each.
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
            default: (byte < 16 ? "%0" : "%") + String(byte, radix: 16)
            }
        }
        return name.joined() + ".values"
    }

    func open(_ node: String) throws -> [UInt8] {
        try file.withLock { file in
            // An earlier attempt may still hold the file open.
            file = nil
            file = try LockedFile(appendingTo: path(of: node))

            // A new file survives a power failure only if its directory is synced too.
            Folder.synchronize(folder)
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
