import Platform
import SystemPackage
import Text

/// Operations on folders and symbolic links.
package enum Folder {
    /// Returns true if `path` is a folder, or a symbolic link to a folder.
    package static func exists(_ path: String) -> Bool { Stat(path: path)?.type == .directory }

    /// Returns the names in a folder in ascending order, including `.` and `..`; none if it cannot
    /// be read.
    ///
    /// `mayBeFolder` is true for a folder, and if the file system does not report the type.
    /// Symbolic links do not count as folders.
    package static func entries(of path: String) -> [(name: String, mayBeFolder: Bool)] {
        guard let folder = unsafe opendir(path) else { return [] }
        defer { unsafe closedir(folder) }

        var entries: [(name: String, mayBeFolder: Bool)] = []
        while let entry = unsafe readdir(folder) {
            guard let nameStart = unsafe entry.pointer(to: \.d_name) else { continue }
            let name = unsafe String(
                cString: UnsafeRawPointer(nameStart).assumingMemoryBound(to: CChar.self))
            let type = Int(unsafe entry.pointee.d_type)
            let mayBeFolder = type == Int(DT_DIR) || type == Int(DT_UNKNOWN)
            entries.append((name, mayBeFolder))
        }
        return entries.sorted { $0.name < $1.name }
    }

    /// Creates the folder at `path` and any missing parents.
    package static func create(_ path: String) throws(SystemFailure) {
        guard path != "-" else {
            throw SystemFailure("'-' is standard output: name a folder, such as './-'")
        }
        if exists(path) { return }

        let parentWithSlash = path.pathParts.folder
        let parent = String(parentWithSlash.unicodeScalars.dropLast())
        if !parent.isEmpty { try create(parent) }

        // If something is there by now, it may be the folder, which another program has just
        // created.
        let wasCreated = try createNew(path)
        guard wasCreated || exists(path) else {
            throw SystemFailure("a file with that name exists")
        }
    }

    /// Creates the folder at `path`, whose parent must exist. Returns false if something is there
    /// already.
    package static func createNew(_ path: String) throws(SystemFailure) -> Bool {
        if unsafe mkdir(path, 0o777) == 0 { return true }
        guard errno == EEXIST else { throw SystemFailure.fromErrno }
        return false
    }

    /// Flushes the entries of the folder at `path` to disk (fsync). Does nothing if the file system
    /// cannot do that.
    package static func synchronize(_ path: String) {
        guard let folder = try? FileDescriptor.openFile(path, .readOnly) else { return }
        _ = fsync(folder.rawValue)
        try? folder.close()
    }

    /// Flushes the entry of the file at `path` to disk, after it was created or renamed.
    static func synchronize(containing path: String) { synchronize(path.pathParts.folder + ".") }

    /// Makes `path` a symbolic link to `target`, atomically. Errors are ignored.
    ///
    /// An existing link is replaced only if `isOwn` returns true for its present target. Anything
    /// else at `path` is left alone.
    package static func updateSymbolicLink(
        _ path: String, to target: String, replacing isOwn: (String) -> Bool
    ) {
        // `symlink` cannot replace a link, so the new link gets another name, and is then renamed.
        let temporaryPath = "\(path).new"
        guard isFreeOrOwnLink(path, isOwn: isOwn), isFreeOrOwnLink(temporaryPath, isOwn: isOwn)
        else { return }

        unsafe unlink(temporaryPath)
        guard unsafe symlink(target, temporaryPath) == 0 else { return }
        if unsafe rename(temporaryPath, path) != 0 { unsafe unlink(temporaryPath) }
    }

    private static func isFreeOrOwnLink(_ path: String, isOwn: (_ target: String) -> Bool) -> Bool {
        if let target = FileIdentity.linkTarget(path) { return isOwn(target) }
        return Stat(path: path) == nil
    }
}
