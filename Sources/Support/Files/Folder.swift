import Platform
import SystemPackage
import Text

/// Operations on folders and symbolic links.
package enum Folder {
    /// Returns true if `path` is a folder, or a symbolic link to a folder.
    package static func exists(_ path: String) -> Bool { Stat(path: path)?.type == .directory }

    /// Returns the names in a folder in ascending order; none if it cannot be read. Symbolic links
    /// do not count as folders.
    package static func entries(of path: String) -> [(name: String, mayBeFolder: Bool)] {
        guard let folder = unsafe opendir(path) else { return [] }
        defer { unsafe closedir(folder) }
        var entries: [(name: String, mayBeFolder: Bool)] = []
        while let entry = unsafe readdir(folder) {
            guard let start = unsafe entry.pointer(to: \.d_name) else { continue }
            let name = unsafe String(
                cString: UnsafeRawPointer(start).assumingMemoryBound(to: CChar.self))
            let type = Int(unsafe entry.pointee.d_type)
            entries.append((name, type == Int(DT_DIR) || type == Int(DT_UNKNOWN)))
        }
        return entries.sorted { $0.name < $1.name }
    }

    /// Creates the folder at `path` and any missing parents.
    package static func create(_ path: String) throws(SystemFailure) {
        if exists(path) { return }
        let parent = String(path.pathParts.folder.unicodeScalars.dropLast())
        if !parent.isEmpty { try create(parent) }
        // Another program may just have created it.
        guard try createNew(path) || exists(path) else {
            throw SystemFailure("a file with that name exists")
        }
    }

    /// Flushes the entries of the folder at `path` to disk (fsync). Does nothing if the file system
    /// cannot do that.
    package static func synchronize(_ path: String) {
        guard let folder = try? FileDescriptor.openFile(path, .readOnly) else { return }
        _ = fsync(folder.rawValue)
        try? folder.close()
    }

    /// Creates the folder at `path`, whose parent must exist. Returns false if something is there
    /// already.
    package static func createNew(_ path: String) throws(SystemFailure) -> Bool {
        if unsafe mkdir(path, 0o777) == 0 { return true }
        guard errno == EEXIST else { throw SystemFailure.fromErrno }
        return false
    }

    /// Points the symbolic link at `path` to `target`, atomically replacing an earlier link whose
    /// target `isOwn`. Does nothing if anything else is there, or if that is impossible.
    package static func updateSymbolicLink(
        _ path: String, to target: String, replacing isOwn: (String) -> Bool
    ) {
        let new = "\(path).new"
        let isFree = [path, new].allSatisfy {
            FileIdentity.linkTarget($0).map(isOwn) ?? (Stat(path: $0) == nil)
        }
        guard isFree else { return }
        unsafe unlink(new)
        guard unsafe symlink(target, new) == 0 else { return }
        if unsafe rename(new, path) != 0 { unsafe unlink(new) }
    }
}
