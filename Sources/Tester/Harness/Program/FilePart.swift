import Files
import SystemPackage

/// Some bytes of a file, such as the end of a long log; none if the file cannot be read.
///
///     FilePart(of: path, atMost: 512)                                     // the start
///     FilePart(of: path, atMost: 512) { length in max(0, length - 512) }  // the end
struct FilePart {
    private(set) var offset: Int64 = 0
    private(set) var bytes: [UInt8] = []

    /// Reads at most `limit` bytes. `start` gets the file's length, and returns the offset of the
    /// first byte to read.
    init(of path: String, atMost limit: Int64, start: (Int64) -> Int64 = { _ in 0 }) {
        guard let file = try? FileDescriptor.open(FilePath(path), .readOnly) else { return }
        defer { try? file.close() }

        let length = (try? file.seek(offset: 0, from: .end)) ?? 0
        offset = start(length)
        let wantedCount = max(0, min(length - offset, limit))
        bytes = [UInt8](repeating: 0, count: Int(wantedCount))

        _ = try? file.seek(offset: offset, from: .start)
        let readCount = (try? file.read(into: &bytes)) ?? 0
        bytes.removeLast(bytes.count - readCount)
    }
}
