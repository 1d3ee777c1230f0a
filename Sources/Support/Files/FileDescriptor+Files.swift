import SystemPackage

/// Opening files and reading them block by block, with errors as `SystemFailure`s.
extension FileDescriptor {
    private static var blockSize: Int { 64 << 10 }

    /// Opens a file like `FileDescriptor.open`. Child processes do not inherit the descriptor, and
    /// a new file may be read and written by all whom the umask allows.
    static func openFile(
        _ path: String, _ mode: AccessMode, options: OpenOptions = []
    ) throws(SystemFailure) -> FileDescriptor {
        try SystemFailure.wrappingErrors {
            try open(
                FilePath(path), mode, options: options.union(.closeOnExec),
                permissions: [.ownerReadWrite, .groupReadWrite, .otherReadWrite])
        }
    }

    /// Opens one of the `InputFiles`. `-` is a duplicate of standard input, so the caller may close
    /// it.
    static func openInput(_ path: String) throws(SystemFailure) -> FileDescriptor {
        let descriptor: FileDescriptor
        if path == "-" {
            descriptor = try SystemFailure.wrappingErrors { try standardInput.duplicate() }
        } else {
            descriptor = try openFile(path, .readOnly)
        }

        do {
            try InputFiles.add(descriptor, path: path)
        } catch {
            try? descriptor.close()
            throw error
        }
        return descriptor
    }

    /// Returns the next bytes, at most 64 KiB; empty at the end.
    func readBlock() throws(SystemFailure) -> [UInt8] {
        try SystemFailure.wrappingErrors {
            try unsafe [UInt8](unsafeUninitializedCapacity: Self.blockSize) { buffer, count in
                count = try unsafe read(into: UnsafeMutableRawBufferPointer(buffer))
            }
        }
    }
}
