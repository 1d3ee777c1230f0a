import ArgumentParser
import Engine
import TestSupport
import Testing

@testable import Formats

/// The states of missing values, and the promises that they make.
@Suite struct ValueStateTests {
    private static let files = [
        "cyclon", "fanout", "flood", "gossipsub", "gossipsub_silent", "gossipsub_v2", "heap",
        "retry", "tree",
    ]
    private static let variants = [
        "", "--batch-interval 150ms", "--gossip-mode push-pull", "--loss 0.3", "--topology line",
        "--rate 2",
    ]

    private static func scenario(_ options: String, _ more: [String] = []) throws -> Scenario {
        try ScenarioOptions.parse(
            reading: more + options.split(separator: " ").map { String($0) }, isTyped: true
        )
        .scenario()
    }

    private static func run(_ options: String, _ commands: String..., for milliseconds: Int64)
        throws -> WatchedRun
    {
        var run = WatchedRun(try scenario("--rate 0 --time-limit 60 \(options)"))
        for line in commands {
            run.apply(try ClusterCommand(line: line, over: run.currentScenario))
        }
        run.run(until: .zero + .milliseconds(milliseconds))
        return run
    }

    private static func state(in run: WatchedRun) -> ValueState {
        run.snapshot(newest: 1).valueStates.state(of: ValueID(0))
    }

    @Test(arguments: DisseminationRule.all.map(\.name))
    func `A state keeps its promise under random faults`(name: String) throws {
        try checkPromises(options: ["--dissemination", name])
    }

    @Test func `The default node has a known state for every value`() throws {
        try checkPromises(options: ["--preset", "default-node"])
    }

    @Test(.needsPython, arguments: LongTests.sample(files, oneIn: 3))
    func `A state keeps its promise in a protocol file`(name: String) throws {
        try checkPromises(options: ["--protocol", "\(Python.examples)\(name).py"])
    }

    private func checkPromises(options: [String]) throws {
        var counts: [ValueState: Int] = [:]
        for (seed, variant) in LongTests.sample(Self.variants.enumerated(), oneIn: 2) {
            let base = "--node-count 9 --rate 0 --time-limit 60 --seed \(seed) \(variant)"
            guard let scenario = try? Self.scenario(base, options) else { continue }
            var run = WatchedRun(scenario)
            var random = RandomStream(seed: UInt64(seed), purpose: .workload)
            var hasCrashed = false
            for _ in 0..<6 {
                let nodes = (0..<2).map { _ in "n\(random.integer(below: 9))" }
                let faults = [
                    "heal", "heal", "cut n0-n3|n4-n8", "cut \(nodes[0])|*", "kill \(nodes[0])",
                    "pause \(nodes[0])",
                ]
                run.apply(try ClusterCommand(line: "broadcast \(nodes[1])", over: scenario))
                run.run(until: run.now + .milliseconds(Int64(random.integer(below: 250))))
                let fault = faults[random.integer(below: faults.count)]
                hasCrashed = hasCrashed || fault.hasPrefix("kill")
                run.apply(try ClusterCommand(line: fault, over: scenario))
                for state in check(&run, hasCrashed: hasCrashed, "\(base), after \(fault)") {
                    counts[state, default: 0] += 1
                }
            }
        }
        let states = counts.keys
        #expect(states.contains(.complete) && states.contains(.inFlight), "\(counts)")
        #expect(states.contains { $0.isStranded }, "\(counts)")
        // The plans of a protocol file cannot be seen, a mesh may change before a heartbeat,
        // push-sum may run out of weight, and a hub without anti-entropy may be out of reach.
        #expect(
            options[0] == "--protocol" || ["gossipsub", "push-sum", "hub"].contains(options[1])
                || !states.contains(.unknown),
            "\(counts)")
    }

    /// Runs for three seconds without commands, and returns the states that it saw.
    private func check(_ run: inout WatchedRun, hasCrashed: Bool, _ comment: Comment)
        -> [ValueState]
    {
        var stopped: [ValueID: Int] = [:]
        var states: [ValueState] = []
        for _ in 0..<40 {
            let snapshot = run.snapshot(newest: 100)
            let traffic = snapshot.statistics.traffic
            for spread in snapshot.recentValues {
                let state = snapshot.valueStates.state(of: spread.value)
                #expect(spread.holderCount <= stopped[spread.value] ?? .max, comment)
                if state.hasStopped || stopped[spread.value] != nil {
                    stopped[spread.value] = spread.holderCount
                }
                if case .blocked = state { #expect(!snapshot.faults.isEmpty, comment) }
                if case .lost = state {
                    #expect(hasCrashed || traffic.cutCount + traffic.lostCount > 0, comment)
                }
                states.append(state)
            }
            run.run(until: run.now + .milliseconds(75))
        }
        return states
    }

    @Test(arguments: ["--latency 2000", "--batch-interval 1500ms"])
    func `A healthy flood strands nothing, however slow`(options: String) throws {
        var run = try Self.run("--topology line \(options)", "broadcast n0", for: 0)
        for _ in 1...100 {
            run.run(until: run.now + .milliseconds(230))
            #expect(run.snapshot(newest: 1).missingValues.isEmpty, "at \(run.now)")
        }
    }

    @Test(arguments: [
        ("--loss 0.9", "was lost with a message"),
        ("--node-count 400 --dissemination rumor", "died out"),
        ("--topology geometric:0.25 --seed 42", "has no path to others"),
    ])
    func `A value that has stopped has one cause`(options: String, cause: String) throws {
        #expect(
            Self.state(in: try Self.run(options, "broadcast n0", for: 20_000)).verbPhrase() == cause
        )
    }

    @Test(arguments: [
        ("push", "*>n1", true), ("push", "n1>*", false), ("pull", "*>n1", false),
        ("pull", "n1>*", false),
        ("push-pull", "*>n1", true), ("push-pull", "n1>*", false),
    ])
    func `A one-way cut blocks only the exchanges that need its direction`(
        mode: String, links: String, passes: Bool
    ) throws {
        var run = try Self.run(
            "--protocol \(mode) --node-count 3", "cut \(links)", "broadcast n1", for: 200)
        let expected: ValueState = passes ? .waiting(for: .round) : .blocked(by: .cut)
        #expect(
            run.snapshot(newest: 1).valueStates.state(of: ValueID(0), at: NodeID(2)) == expected)
        run.run(until: .zero + .seconds(20))
        #expect((Self.state(in: run) == .complete) == passes)
    }

    @Test(arguments: [false, true])
    func `Only a rejoin takes a value across a split brain`(rejoins: Bool) throws {
        var run = try Self.run(
            "--protocol swim --node-count 5 --time-limit 600 --rejoin-interval \(rejoins ? 30 : 0)",
            "cut n4|*", "broadcast n0", for: 120_000)
        run.apply(ClusterCommand.heal)
        #expect(Self.state(in: run) == (rejoins ? .waiting(for: .rejoin) : .splitBrain))
        run.run(until: .zero + .seconds(500))
        #expect(Self.state(in: run) == (rejoins ? .complete : .splitBrain))
    }

    @Test func `A node that is down is no way around a cut`() throws {
        let run = try Self.run(
            "--protocol push --node-count 3", "cut n1|n2", "kill n0", "broadcast n1", for: 200)
        #expect(Self.state(in: run) == .blocked(by: .cut))
    }

    @Test func `No round is promised by a node whose weight has drained`() throws {
        var run = try Self.run("--protocol push-sum --node-count 3", "kill n0", for: 40_000)
        run.apply(ClusterCommand.broadcast(at: NodeID(1)))
        run.run(until: run.now + .seconds(5))
        #expect(Self.state(in: run) == .unknown)
    }

    @Test func `No heartbeat is promised to a peer in the mesh`() throws {
        var run = try Self.run("--protocol gossipsub --node-count 2", for: 3_000)
        for line in ["loss 0.999 *|*", "broadcast n0"] {
            run.apply(try ClusterCommand(line: line, over: run.currentScenario))
        }
        run.run(until: run.now + .milliseconds(500))
        #expect(!Self.state(in: run).isUnderWay)
        run.run(until: run.now + .seconds(10))
        #expect(Self.state(in: run) == .lost(.lost))
    }

    @Test func `Batch timers that tick together have the published median of a star`() throws {
        let options =
            "--protocol acked-flood --topology star --batch-interval 500ms --batch-clock synchronous"
        let median = try #require(
            Metric.stableLatency(0.5).value(in: Experiment(try Self.scenario(options)).run()))
        #expect(abs(median / 745 - 1) < 0.1, "\(median)")
    }

    @Test func `An acknowledged flood retries after a partition`() throws {
        var run = try Self.run(
            "--dissemination acked-flood", "cut n0-n9|*", "broadcast n0", for: 2_900)
        #expect(Self.state(in: run) == .blocked(by: .cut))
        run.apply(ClusterCommand.heal)
        #expect(Self.state(in: run).verbPhrase() == "waits for a retry")
        run.run(until: .zero + .seconds(5))
        #expect(Self.state(in: run) == .complete)
    }

    @Test(arguments: [
        ("--topology star", 24),
        ("--topology tree4 --batch-interval 100ms --retry-interval 100ms", 8.1),
    ])
    func `An acknowledged flood costs what was published`(options: String, published: Double) throws
    {
        let report = Experiment(try Self.scenario("--dissemination acked-flood \(options)")).run()
        let measured = try #require(report.traffic.messagesPerOperation)
        #expect(report.isValid && abs(measured / published - 1) < 0.1, "\(measured)")
    }
}
