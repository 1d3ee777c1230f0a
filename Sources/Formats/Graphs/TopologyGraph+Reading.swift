package import Engine
import Files

/// Reads a graph from a file in any `GraphFormat`.
///
/// The parser of the format fills a `GraphBuilder`, which then makes the graph and its
/// `GraphMetadata`.
///
/// This is the entry to the folder `Graphs`. Read `GraphBuilder.swift` next, and then a parser:
/// `DOTParser`, `GraphJSONParser`, `GMLParser`, `GraphMLParser`, or `RowFileParser` for edge lists,
/// neighbour lists and matrices. `LinkLatencyReader` derives the latencies of links from a graph's
/// file, and `TopologyGraph+Writing.swift` writes graphs.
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
        _ text: String, called name: String?, format givenFormat: GraphFormat? = nil
    ) throws(GraphFileError) -> (graph: TopologyGraph, metadata: GraphMetadata) {
        var builder: GraphBuilder
        let format: GraphFormat
        let graph: TopologyGraph
        // A graph that was copied from Markdown may still have its fence of backticks.
        let bytes = Array(text.utf8).withPlainLineBreaks.withoutCodeFence
        do throws(GraphFileError) {
            (builder, format) = try parse(bytes, as: givenFormat)
            graph = try builder.finish()
            if givenFormat == nil, let doubt = builder.warnings.first(where: \.isDoubt) {
                throw GraphFileError(
                    "\(doubt.problem); to read the file as it is, give '--topology-format "
                        + "\(format.rawValue)'", line: doubt.line)
            }
        } catch {
            throw error.inFile(called: name)
        }

        var metadata = builder.metadata
        if !metadata.linkAttributes.isEmpty {
            let file = name ?? "graph"
            for remark in UnitMention.remarks(in: bytes) { builder.units.add(remark) }
            builder.units.apply(to: &metadata.linkAttributes, file: file)
            metadata.roundTripEvidence = RoundTripEvidence(
                in: bytes, file: file,
                ignoring: builder.nodeNames + metadata.linkAttributes.map(\.name))
        }
        metadata.hasSemicolons = builder.hasSemicolons
        metadata.format = format.rawValue
        metadata.isFormatGiven = givenFormat != nil
        metadata.warnings = builder.warnings.map { $0.inFile(called: name).description }
        return (graph, metadata)
    }

    /// Creates the graph that `text` describes in any format, ignoring warnings.
    package init(parsing text: String) throws(GraphFileError) {
        self = try Self.read(text, called: nil).graph
    }

    /// Runs the parser for `givenFormat`, or else for the format that the content suggests. Returns
    /// its result, and the format in which the file was read.
    private static func parse(
        _ bytes: [UInt8], as givenFormat: GraphFormat?
    ) throws(GraphFileError) -> (builder: GraphBuilder, format: GraphFormat) {
        let format = if let givenFormat { givenFormat } else { try GraphFormat(of: bytes) }
        switch format {
        case .dot: return (try DOTParser.parse(bytes), format)
        case .json: return (try GraphJSONParser.parse(bytes), format)
        case .gml: return (try GMLParser.parse(bytes), format)
        case .graphML: return (try GraphMLParser.parse(bytes), format)
        case .edgeList, .neighborList, .matrix:
            // These formats consist of rows, and so can JSON. If the user has given the format, it
            // decides whether `[[0, 1], [1, 0]]` is two links, two neighbour lists or a matrix.
            let isJSON = givenFormat != nil && (try? GraphFormat(of: bytes)) == .json
            if isJSON { return (try GraphJSONParser.parse(bytes, rowFormat: format), format) }

            let (builder, rowFormat) = try RowFileParser.parse(bytes, as: givenFormat)
            return (builder, rowFormat)
        }
    }
}

extension GraphFileError {
    /// Returns the error with the name of its file, which the parsers do not know.
    fileprivate func inFile(called name: String?) -> GraphFileError {
        GraphFileError(problem, line: line, file: name)
    }
}
