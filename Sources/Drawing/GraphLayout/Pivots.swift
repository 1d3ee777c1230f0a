/// A few nodes that are far from each other, and the hops from them to all nodes of a connected
/// graph.
struct Pivots {
    private(set) var nodes: [Int] = []
    /// `hops[k][i]` is the distance from pivot k to node i.
    private(set) var hops: [[Int]] = []
    /// Entry i is the index of the pivot nearest to node i.
    private(set) var nearest: [Int]

    /// Chooses each pivot as far as possible from the previous ones.
    init(of graph: LayoutGraph, count: Int) {
        nearest = [Int](repeating: 0, count: graph.nodeCount)
        var distances = [Int](repeating: .max, count: graph.nodeCount)
        var next = 0
        for pivot in 0..<min(count, graph.nodeCount) {
            let row = graph.hops(from: next)
            nodes.append(next)
            hops.append(row)
            for node in row.indices where row[node] < distances[node] {
                (distances[node], nearest[node]) = (row[node], pivot)
            }
            for node in row.indices where distances[node] > distances[next] { next = node }
        }
    }

    /// Returns a layout of any scale by pivot MDS (Brandes and Pich, "Eigensolver methods for
    /// progressive multidimensional scaling of large data", 2006). O(n k²) for k pivots.
    func scaling() -> [LayoutPoint] {
        let (count, nodeCount) = (nodes.count, nearest.count)
        // The squared distances, centred in both directions.
        var rows: [[Double]] = hops.map { $0.map { Double($0 * $0) } }
        var means = [Double](repeating: 0, count: nodeCount)
        for pivot in 0..<count {
            let mean = rows[pivot].reduce(0, +) / Double(nodeCount)
            Self.add(-mean, times: [Double](repeating: 1, count: nodeCount), to: &rows[pivot])
            Self.add(1 / Double(count), times: rows[pivot], to: &means)
        }
        for pivot in 0..<count { Self.add(-1, times: means, to: &rows[pivot]) }
        let products: [[Double]] = rows.map { row in rows.map { Self.dot(row, $0) } }

        var random = LayoutRandom()
        var (vectors, axes) = ([[Double]](), [[Double]]())
        for _ in 0..<2 {
            var vector: [Double] = nodes.map { _ in random.fraction() }
            for _ in 0..<100 {
                vector = products.map { Self.dot($0, vector) }
                for other in vectors {
                    Self.add(-Self.dot(other, vector), times: other, to: &vector)
                }
                let length = max(1e-100, Self.dot(vector, vector).squareRoot())
                vector = vector.map { $0 / length }
            }
            var axis = [Double](repeating: 0, count: nodeCount)
            for pivot in 0..<count { Self.add(vector[pivot], times: rows[pivot], to: &axis) }
            // The length is the square of the extent that the axis should have.
            let root = max(1e-100, Self.dot(axis, axis).squareRoot().squareRoot())
            vectors.append(vector)
            axes.append(axis.map { $0 / root })
        }
        return (0..<nodeCount).map { LayoutPoint(x: axes[0][$0], y: axes[1][$0]) }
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
