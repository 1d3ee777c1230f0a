import Engine
import Platform

/// Places the nodes of a graph on the Earth, for `--link-latency distance`.
///
/// A *location* is a longitude and a latitude from the graph's file, which may give one for only
/// some nodes. A *place* is a point in metres from the Earth's centre, and every node gets one.
extension LinkLatencyReader {
    /// A unit vector from the centre of the Earth, with z towards the North Pole.
    private typealias UnitVector = SIMD3<Double>

    /// Returns the latency of each link, given the place of each node.
    func latenciesOfLinks(between places: [EarthPoint]) -> [TimeSpan] {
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
    func placesOfNodes() -> [EarthPoint] {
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
