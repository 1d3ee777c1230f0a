import Platform
import SystemPackage

/// The reason why a file could not be used, in the system's words or ours.
///
/// The reason is a clause, such as `it is a directory`, for the caller to put into a sentence.
package struct SystemFailure: Error, CustomStringConvertible {
    /// The reason as text, such as `No space left on device`.
    package let description: String
    /// True if there is no such file, as also for `a/b` if `a` is not a directory.
    package private(set) var isMissing = false
    /// True if the disk is full, or a quota or the limit on a file's size is reached.
    package private(set) var isLackOfSpace = false
    /// True if another program removed or changed the file while we were writing it.
    package private(set) var isExternalChange = false
    /// True if nothing is wrong with the file, but standard output has been sent to it.
    package private(set) var isStandardOutput = false
    /// True if the file has another encoding than UTF-8, or is no text at all.
    package private(set) var isNotUTF8 = false

    /// The refusal to read a file that the program would change while reading it.
    static var inputIsStandardOutput: SystemFailure {
        var failure = SystemFailure(
            "it and standard output are the same file, so send the output to another file")
        failure.isStandardOutput = true
        return failure
    }

    /// Returns the refusal of a file, or of its line with the number `line`, that is not UTF-8.
    static func notUTF8(line: Int? = nil) -> SystemFailure {
        let subject = line.map { "line \($0)" } ?? "it"
        var failure = SystemFailure(
            "\(subject) is not UTF-8: save the file as UTF-8 ('CSV UTF-8' in a spreadsheet), or "
                + "convert it with 'iconv -f ENCODING -t UTF-8'")
        failure.isNotUTF8 = true
        return failure
    }

    package init(_ description: String) {
        self.description = description
    }

    init(externalChange description: String) {
        self.init(description)
        isExternalChange = true
    }

    /// Creates the failure of a system call.
    init(_ error: any Error) {
        self.init("\(error)")
        let code = error as? Errno
        isMissing = code == .noSuchFileOrDirectory || code == .notDirectory
        isLackOfSpace = code == .noSpace || code == .diskQuotaExceeded || code == .fileTooLarge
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

    static var fromErrno: SystemFailure { SystemFailure(Errno(rawValue: errno)) }
}
