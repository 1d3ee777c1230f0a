import Synchronization
import SystemPackage

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// A file that a person wrote for the program to read, such as a lesson. It is read whole.
///
/// This is the entry to the module `Files`, which knows nothing of gossip. For reading, a path goes
/// in, and text comes out. Editors add byte-order marks and blank lines, and no format should need
/// its own rules for them. So the marks are removed here, and `LineReader` skips blank lines. No
/// encoding is guessed, because a wrong guess would silently change names. Read `BlockReader.swift`
/// next. The main parts are:
///
/// - `LineReader`: a file or a pipe, read one line at a time.
/// - `AtomicFile`: an output file that appears only when it is complete.
/// - `DirectOutput`: an output that is a stream, such as a pipe. An `OutputFile` is either kind.
/// - `InputFiles`: the files that were read, which no output may replace.
/// - `LineFile`: a file of whole lines, to which one program at a time appends.
/// - `StandardOutput`, `StandardError`, `StatusLine`: results, messages and progress.
/// - `FileIdentity`, `FileVersion`: tests for the same file, and for a changed file.
/// - `Folder`, `UserFolder`: operations on folders and symbolic links, and the per-user folders.
/// - `SystemFailure`, `InputFailure`: the reason for an error, and the message for the user.
/// - `Environment`, `MonotonicClock`: the environment variables and the clock.
package struct TextFile {
    /// The maximum size in bytes, which also stops the reading of an endless file.
    private static let maxSize = 16 << 20

    /// The cached contents of streams, by path. A pipe can be read only once, but a file that a
    /// command-line option names is read twice: to validate the option, and to use it.
    private static let streamContents = Mutex<[String: String]>([:])

    /// The file's text, without a byte-order mark.
    package let text: String

    /// Reads the file at `path`; `-` is standard input.
    ///
    /// The text must be UTF-8. A regular file that is not compressed may also be UTF-16 with a
    /// byte-order mark, unless `needsOnlyFirstObject` is true.
    ///
    /// A file of more than 16 MiB is an error, unless `needsOnlyFirstObject` is true. Then its
    /// start is read, up to the end of a JSON object that is indented or fills the first line.
    package init(path: String, needsOnlyFirstObject: Bool = false) throws(SystemFailure) {
        if let cached = Self.streamContents.withLock({ $0[path] }) {
            text = cached
            return
        }

        let descriptor = try FileDescriptor.openInput(path)
        defer { try? descriptor.close() }
        var blocks = BlockReader()
        let bytes = try Self.readBytes(
            from: descriptor, with: &blocks, needsOnlyFirstObject: needsOnlyFirstObject)

        // Foundation follows a byte-order mark only in a whole file that it opens itself.
        let isStream = Self.isReadableOnlyOnce(path: path)
        let isWholeFile = !isStream && !blocks.isCompressed && !needsOnlyFirstObject
        var encoding = String.Encoding.utf8
        let decoded =
            isWholeFile
            ? try? String(contentsOfFile: path, usedEncoding: &encoding)
            : String(validating: bytes, as: UTF8.self)
        guard let decoded else { throw SystemFailure.notUTF8() }
        text = decoded

        if isStream { Self.streamContents.withLock { $0[path] = decoded } }
    }

    /// Returns true if reading the file at `path` could block, as with a pipe or a device.
    package static func mayBlock(path: String) -> Bool {
        if path == "-" { return true }
        guard let status = Stat(path: path) else { return false }
        return status.type != .regular && status.type != .directory
    }

    private static func isReadableOnlyOnce(path: String) -> Bool {
        if mayBlock(path: path) { return true }
        // On macOS, these paths share the offset of an open file, even of a regular file.
        return path == "/dev/stdin" || path.hasPrefix("/dev/fd/")
    }

    /// Reads the bytes, and throws as soon as there are too many.
    private static func readBytes(
        from descriptor: FileDescriptor, with blocks: inout BlockReader, needsOnlyFirstObject: Bool
    ) throws(SystemFailure) -> ArraySlice<UInt8> {
        var bytes: [UInt8] = []
        var limit = maxSize
        while true {
            let block = try blocks.next(from: descriptor)
            if block.isEmpty { break }
            bytes += block
            guard bytes.count > limit else { continue }

            if needsOnlyFirstObject && !mayEndWithinObject(bytes) { break }
            guard needsOnlyFirstObject, limit < LineReader.maxObjectLength else {
                throw SystemFailure("it is longer than \(limit >> 20) MiB")
            }
            limit *= 2
        }
        return needsOnlyFirstObject ? bytes[...].throughLastASCIIByte : bytes[...]
    }

    /// Returns true if `bytes` begin with `{`, and that brace is alone in its line, or that line
    /// has not ended.
    private static func mayEndWithinObject(_ bytes: [UInt8]) -> Bool {
        guard bytes.first == UInt8(ascii: "{") else { return false }
        guard let lineEnd = bytes.firstIndex(of: UInt8(ascii: "\n")) else { return true }
        return lineEnd <= "{\r".utf8.count
    }
}
