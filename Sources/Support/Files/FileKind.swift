import SystemPackage

/// A kind of file that our programs write, and may therefore replace.
///
/// A kind is recognized by a *prefix*, in which `%` stands for a number or a version. For example,
/// `{"version":"%",` matches a file that begins with `{"version":"0.7.0",`.
///
/// The prefix must not match the user's own files. `<svg ` would match any drawing, so the prefix
/// of our charts includes all attributes of the `<svg>` element. Where no prefix is distinctive
/// enough, as with a Mermaid diagram, the closure `matchesText` checks the rest of the file too.
///
/// A special marker in our files would not do, because the files of released versions lack it.
package struct FileKind: Sendable {
    /// Every file, whatever it contains, and even if the program has read it.
    package static let anything = FileKind(prefix: "", isUpdatedInPlace: true)

    /// The number of bytes that suffice to look for the prefix.
    private static var prefixSearchLength: Int { 4 << 10 }
    /// The number of bytes after which reading for `matchesText` stops.
    private static var textSearchLength: Int { 16 << 20 }
    private static var numberPlaceholder: UInt8 { UInt8(ascii: "%") }

    /// True if such a file is opened, changed and saved under the same name, like a document in an
    /// editor.
    let isUpdatedInPlace: Bool
    private let prefix: [UInt8]
    private let matchesText: (@Sendable (_ text: String) -> Bool)?

    /// Creates the kind of the files that begin with `prefix`. If that does not tell them from
    /// other files, `matchesText` decides by their text.
    package init(
        prefix: String, isUpdatedInPlace: Bool = false,
        matchesText: (@Sendable (_ text: String) -> Bool)? = nil
    ) {
        self.isUpdatedInPlace = isUpdatedInPlace
        self.prefix = Array(prefix.utf8)
        self.matchesText = matchesText
    }

    /// Returns true if `bytes` begin like a file of this kind. If `isUnfinished` is true, their
    /// writer may have been interrupted, so they may end anywhere, even within the prefix.
    package func matchesPrefix(_ bytes: [UInt8], isUnfinished: Bool = false) -> Bool {
        var rest = bytes[...]
        for expected in prefix {
            guard let actual = rest.first else { return isUnfinished }

            if expected == Self.numberPlaceholder {
                guard Self.isDigitOrPoint(actual) else { return false }
                rest = rest.drop(while: Self.isDigitOrPoint)
            } else {
                guard actual == expected else { return false }
                rest.removeFirst()
            }
        }
        return true
    }

    private static func isDigitOrPoint(_ byte: UInt8) -> Bool { "0123456789.".utf8.contains(byte) }

    /// Returns true if the regular file at `path` is of this kind. If `isUnfinished` is true, its
    /// writer may have been interrupted, so it is judged by its prefix alone.
    ///
    /// The prefix is compared with the raw bytes. So a file with a byte-order mark, which another
    /// program must have saved, does not match.
    func matches(fileAt path: String, isUnfinished: Bool) -> Bool {
        guard let file = try? FileDescriptor.openFile(path, .readOnly) else { return false }
        defer { try? file.close() }

        var bytes: [UInt8] = []
        Self.fill(&bytes, toAtLeast: Self.prefixSearchLength, from: file)
        guard matchesPrefix(bytes, isUnfinished: isUnfinished) else { return false }
        guard let matchesText, !isUnfinished else { return true }

        Self.fill(&bytes, toAtLeast: Self.textSearchLength, from: file)
        return matchesText(String(decoding: bytes, as: UTF8.self))
    }

    private static func fill(
        _ bytes: inout [UInt8], toAtLeast length: Int, from file: FileDescriptor
    ) {
        while bytes.count < length, let block = try? file.readBlock(), !block.isEmpty {
            bytes += block
        }
    }
}
