/// The files of durable nodes, each of which keeps the values of one node's clients.
///
/// A durable node is a node whose values survive a crash. A `BroadcastService` opens the file of
/// its own node at `init`, and the later calls are about that file.
public protocol ServiceStorage: Sendable {
    /// Returns the path of a node's file, for error messages.
    func path(of node: String) -> String

    /// Opens the file of a node, and returns its contents; empty if it is new.
    ///
    /// Throws if that is impossible or another process is using the file.
    mutating func open(_ node: String) throws -> [UInt8]

    /// Removes everything after the first `length` bytes of the open file.
    mutating func truncate(to length: Int) throws

    /// Appends `bytes` to the open file, or nothing if it throws.
    mutating func append(_ bytes: [UInt8]) throws

    /// Syncs the file, so that everything appended survives a power failure. Throws if that is
    /// uncertain.
    mutating func synchronize() throws
}
