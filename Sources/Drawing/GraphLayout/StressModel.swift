/// The distances that pairs of nodes in a connected graph should have in a drawing, and a way to
/// move the nodes towards them.
///
/// Two nodes that are h hops apart should be drawn at distance h. Each such wish is a term, which
/// acts like a spring. The stress of a layout is the weighted sum of the terms' squared errors.
/// `relax` lowers it by stochastic gradient descent (Zheng, Pawar and Goodman, "Graph drawing by
/// stochastic gradient descent", 2018).
struct StressModel {
    /// The wish that two nodes be `distance` apart.
    private struct Term {
        let first: Int32
        let second: Int32
        let distance: Float
        /// The weight with which the term moves each of its nodes; 0 leaves the node in place.
        /// `first` is always a movable node, so `firstWeight` also weights the term's error.
        let firstWeight: Float
        let secondWeight: Float
    }

    /// The largest number of nodes for which the model is *dense*: it has terms for all pairs, and
    /// not only for nearby nodes and pivots.
    static let maxDenseNodeCount = 700

    private static let lastStep = 0.004
    /// The number of terms from which `relax` saves time by making about half as many epochs.
    private static let termCountForFewerEpochs = 5_000
    /// The number of terms from which `relax` saves time by not shuffling them again.
    private static let termCountForNoShuffling = 50_000

    private var terms: [Term] = []
    private var random = LayoutRandom()
    /// The largest distance of a term, and at least 1.
    private var longestDistance = 1.0

    var termCount: Int { terms.count }

    /// Creates the terms of nodes at most `maxHops` apart. Node i never moves if `isFixed[i]`.
    ///
    /// In a large graph, a node has terms only with the nodes near it and, if `maxHops` sets no
    /// limit, with a few far-apart nodes, the `Pivots`. Each pivot stands for the nodes around it
    /// (Ortmann, Klimenta and Brandes, "A sparse stress model", 2016).
    init(_ graph: LayoutGraph, isFixed: [Bool]? = nil, maxHops: Int = .max) {
        let isFixed = isFixed ?? [Bool](repeating: false, count: graph.nodeCount)
        let isDense = graph.nodeCount <= Self.maxDenseNodeCount

        addNearTerms(of: graph, isFixed: isFixed, maxHops: maxHops, isDense: isDense)
        let hasHopLimit = maxHops != .max
        if !isDense && !hasHopLimit { addPivotTerms(of: graph, isFixed: isFixed) }
        shuffle()
    }

    // MARK: Creating the terms

    /// Adds a term that wants two nodes `hops` apart. Its weight for each of them is 1 / hops²,
    /// times that node's factor. A factor of 0 thus leaves the node in place.
    private mutating func addTerm(
        _ first: Int, _ second: Int, hops: Int, firstFactor: Float, secondFactor: Float
    ) {
        let distance = Float(hops)
        let weight = 1 / (distance * distance)
        longestDistance = max(longestDistance, Double(hops))
        terms.append(
            Term(
                first: Int32(first), second: Int32(second), distance: distance,
                firstWeight: firstFactor * weight, secondWeight: secondFactor * weight))
    }

    /// Searches from each movable node, and adds terms with the nodes that it finds within
    /// `maxHops`. A search covers all nodes in a dense model, and otherwise the nearest ones.
    ///
    /// Two movable nodes that are sure to find each other share one term, which moves both. Any
    /// other term moves only the node from which the search started.
    private mutating func addNearTerms(
        of graph: LayoutGraph, isFixed: [Bool], maxHops: Int, isDense: Bool
    ) {
        let count = graph.nodeCount
        let nearCount = isDense ? count : Self.sparseNearCount(nodeCount: count)

        // Each search writes its distances into this array, and needs it to be all `unreached`.
        var hops = [Int](repeating: LayoutGraph.unreached, count: count)
        for node in 0..<count where !isFixed[node] {
            // The search finds at least the node itself and all its neighbours.
            let limit = max(nearCount, graph.neighbors[node].count + 1)
            for other in graph.search(from: [node], hops: &hops, limit: limit) {
                let distance = hops[other]
                hops[other] = LayoutGraph.unreached  // For the next search.
                guard other != node, distance <= maxHops else { continue }

                // The search from `other` is sure to find `node` if it covers all nodes, or if the
                // two are neighbours. A fixed node makes no search.
                let findEachOther = (isDense || distance == 1) && !isFixed[other]
                if !findEachOther {
                    addTerm(node, other, hops: distance, firstFactor: 1, secondFactor: 0)
                } else if node < other {  // The lower node adds the shared term.
                    addTerm(node, other, hops: distance, firstFactor: 1, secondFactor: 1)
                }
            }
        }
    }

    /// Adds terms that move each node to its distance from each pivot, but do not move the pivot.
    ///
    /// A pivot's *region* is the nodes to which it is the nearest pivot. For a node that is 6 hops
    /// away, the pivot stands in for the region's nodes within 3 hops of the pivot, half as far.
    /// So the term's weight is multiplied by the number of those nodes.
    private mutating func addPivotTerms(of graph: LayoutGraph, isFixed: [Bool]) {
        let pivots = Pivots(of: graph, count: Self.pivotCount(nodeCount: graph.nodeCount))
        for (pivotIndex, hops) in pivots.hops.enumerated() {
            // Entry d becomes the number of nodes in the region within d hops of the pivot.
            var countWithin = [Float](repeating: 0, count: (hops.max() ?? 0) + 1)
            for node in hops.indices where pivots.nearest[node] == pivotIndex {
                countWithin[hops[node]] += 1
            }
            for distance in countWithin.indices.dropFirst() {
                countWithin[distance] += countWithin[distance - 1]
            }

            // The pivot's neighbours already have a term with it.
            for node in hops.indices where hops[node] > 1 && !isFixed[node] {
                addTerm(
                    node, pivots.nodes[pivotIndex], hops: hops[node],
                    firstFactor: countWithin[hops[node] / 2], secondFactor: 0)
            }
        }
    }

    /// Returns the number of nearest nodes with which each node of a large graph has terms. It
    /// aims at 300,000 such terms in all, which limits the time of `relax`.
    private static func sparseNearCount(nodeCount: Int) -> Int {
        max(4, min(100, 300_000 / nodeCount))
    }

    /// Returns the number of pivots of a large graph. It aims at 600,000 terms with pivots in all.
    private static func pivotCount(nodeCount: Int) -> Int { max(6, min(150, 600_000 / nodeCount)) }

    /// Puts the terms in random order (Fisher–Yates).
    private mutating func shuffle() {
        for index in terms.indices { terms.swapAt(index, random.next(below: index + 1)) }
    }

    // MARK: First steps for `relax`

    /// A step size that can rearrange the whole layout: even the longest term makes its full move.
    var rearrangingStep: Double { longestDistance * longestDistance }

    /// A step size that keeps the rough shape of a large layout: short terms, at least those of up
    /// to 2 hops (2² = 4), make their full move, but long terms only a part of it.
    var moderateStep: Double { max(4, longestDistance) }

    /// The step size for placing nodes among fixed ones. It is twice `rearrangingStep`, so all
    /// terms keep making their full move until the step size has fallen by half.
    var stepAroundFixedNodes: Double { 2 * longestDistance * longestDistance }

    // MARK: Moving the nodes

    /// Moves the points towards less stress, with links of length 1.
    ///
    /// An *epoch* applies every term once. Each term moves its nodes by a fraction of its error:
    /// the step size times its weight, 1 / hops², up to a limit. The step size falls from epoch to
    /// epoch. A large `firstStep` rearranges the whole layout, and a small one only refines it.
    mutating func relax(_ points: inout [LayoutPoint], firstStep: Double) {
        // Each epoch multiplies the step size by `decay`, so that the last epoch has `lastStep`.
        let lastEpoch = terms.count < Self.termCountForFewerEpochs ? 64 : 32
        let decay = Self.root(of: Self.lastStep / firstStep, degree: lastEpoch)

        let shufflesAgain = terms.count < Self.termCountForNoShuffling
        var step = firstStep
        for epoch in 0...lastEpoch {
            if shufflesAgain && epoch % 2 == 0 { shuffle() }
            for term in terms {
                let first = Int(term.first)
                let second = Int(term.second)
                var offset = points[first] - points[second]
                // Points in the same place need some direction in which to separate.
                if offset.x == 0 && offset.y == 0 { offset = random.point() * 1e-3 }

                // `move` is half of the error, (length - distance) / 2, along the line between the
                // nodes. If both make the full move, they end up at the term's distance.
                let length = max(1e-9, offset.length)
                let move = offset * (0.5 - 0.5 * Double(term.distance) / length)
                points[first] = points[first] - move * min(1, step * Double(term.firstWeight))
                points[second] = points[second] + move * min(1, step * Double(term.secondWeight))
            }
            step *= decay
        }
    }

    /// Returns a root of `value` whose `degree` is a power of two, by repeated square roots.
    private static func root(of value: Double, degree: Int) -> Double {
        degree == 1 ? value : root(of: value.squareRoot(), degree: degree / 2)
    }

    func stress(of points: [LayoutPoint]) -> Double {
        var sum = 0.0
        for term in terms {
            let length = (points[Int(term.first)] - points[Int(term.second)]).length
            let error = length - Double(term.distance)
            sum += Double(term.firstWeight) * error * error
        }
        return sum
    }

    /// Returns the points at the scale that has the least stress.
    func scaled(_ points: [LayoutPoint]) -> [LayoutPoint] {
        // By least squares, the factor is Σ(weight × distance × length) / Σ(weight × length²). The
        // divisor starts just above 0, in case all lengths are 0.
        var product = 0.0
        var square = Double.leastDivisor
        for term in terms {
            let length = (points[Int(term.first)] - points[Int(term.second)]).length
            product += Double(term.firstWeight * term.distance) * length
            square += Double(term.firstWeight) * length * length
        }
        return points.map { $0 * (product / square) }
    }
}
