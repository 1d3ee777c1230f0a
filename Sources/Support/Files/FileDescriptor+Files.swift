import Platform
package import SystemPackage

extension FilePermissions {
    /// The permissions with which to create a file, so that the umask decides who may use it.
    package static var readWriteForAll: FilePermissions {
        [.ownerReadWrite, .groupReadWrite, .otherReadWrite]
    }
}

/// Opening files and reading them block by block, with errors as `SystemFailure`s.
extension FileDescriptor {
    private static var blockSize: Int { 64 << 10 }

    /// Opens a file like `FileDescriptor.open`. Child processes do not inherit the descriptor.
    static func openFile(
        _ path: String, _ mode: AccessMode, options: OpenOptions = [],
        permissions: FilePermissions = .readWriteForAll
    ) throws(SystemFailure) -> FileDescriptor {
        try SystemFailure.wrappingErrors {
            try open(
                FilePath(path), mode, options: options.union(.closeOnExec),
                permissions: permissions)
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

/// Single system calls on arrays, which may read or write only some of the bytes.
extension FileDescriptor {
    /// Reads the available bytes into `bytes`, from its start. Returns their number, which is 0 at
    /// the end of the file.
    package func read(into bytes: inout [UInt8]) throws(Errno) -> Int {
        try Self.checked(unsafe systemRead(rawValue, &bytes, bytes.count))
    }

    /// Writes the bytes from index `start` on, as many as there is room for. Returns their number.
    package func write(_ bytes: [UInt8], from start: Int) throws(Errno) -> Int {
        try Self.checked(unsafe Self.write(bytes, start..<bytes.count, to: rawValue))
    }

    /// Calls `write(2)` on a part of a buffer. An array passed as `bytes` becomes a pointer.
    private static func write(
        _ bytes: UnsafeRawPointer, _ range: Range<Int>, to descriptor: Int32
    ) -> Int {
        unsafe systemWrite(descriptor, bytes + range.lowerBound, range.count)
    }

    private static func checked(_ count: Int) throws(Errno) -> Int {
        guard count >= 0 else { throw Errno(rawValue: errno) }
        return count
    }
}

// The methods above shadow the C functions of the same names.
private let systemRead = unsafe read
private let systemWrite = unsafe write
