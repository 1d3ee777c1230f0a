import ArgumentParser
import Files
import Formats
import Platform
import Text

/// `--protocol`, which tests our own node, `maelstrom-broadcast`, in place of the user's program.
///
/// For `--protocol flood`, each node runs `maelstrom-broadcast --protocol flood`. The protocol may
/// also be a Python file. `--set`, `--fanout` and `--legacy-copying` configure the protocol, and
/// are passed on to the node. Each option is a property of the same name.
extension TestOptions {
    /// The node's arguments that choose its protocol, such as `--protocol /work/mine.py --set a=1`;
    /// empty without `--protocol`. Throws a `ValidationError` if the node would refuse them.
    var protocolArguments: [String] {
        get throws {
            let settings = protocolSettingArguments
            guard let name = `protocol` else {
                // The settings are still checked: `--set`, for example, needs a protocol file.
                try Self.checkNodeAccepts(settings)
                return []
            }
            try Self.checkNodeAccepts(["--protocol", name] + settings)

            // Nodes start in another folder, so a file needs its absolute path.
            let nameOrPath = Setting.isBuiltInProtocol(name) ? name : FileIdentity.resolved(name)
            return ["--protocol", nameOrPath] + settings
        }
    }

    /// The options that configure the protocol, as the node takes them.
    private var protocolSettingArguments: [String] {
        var words: [String] = []
        for assignment in set { words += ["--set", assignment] }
        if let fanout { words += ["--fanout", fanout] }
        if legacyCopying { words.append("--legacy-copying") }
        return words
    }

    /// Parses `arguments` as the node will, and throws a `ValidationError` if they are not valid.
    private static func checkNodeAccepts(_ arguments: [String]) throws {
        // Parsing `--protocol mine.py` runs the code in that file. That is allowed only for
        // arguments that the user has typed, as these are.
        let options = try ScenarioOptions.parse(reading: arguments, isTyped: true)

        // The arguments do not tell the size of the cluster, so checks that need it are skipped.
        _ = try options.scenario(knowsNodeCount: false)
    }

    // MARK: Finding the node

    /// The path of the `maelstrom-broadcast` beside this program, or else in `PATH`.
    static var builtInNodePath: String {
        get throws {
            for folder in foldersOfThisProgram + foldersInSearchPath {
                let file = ProgramFile(path: folder + "maelstrom-broadcast")
                if case .executable(let path) = file { return path }
            }
            throw ValidationError(
                "'--protocol' needs maelstrom-broadcast, which is neither beside this program nor "
                    + "in PATH: install it, or name it with '--bin'.")
        }
    }

    /// The folder of the running program, before and after resolving symbolic links, each with a
    /// final slash; empty if the program was started by its name alone, without a folder.
    private static var foldersOfThisProgram: [String] {
        guard let path = CommandLine.arguments.first, path.contains("/") else { return [] }
        return [path.pathParts.folder, FileIdentity.resolved(path).pathParts.folder]
    }

    /// The folders in `PATH`, such as `/usr/bin:/bin`, each with a final slash.
    private static var foldersInSearchPath: [String] {
        let searchPath = unsafe getenv("PATH").map { unsafe String(cString: $0) } ?? ""
        return searchPath.split(separator: ":").map { "\($0)/" }
    }
}
