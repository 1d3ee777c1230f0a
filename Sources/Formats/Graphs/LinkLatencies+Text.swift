import ArgumentParser
package import Engine
import Text

/// The latencies of links in a stored run: `FILE:KIND:SHORTEST-LONGEST:NODES`, in microseconds.
///
/// NODES has an entry for each node, with `/` between them. With the kind `arcs`, an entry is a
/// list such as `1=8000,2=160000`, of targets and latencies. With `places`, it is `X,Y,Z` in
/// metres.
extension LinkLatencies {
    package var text: String {
        let (kind, entries): (String, [String])
        switch basis {
        case .arcs(let arcs):
            kind = "arcs"
            entries = arcs.map { list in
                list.map { "\($0.target.index)=\($0.latency.microseconds)" }.joined(separator: ",")
            }
        case .places(let places):
            kind = "places"
            entries = places.map(\.coordinates).map { "\($0.x),\($0.y),\($0.z)" }
        }
        let range = "\(givenRange.lowerBound.microseconds)-\(givenRange.upperBound.microseconds)"
        return [file.percentEncoded(keeping: "-/"), kind, range, entries.joined(separator: "/")]
            .joined(separator: ":")
    }

    /// Parses `text`. Throws a `ValidationError`.
    init(_ text: String, called name: String) throws {
        let parts = text[...].pieces(between: ":")
        let ends = parts.count == 4 ? parts[2].pieces(between: "-").compactMap(Self.latency) : []
        guard ends.count == 2, ends[0] <= ends[1],
            let basis = Self.basis(parts[1], of: parts[3].pieces(between: "/"))
        else {
            throw ValidationError(
                "the latencies of the links are damaged: they must be as in "
                    + "'net.csv:arcs:8000-8000:1=8000/0=8000'")
        }
        self.init(name: name, file: parts[0].percentDecoded, basis: basis, range: ends[0]...ends[1])
    }

    private static func basis(_ kind: Substring, of entries: [Substring]) -> Basis? {
        guard kind == "arcs" else {
            let places = entries.map { $0.pieces(between: ",").compactMap { Int32($0) } }
            guard kind == "places", places.allSatisfy({ $0.count == 3 }) else { return nil }
            return .places(places.map { EarthPoint(coordinates: SIMD3($0)) })
        }
        var lists = [[Arc]](repeating: [], count: entries.count)
        for (node, entry) in entries.enumerated() where !entry.isEmpty {
            for pair in entry.pieces(between: ",").map({ $0.pieces(between: "=") }) {
                guard pair.count == 2, let target = Int(digits: pair[0]), target < entries.count,
                    target > lists[node].last?.target.index ?? -1, let latency = latency(pair[1])
                else { return nil }
                lists[node].append(Arc(target: NodeID(target), latency: latency))
            }
        }
        return .arcs(lists)
    }

    private static func latency(_ text: Substring) -> TimeSpan? {
        Int(digits: text).map { TimeSpan.microseconds(Int64($0)) }
            .flatMap { $0 <= LinkLatencyReader.maximumLatency ? $0 : nil }
    }
}
