import ArgumentParser
import Engine
import Platform
import Text

/// Derives the latencies of links from a graph's file, as `--link-latency` asks:
///
/// * With `latency_ms`, from the column or link attribute of that name, such as the 8 in the row
///   `ams,fra,8`. Here, *column* stands for both.
/// * With `distance`, from the longitudes and latitudes of the nodes, at the speed of light in
///   fibre.
///
/// An *arc* is one direction of a link, with its latency. A *location* is a longitude and a
/// latitude, which the file may give for only some nodes. A *place* is a point in metres from the
/// Earth's centre, and every node gets one.
struct LinkLatencyReader {
    private typealias Arc = LinkLatencies.Arc

    /// The value of `--link-latency` that means the nodes' locations.
    static let distance = "distance"
    static let maximumLatency = TimeSpan.seconds(1_000)

    let graph: TopologyGraph
    let file: String
    /// The topology as it was read, without later edits.
    private let topology: ClusterTopology
    var metadata: GraphMetadata { topology.metadata }

    /// Nil unless `topology` was read from a file.
    init?(_ topology: ClusterTopology) {
        guard let given = topology.givenGraph else { return nil }
        // A graph can also be given as a word on the command line. It then has no file format.
        let wasReadFromFile = topology.metadata.format != nil
        guard wasReadFromFile else { return nil }

        graph = given.graph
        file = given.name
        self.topology = topology.base
    }

    /// The values of `--link-latency` that the file allows.
    var choices: [String] {
        let columnNames = metadata.linkAttributes.map(\.name)
        if metadata.locations.isEmpty { return columnNames }

        // With locations, `distance` means them, and hides a column of that name.
        return columnNames.filter { $0 != Self.distance } + [Self.distance]
    }

    /// Returns the latencies for `name`, the value of `--link-latency`. Throws a `ValidationError`.
    ///
    /// In a file without locations, `distance` can be the name of a column.
    func latencies(_ name: String) throws -> LinkLatencies {
        let basis: LinkLatencies.Basis
        let latencies: [TimeSpan]
        var isRoundTrip = false
        if name == Self.distance && !metadata.locations.isEmpty {
            let places = placesOfNodes()
            basis = .places(places)
            latencies = latenciesOfLinks(between: places)
        } else {
            guard let column = column(named: name) else { throw missingSourceError(name) }
            try checkUnit(of: column)
            isRoundTrip = metadata.roundTripEvidence.forColumn(column.name) == .certain
            let arcs = try arcs(in: column)
            basis = .arcs(arcs)
            latencies = arcs.joined().map(\.latency)
        }

        let range = (latencies.min() ?? .zero)...(latencies.max() ?? .zero)
        var result = LinkLatencies(name: name, file: file, basis: basis, range: range)
        result.isRoundTrip = isRoundTrip
        return result
    }

    private func checkUnit(of column: GraphMetadata.LinkAttribute) throws {
        guard let problem = column.unitProblem else { return }
        let isLength = LatencyUnit.wordForLength(inHeading: column.name) != nil
        let forLengths = isLength ? "; for kilometres of fibre, end the heading in '_km'" : ""
        throw ValidationError("\(problem)\(forLengths).")
    }

    /// Returns an error such as
    /// `net.csv has no longitudes and latitudes: '--link-latency' can be 'latency_ms'.`
    private func missingSourceError(_ name: String) -> ValidationError {
        let lack =
            name == Self.distance
            ? "no longitudes and latitudes"
            : "no column or attribute \(name.quotedExcerpt) with numbers"

        let advice: String
        if choices.isEmpty {
            // Without a header, a column is named by its number, so the 20 is in the column `3`.
            advice = "add a column with milliseconds, as in 'a b 20', and give '--link-latency 3'"
        } else {
            let list = choices.map(\.quotedExcerpt).listed(atMost: 8, separator: ", ")
            advice = "'--link-latency' can be \(list)"
        }
        return ValidationError("\(file) has \(lack): \(advice).")
    }

    // MARK: Columns

    /// A latency that an arc could have. The row `a,b,8` gives two candidates: from `a` to `b` as
    /// listed, and from `b` to `a` as the opposite.
    private struct Candidate: Comparable {
        enum Direction: Comparable {
            case asListed
            case opposite
        }

        let target: NodeID
        let direction: Direction
        let latency: TimeSpan

        /// Orders by target. For each target, the best candidate is first: a listed direction is
        /// better than an opposite one, and then a lower latency is better.
        static func < (left: Self, right: Self) -> Bool {
            (left.target, left.direction, left.latency)
                < (right.target, right.direction, right.latency)
        }
    }

    /// Returns the column called `name`, or else the first that differs only in letter case.
    func column(named name: String) -> GraphMetadata.LinkAttribute? {
        let columns = metadata.linkAttributes
        return columns.first { $0.name == name }
            ?? columns.first { $0.name.lowercased() == name.lowercased() }
    }

    /// Returns the arcs from each node that have a value in `column`. Each direction has the
    /// fastest value that is listed for it, or else that of the opposite direction.
    private func arcs(in column: GraphMetadata.LinkAttribute) throws -> [[Arc]] {
        let scale = Self.scale(of: column) ?? LatencyUnit.defaultScale
        let values = column.values.filter { $0.source != $0.target }
        let numbers = values.map { Self.number(in: $0.text[...], scale: scale) }

        // `1,200` is ambiguous, and the other numbers of the column may show what it means.
        var notation = LatencyNotation(hasSemicolons: metadata.hasSemicolons)
        for case let number? in numbers { notation.observe(number) }

        var candidatesByNode = [[Candidate]](repeating: [], count: graph.nodeCount)
        for (value, number) in zip(values, numbers) {
            guard let number, let latency = notation.latency(of: number) else {
                // A cell that was parsed fails only if the column leaves its meaning open.
                let isAmbiguous = number != nil
                throw badValueError(value, columnName: column.name, isAmbiguous: isAmbiguous)
            }
            candidatesByNode[value.source.index].append(
                Candidate(target: value.target, direction: .asListed, latency: latency))
            candidatesByNode[value.target.index].append(
                Candidate(target: value.source, direction: .opposite, latency: latency))
        }
        return candidatesByNode.map(Self.bestArcs(among:))
    }

    /// Returns the arc of the best candidate for each target, by ascending target.
    private static func bestArcs(among candidates: [Candidate]) -> [Arc] {
        var arcs: [Arc] = []
        for candidate in candidates.sorted() where arcs.last?.target != candidate.target {
            arcs.append(Arc(target: candidate.target, latency: candidate.latency))
        }
        return arcs
    }

    /// Returns an error such as
    /// `net.csv: the link from 'a' to 'b' has '-4' in 'ms', but a latency is a single number …`.
    private func badValueError(
        _ value: GraphMetadata.LinkValue, columnName: String, isAmbiguous: Bool
    ) -> ValidationError {
        let source = topology.nodeNames[value.source].quotedExcerpt
        let target = topology.nodeNames[value.target].quotedExcerpt
        let problem =
            isAmbiguous
            ? "which \(LatencyNumber.ambiguityMessage(for: value.text[...]))"
            : "but a latency is a single number from 0 to \(Self.maximumLatency.spaced), such as "
                + "12.5 for milliseconds, or 80us"
        return ValidationError(
            "\(file): the link from \(source) to \(target) has \(value.text.quotedExcerpt) in "
                + "\(columnName.quotedExcerpt), \(problem).")
    }

    // MARK: Cells

    // A cell's latency has the cell's own unit, or else the unit of its column in the graph's file
    // (see `GraphFileUnits`), or else milliseconds. A length stands for the time that light takes
    // through that much fibre.
    //
    //     heading     cell    latency
    //     weight      80us    80 microseconds
    //     delay_us    80      80 microseconds
    //     weight      80      80 milliseconds
    //     lengthKm    2000    10 milliseconds

    /// Parses a cell such as `12,5`, `80us` or `2000 km` in a column with `scale`; nil if the
    /// cell is no latency.
    static func number(in cell: Substring, scale: Double) -> LatencyNumber? {
        guard let number = CellNumber(cell) else { return nil }
        return try? LatencyNumber(number) { try latency(in: $0, scale: scale) }
    }

    /// Parses a number that has a decimal point and no separators, such as `12.5` or `80us`.
    private static func latency(in text: String, scale: Double) throws -> TimeSpan {
        let unit = text[...].trailingLetters
        guard let count = Double(String(text.dropLast(unit.count)).trimmed),
            let microsecondsPerUnit = unit.isEmpty ? scale : LatencyUnit.microseconds(per: unit)
        else { throw ValidationError("it is no latency") }

        let total = count * microsecondsPerUnit
        guard (0...Double(maximumLatency.microseconds)).contains(total) else {
            throw ValidationError("it is out of range")
        }
        return .microseconds(Int64(total.rounded()))
    }

    /// Returns the microseconds that a 1 without a unit stands for in `column`; nil if the file
    /// names no unit for it.
    static func scale(of column: GraphMetadata.LinkAttribute) -> Double? {
        LatencyUnit.microseconds(perUnitInHeading: column.name)
            ?? column.unit.flatMap { LatencyUnit.microseconds(per: $0[...]) }
    }

    // MARK: Places

    /// A unit vector from the centre of the Earth, with z towards the North Pole.
    private typealias UnitVector = SIMD3<Double>

    private func latenciesOfLinks(between places: [EarthPoint]) -> [TimeSpan] {
        var latencies: [TimeSpan] = []
        for (node, neighbors) in graph.neighbors.enumerated() {
            for neighbor in neighbors {
                latencies.append(places[node].latency(to: places[neighbor.index]))
            }
        }
        return latencies
    }

    /// Returns the place of each node, by the first rule that applies:
    ///
    /// 1. Its location in the file.
    /// 2. If links connect it to a node with a location: the middle of its neighbours that were
    ///    placed before it, working outwards from the nodes with a location.
    /// 3. The middle of all nodes with a location.
    private func placesOfNodes() -> [EarthPoint] {
        // Entry i is nil as long as node i is not placed.
        var vectors = metadata.locations.map { location in location.map(Self.unitVector(to:)) }
        let middleOfAll = Self.middle(of: vectors.compactMap(\.self))
        placeAmidNeighbors(&vectors)

        return vectors.map { vector in
            let metres = (vector ?? middleOfAll) * EarthPoint.radius
            return EarthPoint(coordinates: SIMD3(metres, rounding: .toNearestOrEven))
        }
    }

    /// Fills in missing vectors by a breadth-first search from the nodes that have a vector. The
    /// search follows links in both directions.
    private func placeAmidNeighbors(_ vectors: inout [UnitVector?]) {
        var adjacentNodes = graph.neighbors.map { $0.map(\.index) }
        for (node, neighbors) in graph.neighbors.enumerated() {
            for neighbor in neighbors { adjacentNodes[neighbor.index].append(node) }
        }

        var frontier = vectors.indices.filter { vectors[$0] != nil }
        while !frontier.isEmpty {
            let reached = Set(frontier.flatMap { adjacentNodes[$0] })
            frontier = reached.filter { vectors[$0] == nil }.sorted()

            // Compute all middles first, so that the nodes of a frontier do not affect each other.
            let middles = frontier.map { node in
                Self.middle(of: adjacentNodes[node].compactMap { vectors[$0] })
            }
            for (node, middle) in zip(frontier, middles) { vectors[node] = middle }
        }
    }

    /// Converts a longitude (x) and a latitude (y) in degrees.
    private static func unitVector(to location: TopologyGraph.Position) -> UnitVector {
        let longitude = location.x * .pi / 180
        let latitude = location.y * .pi / 180
        return [cos(latitude) * cos(longitude), cos(latitude) * sin(longitude), sin(latitude)]
    }

    /// Returns the mean direction of `vectors`, or the North Pole if they cancel out.
    private static func middle(of vectors: [UnitVector]) -> UnitVector {
        let sum = vectors.reduce(.zero, +)
        let length = (sum * sum).sum().squareRoot()
        let northPole: UnitVector = [0, 0, 1]
        return length < 1e-9 ? northPole : sum / length
    }
}
