import Platform
import SystemPackage
import Text

/// The state of a file that the user named as a program, such as `./node`: either it can be run, or
/// the case says why not.
package enum ProgramFile: Hashable, Sendable {
    /// The file can be run from any folder by this path. A symbolic link keeps its own name,
    /// because some programs behave according to `argv[0]`.
    case executable(path: String)
    case missing
    case directory
    case notExecutable

    package init(path: String) {
        guard let status = Stat(path: path) else {
            self = .missing
            return
        }

        if status.type == .directory {
            self = .directory
        } else if unsafe access(path, X_OK) != 0 {
            self = .notExecutable
        } else {
            // `folder` is empty for `node`. With a dot, it is a path even then.
            let (folder, name) = path.pathParts
            let absoluteFolder = FileIdentity.resolved(folder + ".")
            self = .executable(path: absoluteFolder + "/" + name)
        }
    }
}
