import Files

/// The versions of some files at one moment, from which a later save can be noticed.
///
/// The dashboard polls `areOutdated` to reload a lesson or a protocol file that the user edits.
struct FileVersions: Sendable {
    /// The version of each path; nil if the file was missing.
    private var versions: [String: FileVersion?] = [:]

    init(_ paths: [String]) { add(paths) }

    /// Notes the present versions of those `paths` that are new.
    mutating func add(_ paths: [String]) {
        for path in paths where !versions.keys.contains(path) {
            versions.updateValue(FileVersion(path: path), forKey: path)
        }
    }

    /// True if a file has been saved, created or removed since.
    var areOutdated: Bool { versions.contains { FileVersion(path: $0.key) != $0.value } }

    /// Returns true if `path` can be read again now. It may be missing while an editor saves it.
    static func canReload(_ path: String) -> Bool {
        FileVersion(path: path) != nil && !TextFile.mayBlock(path: path)
    }
}
