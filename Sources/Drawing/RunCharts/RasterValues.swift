import Engine

/// The values that a `ValueRaster` shows: the newest ones that fit into a line.
///
/// A dot never sums up several values. If the values that spread at once do not fit, they are a
/// regular sample instead, such as every second value.
struct RasterValues {
    /// The distance between the values: 1 for all of them.
    let stride: Int
    /// The numbers of the values, oldest first.
    let numbers: [Int]

    /// The largest cluster whose diameter is looked up.
    private static let maxSearchedNodeCount = 200

    /// Returns the number of values that a line should span: those of somewhat less than twice the
    /// time that a value needs without batches. The same span serves most intervals, so longer
    /// batches look more ragged.
    static func wantedCount(in snapshot: ClusterSnapshot) -> Int {
        guard snapshot.isUnderLoad else { return Workload.burstSize }
        let scenario = snapshot.scenario
        var unbatched = scenario
        unbatched.broadcastProtocol.batching = .eager

        // On a ring or a line, a typical value travels three quarters of the diameter.
        let isWorthSearching = snapshot.showsLinks && scenario.nodeCount <= maxSearchedNodeCount
        let diameter = isWorthSearching ? scenario.roughDiameter(of: snapshot.drawnTopology) : nil
        let hops = (diameter ?? 0) * 3 / 4
        let time = max(
            scenario.expectedPropagationTime(knownHops: hops),
            unbatched.expectedPropagationTime(knownHops: hops) * 2)

        // The expected time is generous.
        let usedShare = 0.8
        let count = scenario.workload.valueRate * time.inSeconds * usedShare
        return Int(min(count, Double(ValueSets.maxDepth / 2)))
    }

    /// Returns the first of 1, 2, 5, 10, 20, 50 and so on that is not below `least`.
    private static func roundNumber(atLeast least: Int) -> Int {
        var power = 1
        while 5 * power < least { power *= 10 }
        return [power, 2 * power].first { $0 >= least } ?? 5 * power
    }

    /// Chooses among the values of `sets` that end at its `scrollEnd`. `isGrowing` says whether
    /// clients still add values.
    init(of sets: ValueSets, spanning wantedCount: Int, in grid: RasterGrid, isGrowing: Bool) {
        let valueCount = (sets.ranges.last?.values.upperBound ?? -1) + 1
        let capacity = max(1, grid.capacity)
        // A line may fall short of the wanted span by a third.
        let steadyStride = (2 * wantedCount).dividedRoundingUp(by: 3 * capacity)
        let stride = Self.roundNumber(
            atLeast: min(steadyStride, valueCount.dividedRoundingUp(by: capacity)))
        self.stride = stride

        // The raster follows a value that the user has selected into the past.
        var end = min(valueCount, sets.scrollEnd ?? valueCount)
        if let selected = sets.selected?.index, sets.scrollEnd == nil {
            let cellsAfter = max(0, grid.cellCount - 2)
            end = min(
                end,
                max(capacity * stride, selected + 1 + cellsAfter * grid.shape.valueCount * stride))
        }

        // The sample includes the highlighted value.
        let first = (sets.highlightedValueNumber ?? 0) % stride
        let count = max(0, end - first).dividedRoundingUp(by: stride)

        // While the raster moves on, it does so by whole cells, so that a value keeps its place
        // within a cell. At rest, its last cell is full: an unused half would look like a gap.
        let isMoving = isGrowing && end == valueCount
        let step = isMoving ? grid.shape.valueCount : 1
        let skippedCount = max(0, count - grid.capacity).dividedRoundingUp(by: step) * step
        numbers = (min(count, skippedCount)..<count).map { first + $0 * stride }
            .filter { $0 >= valueCount - ValueSets.maxDepth }
    }
}
