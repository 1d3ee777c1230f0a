import Platform
import SystemPackage

extension Stat {
    /// Creates the status of the file at `path`, following symbolic links; nil if there is no such
    /// file, or if it cannot be examined.
    init?(path: String) {
        guard let status = try? Stat(FilePath(path)) else { return nil }
        self = status
    }

    func checkIsRegular() throws(SystemFailure) {
        if type == .directory { throw SystemFailure("it is a directory: give the name of a file") }
        if type != .regular { throw SystemFailure("it is not a regular file") }
    }

    var identity: FileIdentity {
        .existing(
            device: UInt64(truncatingIfNeeded: deviceID.rawValue), number: UInt64(inode.rawValue))
    }
}
