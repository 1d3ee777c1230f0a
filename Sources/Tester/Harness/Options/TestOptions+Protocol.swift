import ArgumentParser
import Files
import Formats
import Platform
import Text

/// `--protocol`, which tests `maelstrom-broadcast` in place of the user's program.
extension TestOptions {
    /// The node's arguments that choose its protocol. Throws a `ValidationError` if it would refuse
    /// them.
    var protocolArguments: [String] {
        get throws {
            var settings = set.flatMap { ["--set", $0] } + (fanout.map { ["--fanout", $0] } ?? [])
            if legacyCopying { settings.append("--legacy-copying") }
            let chosen = `protocol`.map { ["--protocol", $0] } ?? []
            _ = try ScenarioOptions.parse(reading: chosen + settings, isTyped: true).scenario(
                knowsNodeCount: false)
            guard let name = `protocol` else { return [] }
            // Nodes start in another folder.
            return [
                "--protocol", Setting.isBuiltInProtocol(name) ? name : FileIdentity.resolved(name),
            ] + settings
        }
    }

    /// The path of the `maelstrom-broadcast` beside this program, or else of that in `PATH`.
    static var builtInNodePath: String {
        get throws {
            let program = CommandLine.arguments.first ?? ""
            let search = unsafe getenv("PATH").map { unsafe String(cString: $0) } ?? ""
            let beside =
                program.contains("/")
                ? [program, FileIdentity.resolved(program)].map(\.pathParts.folder) : []
            for folder in beside + search.split(separator: ":").map({ $0 + "/" }) {
                if case .executable(let path) = ProgramFile(path: folder + "maelstrom-broadcast") {
                    return path
                }
            }
            throw ValidationError(
                "'--protocol' needs maelstrom-broadcast, which is neither beside this program nor in PATH: install it, or name it with '--bin'."
            )
        }
    }

    static func isProtocolFile(_ path: String) -> Bool {
        BareWord.isProtocolFile(path)
            && (try? TextFile(path: path).text)?.contains("gossip_lab") == true
    }
}
