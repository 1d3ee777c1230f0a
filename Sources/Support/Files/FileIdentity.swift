import Platform
import SystemPackage
import Text

/// The identity of a file, which is equal for all paths that lead to it.
///
/// `file`, `folder/../file` and a symbolic link to `file` have the same identity, even before
/// `file` exists.
package enum FileIdentity: Hashable, Sendable {
    /// An existing file, by its device and inode numbers.
    case existing(device: UInt64, number: UInt64)
    /// A file that does not exist yet, by its path without symbolic links.
    case missing(path: String)

    /// The number of consecutive symbolic links that Linux follows.
    static let maxSymbolicLinks = 40
    private static let maxPathLength = 4_096

    package init(path: String) {
        self = Stat(path: path)?.identity ?? .missing(path: Self.resolved(path))
    }

    /// The regular file that standard output goes to; nil if it goes elsewhere.
    package static var standardOutput: FileIdentity? {
        guard let status = try? Stat(.standardOutput), status.type == .regular else { return nil }
        return status.identity
    }

    /// Returns `path` without symbolic links, `.` and `..`; only its folder must exist.
    package static func resolved(_ path: String) -> String { resolved(path, linkCount: 0) }

    /// `linkCount` is the number of dangling links that have led to `path`.
    private static func resolved(_ path: String, linkCount: Int) -> String {
        if let existingPath = realPath(path) { return existingPath }

        let (folder, name) = path.pathParts

        // `realpath` fails on a dangling link, so we follow it ourselves. Links may form a cycle.
        if linkCount < maxSymbolicLinks, let target = linkTarget(path) {
            let targetPath = target.isAbsolutePath ? target : folder + target
            return resolved(targetPath, linkCount: linkCount + 1)
        }

        // The file is missing, so only its folder can be resolved: `a/.`, or `.` for the folder "".
        guard let realFolder = realPath(folder + ".") else { return path }
        return realFolder == "/" ? "/" + name : realFolder + "/" + name
    }

    private static func realPath(_ path: String) -> String? {
        guard let found = unsafe realpath(path, nil) else { return nil }
        defer { unsafe free(found) }
        return unsafe String(cString: found)
    }

    /// Returns the target of the symbolic link at `path`; nil if there is no link.
    package static func linkTarget(_ path: String) -> String? {
        var characters = [CChar](repeating: 0, count: maxPathLength)
        let count = unsafe readlink(path, &characters, characters.count)
        guard count >= 0 else { return nil }
        return String(decoding: characters[..<count].map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}
