package import Files
package import JSON

/// Reads the lines of a file that has one JSON value per line, such as the tester's message log.
extension LineReader.Line {
    /// The value in the line. Throws if the line is not JSON, except for a last line without a line
    /// break, such as `{"src":"n`. That line counts as cut off, and gives nil.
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
