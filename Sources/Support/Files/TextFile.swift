import Synchronization
import SystemPackage

/// A file that a person wrote for the program to read.
package struct TextFile {
    /// The maximum size in bytes, which also stops the reading of an endless file.
    private static let longest = 16 << 20

    /// The cached contents of streams, by path. A pipe can be read only once, but options are read
    /// once for validation and again for use.
    private static let streams = Mutex<[String: String]>([:])

    /// The file's text, whichever encoding it has.
    package let text: String

    /// Returns true if reading the file at `path` could block, as with a pipe or a device.
    package static func mayBlock(path: String) -> Bool {
        path == "-"
            || Stat(path: path).map { $0.type != .regular && $0.type != .directory } ?? false
    }

    /// Reads the file at `path`; `-` is standard input. If it is too long, reads only its start if
    /// `isCut` is true, and otherwise throws.
    package init(path: String, truncatesIfTooLong isCut: Bool = false) throws(SystemFailure) {
        if let known = Self.streams.withLock({ $0[path] }) {
            text = known
            return
        }
        let descriptor = try FileDescriptor.openInput(path)
        defer { try? descriptor.close() }
        var file = UTF8Transcoder()
        var bytes: [UInt8] = []
        while case let block = try file.next(from: descriptor), !block.isEmpty {
            bytes += block
            guard bytes.count > Self.longest else { continue }
            if isCut { break }
            throw SystemFailure("it is longer than \(Self.longest >> 20) MiB")
        }
        text = String(decoding: bytes, as: UTF8.self)
        // On macOS, these paths share the offset of an open file, even of a regular file.
        if Self.mayBlock(path: path) || path == "/dev/stdin" || path.hasPrefix("/dev/fd/") {
            Self.streams.withLock { [text] in $0[path] = text }
        }
    }
}
