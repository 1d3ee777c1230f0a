import Platform
import SystemPackage

/// A file that appears under its name only when it is complete.
///
///     var file = try AtomicFile(path: "a.svg", mayReplaceKinds: [chartKind])
///     try file.write(svg)  // Appends to a.svg.part.
///     try file.finish()    // Renames a.svg.part to a.svg.
///
/// Regenerating a chart must be easy, but must never destroy another file. So only these files are
/// replaced, and the last two only if they are not read-only:
///
/// - An empty file.
/// - A file of a given `FileKind`, such as our charts, which is recognized by its first bytes. It
///   must not be one of the `InputFiles`, unless the kind `isUpdatedInPlace`.
/// - A file that the caller wrote, and that nobody has changed since.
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
        let partPath = finalPath + ".part"
        do {
            try Self.checkReplaceable(partPath, kinds: kinds, isUnfinished: true)
        } catch {
            throw SystemFailure("'\(partPath)' is in the way: \(error)")
        }

        // Truncate only with the lock held: until then, another program may be writing the file.
        var partFile = try LockedFile(
            path: partPath, .writeOnly, options: [.create, .append, .noFollow])
        try partFile.truncate(to: 0)

        self.path = finalPath
        self.replaceableKinds = kinds
        self.ownFiles = ownFiles
        self.partFile = partFile
        self.writeFailure = nil
    }

    /// Throws unless `path` is free, or has a file that may be replaced. `isUnfinished` is true for
    /// a leftover `.part` file, which may end within the first bytes that identify its kind.
    private static func checkReplaceable(
        _ path: String, kinds: [FileKind], ownFiles: Set<FileVersion> = [],
        isUnfinished: Bool = false
    ) throws(SystemFailure) {
        guard let status = Stat(path: path) else { return }
        try status.checkIsRegular()
        if status.size == 0 { return }

        let isOwnFile = FileVersion(path: path).map(ownFiles.contains) ?? false
        let mayReplaceInput = isOwnFile || kinds.contains(where: \.isUpdatedInPlace)
        if !mayReplaceInput, let input = InputFiles.path(ofFileAt: path) {
            throw SystemFailure(
                "it and the input '\(input)' are the same file: choose another name")
        }

        let isReplaceable =
            isOwnFile || kinds.contains { $0.matches(fileAt: path, isUnfinished: isUnfinished) }
        guard isReplaceable else {
            throw SystemFailure("a file of another kind exists: delete it, or choose another name")
        }

        // Renaming ignores the permissions of the file that it replaces.
        guard status.permissions.rawValue & writePermissions != 0 else {
            throw SystemFailure("the file is read-only: delete it, or choose another name")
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

    /// Renames the file into place, replacing any earlier file.
    ///
    /// If a write has failed, or a file of another kind has appeared meanwhile, the earlier file
    /// stays. What was written stays too, and the error contains the path of the `.part` file.
    package consuming func finish() throws(SystemFailure) {
        if let writeFailure, partFile.length == 0 { throw writeFailure }
        try partFile.synchronize()

        do throws(SystemFailure) {
            let hasEarlierFile = (Stat(path: path)?.size ?? 0) > 0
            if let writeFailure, hasEarlierFile {
                throw SystemFailure("\(writeFailure), so the earlier file stays")
            }
            try Self.checkReplaceable(path, kinds: replaceableKinds, ownFiles: ownFiles)
        } catch {
            deletesPartFile = false
            throw SystemFailure("\(error); what was written is in '\(partFile.path)'")
        }

        guard unsafe rename(partFile.path, path) == 0 else { throw SystemFailure.fromErrno }
        deletesPartFile = false
    }

    deinit {
        // By now, the name may belong to another program's file.
        if deletesPartFile, partFile.isStillAtPath { unsafe unlink(partFile.path) }
    }
}
