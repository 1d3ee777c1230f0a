/// The distances that pairs of nodes in a connected graph should have, and their minimization by
/// stochastic gradient descent (Zheng, Pawar and Goodman, "Graph drawing by stochastic gradient
/// descent", 2018).
struct StressModel {
    private struct Term {
        let first: Int32
        let second: Int32
        let distance: Float
        /// The weight with which the term moves each of its nodes.
        let firstWeight: Float
        let secondWeight: Float
    }

    /// The largest number of nodes for which all pairs have a term.
    static let denseLimit = 700

    private var terms: [Term] = []
    private var random = LayoutRandom()
    private(set) var longestDistance = 1.0

    var termCount: Int { terms.count }

    /// Creates the terms of nodes at most `reach` hops apart. Nodes that are `fixed` never move.
    ///
    /// In a large graph, a node has terms only with the nodes near it and with pivots, which stand
    /// for the nodes around them (Ortmann, Klimenta and Brandes, "A sparse stress model", 2016).
    init(_ graph: LayoutGraph, fixed: [Bool]? = nil, reach: Int = .max) {
        let count = graph.nodeCount
        let fixed = fixed ?? [Bool](repeating: false, count: count)
        let isDense = count <= Self.denseLimit
        let nearCount = isDense ? count : max(4, min(100, 300_000 / count))
        var hops = [Int](repeating: -1, count: count)
        for node in 0..<count where !fixed[node] {
            let limit = max(nearCount, graph.neighbors[node].count + 1)
            for other in graph.search(from: [node], hops: &hops, limit: limit) {
                let isMutual = (isDense || hops[other] == 1) && !fixed[other]
                if other != node, hops[other] <= reach, !isMutual || other > node {
                    add(node, other, hops: hops[other], weights: (1, isMutual ? 1 : 0))
                }
                hops[other] = -1
            }
        }
        if !isDense && reach == .max { addPivots(of: graph, fixed: fixed) }
        shuffle()
    }

    private mutating func add(_ first: Int, _ second: Int, hops: Int, weights: (Float, Float)) {
        let distance = Float(hops)
        let weight = 1 / (distance * distance)
        longestDistance = max(longestDistance, Double(hops))
        terms.append(
            Term(
                first: Int32(first), second: Int32(second), distance: distance,
                firstWeight: weights.0 * weight, secondWeight: weights.1 * weight))
    }

    private mutating func addPivots(of graph: LayoutGraph, fixed: [Bool]) {
        let pivots = Pivots(of: graph, count: max(6, min(150, 600_000 / graph.nodeCount)))
        for (index, hops) in pivots.hops.enumerated() {
            // Entry d is the number of the pivot's own nodes within d hops.
            var within = [Float](repeating: 0, count: (hops.max() ?? 0) + 1)
            for node in hops.indices where pivots.nearest[node] == index { within[hops[node]] += 1 }
            for distance in within.indices.dropFirst() { within[distance] += within[distance - 1] }
            for node in hops.indices where hops[node] > 1 && !fixed[node] {
                add(
                    node, pivots.nodes[index], hops: hops[node],
                    weights: (within[hops[node] / 2], 0))
            }
        }
    }

    private mutating func shuffle() {
        for index in terms.indices { terms.swapAt(index, random.next(below: index + 1)) }
    }

    /// Moves the points towards less stress, with links of length 1. A term is satisfied at once
    /// while the step size is above the square of its distance.
    mutating func relax(_ points: inout [LayoutPoint], firstStep: Double) {
        // The step size falls geometrically, in 2^roots epochs.
        let roots = terms.count < 5_000 ? 6 : 5
        var (step, decay) = (firstStep, 0.004 / firstStep)
        for _ in 0..<roots { decay = decay.squareRoot() }
        for epoch in 0...(1 << roots) {
            if terms.count < 50_000 && epoch % 2 == 0 { shuffle() }
            for term in terms {
                let (first, second) = (Int(term.first), Int(term.second))
                var offset = points[first] - points[second]
                if offset.x == 0 && offset.y == 0 { offset = random.point() * 1e-3 }
                let length = max(1e-9, offset.length)
                let move = offset * (0.5 - 0.5 * Double(term.distance) / length)
                points[first] = points[first] - move * min(1, step * Double(term.firstWeight))
                points[second] = points[second] + move * min(1, step * Double(term.secondWeight))
            }
            step *= decay
        }
    }

    /// Returns the weighted sum of the squared errors.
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
        var (product, square) = (0.0, 1e-100)
        for term in terms {
            let length = (points[Int(term.first)] - points[Int(term.second)]).length
            product += Double(term.firstWeight * term.distance) * length
            square += Double(term.firstWeight) * length * length
        }
        return points.map { $0 * (product / square) }
    }
}
