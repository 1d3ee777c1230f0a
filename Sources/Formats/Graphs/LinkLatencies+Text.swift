import ArgumentParser
package import Engine
import Text

/// The latencies of links as one word, so that a stored run does not need the graph's file:
/// `FILE:KIND:SHORTEST-LONGEST:NODES`, with times in microseconds.
///
/// For example, `net.csv:arcs:8000-8000:1=8000/0=8000` has two nodes that are 8 ms apart.
///
/// NODES has an entry for each node, with `/` between them. KIND names the `Basis`:
///
/// - `arcs`: The entry `1=8000,2=160000` says that the node has an arc of 8 ms to node 1, and an
///   arc of 160 ms to node 2.
/// - `places`: An entry is the node's place on the Earth, as `X,Y,Z` in metres from the centre.
extension LinkLatencies {
    // MARK: Writing

    package var text: String {
        let kind: String
        let entries: [String]
        switch basis {
        case .arcs(let arcsByNode):
            kind = "arcs"
            entries = arcsByNode.map(Self.entry(for:))
        case .places(let places):
            kind = "places"
            entries = places.map(\.coordinates).map { "\($0.x),\($0.y),\($0.z)" }
        }

        let range = "\(givenRange.lowerBound.microseconds)-\(givenRange.upperBound.microseconds)"
        let parts = [
            file.percentEncoded(keeping: "-/"), kind, range, entries.joined(separator: "/"),
        ]
        return parts.joined(separator: ":")
    }

    private static func entry(for arcs: [Arc]) -> String {
        arcs.map { "\($0.target.index)=\($0.latency.microseconds)" }.joined(separator: ",")
    }

    // MARK: Reading

    /// Parses a word such as `net.csv:arcs:8000-8000:1=8000/0=8000`. `name` is the value of
    /// `--link-latency`, such as the column `latency_ms`. Throws a `ValidationError`.
    init(_ text: String, called name: String) throws {
        let parts = text[...].pieces(between: ":")
        guard parts.count == 4, let range = Self.parseRange(parts[2]),
            let basis = Self.parseBasis(kind: parts[1], entries: parts[3].pieces(between: "/"))
        else {
            throw ValidationError(
                "the latencies of the links are damaged: they must be as in "
                    + "'net.csv:arcs:8000-8000:1=8000/0=8000'")
        }
        self.init(name: name, file: parts[0].percentDecoded, basis: basis, range: range)
    }

    /// Parses `8000-160000`.
    private static func parseRange(_ text: Substring) -> ClosedRange<TimeSpan>? {
        let bounds = text.pieces(between: "-")
        guard bounds.count == 2, let shortest = parseLatency(bounds[0]),
            let longest = parseLatency(bounds[1]), shortest <= longest
        else { return nil }
        return shortest...longest
    }

    private static func parseBasis(kind: Substring, entries: [Substring]) -> Basis? {
        switch kind {
        case "arcs": parseArcs(entries).map(Basis.arcs)
        case "places": parsePlaces(entries).map(Basis.places)
        default: nil
        }
    }

    /// Parses entries such as `1=8000,2=160000`, whose targets must be nodes in ascending order. A
    /// node without arcs has an empty entry.
    private static func parseArcs(_ entries: [Substring]) -> [[Arc]]? {
        var arcsByNode = [[Arc]](repeating: [], count: entries.count)
        for (node, entry) in entries.enumerated() where !entry.isEmpty {
            for text in entry.pieces(between: ",") {
                guard let arc = parseArc(text, nodeCount: entries.count) else { return nil }
                if let previous = arcsByNode[node].last, previous.target >= arc.target {
                    return nil
                }
                arcsByNode[node].append(arc)
            }
        }
        return arcsByNode
    }

    /// Parses `1=8000`.
    private static func parseArc(_ text: Substring, nodeCount: Int) -> Arc? {
        let fields = text.pieces(between: "=")
        guard fields.count == 2, let target = Int(digits: fields[0]), target < nodeCount,
            let latency = parseLatency(fields[1])
        else { return nil }
        return Arc(target: NodeID(target), latency: latency)
    }

    /// Parses entries such as `4746979,-717913,4188144`.
    private static func parsePlaces(_ entries: [Substring]) -> [EarthPoint]? {
        var places: [EarthPoint] = []
        for entry in entries {
            let fields = entry.pieces(between: ",")
            guard fields.count == 3, let x = Int32(fields[0]), let y = Int32(fields[1]),
                let z = Int32(fields[2])
            else { return nil }
            places.append(EarthPoint(coordinates: SIMD3(x, y, z)))
        }
        return places
    }

    /// Parses microseconds, such as `8000`; nil if the latency exceeds the limit for links.
    private static func parseLatency(_ text: Substring) -> TimeSpan? {
        guard let microseconds = Int(digits: text) else { return nil }
        let latency = TimeSpan.microseconds(Int64(microseconds))
        return latency <= LinkLatencyReader.maximumLatency ? latency : nil
    }
}
