package import Files
package import JSON

/// Reads the lines of a file that has one JSON value per line, such as the tester's message log.
extension LineReader.Line {
    /// The value in the line; nil if the file was cut off within it. Throws if it is not JSON.
    package var json: JSONValue? {
        get throws(JSONSyntaxError) {
            do {
                return try JSONValue(parsing: bytes[...])
            } catch {
                let isCutOff = end == .endOfFile
                if isCutOff { return nil }
                throw error
            }
        }
    }
}
