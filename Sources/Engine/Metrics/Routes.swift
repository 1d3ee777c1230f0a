/// The ways that values take while nothing goes wrong, as far as the protocol makes them known.
/// They are the links that its `ProtocolMonitor` reports, or else those of the topology.
///
/// `DeliveryLog` compares them with the active faults, its `Obstacles`, to find the nodes that a
/// fault keeps waiting. It does so through a `RouteMap` for the origin of each value.
struct Routes: Equatable, Sendable {
    /// Entry i holds the nodes that node i sends to; nil if it may send to any node.
    var links: [[NodeID]]?
    /// True if a value goes over all links at once, and so arrives by a shortest path.
    var areShortest = false
    /// The time within which a value that is spreading reaches a further node.
    var hop = TimeSpan.zero
    /// True unless the periodic exchanges are the protocol itself, and so repair nothing.
    var hasRepairs = true
    /// True if nodes avoid the peers that they have lost, even after the fault has ended.
    var outlastFaults = false

    /// True if the routes show each delivery that a cut delays.
    var areExact: Bool { links != nil && areShortest }
}

extension Routes {
    /// Creates the routes over `links` under the settings of `scenario`.
    init(_ links: [[NodeID]]?, in scenario: Scenario) {
        let spreading = scenario.broadcastProtocol
        let network = scenario.network
        let usesAllLinks = spreading.traits.routing != .random && !spreading.traits.sending.hasMesh
        let latency = network.meanLatencies.upperBound
        let wait = (spreading.batching.interval ?? .zero) + spreading.validationTime
        self.init(
            links: links, areShortest: usesAllLinks && network.hasEqualLinks,
            hop: latency + wait + network.tolerance(onLinkOf: latency),
            hasRepairs: !spreading.rule.sendsNothing && spreading.traits.goal == nil,
            outlastFaults: scenario.detectsFailures)
    }
}

/// The routes of a value from one origin. If the routes `areShortest`, a value only follows links
/// that lead one hop further from the origin; any other link is a detour, and no route.
struct RouteMap: Sendable {
    let origin: NodeID
    private let routes: Routes
    private let nodeCount: Int
    /// Entry i is the distance from the origin to node i; empty if the links are not known.
    private var hops: [Int32] = []
    /// The nodes to which the links lead.
    private var linkedNodes = NodeSet()

    /// Creates the routes from `origin`. O(links).
    init(_ routes: Routes, from origin: NodeID, nodeCount: Int) {
        self.origin = origin
        self.routes = routes
        self.nodeCount = nodeCount
        guard let links = routes.links else { return }

        var hops = [Int32](repeating: 0, count: nodeCount)
        linkedNodes = Self.search(links, from: NodeSet([origin])) { source, destination in
            hops[destination.index] = hops[source.index] + 1
            return true
        }
        self.hops = hops
    }

    /// Returns the nodes to which `obstacles` leave no route from any of the `sources`. O(links).
    func nodesCutOff(from sources: NodeSet, by obstacles: Obstacles) -> NodeSet {
        let separated = obstacles.reach(from: sources, nodeCount: nodeCount)
            .complement(nodeCount: nodeCount)
        guard routes.links != nil else { return separated }
        return separated.union(linkedNodes.subtracting(reach(from: sources, despite: obstacles)))
    }

    /// Returns the nodes to which a route leads from `sources`, in spite of `obstacles`.
    func reach(from sources: NodeSet, despite obstacles: Obstacles) -> NodeSet {
        guard routes.links != nil else {
            return obstacles.reach(from: sources, nodeCount: nodeCount)
        }
        return reach(from: sources) { !obstacles.block(from: $0, to: $1) }
    }

    /// Returns `sources` and the nodes to which a route of open links leads from them.
    func reach(from sources: NodeSet, where isOpen: (NodeID, NodeID) -> Bool) -> NodeSet {
        guard let links = routes.links else { return sources }
        return Self.search(links, from: sources) { source, destination in
            let isDetour = routes.areShortest && hops[destination.index] != hops[source.index] + 1
            return !isDetour && isOpen(source, destination)
        }
    }

    /// Returns the nodes that a breadth-first search reaches. `follows` is called for each link to
    /// a node that has not been reached yet.
    private static func search(
        _ links: [[NodeID]], from starts: NodeSet, where follows: (NodeID, NodeID) -> Bool
    ) -> NodeSet {
        var reached = starts
        var queue = Array(starts)[...]
        while let node = queue.popFirst() {
            for next in links[node.index] where !reached.contains(next) && follows(node, next) {
                reached.insert(next)
                queue.append(next)
            }
        }
        return reached
    }
}
