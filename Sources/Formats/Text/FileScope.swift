import ArgumentParser
import Files
import Text

/// The files that settings may read: topologies and latency maps.
///
/// Settings from a lesson or from somebody's solution must not read arbitrary files. The scope is
/// checked where a file is opened. Inspecting the lesson's text would be unreliable, because a file
/// can be named in an option, a command or a solution, and with escapes or edits.
package enum FileScope: Hashable, Sendable {
    case anywhere
    /// Regular files directly in this folder.
    case folder(String)
    case nowhere

    /// The scope for the settings that are being parsed.
    @TaskLocal package static var current = FileScope.anywhere

    /// Returns true if the scope has a file called `name`.
    func contains(_ name: String) -> Bool {
        (try? path(of: name)).map(LineFile.exists) ?? false
    }

    /// Returns the path of the file called `name`, or throws a `ValidationError` if the scope does
    /// not allow it.
    func path(of name: String) throws -> String {
        switch self {
        case .anywhere: return name
        case .nowhere: throw ValidationError("'\(name)' would be a file, and none is read here")
        case .folder(let folder):
            let (subfolder, file) = name.pathParts
            let path = FileIdentity.resolved("\(folder)/\(file)")
            guard ["", "./"].contains(subfolder), !TextFile.mayBlock(path: path),
                path == FileIdentity.resolved(folder).replacing(/^\/$/, with: "") + "/\(file)"
            else {
                throw ValidationError(
                    "a lesson reads only regular files in its own folder: copy '\(name)' there, and "
                        + "give its name alone")
            }
            return path
        }
    }
}
