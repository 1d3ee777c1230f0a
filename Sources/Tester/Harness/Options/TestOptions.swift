import ArgumentParser
import Engine
import Files
import Formats
import Workloads

/// The options of `gossip-lab test`, which runs a program as the nodes of a cluster and checks it.
/// They have the names, units and defaults of Maelstrom, and there are a few more.
///
///     gossip-lab test -w broadcast --bin ./node.py --node-count 5 --nemesis partition
///
/// This file only declares them, and only the parser sets them. A property's name is that of its
/// option: `nodeCount` is `--node-count`. It is nil, false or empty unless the option is given.
/// `+Plan` checks the options against each other, and combines them into a `TestPlan`. `+Program`
/// finds the program to run, and `+Warnings` the options that have no use in this test.
///
/// The short forms such as `@Option(text:)` are declared in `Option+Optional.swift`.
package struct TestOptions: ParsableArguments {
    // MARK: Workload and program

    @Option(
        name: [.customShort("w", allowingJoined: true), .long],
        help: ArgumentHelp(
            "The workload: \(Workloads.names.joined(separator: ", ")).", valueName: "name"))
    var workload: String?

    @Option(
        text: "name",
        "Ask whether the nodes pass a challenge, with all its options and runs: "
            + Challenge.all.map(\.name).joined(separator: ", ") + ".",
        completion: .list(Challenge.all.map(\.name)))
    var challenge: String?

    @Option(text: "file", "The program that each node runs.", completion: .file())
    var bin: String?

    @Option(
        text: "name|file",
        "Test our own node with this protocol or Python file, in place of --bin.",
        completion: .file())
    var `protocol`: String?

    // The next three options configure the protocol or file of `--protocol`.

    @Option(help: ArgumentHelp("A setting of that file; may be repeated.", valueName: "name=value"))
    var set: [String] = []

    @Option(text: "n", "The fan-out of that protocol.")
    var fanout: String?

    @Option(
        text: "command",
        "A shell command that builds the program first, such as 'go build -o node .'.")
    var build: String?

    @Argument(
        help: ArgumentHelp(
            "Arguments of the program. Put -- before those that begin with a dash.",
            valueName: "argument"))
    var arguments: [String] = []

    // MARK: Cluster

    @Option(numberIn: 1...1_000, "The number of nodes: n0, n1 … (default: n1 to n5)")
    var nodeCount: Int?

    @Option(text: "names", "The names of the nodes, with commas or spaces between them.")
    var nodes: String?

    @Option(
        name: [.customShort("n"), .customLong("node")],
        help: ArgumentHelp("The name of one node; may be repeated.", valueName: "name"))
    var node: [String] = []

    @Option(
        text: "file", "A file with the names of the nodes. Text after # is skipped.",
        completion: .file())
    var nodesFile: String?

    @Option(
        help: ArgumentHelp(
            "The topology that broadcast nodes receive: "
                + ClusterTopology.all.map(\.name).joined(separator: ", ")
                + ", a generator such as random-regular:4, or a file with a graph, which sets the "
                + "number of nodes. Maelstrom's tree is tree2. (default: grid)",
            valueName: "name|file"),
        completion: .list(ClusterTopology.choices),
        transform: Setting.parser(of: "topology"))
    var topology: GivenSetting?

    @Option(
        setting: "topology-format", "format",
        "The format of the topology's file. (default: by its content)")
    var topologyFormat: GivenSetting?

    // MARK: Clients

    @Option(setting: "rate", "number", "Client operations per second. (default: 5)")
    var rate: GivenSetting?

    @Option(setting: "time-limit", "seconds", "The time for which clients operate. (default: 60)")
    var timeLimit: GivenSetting?

    @Option(text: "n", "The number of clients, such as 10, or 4n for 4 per node. (default: 1n)")
    var concurrency: String?

    @Option(text: "share", "The share of operations that must succeed, 0 to 1, or total for all.")
    var availability: String?

    // MARK: Network and faults

    @Option(
        setting: "latency", "ms", "The mean latency between nodes, in milliseconds. (default: 0)")
    var latency: GivenSetting?

    @Option(
        setting: "latency-dist", "name", "constant, uniform or exponential. (default: constant)")
    var latencyDist: GivenSetting?

    @Option(
        setting: "latency-map", "file",
        "A file with groups of nodes and the latencies between them.")
    var latencyMap: GivenSetting?

    @Option(
        setting: "link-latency", "column",
        "The column or attribute of the topology's file with each link's latency, or distance.")
    var linkLatency: GivenSetting?

    @Flag(
        inversion: .prefixedNo,
        help: "The map or column has round-trip times, as clouds publish them; latency is half.")
    var roundTrip: Bool?

    @Option(
        setting: "network", "model",
        "maelstrom or ideal. (default: maelstrom, but ideal with a latency for each link)")
    var network: GivenSetting?

    @Option(
        help: ArgumentHelp(
            "Random faults: partition, kill, pause, and ours: loss, duplicate, clog; may be "
                + "repeated.",
            valueName: "list"),
        transform: { list in
            // As for Maelstrom, a list may have spaces and repetitions: 'kill, partition,kill'.
            let parseNemesis = Setting.parser(of: "nemesis")
            return try parseNemesis(list.distinctListItems.joined(separator: ","))
        })
    var nemesis: [GivenSetting] = []

    @Option(
        setting: "nemesis-interval", "seconds",
        "The mean time from a fault to its end, and to the next one. (default: 10)")
    var nemesisInterval: GivenSetting?

    @Option(
        parsing: .unconditionalSingleValue,
        help: ArgumentHelp(
            "A fault at a set time, such as 'cut n3|* at 2s for 4s'; may be repeated.",
            valueName: "text"),
        transform: Setting.parser(of: "fault"))
    var fault: [GivenSetting] = []

    // MARK: Run

    @Option(
        setting: "seed", "number",
        "The seed of requests, faults and services. (default: random)")
    var seed: GivenSetting?

    @Option(
        setting: "recovery", "duration",
        "The recovery period before the final reads. (default: 10s)")
    var recovery: GivenSetting?

    @Flag(
        help: ArgumentHelp(
            "Let the seed disturb the schedule, so that races show sooner: bursts of requests, held "
                + "messages, stalled threads. Limits of challenges are not judged."))
    var stress = false

    @Flag(help: "Skip a malformed line. By default, as in Maelstrom, its node is no longer read.")
    var forgiving = false

    @Option(
        text: "name",
        "The only value is correct: a client then never reads an older state of seq-kv than "
            + "before. By default it may, as in Maelstrom, if it is more than 32 changes behind.")
    var seqKv: String?

    @Option(
        text: "list",
        "The keys under which your messages carry values, if they are not called message, "
            + "messages, value or values.")
    var valueKeys: String?

    @OptionGroup
    var history: HistoryOptions

    @OptionGroup(visibility: .hidden)
    var idle: IgnoredTestOptions

    package init() {}
}
