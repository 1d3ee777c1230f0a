import ArgumentParser
import Engine
import Files

extension LatencyMapParser {
    /// Parses the map in a stored run or a printed command, which a person may have edited.
    static func parseStoredMap(from text: String, fileName: String) throws -> LatencyMap {
        try LatencyMap(description: text, name: fileName)
            ?? parseMap(from: text, fileName: fileName)
    }

    /// Reads the latency map in the file at `path`, which may also be the file's contents as one
    /// word: `inline:dc.map:eu%20us%2080`. Throws a `ValidationError`.
    static func readMap(fromFileAt path: String) throws -> LatencyMap {
        guard !path.isEmpty else { throw ValidationError("it must be the path of a file") }
        if let file = InlineFile(word: path) {
            return try parseStoredMap(from: file.contents, fileName: file.name)
        }

        do {
            let text = try TextFile(path: FileScope.current.path(of: path)).text
            return try parseMap(from: text, fileName: path)
        } catch let failure as SystemFailure {
            throw ValidationError("\(path): \(failure)")
        }
    }
}
