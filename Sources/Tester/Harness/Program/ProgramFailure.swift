import Files
import Platform

/// The reason why a program could not be started, with advice for the common causes.
///
/// The system's error alone can mislead: a script whose interpreter is missing gets the same
/// `ENOENT` as a missing program. So we also look at the program's file.
package struct ProgramFailure: Error, CustomStringConvertible {
    /// The system's error number.
    let code: Int32
    /// True if the program itself was not there.
    private let isMissing: Bool
    /// The first line of the program, if it is a script that names its interpreter.
    private let shebang: Shebang?

    /// Creates the failure for a system error. `program` is the path of the program being started;
    /// nil if the error occurred earlier.
    init(code: Int32, program: String? = nil) {
        self.code = code
        isMissing = program.map { ProgramFile(path: $0) == .missing } ?? false
        shebang = program.flatMap(Shebang.init(ofFileAt:))
    }

    /// The reason with advice, or the system's message, such as `Permission denied`.
    package var description: String {
        switch code {
        case ENOENT where isMissing:
            "it is not there. If it is being built, try again after that"
        case ENOENT where hasWindowsLineEndings: "it \(Shebang.windowsAdvice)"
        case ENOENT where shebang != nil: "the program that its first line names does not exist"
        case ETXTBSY: "it is just being written. Try again when it is built"
        case EMFILE, ENFILE:
            "too many files are open. Raise the limit, as with 'ulimit -n 10000', or use fewer nodes"
        case EAGAIN:
            "the system allows no more processes. Raise the limit of 'ulimit -u', or use fewer nodes"
        default: unsafe strerror(code).map { unsafe String(cString: $0) } ?? "error \(code)"
        }
    }

    private var hasWindowsLineEndings: Bool { shebang?.hasCarriageReturn ?? false }
}

/// A program's file, which may explain why the program does not get ready.
struct ProgramFileCheck {
    private let path: String
    /// The file when the program was started; nil if there was none.
    private let version: FileVersion?

    init(path: String) {
        self.path = path
        version = FileVersion(path: path)
    }

    /// A problem with the file, with advice; nil if none is known. For example:
    /// `'./node' is empty. If it is being built, try again after that.`
    var flaw: String? {
        guard let version else { return nil }

        let adviceToWait = "If it is being built, try again after that."
        if FileVersion(path: path) != version {
            return "'\(path)' has changed since it was started. \(adviceToWait)"
        }
        let start = FilePart(of: path, atMost: 512).bytes
        if start.isEmpty { return "'\(path)' is empty. \(adviceToWait)" }

        if let shebang = Shebang(ofFileAt: path) {
            return shebang.hasCarriageReturn ? "'\(path)' \(Shebang.windowsAdvice)." : nil
        }

        // A compiled program has zero bytes near its start.
        let isCompiled = start.contains(0)
        return isCompiled ? nil : flawOfText(beginningWith: start)
    }

    /// Returns the problem of a text file that does not begin with `#!`, and so went to a shell.
    private func flawOfText(beginningWith start: [UInt8]) -> String {
        if start.starts(with: "\u{FEFF}#!".utf8) {
            return "'\(path)' has a byte order mark before '#!', so a shell tried to run it. Save "
                + "it as UTF-8 without BOM."
        }
        if let advice = BuildAdvice(source: path) {
            return "'\(path)' is source code, which a shell cannot run. Compile it: \(advice)"
        }
        return
            "'\(path)' does not say which program runs it, so a shell tried. Unless it is a shell "
            + "script, give it a first line such as '#!/usr/bin/env python3'."
    }
}

/// The first line of a script, which names its interpreter: `#!/usr/bin/env python3`.
private struct Shebang {
    /// The predicate of a sentence about a script for which `hasCarriageReturn` is true.
    static let windowsAdvice =
        "has Windows line endings (CRLF), so the interpreter in its first line is not found. Save "
        + "it with LF, or convert it with dos2unix"

    /// True if a carriage return has become a part of the interpreter's name.
    let hasCarriageReturn: Bool

    /// Reads the line; nil if the file does not begin with `#!`.
    init?(ofFileAt path: String) {
        let line = FilePart(of: path, atMost: 512).bytes.prefix { $0 != UInt8(ascii: "\n") }
        guard line.starts(with: "#!".utf8) else { return nil }

        let words = String(decoding: line.dropFirst(2), as: UTF8.self).split(separator: " ")
        let interpreter = words.first { !$0.hasSuffix("/env") }
        hasCarriageReturn = interpreter?.hasSuffix("\r") ?? false
    }
}
