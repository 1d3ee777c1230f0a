/// The place where nodes keep the values that clients have broadcast, so that the values survive a
/// crash. Each node has one file there.
///
/// When Maelstrom's `init` request tells a `BroadcastService` its node's name, the service calls
/// `open` with that name. `truncate`, `append` and `synchronize` then act on the opened file.
public protocol ServiceStorage: Sendable {
    /// Returns the path of a node's file, for error messages.
    func path(of node: String) -> String

    /// Opens the file of a node, and returns its contents; empty if it is new.
    ///
    /// Throws if that is impossible or another process is using the file.
    mutating func open(_ node: String) throws -> [UInt8]

    /// Removes everything after the first `length` bytes of the open file.
    mutating func truncate(to length: Int) throws

    /// Appends `bytes` to the open file. If it throws, none of the bytes have been appended.
    mutating func append(_ bytes: [UInt8]) throws

    /// Syncs the file, so that everything appended survives a power failure. Throws if the
    /// bytes may not have reached the disk.
    mutating func synchronize() throws
}
