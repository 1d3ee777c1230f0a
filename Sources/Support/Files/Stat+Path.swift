import Platform
import SystemPackage

extension Stat {
    /// Creates the status of the file at `path`, following symbolic links; nil if there is no such
    /// file, or if it cannot be examined.
    init?(path: String) {
        guard let status = try? Stat(FilePath(path)) else { return nil }
        self = status
    }

    /// Returns the status of the file at `path`; nil if there is no such file. Throws if that is
    /// unknown, as for a cycle of symbolic links.
    static func ifPresent(at path: String) throws(SystemFailure) -> Stat? {
        do {
            return try SystemFailure.wrappingErrors { try Stat(FilePath(path)) }
        } catch {
            guard error.isMissing else { throw error }
            return nil
        }
    }

    func checkIsRegular() throws(SystemFailure) {
        if type == .directory { throw SystemFailure("it is a directory: give the name of a file") }
        if type != .regular { throw SystemFailure("it is not a regular file: choose another name") }
    }

    var identity: FileIdentity {
        .existing(
            device: UInt64(truncatingIfNeeded: deviceID.rawValue), number: UInt64(inode.rawValue))
    }
}
