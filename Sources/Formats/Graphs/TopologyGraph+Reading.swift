package import Engine
import Files
import Text

extension TopologyGraph {
    /// Reads the graph in the file at `path`; `-` is standard input. Without `format`, the content
    /// decides the format.
    ///
    /// Errors and warnings begin with the path and, if they concern one line, its number.
    package static func read(
        file path: String, format: GraphFormat? = nil
    ) throws(GraphFileError) -> (graph: TopologyGraph, metadata: GraphMetadata) {
        let text: String
        do {
            text = try TextFile(path: path).text
        } catch {
            throw GraphFileError("\(error)", file: path)
        }
        return try read(text, called: path, format: format)
    }

    /// Parses `text`, the contents of the file called `name`, like `read(file:)`.
    package static func read(
        _ text: String, called name: String?, format given: GraphFormat? = nil
    ) throws(GraphFileError) -> (graph: TopologyGraph, metadata: GraphMetadata) {
        var builder = GraphBuilder()
        let graph: TopologyGraph
        var format: GraphFormat
        do throws(GraphFileError) {
            let bytes = Array(text.utf8).withPlainLineBreaks.withoutCodeFence
            if let given { format = given } else { format = try GraphFormat(of: bytes) }
            switch format {
            case .dot: builder = try DOTParser.parse(bytes)
            case .json: builder = try GraphJSONParser.parse(bytes)
            case .gml: builder = try GMLParser.parse(bytes)
            case .graphML: builder = try GraphMLParser.parse(bytes)
            case _ where given != nil && (try? GraphFormat(of: bytes)) == .json:
                builder = try GraphJSONParser.parse(bytes, rowFormat: given)
            case .edgeList, .neighborList, .matrix:
                (builder, format) = try RowFileParser.parse(bytes, as: given)
            }
            graph = try builder.finish()
        } catch {
            throw GraphFileError(error.problem, line: error.line, file: name)
        }
        var metadata = builder.metadata
        metadata.hasSemicolons = builder.hasSemicolons
        (metadata.format, metadata.isFormatGiven) = (format.rawValue, given != nil)
        metadata.warnings = builder.warnings.map {
            GraphFileError($0.problem, line: $0.line, file: name).description
        }
        return (graph, metadata)
    }

    /// Creates the graph that `text` describes in any format, ignoring warnings.
    package init(parsing text: String) throws(GraphFileError) {
        self = try Self.read(text, called: nil).graph
    }
}

/// A mistake in a graph file.
package struct GraphFileError: Error, Equatable, CustomStringConvertible {
    package let problem: String
    /// The line number, counted from 1; 0 if the mistake is not in a single line.
    package let line: Int
    package let file: String?

    init(_ problem: String, line: Int = 0, file: String? = nil) {
        (self.problem, self.line, self.file) = (problem, line, file)
    }

    /// `net.dot:3: …`, or `line 3: …` without a file.
    package var description: String {
        guard let file else { return line > 0 ? "line \(line): \(problem)" : problem }
        return line > 0 ? "\(file):\(line): \(problem)" : "\(file): \(problem)"
    }
}

extension String {
    /// The start of the text in quotes, for a message.
    var quotedExcerpt: String {
        "'\(String(unicodeScalars.prefix(80)).shortened(to: 40).terminalEscaped)'"
    }

    /// The text without white space at its ends, and with one space for each run inside.
    var withSingleSpaces: String {
        utf8.split { $0 <= 0x20 }.map { String(decoding: $0, as: UTF8.self) }.joined(separator: " ")
    }
}

extension [UInt8] {
    /// Returns the number of the line with the byte at `offset`. O(offset).
    func line(at offset: Int) -> Int { 1 + prefix(offset).count { $0 == 0x0A } }
}
