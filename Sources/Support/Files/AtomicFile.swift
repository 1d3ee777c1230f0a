import Platform
import SystemPackage

/// A file that appears under its name only when it is complete.
///
/// It replaces only an empty file or a file of the same kind. Until `finish` renames it, the text
/// is in a `.part` file in the same directory. If the program is killed, that file remains, and the
/// next write of the same path overwrites it.
///
/// The `.part` file is locked while it is written. `O_TMPFILE` would leave nothing behind, but
/// needs support from Linux and the file system, and still needs a name to replace a file.
package struct AtomicFile: ~Copyable {
    private let path: String
    private let kinds: [FileKind]
    private let ownFiles: Set<FileVersion>
    private var file: LockedFile
    /// True if the `.part` file must be deleted on deinitialization.
    private var isTemporary = true

    /// Creates a file that will be at `path`, or at the target of a symbolic link there.
    ///
    /// Throws if that is impossible, if another program is writing the same file, or if the present
    /// file is neither of one of the `kinds` nor one of `ownFiles`, which the caller has written.
    package init(
        path: String, mayReplaceKinds kinds: [FileKind], orFiles ownFiles: Set<FileVersion> = []
    ) throws(SystemFailure) {
        try Self.checkReplaceable(path, for: kinds, or: ownFiles)
        let path = FileIdentity.resolved(path)
        let temporaryPath = path + ".part"
        do {
            try Self.checkReplaceable(temporaryPath, for: kinds, isUnfinished: true)
        } catch {
            throw SystemFailure("'\(temporaryPath)' is in the way: \(error)")
        }
        var file = try LockedFile(
            path: temporaryPath, .writeOnly, options: [.create, .append, .noFollow])
        try file.truncate(to: 0)
        self.path = path
        self.kinds = kinds
        self.ownFiles = ownFiles
        self.file = file
    }

    /// Throws unless `path` is free, or has a file that may be replaced.
    private static func checkReplaceable(
        _ path: String, for kinds: [FileKind], or ownFiles: Set<FileVersion> = [],
        isUnfinished: Bool = false
    ) throws(SystemFailure) {
        guard let status = Stat(path: path) else { return }
        try status.checkIsRegular()
        if status.size == 0 { return }
        guard
            FileVersion(path: path).map(ownFiles.contains) == true
                || kinds.contains(where: { $0.matches(fileAt: path, isUnfinished: isUnfinished) })
        else {
            throw SystemFailure("a file of another kind exists: delete it, or choose another name")
        }
        // Renaming ignores the permissions of the file that it replaces.
        guard status.permissions.rawValue & 0o222 != 0 else {
            throw SystemFailure("the file is read-only: delete it, or choose another name")
        }
    }

    /// Appends `text`, or nothing if it throws.
    package mutating func write(_ text: String) throws(SystemFailure) {
        try write(Array(text.utf8))
    }

    /// Appends `bytes`, or nothing if it throws.
    package mutating func write(_ bytes: [UInt8]) throws(SystemFailure) {
        try file.append(bytes)
    }

    /// Renames the file into place, replacing any earlier file.
    ///
    /// If a file of another kind has appeared meanwhile, both files remain, and the error contains
    /// the new file's path.
    package consuming func finish() throws(SystemFailure) {
        try file.synchronize()
        do {
            try Self.checkReplaceable(path, for: kinds, or: ownFiles)
        } catch {
            isTemporary = false
            throw SystemFailure("\(error); what was written is in '\(file.path)'")
        }
        guard unsafe rename(file.path, path) == 0 else { throw SystemFailure.fromErrno }
        isTemporary = false
    }

    deinit {
        // By now, the name may belong to another program's file.
        if isTemporary, file.isStillAtPath { unsafe unlink(file.path) }
    }
}
