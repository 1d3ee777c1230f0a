import SystemPackage

/// A kind of file that our programs write, and may therefore replace.
///
/// The start must be one that only our programs write. The first bytes of a format, such as
/// `<svg `, are also those of the user's own files.
package struct FileKind: Sendable {
    /// Every file, whatever it contains.
    package static let anything = FileKind(prefix: "")

    /// The number of bytes in which the start is looked for, and the number that `isIntact` gets.
    private static let (startLength, checkedLength) = (1 << 12, 16 << 20)

    private let start: [UInt8]
    private let isIntact: (@Sendable (_ text: String) -> Bool)?

    /// Creates the kind of the files that begin with `start`, in which `%` stands for a number or a
    /// version. If that does not tell them from other files, `isIntact` decides by their text.
    package init(
        prefix start: String, matchesText isIntact: (@Sendable (_ text: String) -> Bool)? = nil
    ) {
        (self.start, self.isIntact) = (Array(start.utf8), isIntact)
    }

    /// Returns true if `bytes` begin like a file of this kind. If `isUnfinished` is true, they may
    /// end anywhere.
    package func matchesPrefix(_ bytes: [UInt8], isUnfinished: Bool = false) -> Bool {
        var rest = bytes[...]
        for expected in start {
            guard let first = rest.first else { return isUnfinished }
            let length =
                expected == UInt8(ascii: "%")
                ? rest.prefix(while: "0123456789.".utf8.contains).count : first == expected ? 1 : 0
            if length == 0 { return false }
            rest.removeFirst(length)
        }
        return true
    }

    /// Returns true if the regular file at `path` is of this kind.
    ///
    /// The bytes are not decoded: a file with a byte-order mark was saved by another program.
    func matches(fileAt path: String, isUnfinished: Bool) -> Bool {
        guard let file = try? FileDescriptor.openFile(path, .readOnly) else { return false }
        defer { try? file.close() }
        var bytes: [UInt8] = []
        func read(upTo length: Int) {
            while bytes.count < length, let block = try? file.readBlock(), !block.isEmpty {
                bytes += block
            }
        }
        read(upTo: Self.startLength)
        guard matchesPrefix(bytes, isUnfinished: isUnfinished) else { return false }
        guard let isIntact, !isUnfinished else { return true }
        read(upTo: Self.checkedLength)
        return isIntact(String(decoding: bytes, as: UTF8.self))
    }
}
