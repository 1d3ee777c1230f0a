import Files

/// The versions of some files at one moment, from which a later save can be noticed.
struct FileVersions: Sendable {
    /// The version of each path; nil if the file was missing.
    private var versions: [String: FileVersion?] = [:]

    init(_ paths: [String]) { add(paths) }

    /// Notes the present versions of those `paths` that are new.
    mutating func add(_ paths: [String]) {
        for path in paths where !versions.keys.contains(path) {
            // `updateValue` also stores a nil version, so a missing file is watched too.
            versions.updateValue(FileVersion(path: path), forKey: path)
        }
    }

    /// True if a file has been saved, created or removed since its version was noted.
    var areOutdated: Bool { versions.contains { FileVersion(path: $0.key) != $0.value } }

    /// Returns true if `path` can be read again now. It cannot if it is a pipe or a device, or if
    /// it is missing, as it may be while an editor saves it.
    static func canReload(_ path: String) -> Bool {
        let exists = FileVersion(path: path) != nil
        return exists && !TextFile.mayBlock(path: path)
    }
}
