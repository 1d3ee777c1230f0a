package import Files
package import JSON

extension LineReader.Line {
    /// The value in the line; nil if the file was cut off within it. Throws if it is not JSON.
    package var json: JSONValue? {
        get throws(JSONSyntaxError) {
            do {
                return try JSONValue(parsing: bytes[...])
            } catch {
                if end == .endOfFile { return nil }
                throw error
            }
        }
    }
}
