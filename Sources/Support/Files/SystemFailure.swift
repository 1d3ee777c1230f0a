import Platform
import SystemPackage

/// The reason why a file could not be used, in the system's words or ours.
package struct SystemFailure: Error, CustomStringConvertible {
    /// The reason as text, such as `No space left on device`.
    package let description: String
    /// True if there is no such file.
    package private(set) var isMissing = false
    /// True if another program removed or changed the file while we were writing it.
    package private(set) var isExternalChange = false

    /// Creates a failure with this text.
    package init(_ description: String) {
        self.description = description
    }

    /// Creates a failure with this text, which another program has caused.
    init(externalChange description: String) {
        self.init(description)
        isExternalChange = true
    }

    /// Creates the failure of a system call.
    init(_ error: any Error) {
        self.init("\(error)")
        isMissing = error as? Errno == .noSuchFileOrDirectory || error as? Errno == .notDirectory
    }

    /// Returns the result of a system call, or throws its failure.
    static func wrappingErrors<Result>(_ call: () throws -> Result) throws(SystemFailure) -> Result
    {
        do {
            return try call()
        } catch {
            throw SystemFailure(error)
        }
    }

    /// The failure of the latest system call.
    static var fromErrno: SystemFailure { SystemFailure(Errno(rawValue: errno)) }
}

/// An error about a file, a stream or a run: a sentence that says what is wrong and how to correct
/// it. Programs print it without the usage message, which would not help.
package struct InputFailure: Error, Equatable, CustomStringConvertible {
    package let description: String

    package init(_ description: String) {
        self.description = description
    }
}

extension FileDescriptor {
    /// Opens a file; see `FileDescriptor.open`.
    static func openFile(
        _ path: String, _ mode: AccessMode, options: OpenOptions = []
    ) throws(SystemFailure) -> FileDescriptor {
        try SystemFailure.wrappingErrors {
            try open(
                FilePath(path), mode, options: options.union(.closeOnExec),
                permissions: [.ownerReadWrite, .groupReadWrite, .otherReadWrite])
        }
    }

    /// Opens a file for reading; `-` is standard input.
    static func openInput(_ path: String) throws(SystemFailure) -> FileDescriptor {
        guard path == "-" else { return try openFile(path, .readOnly) }
        return try SystemFailure.wrappingErrors { try standardInput.duplicate() }
    }

    /// Returns the next bytes, at most 64 KiB; empty at the end.
    func readBlock() throws(SystemFailure) -> [UInt8] {
        try SystemFailure.wrappingErrors {
            try unsafe [UInt8](unsafeUninitializedCapacity: 1 << 16) { buffer, count in
                count = try unsafe read(into: UnsafeMutableRawBufferPointer(buffer))
            }
        }
    }
}
