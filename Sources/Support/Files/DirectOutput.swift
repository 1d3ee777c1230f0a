import Platform
import SystemPackage
import Text

/// An output that is a *stream*: it is written directly, and is never read, truncated or replaced.
///
/// These paths name streams:
///
/// - `-`, which is standard output.
/// - A descriptor that the program has inherited, such as `/dev/stdout` or `/dev/fd/3`. It is
///   duplicated and not opened again, so a file behind it keeps the position of `>` or `>>`.
/// - A named pipe, or a character device such as `/dev/null`. A block device is no stream, because
///   writing would destroy a disk.
package final class DirectOutput: Sendable {
    private let descriptor: FileDescriptor

    /// Opens the stream at `path`. A named pipe blocks until it has a reader.
    package init(path: String) throws(SystemFailure) {
        try Self.checkWritable(path)
        if let inherited = Self.descriptor(namedBy: path) {
            let duplicate = fcntl(inherited.rawValue, F_DUPFD_CLOEXEC, 0)
            guard duplicate >= 0 else { throw SystemFailure.fromErrno }
            descriptor = FileDescriptor(rawValue: duplicate)
        } else {
            descriptor = try FileDescriptor.openFile(path, .writeOnly)
        }
    }

    deinit {
        try? descriptor.close()
    }

    package var isTerminal: Bool { isatty(descriptor.rawValue) == 1 }

    package func write(_ bytes: [UInt8]) throws(SystemFailure) {
        do {
            try descriptor.writeAll(bytes)
        } catch {
            throw SystemFailure(error)
        }
    }

    // MARK: Paths

    package static func isStream(_ path: String) -> Bool {
        if descriptor(namedBy: path) != nil { return true }
        let type = Stat(path: path)?.type
        return type == .fifo || type == .characterSpecial
    }

    /// Returns true if `path` is a stream whose bytes would mix with those of standard output, as
    /// for `-`, `/dev/stdout`, or `/dev/fd/3` after `3>&1`.
    package static func isStandardOutput(_ path: String) -> Bool {
        let named = descriptor(namedBy: path)
        if named == .standardOutput { return true }
        guard isStream(path) else { return false }

        // Several outputs may share a terminal, or `/dev/null`.
        let status = named.flatMap { try? $0.stat() } ?? Stat(path: path)
        guard let status, status.type != .characterSpecial else { return false }
        return status.identity == (try? Stat(.standardOutput))?.identity
    }

    /// Throws if the stream at `path` cannot be written. It does not open the stream, because the
    /// reader of a named pipe would take the closing for the end of the output.
    static func checkWritable(_ path: String) throws(SystemFailure) {
        guard let inherited = descriptor(namedBy: path) else {
            guard unsafe access(path, W_OK) == 0 else { throw SystemFailure.fromErrno }
            return
        }

        // A descriptor that closes on exec cannot have been inherited: it is one of our own files.
        let isInherited = fcntl(inherited.rawValue, F_GETFD) == 0
        let isWritable = fcntl(inherited.rawValue, F_GETFL) & (O_WRONLY | O_RDWR) != 0
        guard isInherited, isWritable else {
            throw SystemFailure("that descriptor is not open for writing: choose another name")
        }
        if path != "-" { try InputFiles.checkIsNoInput(path) }
    }

    /// Returns the descriptor for which `path` stands, also through symbolic links: `/dev/stdout`
    /// leads to `/dev/fd/1`. Nil for any other path.
    private static func descriptor(namedBy path: String) -> FileDescriptor? {
        if path == "-" { return .standardOutput }

        // `realpath` would also follow the last link, from the descriptor to its file.
        let descriptorFolders = ["/dev/fd", "/proc/self/fd"].map { FileIdentity.resolved($0) }
        var path = path
        for _ in 0..<FileIdentity.maxSymbolicLinks {
            let (folder, name) = path.pathParts
            if let number = Int32(name),
                descriptorFolders.contains(FileIdentity.resolved(folder + "."))
            {
                return FileDescriptor(rawValue: number)
            }
            guard let target = FileIdentity.linkTarget(path) else { return nil }
            path = target.isAbsolutePath ? target : folder + target
        }
        return nil
    }
}
