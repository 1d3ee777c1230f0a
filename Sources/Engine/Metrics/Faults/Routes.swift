/// The paths that values take while nothing goes wrong, as far as they are known. They consist of
/// the links that the protocol reports that it uses, or else of the topology's links.
///
/// `LateDeliveryLog` compares them with the `Obstacles`, through a `RouteMap` for the origin of
/// each value.
struct Routes: Equatable, Sendable {
    /// The time that a value takes over the routes.
    struct Pace: Equatable, Sendable {
        /// The latency of the slowest link, plus the longest wait at the sender.
        var nominalHopTime = TimeSpan.zero
        /// The time by which a message may be slow by chance, apart from the jitter of `delivery`.
        var tolerance = TimeSpan.zero
        var delivery = NetworkModel.Delivery.ideal

        /// Returns the longest time that a path usually takes.
        func longestTime(overHops hopCount: Int64) -> TimeSpan {
            nominalHopTime * hopCount + max(tolerance, delivery.maxJitter(overHops: hopCount))
        }
    }

    /// Entry i holds the nodes that node i sends to. The whole list is nil if the links are not
    /// known, so that any node may send to any other.
    var links: [[NodeID]]?
    /// True if nodes forward a value over all their links, and all links are equally fast. The
    /// value then arrives by a path with the fewest hops.
    var areShortest = false
    var pace = Pace()
    /// True if the hops tell the time that a value takes: in a flood over equal, constant links.
    var arePredictable = false
    /// True if a value that arrives by anti-entropy or another exchange counts as repaired. It is
    /// false if such exchanges are the normal way in which the protocol works.
    var countsAntiEntropyAsRepair = true
    /// True if nodes have a failure detector, and so avoid the peers that they have declared dead
    /// even after the fault has ended.
    var nodesDetectFailures = false

    var hasKnownLinks: Bool { links != nil }

    /// The longest time that one hop usually takes, including the wait at the sender.
    var hopTime: TimeSpan { pace.longestTime(overHops: 1) }

    /// True if the routes are taken to be the very paths of values, and so to tell which nodes a
    /// cut keeps waiting. Random delays can still make a value take another path.
    var areExact: Bool { hasKnownLinks && areShortest }
}

extension Routes {
    init(_ links: [[NodeID]]?, in scenario: Scenario) {
        let broadcast = scenario.broadcastProtocol
        let network = scenario.network

        // A node with random peers, or with a mesh of chosen neighbours, uses only some links.
        let usesAllLinks = broadcast.traits.routing != .random && !broadcast.traits.sending.hasMesh

        let slowestLink = network.meanLatencies.upperBound
        let waitAtSender = (broadcast.batching.interval ?? .zero) + broadcast.validationTime
        let pace = Pace(
            nominalHopTime: slowestLink + waitAtSender,
            tolerance: network.tolerance(onLinkOf: slowestLink), delivery: network.delivery)

        let floodsAtConstantPace =
            broadcast.rule.floods && network.constantLatency != nil && !network.hasBandwidthLimit

        // Exchanges are no repairs if the protocol has no other way to spread values, or if it
        // works towards a goal of its own, such as push-sum's average.
        let areExchangesNormal = broadcast.rule.sendsNothing || broadcast.traits.goal != nil
        self.init(
            links: links, areShortest: usesAllLinks && network.hasSingleMeanLatency,
            pace: pace,
            arePredictable: links != nil && floodsAtConstantPace,
            countsAntiEntropyAsRepair: !areExchangesNormal,
            nodesDetectFailures: scenario.detectsFailures)
    }
}

/// The routes of a value from one origin. If the routes `areShortest`, a value only follows links
/// that lead one hop further from the origin; any other link is a detour, and no route.
struct RouteMap: Sendable {
    private let routes: Routes
    private let nodeCount: Int
    /// Entry i is the number of hops from the origin to node i; empty if the links are not known.
    private(set) var hops: [Int32] = []
    private(set) var mostHops: Int32 = 0
    /// The nodes that the links connect to the origin while there is no fault.
    private var connectedNodes = NodeSet()

    /// Creates the routes from `origin`. O(links).
    init(_ routes: Routes, from origin: NodeID, nodeCount: Int) {
        self.routes = routes
        self.nodeCount = nodeCount
        guard let links = routes.links else { return }

        // Follow every link. The search is breadth-first, so it finds each node by a shortest path.
        var hops = [Int32](repeating: 0, count: nodeCount)
        connectedNodes = Self.search(links, from: NodeSet([origin])) { source, destination in
            hops[destination.index] = hops[source.index] + 1
            return true
        }
        self.hops = hops
        mostHops = hops.max() ?? 0
    }

    var connectsAllNodes: Bool { connectedNodes.count == nodeCount }

    /// Returns the nodes that have routes, all of which `obstacles` block for a value that the
    /// `sources` hold; none if the links are not known. O(links).
    func nodesWithoutRoute(from sources: NodeSet, despite obstacles: Obstacles) -> NodeSet {
        guard routes.hasKnownLinks else { return NodeSet() }
        return connectedNodes.subtracting(reach(from: sources, despite: obstacles))
    }

    /// Returns the nodes to which a route leads from `sources`, in spite of `obstacles`.
    func reach(from sources: NodeSet, despite obstacles: Obstacles) -> NodeSet {
        guard routes.hasKnownLinks else {
            return obstacles.reachableNodes(from: sources, nodeCount: nodeCount)
        }
        return reach(from: sources) { !obstacles.hinder(from: $0, to: $1) }
    }

    /// Returns `sources` and the nodes to which a route of open links leads from them. If the links
    /// are not known, it returns only `sources`.
    func reach(from sources: NodeSet, overLinksWhere isOpen: (NodeID, NodeID) -> Bool) -> NodeSet {
        guard let links = routes.links else { return sources }
        return Self.search(links, from: sources) { source, destination in
            let isDetour = routes.areShortest && hops[destination.index] != hops[source.index] + 1
            return !isDetour && isOpen(source, destination)
        }
    }

    /// Returns the nodes that a breadth-first search reaches. `follows` is called for each link to
    /// a node that has not been reached yet, and returns true if the search may take that link.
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
