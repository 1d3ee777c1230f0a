import Platform
import SystemPackage
import Text

/// Operations on folders and symbolic links.
package enum Folder {
    /// Creates the folder at `path` and any missing parents.
    package static func create(_ path: String) throws(SystemFailure) {
        if Stat(path: path)?.type == .directory { return }
        let parent = String(path.pathParts.folder.unicodeScalars.dropLast())
        if !parent.isEmpty { try create(parent) }
        // Another program may just have created it.
        guard try createNew(path) || Stat(path: path)?.type == .directory else {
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
        guard errno == EEXIST else { throw SystemFailure.latest }
        return false
    }

    /// Points the symbolic link at `path` to `target`, atomically replacing an earlier link whose
    /// target `isOwn`. Does nothing if anything else is there, or if that is impossible.
    package static func link(_ path: String, to target: String, replacing isOwn: (String) -> Bool) {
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
