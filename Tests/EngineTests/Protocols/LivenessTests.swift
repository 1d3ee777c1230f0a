import TestSupport
import Testing

@testable import Engine

/// The manual's table of the protocols under lasting faults.
struct LivenessTests {
    typealias FaultKind = LivenessRun.FaultKind

    /// A protocol, and the faults that it claims to survive.
    struct Claim: CustomTestStringConvertible {
        let testDescription: String
        var design = Scenario()
        var faults = FaultKind.allCases
        var links = LivenessRun.Links.any

        init(_ name: String, _ spreading: BroadcastProtocol) {
            testDescription = name
            design.broadcastProtocol = spreading
        }

        init(preset name: String) {
            testDescription = name
            design = NamedScenario.named(name) ?? design
        }

        func over(_ links: LivenessRun.Links, except kinds: FaultKind...) -> Claim {
            var claim = self
            claim.links = links
            claim.faults.removeAll(where: kinds.contains)
            return claim
        }

        /// The deadline in seconds. It allows for a single open link among 25 nodes.
        private var deadline: Int {
            120 * Int(design.broadcastProtocol.antiEntropy?.interval.inSeconds ?? 1)
        }

        func failure(withSeed seed: Int) -> String? {
            var run = LivenessRun(of: design, faults: faults, seed: seed)
            let seconds = run.secondsToConverge(within: deadline, over: links)
            return seconds == nil ? "seed \(seed): \(run.summary)" : nil
        }
    }

    private static let seeds = 0..<(LongTests.areWanted ? 300 : 15)
    private static let batches = Batching.every(.milliseconds(100), sendsEmpty: false)

    private static func claim(_ rule: DisseminationRule, _ mode: AntiEntropy.Mode) -> Claim {
        let antiEntropy = AntiEntropy(mode, every: .seconds(1), fanout: 2)
        return Claim("\(rule.name), \(mode)", BroadcastProtocol(rule, antiEntropy: antiEntropy))
    }

    private static var claims: [Claim] {
        var claims = [
            Claim(preset: "low-latency").over(.twoWay),
            Claim("acked-flood", .ackedFlood()).over(.ofTopology, except: .restart),
            Claim("memberlist without probes", .memberlist(probes: false)).over(.twoWay),
            Claim("push-sum", .pushSum()),
        ]
        // All other protocols take anti-entropy as an option.
        let rules = DisseminationRule.all.filter {
            $0.runsFailureDetector == nil && $0.traits.goal == nil
        }
        claims += rules.map { claim($0, .push) }
        for rule in [DisseminationRule.flood, .hub, .antiEntropyOnly] {
            claims.append(claim(rule, .pushPull))
            claims.append(claim(rule, .pull).over(.twoWay))
            claims.append(claim(rule, .pushPullDigest).over(.twoWay))
        }
        return claims
    }

    @Test(arguments: ["default-node", "blog-fault-tolerant", "blog-heap", "blog-heap-batched"])
    func `The default node and the article's nodes agree under any lasting faults`(preset: String) {
        #expect(Self.seeds.compactMap(Claim(preset: preset).failure) == [])
    }

    @Test(.needsOptimizedEngine)
    func `Behind random one-way cuts, a long history causes little idle traffic`() {
        for seed in 0..<(LongTests.areWanted ? 100 : 10) {
            var run = LivenessRun(
                of: NamedScenario.defaultNode.scenario, faults: [.oneWayCut], seed: seed)
            run.cutRandomLinks()
            run.write(20_000)

            // By then, each value has been pushed once to each silent peer.
            let idle = run.cluster.idleTraffic(from: 600, to: 660)
            #expect(idle.bytes < 3_000, "seed \(seed): \(idle), \(run.summary)")
            #expect(run.isConverged(over: .any), "seed \(seed): \(run.summary)")
        }
    }

    /// Returns a cluster of default nodes under the load of challenge 3d, which ends after 20 s.
    private func defaultCluster(_ change: (inout Scenario) -> Void) -> SimulatedCluster {
        var scenario = NamedScenario.defaultNode.scenario
        scenario.recovery = .seconds(10_000)
        change(&scenario)
        return SimulatedCluster(scenario, isTraceMeasured: true)
    }

    @Test(.needsOptimizedEngine, arguments: [0.1, 0.3], [10_000, 1_000_000])
    func `Under loss, large values cause little idle traffic`(loss: Double, valueSize: Int) {
        var cluster = defaultCluster {
            $0.network.loss = loss
            $0.workload.valueSize = valueSize
        }
        #expect(cluster.idleTraffic(from: 80, to: 180).bytes < 3_000)

        let holdings = (0..<25).map { cluster.simulation.holdings.values(at: NodeID($0)) }
        #expect(holdings[0].count > 500 && holdings.allSatisfy { $0 == holdings[0] })
    }

    @Test(.needsOptimizedEngine, arguments: [550, 1_200, 4_000], [5, 25])
    func `A peer that always replies gets no endless pushes`(latency: Int, nodeCount: Int) {
        func idleMessages(latency: Int) -> Double {
            var cluster = defaultCluster {
                $0.nodeCount = nodeCount
                $0.network.latency.meanMilliseconds = latency
                // Hand-offs end with the load, and play no part in the pushes.
                $0.broadcastProtocol.rule[DisseminationRule.handOff] = false
            }
            return cluster.idleTraffic(from: 600, to: 900).messages
        }
        #expect(idleMessages(latency: latency) < idleMessages(latency: 100) + 0.01)
    }

    @Test(.needsOptimizedEngine, arguments: [200, 550], [5, 25])
    func `A peer with jitter gets no endless pushes`(latency: Int, nodeCount: Int) {
        let messages = [LatencyModel.Distribution.constant, .exponential].map { distribution in
            var cluster = defaultCluster {
                $0.nodeCount = nodeCount
                $0.network.latency.meanMilliseconds = distribution == .constant ? 100 : latency
                $0.network.latency.distribution = distribution
            }
            return cluster.idleTraffic(from: 600, to: 900).messages
        }
        #expect(messages[1] < messages[0] * 1.02)
    }

    @Test(.needsOptimizedEngine, arguments: [3, 5, 25], [1, 4])
    func `After slow spells, a silent peer gets its pushes as soon as without them`(
        nodeCount: Int, spellCount: Int64
    ) {
        let listener = NodeID(2)
        let links = LinkGroup.mutual(.some(listener.index), .everyone)

        func secondsUntilPush(seed: UInt64, isSlow: Bool) -> Int? {
            var cluster = defaultCluster {
                $0 = $0.seeded(seed)
                $0.nodeCount = nodeCount
                $0.workload.rate = 0
                $0.workload.timeLimit = nil
            }
            for spell in 0..<spellCount {
                if isSlow { cluster.apply(.strike(.clog(links, by: .seconds(10)))) }
                cluster.run(until: .zero + .seconds(spell * 500 + 200))
                cluster.apply(.heal)
                cluster.run(until: .zero + .seconds(spell * 500 + 500))
            }

            // From now on, only the pushes of the spokes reach it.
            cluster.apply(.strike(.cut(.way(.some(listener.index), .everyone))))
            cluster.apply(.strike(.cut(.way(.some(0), .some(listener.index)))))
            cluster.apply(.broadcast(at: NodeID(1)))
            return (1...60).first { seconds in
                cluster.run(until: .zero + .seconds(spellCount * 500 + Int64(seconds)))
                return !cluster.simulation.holdings.values(at: listener).isEmpty
            }
        }

        for seed: UInt64 in 0..<3 {
            let usual = secondsUntilPush(seed: seed, isSlow: false)
            #expect(usual != nil && secondsUntilPush(seed: seed, isSlow: true) == usual, "\(seed)")
        }
    }

    @Test(.needsOptimizedEngine, arguments: [100, 1_200], [10, 5_000, 1_000_000])
    func `A node that can only receive gets every value, even after a crash`(
        latency: Int, valueSize: Int
    ) {
        let listener = NodeID(3)
        var cluster = defaultCluster {
            $0.nodeCount = 5
            $0.network.latency.meanMilliseconds = latency
            $0.workload.rate = 0
            $0.workload.timeLimit = nil
            $0.workload.valueSize = valueSize
        }
        // The others first get used to its replies. Afterwards, only their pushes reach it.
        cluster.run(until: .zero + .seconds(60))
        cluster.apply(.strike(.cut(.way(.some(3), .everyone))))
        for _ in 0..<3 { cluster.apply(.broadcast(at: NodeID(0))) }
        cluster.apply(.strike(.cut(.way(.some(0), .some(3)))))

        cluster.run(until: .zero + .seconds(120))
        #expect(cluster.simulation.holdings.values(at: listener).count == 3)

        // Each peer pushes to it every 4 s on average, and repeats 1 kB.
        cluster.apply(.strike(.kill(.nodes(.some(3)))))
        cluster.apply(.restart(listener))
        cluster.run(until: .zero + .seconds(180 + Int64(4 * 3 * valueSize / 1_000)))
        #expect(cluster.simulation.holdings.values(at: listener).count == 3)
    }

    @Test(.needsOptimizedEngine)
    func `A large value is soon repeated to a silent node that has lost it`() {
        var cluster = defaultCluster {
            $0.workload.rate = 0
            $0.workload.timeLimit = nil
            $0.workload.valueSize = 1_000_000
        }
        cluster.apply(.broadcast(at: NodeID(1)))
        cluster.run(until: .zero + .seconds(300))

        cluster.apply(.strike(.cut(.way(.some(3), .everyone))))
        cluster.apply(.strike(.kill(.nodes(.some(3)))))
        cluster.apply(.restart(NodeID(3)))
        #expect(cluster.simulation.holdings.values(at: NodeID(3)).isEmpty)

        // Eight comparisons with one peer take 192 s on average.
        cluster.run(until: .zero + .seconds(500))
        #expect(cluster.simulation.holdings.values(at: NodeID(3)).count == 1)
    }

    @Test(.needsOptimizedEngine, arguments: claims)
    func `Connected survivors agree without new writes and without healing`(claim: Claim) {
        #expect(Self.seeds.compactMap(claim.failure) == [])
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            Claim("the hub alone", .hub(batching: batches)).over(.twoWay),
            Claim(preset: "frontier-3d").over(.twoWay), Claim(preset: "low-latency"),
            claim(.flood, .pull), claim(.flood, .pushPullDigest),
            Claim("acked-flood", .ackedFlood()),
            Claim("plumtree", .plumtree()).over(.ofTopology, except: .oneWayCut, .restart),
            Claim("gossipsub", .gossipSub()).over(.ofTopology, except: .oneWayCut, .restart),
            Claim("memberlist", .memberlist()).over(.twoWay),
        ])
    func `The limits in the manual are real`(claim: Claim) {
        #expect((0..<300).contains { claim.failure(withSeed: $0) != nil })
    }

    @Test(.needsOptimizedEngine)
    func `The default node is no slower to agree than the article's`() {
        let ours = times(of: NamedScenario.defaultNode.scenario, runCount: 60)
        let article = times(of: NamedScenario.blogHeapBatched.scenario, runCount: 60)

        #expect(ours.count == 60 && ours.reduce(0, +) <= article.reduce(0, +))
        // Many runs still had something to repair.
        #expect(ours.count { $0 > 0 } > 15)
    }

    @Test(
        .longTier,
        arguments: [
            (Claim(preset: "default-node"), 993, 1_000, 20),
            (Claim(preset: "blog-heap-batched"), 954, 1_000, 172),
            (Claim("the hub alone", .hub(batching: batches)), 783, 804, 287),
        ])
    func `The measured times are those in the manual`(
        claim: Claim, quickCount: Int, count: Int, slowest: Int
    ) {
        let times = times(of: claim.design, runCount: 1_000)
        #expect(
            [times.count { $0 <= 10 }, times.count, times.max()] == [quickCount, count, slowest])
    }

    /// Returns the seconds until convergence, for the runs that converge within five minutes.
    private func times(of design: Scenario, runCount: Int) -> [Int] {
        (0..<runCount).compactMap { seed in
            var run = LivenessRun(of: design, faults: FaultKind.allCases, seed: seed)
            return run.secondsToConverge(within: 300)
        }
    }
}
