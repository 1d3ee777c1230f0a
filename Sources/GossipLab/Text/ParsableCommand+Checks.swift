import ArgumentParser
import Files
import Formats

/// A file of the command line, with the words for it in an error message.
private struct NamedFile {
    /// The words: `'run.json'`, `'--output run.json'` or `standard output`.
    let name: String
    /// Equal for all paths that lead to the same file.
    let identity: FileIdentity
}

/// The check that keeps a subcommand from overwriting one of its own files.
extension ParsableCommand {
    /// Throws a `ValidationError` if the command would write to a file that the command line also
    /// names elsewhere, even by a different path. Standard output counts as such a file.
    ///
    /// `outputs` has each option with its path, such as `["--output": "run.json"]`; the path is nil
    /// if the option was not given. `inputs` may contain `-` for standard input.
    func checkFilesDiffer(
        outputs: KeyValuePairs<String, String?> = [:], inputs: [String] = []
    ) throws {
        var earlierFiles: [NamedFile] = []
        for path in inputs where path != "-" {
            earlierFiles.append(NamedFile(name: "'\(path)'", identity: FileIdentity(path: path)))
        }

        var writtenFiles: [NamedFile] = []
        for (option, path) in outputs {
            guard let path else { continue }
            writtenFiles.append(
                NamedFile(name: "'\(option) \(path)'", identity: FileIdentity(path: path)))
        }
        if let identity = FileIdentity.standardOutput {
            writtenFiles.append(NamedFile(name: "standard output", identity: identity))
        }

        // Two inputs may be the same file, but an output must differ from all other files.
        for file in writtenFiles {
            if let other = earlierFiles.first(where: { $0.identity == file.identity }) {
                throw ValidationError(
                    "\(other.name) and \(file.name) are the same file: name another.")
            }
            earlierFiles.append(file)
        }
    }
}
