/// A receiver of the lines that a `BroadcastService` writes, such as the output streams of a
/// process.
public protocol ServiceOutput: Sendable {
    /// Writes complete lines to stdout, each with its line break.
    ///
    /// Blocks until the output has accepted all of `lines`, so a slow reader slows the node down
    /// (backpressure). Throws if no more lines can ever be written.
    mutating func write(_ lines: [UInt8]) throws

    /// Writes a line to stderr, given without its line break.
    mutating func report(_ diagnostic: String)
}
