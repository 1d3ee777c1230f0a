/// A few nodes that are far from each other, and the hops from them to all nodes of a connected
/// graph.
///
/// The distances to these pivots stand in for the distances between all pairs of nodes, which would
/// take quadratic time. They give a first layout, and the long distances in a large `StressModel`.
struct Pivots {
    /// The number of steps of the power iteration. More steps give more exact eigenvectors.
    private static let iterationCount = 100

    /// Entry k is the node that is pivot k.
    private(set) var nodes: [Int] = []
    /// `hops[k][i]` is the distance from pivot k to node i.
    private(set) var hops: [[Int]] = []
    /// Entry i is k if pivot k is the nearest to node i.
    private(set) var nearest: [Int]

    /// Chooses node 0, and then each further pivot as far as possible from the previous ones.
    init(of graph: LayoutGraph, count: Int) {
        nearest = [Int](repeating: 0, count: graph.nodeCount)
        var hopsToNearest = [Int](repeating: .max, count: graph.nodeCount)
        var farthest = 0
        for pivot in 0..<min(count, graph.nodeCount) {
            let row = graph.hops(from: farthest)
            nodes.append(farthest)
            hops.append(row)

            for node in row.indices where row[node] < hopsToNearest[node] {
                hopsToNearest[node] = row[node]
                nearest[node] = pivot
            }

            for node in row.indices where hopsToNearest[node] > hopsToNearest[farthest] {
                farthest = node
            }
        }
    }

    /// Returns a position for each node, at an arbitrary scale. O(n k²) for k pivots.
    ///
    /// The method is pivot MDS (Brandes and Pich, "Eigensolver methods for progressive
    /// multidimensional scaling of large data", 2006). Each node has k coordinates, which are its
    /// squared distances to the pivots. These are projected onto the two directions in which they
    /// vary most: the leading eigenvectors of a k × k matrix.
    func roughLayout() -> [LayoutPoint] {
        let rows = centeredSquaredDistances()
        let products: [[Double]] = rows.map { row in rows.map { Self.dot(row, $0) } }

        var random = LayoutRandom()
        let first = Self.leadingEigenvector(of: products, orthogonalTo: nil, using: &random)
        let second = Self.leadingEigenvector(of: products, orthogonalTo: first, using: &random)

        let xs = coordinates(of: rows, along: first)
        let ys = coordinates(of: rows, along: second)
        return (0..<nodeCount).map { LayoutPoint(x: xs[$0], y: ys[$0]) }
    }

    private var nodeCount: Int { nearest.count }

    /// Returns the squares of `hops`, shifted so that each row and each column has the mean 0.
    private func centeredSquaredDistances() -> [[Double]] {
        var rows: [[Double]] = hops.map { row in row.map { Double($0 * $0) } }

        // Subtract from each row its mean, and add up the column means of the result.
        var columnMeans = [Double](repeating: 0, count: nodeCount)
        for pivot in nodes.indices {
            let rowMean = rows[pivot].reduce(0, +) / Double(nodeCount)
            rows[pivot] = rows[pivot].map { $0 - rowMean }
            Self.add(1 / Double(nodes.count), times: rows[pivot], to: &columnMeans)
        }

        for pivot in nodes.indices { Self.add(-1, times: columnMeans, to: &rows[pivot]) }
        return rows
    }

    /// Returns one coordinate for each node: its column of `rows`, projected onto `direction`.
    private func coordinates(of rows: [[Double]], along direction: [Double]) -> [Double] {
        var projections = [Double](repeating: 0, count: nodeCount)
        for pivot in nodes.indices {
            Self.add(direction[pivot], times: rows[pivot], to: &projections)
        }

        // `rows` holds squared distances, so a graph that is 3 times as wide as high would come out
        // about 9 times as wide. Dividing each axis by the square root of its spread undoes that:
        // spreads of 9 and 1 become 9 / 3 and 1 / 1.
        let spread = Self.dot(projections, projections).squareRoot()
        let divisor = max(.leastDivisor, spread.squareRoot())
        return projections.map { $0 / divisor }
    }

    // MARK: Linear algebra

    /// Approximates the unit eigenvector with the largest eigenvalue by power iteration, that is,
    /// by multiplying a random vector with the matrix again and again.
    ///
    /// To get the eigenvector with the second largest eigenvalue, pass the first as `known`. Each
    /// step then removes the part of the vector that points along `known`.
    private static func leadingEigenvector(
        of matrix: [[Double]], orthogonalTo known: [Double]?, using random: inout LayoutRandom
    ) -> [Double] {
        var vector: [Double] = matrix.map { _ in random.fraction() }
        for _ in 0..<iterationCount {
            vector = matrix.map { dot($0, vector) }
            if let known { add(-dot(known, vector), times: known, to: &vector) }
            let length = max(.leastDivisor, dot(vector, vector).squareRoot())
            vector = vector.map { $0 / length }
        }
        return vector
    }

    private static func dot(_ left: [Double], _ right: [Double]) -> Double {
        var sum = 0.0
        for index in left.indices { sum += left[index] * right[index] }
        return sum
    }

    private static func add(_ factor: Double, times vector: [Double], to sum: inout [Double]) {
        for index in vector.indices { sum[index] += factor * vector[index] }
    }
}
