import ArgumentParser
import Engine
import Platform
import Text

/// Derives the latencies of links from a graph's file: from a column, or from the nodes' locations.
struct LinkLatencyReader {
    /// The value of `--link-latency` that means the nodes' locations.
    static let distance = "distance"
    /// No link is slower, so a larger number is in another unit, or no latency at all.
    static let maximumLatency = TimeSpan.seconds(1_000)
    /// The metres in each unit of length.
    private static let metres: [String: Double] = [
        "km": 1_000, "kilometers": 1_000, "kilometres": 1_000, "meters": 1, "metres": 1,
        "mi": 1_609.344, "miles": 1_609.344,
    ]

    private let graph: TopologyGraph
    private let file: String
    private let overlay: Overlay
    private var metadata: GraphMetadata { overlay.metadata }

    /// Creates the reader; nil unless the topology was read from a file.
    init?(_ overlay: Overlay) {
        guard let given = overlay.givenGraph, overlay.metadata.format != nil else { return nil }
        (graph, file, self.overlay) = (given.graph, given.name, overlay.base)
    }

    /// Returns the latencies that `name` stands for. Throws a `ValidationError`.
    func latencies(_ name: String) throws -> LinkLatencies {
        if usesLocations(name) {
            let places = places
            let latencies = graph.neighbors.indices.flatMap { node in
                graph.neighbors[node].map { places[node].latency(to: places[$0.index]) }
            }
            return result(name, .places(places), latencies)
        }
        guard let attribute = attribute(name) else { throw missing(name) }
        let arcs = try arcs(of: attribute)
        return result(name, .arcs(arcs), arcs.joined().map(\.latency))
    }

    private func result(
        _ name: String, _ basis: LinkLatencies.Basis, _ latencies: [TimeSpan]
    ) -> LinkLatencies {
        let range = (latencies.min() ?? .zero)...(latencies.max() ?? .zero)
        return LinkLatencies(name: name, file: file, basis: basis, range: range)
    }

    private func usesLocations(_ name: String) -> Bool {
        name == Self.distance && !metadata.locations.isEmpty
    }

    private func attribute(_ name: String) -> GraphMetadata.LinkAttribute? {
        let attributes = metadata.linkAttributes
        return attributes.first { $0.name == name }
            ?? attributes.first { $0.name.lowercased() == name.lowercased() }
    }

    /// The values of `--link-latency` that the file allows.
    var choices: [String] {
        let names = metadata.linkAttributes.map(\.name)
        return metadata.locations.isEmpty
            ? names : names.filter { $0 != Self.distance } + [Self.distance]
    }

    private func missing(_ name: String) -> ValidationError {
        let lack =
            name == Self.distance
            ? "no longitudes and latitudes"
            : "no column or attribute \(name.quotedExcerpt) with numbers"
        let advice =
            choices.isEmpty
            ? "add a column with milliseconds, as in 'a b 20', and give '--link-latency 3'"
            : "'--link-latency' can be \(choices.map(\.quotedExcerpt).listed(atMost: 8, separator: ", "))"
        return ValidationError("\(file) has \(lack): \(advice).")
    }

    // MARK: Columns

    /// Returns the arcs that have a value. Each direction has the fastest value that is listed for
    /// it, or else that of the opposite direction.
    private func arcs(of attribute: GraphMetadata.LinkAttribute) throws -> [[LinkLatencies.Arc]] {
        let scale = Self.microseconds(perUnitIn: attribute.name) ?? 1_000
        let values = attribute.values.filter { $0.source != $0.target }
        let numbers = values.map { Self.number($0.text[...], scale: scale) }
        var notation = LatencyNotation(hasSemicolons: metadata.hasSemicolons)
        for case let number? in numbers { notation.observe(number) }
        var lists = [[(target: NodeID, rank: Int, latency: TimeSpan)]](
            repeating: [], count: graph.nodeCount)
        for (value, number) in zip(values, numbers) {
            guard let latency = number.flatMap(notation.latency) else {
                let ends = [value.source, value.target].map { overlay.nodeNames[$0].quotedExcerpt }
                let problem =
                    number == nil
                    ? "but a latency is a single number from 0 to \(Self.maximumLatency.spaced), such as "
                        + "12.5 for milliseconds, or 80us"
                    : "which \(LatencyNumber.ambiguityMessage(for: value.text[...]))"
                throw ValidationError(
                    "\(file): the link from \(ends[0]) to \(ends[1]) has "
                        + "\(value.text.quotedExcerpt) in \(attribute.name.quotedExcerpt), \(problem)."
                )
            }
            lists[value.source.index].append((value.target, 0, latency))
            lists[value.target.index].append((value.source, 1, latency))
        }
        return lists.map { list in
            var arcs: [LinkLatencies.Arc] = []
            for entry in list.sorted(by: <) where arcs.last?.target != entry.target {
                arcs.append(LinkLatencies.Arc(target: entry.target, latency: entry.latency))
            }
            return arcs
        }
    }

    /// Parses a number with an optional unit. Without one, it counts `scale` microseconds.
    private static func number(_ cell: Substring, scale: Double) -> LatencyNumber? {
        guard let number = CellNumber(cell) else { return nil }
        return try? LatencyNumber(number) { text in
            let unit = text.suffix(text.reversed().prefix(while: \.isLetter).count)
            guard let count = Double(String(text.dropLast(unit.count)).trimmed),
                let scale = unit.isEmpty ? scale : microseconds(per: unit),
                (0...Double(maximumLatency.microseconds)).contains(count * scale)
            else { throw ValidationError("it is no latency") }
            return .microseconds(Int64((count * scale).rounded()))
        }
    }

    /// Returns true if `word` is a unit of time or of length. In capitals, `US` is a country.
    static func isUnit(_ word: String) -> Bool {
        word.utf8.count < 16 && word != "US"
            && (metres[word.lowercased()] != nil || OptionText.Unit(name: word[...]) != nil)
    }

    /// Returns the unit that a heading such as `delay_us`, `Latency (s)` or `lengthKm` ends with.
    private static func microseconds(perUnitIn heading: String) -> Double? {
        words(in: heading).last.flatMap { microseconds(per: $0[...]) }
    }

    /// Returns the latency per unit of time, or of the length of a fibre.
    private static func microseconds(per unit: Substring) -> Double? {
        if let length = metres[unit.lowercased()] {
            return length / EarthPoint.metresPerMicrosecond
        }
        guard let time = OptionText.Unit(name: unit),
            time.nanosecondCount <= OptionText.Unit.seconds.nanosecondCount
        else { return nil }
        return Double(time.nanosecondCount) / 1_000
    }

    /// Splits a heading at signs and at the humps of camel case, into lower case.
    private static func words(in heading: String) -> [String] {
        heading.matches(of: #/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+/#).map { $0.output.lowercased() }
    }

    // MARK: Locations

    /// The places of the nodes. A node without a location is in the middle of its neighbours that
    /// are nearer to one, or else of all nodes that have one.
    private var places: [EarthPoint] {
        var directions = metadata.locations.map { location in
            location.map { location -> SIMD3<Double> in
                let (longitude, latitude) = (location.x * .pi / 180, location.y * .pi / 180)
                return [
                    cos(latitude) * cos(longitude), cos(latitude) * sin(longitude), sin(latitude),
                ]
            }
        }
        let centre = directions.compactMap(\.self).reduce(.zero, +)
        var links = graph.neighbors.map { $0.map(\.index) }
        for (node, list) in graph.neighbors.enumerated() {
            for other in list { links[other.index].append(node) }
        }
        var front = directions.indices.filter { directions[$0] != nil }
        while !front.isEmpty {
            front = Set(front.flatMap { links[$0] }).filter { directions[$0] == nil }.sorted()
            let sums = front.map { links[$0].compactMap { directions[$0] }.reduce(.zero, +) }
            for (node, sum) in zip(front, sums) { directions[node] = Self.normalized(sum) }
        }
        return directions.map { direction in
            let metres = (direction ?? Self.normalized(centre)) * EarthPoint.radius
            return EarthPoint(coordinates: SIMD3(metres, rounding: .toNearestOrEven))
        }
    }

    private static func normalized(_ vector: SIMD3<Double>) -> SIMD3<Double> {
        let length = (vector * vector).sum().squareRoot()
        return length < 1e-9 ? [0, 0, 1] : vector / length
    }

    // MARK: Warnings

    /// Returns the remarks on the latencies of `network`, or on a column that it does not use.
    func warnings(in network: NetworkModel) -> [String] {
        guard let latencies = network.linkLatencies else {
            guard network.latencyMap == nil, let name = likelyLatency?.name else { return [] }
            return [
                "\(file): the numbers in the column \(name.quotedExcerpt) are ignored, and every link takes "
                    + "\(network.latency.mean.spaced); '--link-latency \(name.shellQuoted)' uses them "
                    + "as latencies"
            ]
        }
        guard latencies.file == file else { return [] }
        guard case .arcs(let arcs) = latencies.basis else {
            let count = metadata.locations.count { $0 == nil }
            let subject = count.groupedWithNoun("node has", plural: "nodes have")
            return count == 0
                ? [] : ["\(file): \(subject) no location; each is placed amid its neighbours"]
        }
        return remarks(onColumn: latencies, arcs: arcs, in: network).map { "\(file): \($0)" }
    }

    private func remarks(
        onColumn latencies: LinkLatencies, arcs: [[LinkLatencies.Arc]], in network: NetworkModel
    ) -> [String] {
        let (name, words) = (latencies.name.quotedExcerpt, Self.words(in: latencies.name))
        var remarks: [String] = []
        let lacking = TopologyGraph(
            neighbors: zip(graph.neighbors, arcs).enumerated().map { node, lists in
                let known = Set(lists.1.map(\.target))
                return lists.0.filter { $0.index != node && !known.contains($0) }
            }
        ).linkCount
        if lacking > 0 {
            remarks.append(
                "\(lacking.groupedWithNoun("link has", plural: "links have")) no \(name); each takes the "
                    + "fastest path over the others, or else \(network.latency.mean.spaced)")
        }
        if !latencies.isRoundTrip, words.contains(where: ["rtt", "ping", "round"].contains) {
            remarks.append("\(name) is taken as one way; '--round-trip' halves it")
        }
        if Self.microseconds(perUnitIn: latencies.name) == nil,
            words.contains(where: ["distance", "dist", "length"].contains)
        {
            remarks.append(
                "\(name) is taken as milliseconds; for kilometres, end the name in '_km'")
        }
        return remarks
    }

    /// The column that probably holds latencies: by its name, or else a weight that varies.
    private var likelyLatency: GraphMetadata.LinkAttribute? {
        let hints = ["latency", "latencies", "latenz", "delay", "rtt", "ping", "lag", "ms", "km"]
        let attributes = metadata.linkAttributes
        return attributes.first { Self.words(in: $0.name).contains(where: hints.contains) }
            ?? attributes.first { attribute in
                ["3", "weight", "cost", "time", "distance"].contains(attribute.name.lowercased())
                    && attribute.values.contains { $0.text != attribute.values[0].text }
                    && attribute.values.allSatisfy {
                        Self.number($0.text[...], scale: 1_000) != nil
                    }
            }
    }
}
