import Platform
import SystemPackage

/// A file's identity, size and modification time, which tell that it was changed or replaced.
///
///     let version = FileVersion(path: path)
///     …
///     let hasChanged = FileVersion(path: path) != version
package struct FileVersion: Hashable, Sendable {
    private let identity: FileIdentity
    /// The size in bytes.
    package let size: Int64
    private let modificationSeconds: Int
    private let modificationNanoseconds: Int

    /// Returns nil if there is no file at `path`.
    package init?(path: String) {
        guard let status = Stat(path: path) else { return nil }
        identity = status.identity
        size = status.size
        modificationSeconds = status.st_mtim.tv_sec
        modificationNanoseconds = status.st_mtim.tv_nsec
    }
}
