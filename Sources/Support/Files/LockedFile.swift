import Platform
import SystemPackage

/// An open file with an advisory lock (`flock`), held until the value goes out of scope.
///
/// Readers share the lock, and a writer has it alone. On a file system without locks, two writers
/// still notice each other: before each `append`, a writer checks that the file's length has not
/// changed since its own last write.
package struct LockedFile: ~Copyable, Sendable {
    let path: String
    let descriptor: FileDescriptor
    /// The length of the file in bytes after this value's last change.
    private(set) var length: Int64

    /// Opens the file at `path`. If `mode` is `.readOnly`, other programs can still read it.
    ///
    /// Throws if the file cannot be opened, or another program has a conflicting lock.
    init(
        path: String, _ mode: FileDescriptor.AccessMode,
        options: FileDescriptor.OpenOptions = [], permissions: FilePermissions = .readWriteForAll
    ) throws(SystemFailure) {
        let isShared = mode == .readOnly
        while true {
            let descriptor = try Self.openDescriptor(
                path, mode, options: options, permissions: permissions)
            let file = LockedFile(path: path, descriptor: descriptor)
            try file.lock(isShared: isShared)

            // The program that had the lock before may have renamed or deleted the file. In that
            // case, a writer opens the path again.
            if isShared || file.isStillAtPath {
                self = file
                return
            }
        }
    }

    /// Opens the file at `path` for reading and appending. A missing file is created.
    ///
    /// Throws if that is impossible or another program is using the file.
    package init(appendingTo path: String) throws(SystemFailure) {
        try self.init(path: path, .readWrite, options: [.create, .append])
        // A power failure may lose a new file unless its folder is synced too.
        Folder.synchronize(containing: FileIdentity.resolved(path))
    }

    /// Creates a value for an open file, without locking it.
    init(path: String, descriptor: FileDescriptor) {
        length = (try? descriptor.stat().size) ?? 0
        self.path = path
        self.descriptor = descriptor
    }

    deinit {
        try? descriptor.close()
    }

    private static func openDescriptor(
        _ path: String, _ mode: FileDescriptor.AccessMode, options: FileDescriptor.OpenOptions,
        permissions: FilePermissions
    ) throws(SystemFailure) -> FileDescriptor {
        if mode == .readOnly { return try FileDescriptor.openInput(path) }
        do {
            return try FileDescriptor.openFile(
                path, mode, options: options, permissions: permissions)
        } catch {
            // With `.create`, the file itself need not exist.
            let isDirectoryMissing = error.isMissing && options.contains(.create)
            guard isDirectoryMissing else { throw error }
            throw SystemFailure("its directory does not exist: create it, or choose another path")
        }
    }

    /// Takes the lock without waiting, and throws if another program has it. Other errors are
    /// ignored, because not every file system has locks.
    private func lock(isShared: Bool) throws(SystemFailure) {
        let operation = (isShared ? LOCK_SH : LOCK_EX) | LOCK_NB
        if flock(descriptor.rawValue, operation) != 0, errno == EWOULDBLOCK {
            throw SystemFailure(
                "a program is using it: wait until it exits, or choose another file")
        }
    }

    var isStillAtPath: Bool {
        (try? descriptor.stat().identity) == FileIdentity(path: path)
    }

    /// Throws if another program has moved, deleted, replaced or resized the file.
    func checkUnmodified() throws(SystemFailure) {
        guard let status = try Stat.ifPresent(at: path) else {
            throw SystemFailure(externalChange: "\(path) was deleted or moved")
        }
        guard isStillAtPath else {
            throw SystemFailure(externalChange: "another file replaced \(path)")
        }
        guard status.size == length else {
            throw SystemFailure(externalChange: "another program changed \(path)")
        }
    }

    package func readRest() throws(SystemFailure) -> [UInt8] {
        var bytes: [UInt8] = []
        while true {
            let block = try descriptor.readBlock()
            if block.isEmpty { return bytes }
            bytes += block
        }
    }

    /// Appends `bytes`, or nothing if it throws. The file must have been opened for appending.
    package mutating func append(_ bytes: [UInt8]) throws(SystemFailure) {
        try checkUnmodified()
        do {
            try descriptor.writeAll(bytes)
        } catch {
            // Remove whatever was written. Truncation usually works even on a full disk.
            try? descriptor.resize(to: length)
            throw SystemFailure(error)
        }
        length += Int64(bytes.count)
    }

    package mutating func truncate(to length: Int64) throws(SystemFailure) {
        try SystemFailure.wrappingErrors { [descriptor] in try descriptor.resize(to: length) }
        self.length = length
    }

    /// Flushes the file to disk. Also throws the errors of `checkUnmodified`.
    package func synchronize() throws(SystemFailure) {
        #if canImport(Darwin)
            // On macOS, fsync leaves the data in the drive's cache. Not every drive supports
            // F_FULLFSYNC.
            let status = fcntl(descriptor.rawValue, F_FULLFSYNC)
            let isFlushed = status != -1
            guard isFlushed || fsync(descriptor.rawValue) == 0 else {
                throw SystemFailure.fromErrno
            }
        #else
            guard fdatasync(descriptor.rawValue) == 0 else { throw SystemFailure.fromErrno }
        #endif
        try checkUnmodified()
    }
}
