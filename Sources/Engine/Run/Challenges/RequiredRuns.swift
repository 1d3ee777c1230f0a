/// The runs that a challenge requires besides the run that the user has described. The tester and
/// the simulator both add them, so that no choice of options lets a broken node pass.
///
/// There are at most two:
///
/// 1. A run under the challenge's own conditions, if the user has added faults or changed the
///    network. Limits hold only there, and other conditions may hide a bug: a node that is down all
///    the time makes no mistakes. The topology stays, because it is a part of the design.
/// 2. A run with a long partition, if the challenge requires partitions and no run had one. It need
///    only be correct, because no node could meet a limit on latency in it.
package struct RequiredRuns: Sendable {
    /// The raw values name the runs in reports.
    package enum Kind: String, Sendable {
        /// The run under the challenge's conditions, after a run with faults.
        case withoutFaults = "no faults"
        /// The same run, after a run that differs only in its network.
        case standard
        case partitions
    }

    /// The number of seeds that are tried for a long partition. At least one in about 50 has one.
    private static let seedCount: UInt64 = 1_000

    private let given: Scenario
    /// The given scenario in the challenge's network, without faults and commands.
    private let standard: Scenario
    private let rules: ChallengeRules

    /// Creates the requirements for the user's `scenario`.
    package init(of rules: ChallengeRules, for scenario: Scenario) {
        var standard = scenario
        standard.faults = []
        standard.script = nil
        standard.nemesis = Nemesis()
        standard.network = rules.requiredScenario.network

        given = scenario
        self.standard = standard
        self.rules = rules
    }

    /// Returns the runs that are still needed, in order, after runs of the given scenario in which
    /// nothing has failed. `gaps` are the reasons why those runs are not judged.
    package func missing(gaps: [ChallengeVerdict.Gap], hasPartitionRun: Bool) -> [Kind] {
        // Such a run does not show which design, or which length of run, to test.
        let isIndefinite = gaps.contains(.settingsChanged) || gaps.contains(.unfinished)
        if isIndefinite || given.endsAtConvergence { return [] }

        var kinds: [Kind] = []

        // If the challenge's own command has partitions, the run with partitions is that run.
        let canStillPass = gaps.allSatisfy { $0 == .faults }
        if canStillPass && !rules.hasPartitions {
            if hasScheduledEvents || given.hasFaults || given.network.loss > 0 {
                kinds.append(.withoutFaults)
            } else if !hasStandardNetwork {
                kinds.append(.standard)
            }
        }

        if requiresPartitions && !hasPartitionRun { kinds.append(.partitions) }
        return kinds
    }

    /// Returns the scenario of a run. That with partitions has the first suitable seed, counting up
    /// from the given scenario's; nil if none is found.
    package func scenario(of kind: Kind) -> Scenario? {
        guard kind == .partitions else { return standard }
        guard standard.workload.timeLimit != nil else { return nil }

        var partitioned = standard
        partitioned.nemesis.families = [.partition]
        for offset in 0..<Self.seedCount {
            let candidate = partitioned.seeded(given.seed &+ offset)
            if hasLongFinalSeparation(Disturbances(reconstructing: candidate)) { return candidate }
        }
        return nil
    }

    /// Returns true if a run of the given scenario with these `disturbances` counts as the run with
    /// partitions. Random partitions must be its only difference from the challenge's conditions.
    package func isPartitionRun(with disturbances: Disturbances) -> Bool {
        let hasOnlyPartitions = given.nemesis.families == [.partition] && !hasScheduledEvents
        return hasOnlyPartitions && hasStandardNetwork && hasLongFinalSeparation(disturbances)
    }

    /// True if the challenge requires partitions, and there are nodes to separate.
    package var requiresPartitions: Bool { rules.requiresPartitions && given.nodeCount > 1 }

    private var hasScheduledEvents: Bool {
        !given.faults.isEmpty || !given.scriptedCommands.isEmpty
    }

    private var hasStandardNetwork: Bool { given.network == standard.network }

    /// Returns true if the last separation of nodes meets both conditions:
    ///
    /// - It lasts at least the default recovery period, or half of the time limit if that is
    ///   shorter. The recovery period is the time within which even slow batches must be sent.
    /// - It lasts until the clients stop. After an earlier end, the next request could prompt the
    ///   repair that a node otherwise lacks.
    private func hasLongFinalSeparation(_ disturbances: Disturbances) -> Bool {
        guard let timeLimit = given.workload.timeLimit,
            let separation = disturbances.latestSeparation
        else { return false }

        let requiredLength = min(Scenario().recovery, timeLimit / 2)
        let beginsEarlyEnough = separation.lowerBound.sinceStart <= timeLimit - requiredLength
        let lastsUntilClientsStop = separation.upperBound.sinceStart >= timeLimit
        return beginsEarlyEnough && lastsUntilClientsStop
    }
}
