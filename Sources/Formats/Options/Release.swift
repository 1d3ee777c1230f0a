import CRelease

package enum Release {
    /// The version number of all programs.
    package static let version = "0.16.0"

    /// The version as `--version` prints it: `1.2.0`, or `1.2.0 (1a2b3c4)` if the build names its
    /// commit.
    package static var description: String {
        let commit = unsafe String(cString: release_commit())
        return commit.isEmpty ? version : "\(version) (\(commit))"
    }
}
