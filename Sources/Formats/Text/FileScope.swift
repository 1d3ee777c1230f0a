import ArgumentParser
import Files
import Text

/// The files that settings may read: topologies and latency maps.
///
/// The settings of a lesson, and those in a student's solution, must not read arbitrary files. The
/// scope is checked where a file is opened. Inspecting the lesson's text would be unreliable,
/// because a file can be named in an option, a command or a solution, and in several spellings.
package enum FileScope: Hashable, Sendable {
    case anywhere
    /// Regular files directly in this folder.
    case folder(String)
    case nowhere

    /// The scope for the settings that are being parsed.
    @TaskLocal package static var current = FileScope.anywhere

    func contains(_ name: String) -> Bool {
        guard let path = try? path(of: name) else { return false }
        return LineFile.exists(at: path)
    }

    /// Returns the path of the file called `name`, or throws a `ValidationError` if the scope does
    /// not allow it.
    func path(of name: String) throws -> String {
        switch self {
        case .anywhere: return name
        case .nowhere: throw ValidationError("'\(name)' would be a file, and none is read here")
        case .folder(let folder): return try Self.path(of: name, directlyIn: folder)
        }
    }

    /// Returns the path of a regular file in `folder`. Throws a `ValidationError` for a name such
    /// as `../graph.csv`, for a pipe or a device, and for a symbolic link to another file.
    private static func path(of name: String, directlyIn folder: String) throws -> String {
        let (subfolder, file) = name.pathParts
        let isNameAlone = subfolder == "" || subfolder == "./"

        // Resolving follows symbolic links, so for a link the two paths differ.
        let resolvedPath = FileIdentity.resolved("\(folder)/\(file)")
        guard isNameAlone, !isPipeOrDevice(resolvedPath),
            resolvedPath == pathWithoutFollowingLink(to: file, in: folder)
        else {
            throw ValidationError(
                "a lesson reads only regular files in its own folder: copy '\(name)' there, and "
                    + "give its name alone")
        }
        return resolvedPath
    }

    private static func isPipeOrDevice(_ path: String) -> Bool { TextFile.mayBlock(path: path) }

    /// Returns the resolved path of `folder`, followed by `file` as it is written.
    private static func pathWithoutFollowingLink(to file: String, in folder: String) -> String {
        let resolvedFolder = FileIdentity.resolved(folder)
        return resolvedFolder == "/" ? "/\(file)" : "\(resolvedFolder)/\(file)"
    }
}
