import Engine
import Files
import Formats
import ProtocolFiles
import Text

/// Loads the latest saves of protocol files, and picks the warnings that are new to the user.
///
/// Loading starts the file's code, and the model asks in every turn. So each result, even a
/// failure, is kept until one of its sources changes.
struct ProtocolFileLoader: Sendable {
    private struct LoadedFile: Sendable {
        let sources: FileVersions
        let result: Result<ProtocolFile, ProtocolFailure>
    }

    /// The latest attempt to load each protocol file, by its path.
    private var loadedFiles: [String: LoadedFile] = [:]
    /// The warnings that the user has seen since the latest replay.
    private var shownWarnings: Set<String> = []

    /// Returns `files`, with each file that has new code replaced by its new version. If a file
    /// cannot be loaded, it stays as it is, and `failure` is the last such error.
    mutating func latestVersions(of files: [ProtocolFile?], seed: UInt64, using slowWork: SlowWork)
        -> (files: [ProtocolFile?], failure: ProtocolFailure?)
    {
        var latest = files
        var lastFailure: ProtocolFailure?
        for (index, file) in files.enumerated() {
            guard let file, let result = load(file, seed: seed, using: slowWork) else { continue }
            switch result {
            case .success(let saved):
                let hasNewCode = saved.hash != file.hash
                if hasNewCode { latest[index] = saved.keepingSettings(of: file) }
            case .failure(let failure): lastFailure = failure
            }
        }
        return (latest, lastFailure)
    }

    /// Returns the latest save of `file`, which is loaded again only if its sources have changed.
    /// Returns nil if loading was interrupted, or if there is no result yet and the file cannot be
    /// read now.
    private mutating func load(_ file: ProtocolFile, seed: UInt64, using slowWork: SlowWork)
        -> Result<ProtocolFile, ProtocolFailure>?
    {
        let path = file.path
        let cached = loadedFiles[path]
        let needsLoading = cached?.sources.areOutdated ?? true
        guard needsLoading, FileVersions.canReload(path) else { return cached?.result }

        // The sources are the file and the modules that it imports.
        var sources = FileVersions(file.declarations?.paths ?? [])
        // Only an interruption throws. A mistake in the file is in the `Result`.
        let result = try? slowWork.run(watching: sources) { _ in
            Result { () throws(ProtocolFailure) in try ProtocolFile.load(path, seed: seed) }
        }
        guard let result else { return nil }

        // Also watch the paths that this attempt has revealed.
        switch result {
        case .success(let saved):
            sources.add(saved.declarations?.paths ?? [])
        case .failure(let failure):
            // The file may import a module that does not exist yet. Creating that module changes
            // the folder, so the folder is watched too: `dir/.` for `dir/a.py`, and `.` for `a.py`.
            let folder = path.pathParts.folder + "."
            sources.add([failure.path, folder])
        }
        loadedFiles[path] = LoadedFile(sources: sources, result: result)
        return result
    }

    mutating func takeUnseenWarning(among warnings: [String]) -> String? {
        guard let next = warnings.first(where: { !shownWarnings.contains($0) }) else { return nil }
        shownWarnings.insert(next)
        return next
    }

    /// Makes all warnings new again, because they now concern other code.
    mutating func forgetWarnings() { shownWarnings = [] }
}
