import Files
import Platform

/// The reason why a program could not be started, with advice for the common causes.
///
/// The system's error alone can mislead: a script whose interpreter is missing gets the same
/// `ENOENT` as a missing program. So we also look at the program's file.
package struct ProgramFailure: Error, CustomStringConvertible {
    let code: Int32
    private let isMissing: Bool
    private let shebang: Shebang?

    /// `program` is the path of the program being started; nil if the error occurred in the
    /// preparations, such as opening the program's log.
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

    /// True if a script's CRLF has added a carriage return to the name of its interpreter.
    private var hasWindowsLineEndings: Bool { shebang?.hasCarriageReturn ?? false }
}
