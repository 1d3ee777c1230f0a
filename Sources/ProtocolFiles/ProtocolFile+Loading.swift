package import Engine
package import Files
import JSON
import Synchronization
import Text

extension ProtocolFile {
    /// The latest version of each file, with the versions of its sources. A sweep names the same
    /// file in thousands of scenarios.
    private static let loaded = Mutex<[String: (file: ProtocolFile, versions: [FileVersion?])]>([:])

    /// Runs the file at `path`, and returns its protocol with the default settings.
    ///
    /// A file is code. Call this only for a path that the user has typed. The `seed` is that
    /// of the first run, which then need not load the file again.
    package static func load(_ path: String, seed: UInt64) throws(ProtocolFailure) -> ProtocolFile {
        if let known = loaded.withLock({ $0[path] }), known.versions == known.file.sourceVersions {
            return known.file
        }
        let version = FileVersion(path: path)
        let code: String
        do {
            code = try TextFile(path: path).text
        } catch {
            let isElsewhere = !path.isAbsolutePath && !LineFile.exists(at: path)
            let advice =
                " in \(FileIdentity.resolved(".")); if it is in another folder, give its absolute path"
            throw ProtocolFailure("\(error)\(isElsewhere ? advice : "")", in: path)
        }
        let runner = try PythonRunner(path: path, code: code, seed: seed)
        let file = ProtocolFile(
            path: path, hash: runner.loadReply.value(at: "hash")?.stringOrEmpty ?? "",
            declarations: Declarations(runner.loadReply), runner: runner)
        loaded.withLock { $0[path] = (file, [version] + file.sourceVersions.dropFirst()) }
        return file
    }

    /// Creates the file that a stored run names, without its code. Running it is a failure.
    package init(absent path: String, hash: String) {
        self.init(path: path, hash: hash, declarations: nil, runner: AbsentRunner(path: path))
    }

    /// Returns the sentence that asks for the file of a stored run.
    package static func missingCodeMessage(for path: String) -> String {
        "the run's protocol is a file, and stored data never starts code: if you trust the file, "
            + "add '--protocol \(path)'"
    }

    /// Sends empty requests to a Python process, and waits for each reply.
    package func echo(count: Int) throws(ProtocolFailure) {
        try (runner as? PythonRunner)?.echo(count: count)
    }

    /// The present versions of the file and of those that it imports. They change with each save.
    package var sourceVersions: [FileVersion?] {
        (declarations?.paths ?? []).map(FileVersion.init(path:))
    }
}
