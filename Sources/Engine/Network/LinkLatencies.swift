/// A latency for each link of a graph, as the graph's file gives them: either directly, or through
/// the places of the nodes on the Earth. A `NetworkModel` uses them in place of its single mean.
///
/// The latencies also cover pairs of nodes that the file does not link. They stay in force when the
/// topology changes.
package struct LinkLatencies: Hashable, Sendable {
    /// One direction of a link.
    package struct Arc: Hashable, Sendable {
        package let target: NodeID
        package let latency: TimeSpan

        package init(target: NodeID, latency: TimeSpan) {
            self.target = target
            self.latency = latency
        }
    }

    /// The data from which the latencies are computed.
    package enum Basis: Hashable, Sendable {
        /// Entry i holds the arcs from node i, by ascending target. A message between two nodes
        /// without a direct arc takes the fastest path over several arcs.
        case arcs([[Arc]])
        /// Entry i is the place of node i. A message follows the great circle.
        case places([EarthPoint])
    }

    /// The value of `--link-latency`: the name of the file's column that has the latencies, or
    /// `distance` if they follow from places.
    package let name: String
    /// The name of the graph's file.
    package let file: String
    package let basis: Basis
    /// True if the file gives round-trip times. The latencies of arcs and the `range` are then
    /// halved, but not the latencies between places.
    package var isRoundTrip = false
    /// The lowest and highest latency of the links that the file lists, before any halving.
    package let givenRange: ClosedRange<TimeSpan>

    package init(name: String, file: String, basis: Basis, range: ClosedRange<TimeSpan>) {
        self.name = name
        self.file = file
        self.basis = basis
        givenRange = range
    }

    /// Hashes only the name. Equality still compares all properties.
    package func hash(into hasher: inout Hasher) { hasher.combine(name) }

    package var nodeCount: Int {
        switch basis {
        case .arcs(let arcs): arcs.count
        case .places(let places): places.count
        }
    }

    /// The `givenRange` as one-way latencies.
    package var range: ClosedRange<TimeSpan> {
        oneWay(givenRange.lowerBound)...oneWay(givenRange.upperBound)
    }

    private func oneWay(_ latency: TimeSpan) -> TimeSpan { isRoundTrip ? latency / 2 : latency }

    /// Returns the latency from `source` to `destination`; nil if no path leads there. `routes`
    /// keeps the paths that were found, for later calls.
    ///
    /// Messages to and from a service, which is numbered after the nodes, have no latency.
    func latency(from source: NodeID, to destination: NodeID, routes: inout RouteCache) -> TimeSpan?
    {
        let involvesService = max(source, destination).index >= nodeCount
        if source == destination || involvesService { return .zero }

        switch basis {
        case .places(let places):
            return places[source.index].latency(to: places[destination.index])
        case .arcs(let arcs):
            let given =
                Self.directLatency(to: destination, among: arcs[source.index])
                ?? routes.time(from: source, to: destination, arcs)
            return given.map(oneWay)
        }
    }

    /// Returns the latency of the arc to `target`, by binary search; nil if there is no such arc.
    private static func directLatency(to target: NodeID, among arcs: [Arc]) -> TimeSpan? {
        var low = 0
        var high = arcs.count
        while low < high {
            let middle = (low + high) / 2
            if arcs[middle].target < target { low = middle + 1 } else { high = middle }
        }
        guard low < arcs.count, arcs[low].target == target else { return nil }
        return arcs[low].latency
    }
}
