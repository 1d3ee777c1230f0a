import SystemPackage

/// A file that a person wrote for the program to read.
package struct TextFile {
    /// The maximum size in bytes, which also stops the reading of an endless file.
    private static let longest = 16 << 20

    /// The file's text, whichever encoding it has.
    package let text: String

    /// Returns true if reading the file at `path` could block, as with a pipe or a device.
    package static func mayWait(path: String) -> Bool {
        Stat(path: path).map { $0.type != .regular && $0.type != .directory } ?? false
    }

    /// Reads the file at `path`. If it is too long, reads only its start if `isCut` is true, and
    /// otherwise throws.
    package init(path: String, isCut: Bool = false) throws(SystemFailure) {
        let descriptor = try FileDescriptor.openFile(path, .readOnly)
        defer { try? descriptor.close() }
        var file = UnicodeFile()
        var bytes: [UInt8] = []
        while case let block = try file.next(from: descriptor), !block.isEmpty {
            bytes += block
            guard bytes.count > Self.longest else { continue }
            if isCut { break }
            throw SystemFailure("it is longer than \(Self.longest >> 20) MiB")
        }
        text = String(decoding: bytes, as: UTF8.self)
    }
}
