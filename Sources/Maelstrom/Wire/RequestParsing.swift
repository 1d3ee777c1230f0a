/// A benchmark of the node's parser alone, without the work that a request causes.
public enum RequestParsing {
    /// Parses a line of Maelstrom's protocol, and returns true if it is a valid request.
    public static func isRequest(_ line: ArraySlice<UInt8>) -> Bool {
        guard let packet = try? Packet(parsing: line) else { return false }
        return (try? Request(body: packet.body)) != nil
    }
}
