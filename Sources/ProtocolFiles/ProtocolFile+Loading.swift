package import Engine
package import Files
import JSON
import Synchronization
import Text

/// The loading of a protocol file, as in `--protocol fanout.py`.
///
/// This is the entry to the module `ProtocolFiles`. A path goes into `load`, and a `ProtocolFile`
/// comes out. The Python side is the embedded package `gossip_lab`, in the folder `Kit`. Read
/// `PythonRunner.swift` next, and then `LiveNodes.swift`.
///
/// A file's *sources* are the file itself and the user's files that it imports. The file is loaded
/// again only if the `FileVersion` of one of them has changed.
///
/// Python is a child process, not a library. The programs thus need not link to it, use the
/// packages of the user's environment, and survive a handler that crashes or never returns.
extension ProtocolFile {
    private struct LoadedFile {
        let file: ProtocolFile
        let versionsAtLoading: [FileVersion?]

        var isUpToDate: Bool { versionsAtLoading == file.sourceVersions }
    }

    /// The latest loading of each file, by its path. It is kept because a sweep over many settings
    /// names the same file in thousands of scenarios.
    private static let loadedFiles = Mutex<[String: LoadedFile]>([:])

    /// Runs the file at `path`, and returns its protocol with the default settings.
    ///
    /// Loading executes the file, so call this only for a path that the user has typed. Pass the
    /// `seed` of the first run, so that this run can use the process that has loaded the file.
    package static func load(_ path: String, seed: UInt64) throws(ProtocolFailure) -> ProtocolFile {
        if let known = loadedFiles.withLock({ $0[path] }), known.isUpToDate { return known.file }

        let versionBeforeReading = FileVersion(path: path)
        let runner = try PythonRunner(path: path, code: readCode(at: path), seed: seed)
        let file = ProtocolFile(
            path: path, hash: runner.loadReply.text(at: "hash"),
            declarations: Declarations(runner.loadReply), runner: runner)

        // The file itself is the first source. Its version from before the reading is kept, so that
        // a save during the loading counts as a change.
        let versions = [versionBeforeReading] + file.sourceVersions.dropFirst()
        loadedFiles.withLock { $0[path] = LoadedFile(file: file, versionsAtLoading: versions) }
        return file
    }

    private static func readCode(at path: String) throws(ProtocolFailure) -> String {
        do {
            return try TextFile(path: path).text
        } catch {
            let mayBeElsewhere = !path.isAbsolutePath && !LineFile.exists(at: path)
            guard mayBeElsewhere else { throw ProtocolFailure("\(error)", in: path) }

            let workingFolder = FileIdentity.resolved(".")
            let advice = "if it is in another folder, give its absolute path"
            throw ProtocolFailure("\(error) in \(workingFolder); \(advice)", in: path)
        }
    }

    /// Creates a placeholder for a file that a stored run names. Its code is not loaded, and an
    /// attempt to run it fails with `missingCodeMessage`.
    package init(absent path: String, hash: String) {
        self.init(path: path, hash: hash, declarations: nil, runner: AbsentRunner(path: path))
    }

    /// Returns the sentence that asks for the file of a stored run.
    package static func missingCodeMessage(for path: String) -> String {
        "the run's protocol is a file, and stored data never starts code: if you trust the file, "
            + "add '--protocol \(path)'"
    }

    /// Sends empty requests to a Python process, and waits for each reply. The benchmark times
    /// these round trips. Does nothing for a placeholder, which has no `PythonRunner`.
    package func echo(count: Int) throws(ProtocolFailure) {
        try (runner as? PythonRunner)?.echo(count: count)
    }

    /// The present versions of the file and of those that it imports. They change with each save.
    package var sourceVersions: [FileVersion?] {
        (declarations?.paths ?? []).map(FileVersion.init(path:))
    }
}
