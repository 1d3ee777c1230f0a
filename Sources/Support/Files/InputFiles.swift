import Synchronization
import SystemPackage

/// The files that this process has read, which no output may replace.
///
/// Every reader adds its file, so a command need not list its inputs. The list also has
/// the files that the command line does not name, such as the graph of a lesson.
package enum InputFiles {
    /// The path by which each regular file was opened.
    private static let paths = Mutex<[FileIdentity: String]>([:])

    /// Notes the input that has been opened from `path`; `-` is standard input.
    ///
    /// Throws if standard output goes to the same file, as after `>>`.
    static func add(_ descriptor: FileDescriptor, path: String) throws(SystemFailure) {
        guard let status = try? descriptor.stat(), status.type == .regular else { return }
        guard status.identity != FileIdentity.standardOutput else {
            throw SystemFailure.inputIsStandardOutput
        }
        paths.withLock { $0[status.identity] = path == "-" ? "/dev/stdin" : path }
    }

    /// Throws if the file at `output` is an input.
    static func checkIsNoInput(_ output: String) throws(SystemFailure) {
        guard let input = path(ofFileAt: output) else { return }
        throw SystemFailure("it and the input '\(input)' are the same file: choose another name")
    }

    /// Returns the path by which the file at `output` was read; nil if it is no input.
    package static func path(ofFileAt output: String) -> String? {
        let identity = FileIdentity(path: output)
        guard let path = paths.withLock({ $0[identity] }) else { return nil }
        // If the input was deleted, a new file may have got its inode number.
        return FileIdentity(path: path) == identity ? path : nil
    }
}
