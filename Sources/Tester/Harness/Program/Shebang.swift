/// The first line of a script, which names its interpreter: `#!/usr/bin/env python3`.
struct Shebang {
    /// The words that follow a script's name in a message, if `hasCarriageReturn` is true.
    static let windowsAdvice =
        "has Windows line endings (CRLF), so the interpreter in its first line is not found. Save "
        + "it with LF, or convert it with dos2unix"

    /// True if a carriage return has become a part of the interpreter's name.
    let hasCarriageReturn: Bool

    /// Reads the line; nil if the file does not begin with `#!`.
    init?(ofFileAt path: String) {
        let line = FilePart(of: path, atMost: 512).bytes.prefix { $0 != UInt8(ascii: "\n") }
        guard line.starts(with: "#!".utf8) else { return nil }

        // The interpreter is the first word, or the word after `env`: in `/usr/bin/env python3\r`,
        // it is `python3\r`.
        let words = String(decoding: line.dropFirst(2), as: UTF8.self).split(separator: " ")
        let interpreter = words.first { !$0.hasSuffix("/env") }
        hasCarriageReturn = interpreter?.hasSuffix("\r") ?? false
    }
}
