import ArgumentParser
import Engine
import Files
import Formats
import Text
import Workloads

/// Checking the options against each other, and turning them into the `TestPlan` of a run.
///
/// A challenge supplies defaults that other options override. `--challenge 5b --rate 50` has the
/// workload, nodes and clients of 5b, at another rate.
extension TestOptions {
    private static var randomSeeds: ClosedRange<UInt64> { 0...999_999 }

    /// The numbers that `--concurrency` accepts, in both of its forms: `10` and `10n`.
    private static var concurrencyRange: ClosedRange<Int> { 1...10_000 }

    /// Characters that resemble the `-` of an option, such as the en dash.
    private static let typographicDashes: Set<Character> = ["‐", "‑", "‒", "–", "—", "―", "−"]

    /// Throws a `ValidationError` that says what is wrong and what would be right.
    package func plan() throws -> TestPlan {
        try checkArgumentsAreNoOptions()
        let challenge = try chosenChallenge()

        // The cluster. A graph in a file dictates the number of nodes, whereas a topology such as
        // `grid` does not. With `--topology-format`, the file is read again in that format.
        let topologyInGivenFormat = try topology?.rereadingTopology(as: topologyFormat)
        let graphNodeCount = topologyInGivenFormat?.requiredNodeCount
        let names = try nodeNames(defaultCount: graphNodeCount ?? challenge?.nodeCount)
        try checkNodesFitNetwork(names, graphNodeCount: graphNodeCount)
        try checkRequiredFilesAreGiven(hasGraphFile: graphNodeCount != nil)
        let scenario = try scenario(nodeCount: names.count, challenge: challenge)

        // The program and the workload.
        var plan = TestPlan(
            program: try programPath(), names: names, workload: try chosenWorkload(challenge),
            scenario: scenario)
        plan.arguments = try protocolArguments + arguments
        plan.isProgramTrusted = true
        plan.build = build.map(Build.init)
        plan.challengeName = challenge?.name
        plan.options = try history.workloadOptions(challenge)

        // The plan records the format of the topology's file only if the user has chosen it.
        if topologyFormat != nil { plan.topologyFormat = scenario.topology.metadata.format }

        // The way in which the nodes are treated and judged.
        plan.availability = try requiredAvailability(challenge)
        plan.hasMonotonicSeqKV = try hasMonotonicSeqKV()
        plan.isForgiving = forgiving
        plan.isStressed = stress
        if let valueKeys { plan.valueKeys = Set(valueKeys.distinctListItems) }

        // A challenge may require long partitions, which not every seed produces. Unless the user
        // has chosen the seed, take one that does.
        if seed == nil, let suitableSeed = plan.seedThatCanBeJudged {
            plan.scenario.seed = suitableSeed
        }
        return plan
    }

    /// Refuses an option that was copied from a web page, such as `–-nemesis` with an en dash. The
    /// parser takes it for an argument of the nodes, so the test would run without it.
    private func checkArgumentsAreNoOptions() throws {
        for argument in arguments {
            guard let first = argument.first, Self.typographicDashes.contains(first) else {
                continue
            }
            let name = argument.drop { Self.typographicDashes.contains($0) || $0 == "-" }
            guard name.first?.isLetter == true else { continue }

            let option = name.count == 1 ? "-\(name)" : "--\(name)"
            throw ValidationError("'\(argument)' begins with a typographic dash: type '\(option)'.")
        }
    }

    // MARK: Challenge and workload

    package var namesChallenge: Bool { challenge != nil }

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

        // Maelstrom's default workload, `lin-kv`, cannot run with the default number of clients.
        // So it is chosen only if `--concurrency` is given.
        if concurrency != nil { return Workloads.standard }
        throw ValidationError(
            "choose a challenge with '--challenge', or a workload with '-w': \(allNames).")
    }

    // MARK: Options that depend on others

    private func checkNodesFitNetwork(_ names: [String], graphNodeCount: Int?) throws {
        if let graphNodeCount, graphNodeCount != names.count {
            throw ValidationError(
                "the topology has \(graphNodeCount) nodes, not \(names.count): leave "
                    + "'--node-count' out, or name \(graphNodeCount) nodes.")
        }

        let needsNumberedNames = !fault.isEmpty || latencyMap != nil
        if needsNumberedNames && names != Self.numberedNames(count: names.count) {
            let hasOwnNames = nodes != nil || !node.isEmpty || nodesFile != nil
            let option = "'--node-count \(names.count)'"
            let remedy = hasOwnNames ? "give \(option) in place of your own names" : "add \(option)"
            throw ValidationError(
                "'--fault' and '--latency-map' need nodes called n0, n1 …: \(remedy).")
        }
    }

    private func checkRequiredFilesAreGiven(hasGraphFile: Bool) throws {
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

        // A setting that has no effect in this scenario is skipped, and is no error.
        var scenario = try givenSettings().adding(networkSettings(nodeCount: nodeCount))
            .scenario(base: base, skipsInactive: true)
        if roundTrip == true, scenario.network.hasSingleMeanLatency {
            throw ValidationError("'--round-trip' needs a table: add '--latency-map FILE'.")
        }

        // Without `--concurrency` or a challenge, the count is nil: one client for each node.
        let challengeClientCount = challenge.map { $0.clientsPerNode * nodeCount }
        scenario.workload.clientCount =
            try givenClientCount(nodeCount: nodeCount) ?? challengeClientCount
        return scenario
    }

    /// Returns the settings that a file of latencies would otherwise choose.
    private func networkSettings(nodeCount: Int) throws -> GivenSettings {
        var settings = [network].compactMap(\.self)
        if latencyMap != nil {
            settings.append(try Setting.parser(of: "node-count")("\(nodeCount)"))
        }

        // `--round-trip` is a flag here, but in a scenario it is a setting with a value.
        if let roundTrip {
            settings.append(try Setting.parser(of: "round-trip")(roundTrip ? "on" : "off"))
        }
        return GivenSettings(settings)
    }

    private func givenSettings() throws -> GivenSettings {
        let settings = [
            topology, topologyFormat, rate, timeLimit, latency, latencyDist, latencyMap,
            linkLatency, nemesisInterval, seed, recovery,
        ].compactMap(\.self)
        return GivenSettings(settings + nemesis + fault)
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
        let allOperations = 1.0
        guard let availability else {
            let isRequiredByChallenge = challenge?.requiresTotalAvailability ?? false
            return isRequiredByChallenge ? allOperations : nil
        }

        if availability == "total" { return allOperations }
        guard let share = OptionText.share(availability[...]) else {
            throw ValidationError(
                "'--availability \(availability)' must be total, or a share from 0 to 1, such as "
                    + "0.9 or 9/10.")
        }
        return share
    }

    private func hasMonotonicSeqKV() throws -> Bool {
        guard let seqKv else { return false }
        guard seqKv == "correct" else {
            throw ValidationError("'--seq-kv' must be correct, or left out.")
        }
        return true
    }

    // MARK: The names of the nodes

    /// Returns the names of the nodes, by the first rule that applies:
    ///
    /// 1. `--nodes-file`, `--nodes` or `--node` is given: the names in all of them, as in
    ///    `--nodes a,b -n c`.
    /// 2. `--node-count` is given, or there is a `defaultCount`: that many numbered names.
    /// 3. Otherwise n1 to n5, as in Maelstrom.
    ///
    /// Throws a `ValidationError` if the given names cannot be read or used.
    private func nodeNames(defaultCount: Int?) throws -> [String] {
        if let names = try givenNodeNames() { return names }
        if let count = nodeCount ?? defaultCount { return Self.numberedNames(count: count) }
        return ["n1", "n2", "n3", "n4", "n5"]
    }

    private func givenNodeNames() throws -> [String]? {
        // As in Maelstrom, the file comes first, then `--nodes`, and then each `--node`. Each list
        // is a text such as `a,b` or `x y`.
        var lists = try listsInNodesFile()
        if let nodes { lists.append(nodes) }
        lists += node
        guard !lists.isEmpty else { return nil }

        let names = lists.flatMap(\.listItems)
        try Self.checkNodeNames(names)

        // `--nodes 5` is probably meant as a count. A comma shows that it is a list of names.
        let hasComma = lists.contains { $0.contains(",") }
        if names.count == 1, !hasComma, let number = Int(digits: names[0][...]) {
            throw ValidationError(
                "the list of nodes has only the name '\(names[0])': give '--node-count \(number)' "
                    + "in its place, or '--nodes \(names[0]),' for one node of that name.")
        }
        if let nodeCount, nodeCount != names.count {
            throw ValidationError(
                "'--node-count \(nodeCount)' contradicts the list of nodes, which has "
                    + "\(names.count.withNoun("name")): leave one of them out.")
        }
        return names
    }

    private static func numberedNames(count: Int) -> [String] {
        (0..<count).map { "n\($0)" }
    }

    /// Returns the lines of `--nodes-file`, such as `x y # two`, without their comments; empty if
    /// the option is not given.
    private func listsInNodesFile() throws -> [String] {
        guard let nodesFile else { return [] }

        let text: String
        do {
            text = try TextFile(path: nodesFile).text
        } catch {
            throw ValidationError("'--nodes-file \(nodesFile)' cannot be read: \(error).")
        }

        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        return lines.map { line in String(line.prefix { $0 != "#" }) }
    }

    private static func checkNodeNames(_ names: [String]) throws {
        guard !names.isEmpty else {
            throw ValidationError("the list of nodes has no names: give some, such as n1,n2,n3.")
        }

        let occurrencesByName = Dictionary(grouping: names) { $0 }
        let repeatedNames = occurrencesByName.filter { $0.value.count > 1 }.keys
        if let name = repeatedNames.min() {
            throw ValidationError(
                "two nodes are called '\(name)': give each one a name of its own.")
        }

        if let name = names.first(where: isForbiddenNodeName) {
            throw ValidationError(
                "a node cannot be called '\(name)': clients are called c0, c1 …, services "
                    + "\(Services.addresses.joined(separator: ", ")), and a name has no slash.")
        }
    }

    private static func isForbiddenNodeName(_ name: String) -> Bool {
        let isClient = name.hasPrefix("c") && Int(digits: name.dropFirst()) != nil
        let isService = Services.addresses.contains(name)
        return isClient || isService || name.unicodeScalars.contains("/")
    }
}
