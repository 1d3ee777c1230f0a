import Platform
import SystemPackage
import Text

/// A file that appears under its name only when it is complete.
///
///     var file = try AtomicFile(path: "a.svg", mayReplaceKinds: [chartKind])
///     try file.write(svg)  // Appends to a.svg.part.
///     try file.finish()    // Renames a.svg.part to a.svg.
///
/// Regenerating a chart must be easy, but must never destroy another file. So only these files are
/// replaced, and only if the user may write them:
///
/// - An empty file.
/// - A file of a given `FileKind`, such as our charts, which is recognized by its first bytes. It
///   must not be one of the `InputFiles`, unless the kind `isUpdatedInPlace`.
/// - A file that the caller wrote, and that nobody has changed since.
///
/// A replaced file keeps its owner, its group, its permissions and its hard links. Where renaming
/// would lose one of these, or is impossible, the finished bytes are copied into the file instead,
/// which is not atomic. Until then, only the user can read them. A new file follows the umask.
///
/// After a failed write, the file is incomplete, and replaces no earlier file.
///
/// If the program is killed, the `.part` file remains, and the next write of the same path
/// overwrites it.
///
/// The `.part` file is locked while it is written. A nameless file (`O_TMPFILE`) would leave
/// nothing behind, but only some file systems on Linux have such files, and replacing a file needs
/// a name.
package struct AtomicFile: ~Copyable {
    /// The permission bits that let the owner, the group and others write.
    private static var writePermissions: CInterop.Mode { 0o222 }

    /// The final path, without symbolic links.
    private let path: String
    private let replaceableKinds: [FileKind]
    private let ownFiles: Set<FileVersion>
    private var partFile: LockedFile
    private var deletesPartFile = true
    /// The error of the first write that has failed. With `?`, it would have a default value, and
    /// Swift 6.2 would crash on the throwing initializer.
    private var writeFailure: Optional<SystemFailure>

    /// Creates a file that will be at `path`, or at the target of a symbolic link there.
    ///
    /// Throws if that is impossible, if another program is writing the same file, or if the present
    /// file is neither of one of the `kinds` nor one of `ownFiles`, which the caller has written.
    package init(
        path: String, mayReplaceKinds kinds: [FileKind], orFiles ownFiles: Set<FileVersion> = []
    ) throws(SystemFailure) {
        try Self.checkReplaceable(path, kinds: kinds, ownFiles: ownFiles)

        let finalPath = FileIdentity.resolved(path)
        let partFile = try Self.createPartFile(for: finalPath, kinds: kinds)

        self.path = finalPath
        self.replaceableKinds = kinds
        self.ownFiles = ownFiles
        self.partFile = partFile
        self.writeFailure = nil
    }

    /// Creates and locks the file that collects the bytes for `path`.
    private static func createPartFile(
        for path: String, kinds: [FileKind]
    ) throws(SystemFailure) -> LockedFile {
        let hasEarlierFile = Stat(path: path) != nil
        var partPath = path + ".part"

        // A file may be writable although its folder is not.
        if hasEarlierFile, unsafe access(path.pathParts.folder, W_OK) != 0 {
            let folder = Environment.value(of: "TMPDIR") ?? "/tmp"
            partPath = "\(folder)/gossip-\(UInt64.random(in: 0 ... .max)).part"
            guard unsafe access(folder, W_OK) == 0 else {
                throw SystemFailure(
                    "neither its directory nor '\(folder)' can hold the unfinished file: set "
                        + "TMPDIR to a writable directory")
            }
        }

        try removeLeftover(at: partPath, kinds: kinds)
        return try LockedFile(
            path: partPath, .readWrite, options: [.create, .exclusiveCreate, .append],
            permissions: hasEarlierFile ? .ownerReadWrite : .readWriteForAll)
    }

    /// Deletes the `.part` file of a killed program. It is not used again, because it may have
    /// other permissions, or somebody may have it open.
    private static func removeLeftover(at path: String, kinds: [FileKind]) throws(SystemFailure) {
        let inTheWay = "'\(path)' is in the way"
        guard FileIdentity.linkTarget(path) == nil else {
            throw SystemFailure("\(inTheWay): it is a symbolic link")
        }
        guard Stat(path: path) != nil else { return }
        do {
            try checkReplaceable(path, kinds: kinds, isUnfinished: true)
        } catch {
            throw SystemFailure("\(inTheWay): \(error)")
        }

        // Delete only with the lock held: until then, another program may be writing the file.
        let leftover = try LockedFile(path: path, .writeOnly, options: [.create, .noFollow])
        guard unsafe unlink(path) == 0 else {
            throw SystemFailure("\(inTheWay): \(SystemFailure.fromErrno)")
        }
        _ = consume leftover
    }

    /// Throws unless `path` is free, or has a file that may be replaced. `isUnfinished` is true for
    /// a leftover `.part` file, which may end within the first bytes that identify its kind.
    private static func checkReplaceable(
        _ path: String, kinds: [FileKind], ownFiles: Set<FileVersion> = [],
        isUnfinished: Bool = false
    ) throws(SystemFailure) {
        guard let status = try Stat.ifPresent(at: path) else { return }
        try status.checkIsRegular()

        // Renaming ignores the permissions of the file that it replaces, and so does root.
        guard status.permissions.rawValue & writePermissions != 0 else {
            throw SystemFailure("the file is read-only: delete it, or choose another name")
        }
        guard unsafe access(path, W_OK) == 0 else {
            throw SystemFailure("\(SystemFailure.fromErrno): choose another name")
        }
        if status.size == 0 { return }

        let isOwnFile = FileVersion(path: path).map(ownFiles.contains) ?? false
        let mayReplaceInput = isOwnFile || kinds.contains(where: \.isUpdatedInPlace)
        if !mayReplaceInput { try InputFiles.checkIsNoInput(path) }

        let isReplaceable =
            isOwnFile || kinds.contains { $0.matches(fileAt: path, isUnfinished: isUnfinished) }
        guard isReplaceable else {
            throw SystemFailure("a file of another kind exists: delete it, or choose another name")
        }
    }

    /// Appends `text`, or nothing if it throws.
    package mutating func write(_ text: String) throws(SystemFailure) {
        try write(Array(text.utf8))
    }

    /// Appends `bytes`, or nothing if it throws.
    package mutating func write(_ bytes: [UInt8]) throws(SystemFailure) {
        do {
            try partFile.append(bytes)
        } catch {
            if writeFailure == nil { writeFailure = error }
            throw error
        }
    }

    /// Puts the file into place, replacing any earlier file.
    ///
    /// If a write has failed, or a file of another kind has appeared meanwhile, the earlier file
    /// stays. Whenever the file cannot be put into place, what was written is kept, and the error
    /// contains the path of the `.part` file.
    package consuming func finish() throws(SystemFailure) {
        if let writeFailure, partFile.length == 0 { throw writeFailure }
        try partFile.synchronize()

        do throws(SystemFailure) {
            let hasEarlierFile = (Stat(path: path)?.size ?? 0) > 0
            if let writeFailure, hasEarlierFile {
                throw SystemFailure("\(writeFailure), so the earlier file stays")
            }
            try Self.checkReplaceable(path, kinds: replaceableKinds, ownFiles: ownFiles)

            if try partFile.move(to: path) {
                deletesPartFile = false
            } else {
                try partFile.overwrite(path)
            }
        } catch {
            deletesPartFile = false
            throw SystemFailure("\(error); what was written is in '\(partFile.path)'")
        }
    }

    deinit {
        // By now, the name may belong to another program's file.
        if deletesPartFile, partFile.isStillAtPath { unsafe unlink(partFile.path) }
    }
}
