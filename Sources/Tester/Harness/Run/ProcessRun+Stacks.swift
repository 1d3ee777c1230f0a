import Engine

/// Takes stack dumps of the nodes, the programs under test, to show where their threads are stuck.
///
/// The dumps become *observations*: facts for the final report of a test that name no cause.
extension ProcessRun {
    /// The maximum number of observations of stacks.
    private static let stackObservationLimit = 3
    /// The maximum number of nodes that are asked for their stacks.
    private static let stackRequestLimit = 32

    /// Collects the stacks of those nodes at `nodeIndices` that still run, and kills these nodes.
    /// Nodes with similar stacks share an observation.
    func takeStackObservations(ofNodesAt nodeIndices: [Int]) -> [Observation] {
        // If the tester has paused a node or does not read its output, its stack would show that,
        // and not the node's own bug.
        let candidates = Set(nodeIndices).sorted().filter { nodeIndex in
            guard let program = programs[nodeIndex] else { return false }
            let isRunning = program.termination == nil
            return isRunning && !isBlockedByTester(program, at: nodeIndex)
        }
        let askedIndices = Array(candidates.prefix(Self.stackRequestLimit))
        if askedIndices.isEmpty { return [] }

        let instant = timeOfRun
        let dumps = machine.takeStacks(of: askedIndices)
        let namedDumps = askedIndices.compactMap { nodeIndex in
            dumps[nodeIndex].map { dump in (plan.nodeNames[nodeIndex], dump) }
        }

        let summaries = StackSummary.all(of: namedDumps).prefix(Self.stackObservationLimit)
        return summaries.map { $0.observation(at: instant) }
    }
}
