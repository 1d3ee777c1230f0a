import ArgumentParser
import Engine
import Formats
import Text
import Workloads

/// Checking the options against each other, and turning them into the `TestPlan` of a run.
///
/// A *challenge* is an exercise of Gossip Glomers, and supplies defaults that other options
/// override. `--challenge 5b --rate 50` has the workload, nodes and clients of 5b, at another rate.
extension TestOptions {
    /// The seeds from which one is drawn if `--seed` is not given.
    private static var randomSeeds: ClosedRange<UInt64> { 0...999_999 }

    /// The numbers that `--concurrency` accepts, with or without `n`.
    private static var concurrencyRange: ClosedRange<Int> { 1...10_000 }

    /// Returns the plan that the options describe.
    ///
    /// Throws a `ValidationError` that says what is wrong and what would be right.
    package func plan() throws -> TestPlan {
        let challenge = try chosenChallenge()

        // The cluster. A graph in a file dictates the number of nodes.
        let graphNodeCount = try topology?.rereadingTopology(as: topologyFormat).requiredNodeCount
        let names = try nodeNames(defaultCount: graphNodeCount ?? challenge?.nodeCount)
        try checkNodesFitNetwork(names, graphNodeCount: graphNodeCount)
        try checkRequiredFilesAreGiven(hasGraphFile: graphNodeCount != nil)
        let scenario = try scenario(nodeCount: names.count, challenge: challenge)

        // The program and the workload.
        var plan = TestPlan(
            program: try programPath(), names: names, workload: try chosenWorkload(challenge),
            scenario: scenario)
        plan.arguments = try protocolArguments + arguments
        plan.build = build.map(Build.init)
        plan.challengeName = challenge?.name
        plan.options = try history.workloadOptions(challenge)
        if topologyFormat != nil { plan.topologyFormat = scenario.overlay.metadata.format }

        // The way in which the nodes are treated and judged.
        plan.availability = try requiredAvailability(challenge)
        plan.hasMonotonicSeqKV = try hasMonotonicSeqKV()
        plan.isForgiving = forgiving
        plan.isStressed = stress
        if let valueKeys { plan.valueKeys = Set(valueKeys.distinctListItems) }

        // With some random seeds, the partitions would be too short to judge the challenge.
        if seed == nil, let suitableSeed = plan.seedThatCanBeJudged {
            plan.scenario.seed = suitableSeed
        }
        return plan
    }

    // MARK: Challenge and workload

    /// Returns the challenge of `--challenge 3b`; nil if the option is not given.
    func chosenChallenge() throws -> Challenge? {
        guard let name = challenge else { return nil }
        guard let challenge = Challenge.named(name) else {
            let names = Challenge.all.map(\.name).joined(separator: ", ")
            throw ValidationError("'--challenge \(name)' is not one of \(names).")
        }
        return challenge
    }

    /// Returns the workload of `-w echo`, or else that of `challenge`, or else Maelstrom's default.
    func chosenWorkload(_ challenge: Challenge?) throws -> any MaelstromWorkload {
        let allNames = Workloads.names.joined(separator: ", ")
        if let name = workload {
            if let workload = Workloads.named(name) { return workload }
            throw ValidationError(
                "'-w \(name)' is not a workload: there are \(allNames)"
                    + name.didYouMeanSuffix(among: Workloads.names, or: "."))
        }

        if let challenge { return challenge.workload }

        // Maelstrom's default, `lin-kv`, needs `--concurrency`, so it applies only with that.
        if concurrency != nil { return Workloads.standard }
        throw ValidationError(
            "choose a challenge with '--challenge', or a workload with '-w': \(allNames).")
    }

    // MARK: Options that depend on others

    /// Throws if the topology's graph needs another number of nodes, or if faults or a latency map
    /// need other names.
    private func checkNodesFitNetwork(_ names: [String], graphNodeCount: Int?) throws {
        if let graphNodeCount, graphNodeCount != names.count {
            throw ValidationError(
                "the topology has \(graphNodeCount) nodes, not \(names.count): leave "
                    + "'--node-count' out, or name \(graphNodeCount) nodes.")
        }

        let needsNumberedNames = !fault.isEmpty || latencyMap != nil
        if needsNumberedNames && names != Self.numberedNames(count: names.count) {
            throw ValidationError(
                "'--fault' and '--latency-map' need nodes called n0, n1 …: add "
                    + "'--node-count \(names.count)'.")
        }
    }

    /// Throws if an option says how to read a file that is not given.
    private func checkRequiredFilesAreGiven(hasGraphFile: Bool) throws {
        let hasLatencyTable = latencyMap != nil || linkLatency != nil
        if roundTrip && !hasLatencyTable {
            throw ValidationError("'--round-trip' needs a table: add '--latency-map FILE'.")
        }

        let needsGraphFile = linkLatency != nil || topologyFormat != nil
        if needsGraphFile && !hasGraphFile {
            let option = linkLatency != nil ? "--link-latency" : "--topology-format"
            throw ValidationError("'\(option)' needs a graph in a file: add '--topology FILE'.")
        }
    }

    // MARK: The scenario

    /// Returns the network, the load and the faults of the run: those of `challenge`, or else
    /// Maelstrom's defaults, with the given settings applied to them.
    private func scenario(nodeCount: Int, challenge: Challenge?) throws -> Scenario {
        var base = challenge?.scenario ?? .maelstromDefault
        base.nodeCount = nodeCount
        base.seed = .random(in: Self.randomSeeds)

        var scenario = try givenSettings().scenario(base: base, skipsInactive: true)

        let challengeClientCount = challenge.map { $0.clientsPerNode * nodeCount }
        scenario.workload.clientCount =
            try givenClientCount(nodeCount: nodeCount) ?? challengeClientCount
        return scenario
    }

    /// Returns the given options that are settings of a scenario.
    private func givenSettings() throws -> GivenSettings {
        // As in Maelstrom, only the last `--nemesis` counts.
        var settings = [
            topology, topologyFormat, rate, timeLimit, latency, latencyDist, latencyMap,
            linkLatency, nemesis.last, nemesisInterval, seed, recovery,
        ].compactMap(\.self)
        if roundTrip {
            let parseRoundTrip = Setting.parser(of: "round-trip")
            settings.append(try parseRoundTrip("on"))
        }
        return GivenSettings(settings + fault)
    }

    // MARK: Values of single options

    /// Returns the number of clients for `--concurrency 10`, or for `--concurrency 4n`, which means
    /// four per node; nil if the option is not given.
    private func givenClientCount(nodeCount: Int) throws -> Int? {
        guard let concurrency else { return nil }

        let isPerNode = concurrency.hasSuffix("n")
        let digits = isPerNode ? concurrency.dropLast() : concurrency[...]
        guard let number = Int(digits: digits), Self.concurrencyRange.contains(number) else {
            throw ValidationError(
                "'--concurrency \(concurrency)' must be a number of clients such as 10, or 4n for "
                    + "4 per node.")
        }
        return isPerNode ? number * nodeCount : number
    }

    /// Returns the share of operations that must succeed, from `--availability 0.9` or
    /// `--availability total`, or else from `challenge`; nil if there is no requirement.
    private func requiredAvailability(_ challenge: Challenge?) throws -> Double? {
        guard let availability else {
            guard let challenge, challenge.requiresTotalAvailability else { return nil }
            return 1
        }

        if availability == "total" { return 1 }
        guard let share = OptionText.share(availability[...]) else {
            throw ValidationError(
                "'--availability \(availability)' must be total, or a share from 0 to 1, such as "
                    + "0.9 or 9/10.")
        }
        return share
    }

    /// Returns true for `--seq-kv correct`, with which clients of that service never see it go back
    /// in time; false if the option is not given.
    private func hasMonotonicSeqKV() throws -> Bool {
        guard let seqKv else { return false }
        guard seqKv == "correct" else {
            throw ValidationError("'--seq-kv' must be correct, or left out.")
        }
        return true
    }
}
