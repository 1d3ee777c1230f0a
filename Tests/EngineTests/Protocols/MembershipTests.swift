import Engine
import TestSupport
import Testing

/// Nodes that find out who is alive, compared with HashiCorp's memberlist at commit 1b4c746 and its
/// defaults for a LAN, measured in virtual time over hundreds of crashes and pauses.
struct MembershipTests {
    private static func scenario(nodeCount: Int = 32) throws -> Scenario {
        var scenario = try #require(NamedScenario.named("memberlist-lan"))
        scenario.nodeCount = nodeCount
        return scenario
    }

    private static func pause(
        _ count: Int, from start: TimeSpan, for length: TimeSpan
    ) -> ScheduledFault {
        let nodes = NodeSet((0..<count).map(NodeID.init))
        return ScheduledFault(.pause(.nodes(.nodes(nodes))), from: start, to: start + length)
    }

    private func median(_ spans: [TimeSpan?]) throws -> Double {
        let times = try spans.map { try #require($0).inSeconds }.sorted()
        return times[times.count / 2]
    }

    /// The medians of the library over 400 crashes of 8 nodes and 200 of 32.
    @Test(
        .needsOptimizedEngine,
        arguments: [(8, 1.64, 5.66, 5.68, 5.78), (32, 1.66, 7.68, 7.81, 7.97)])
    func aCrashIsNoticedAsFastAsInTheLibrary(
        nodeCount: Int, suspected: Double, declared: Double, half: Double, all: Double
    ) throws {
        var scenario = try Self.scenario(nodeCount: nodeCount)
        let crashes = (0..<40).flatMap { seed in
            let start = TimeSpan.seconds(10) + .milliseconds(Int64(seed * 617 % 1_000))
            let node = NodeID(seed % nodeCount)
            scenario.faults = [
                ScheduledFault(.kill(.nodes(.nodes(NodeSet([node])))), from: start)
            ]
            return Experiment(scenario.seeded(UInt64(seed))).runFailureDetector().crashes
        }
        #expect(crashes.count == 40)
        // The first suspicion varies most: its median over 40 crashes is within 0.45 s.
        #expect(abs(try median(crashes.map(\.timeToSuspicion)) - suspected) < 0.45)
        #expect(abs(try median(crashes.map(\.timeToDeclaration)) - declared) < 0.45)
        #expect(abs(try median(crashes.map(\.timeUntilHalfKnow)) - half) < 0.45)
        #expect(abs(try median(crashes.map(\.timeUntilAllKnow)) - all) < 0.45)
        // The shortest suspicion is enough, since others confirm it in time.
        let shortest = scenario.membership.minSuspicionTimeout(count: nodeCount)
        let exact = crashes.count { crash in
            guard let declared = crash.timeToDeclaration, let suspected = crash.timeToSuspicion
            else {
                return false
            }
            return declared - suspected == shortest
        }
        #expect(exact >= 32)
    }

    /// In the library, 0 of 40 nodes that were paused for 5 s, and 60 of 60 that were for 12 s.
    @Test(.needsOptimizedEngine, arguments: [(5, 0...1), (12, 10...10)])
    func aPausedNodeIsDeclaredDeadAfterSomeSeconds(length: Int, count: ClosedRange<Int>) throws {
        var scenario = try Self.scenario()
        scenario.faults = [Self.pause(1, from: .seconds(10), for: .seconds(Int64(length)))]
        let alarms = (0..<10).flatMap {
            Experiment(scenario.seeded(UInt64($0))).runFailureDetector().falsePositives
        }
        #expect(count.contains(alarms.count), "\(alarms.count)")
        #expect(alarms.allSatisfy { $0.wasPaused && $0.node == NodeID(0) && $0.duration != nil })
    }

    /// Nodes that stall again and again accuse healthy ones. In the library, that made 142 false
    /// deaths in a run without Lifeguard, and none with it.
    @Test(.needsOptimizedEngine)
    func lifeguardPreventsFalsePositives() throws {
        var scenario = try Self.scenario()
        scenario.membership.suspicionMultiplier = 5
        scenario.membership.timersRunWhilePaused = true
        scenario.faults = (0..<15).map {
            Self.pause(
                4, from: .seconds(10) + .milliseconds(Int64($0) * 8_256), for: .milliseconds(8_192))
        }
        let counts = [false, true].map { hasLifeguard in
            if !hasLifeguard {
                (
                    scenario.membership.suspicionMaxMultiplier,
                    scenario.membership.maxHealthMultiplier
                ) = (1, 1)
            } else {
                (
                    scenario.membership.suspicionMaxMultiplier,
                    scenario.membership.maxHealthMultiplier
                ) = (6, 8)
            }
            return (0..<3).reduce(0) { sum, seed in
                let report = Experiment(scenario.seeded(UInt64(seed))).runFailureDetector()
                return sum
                    + report.falsePositives.filter { $0.node.index >= 4 }
                    .reduce(0) { $0 + $1.believerCount }
            }
        }
        #expect(counts[0] > 100 && counts[1] * 20 < counts[0], "\(counts)")
    }

    /// In 20 of 20 trials with the library, two halves that were apart for 30 s stayed apart.
    @Test(.needsOptimizedEngine)
    func halvesDeclareEachOtherDeadPermanently() throws {
        var scenario = try Self.scenario()
        let half = NodeSet((0..<16).map(NodeID.init))
        let links = LinkGroup(
            from: .nodes(half), to: .nodes(half.complement(nodeCount: 32)), isMutual: true)
        scenario.faults = [ScheduledFault(.cut(links), from: .seconds(10), to: .seconds(40))]
        let report = Experiment(scenario).runFailureDetector()
        #expect(report.falsePositives.count == 32)
        #expect(report.falsePositives.allSatisfy { $0.duration == nil })
    }

    /// In the library, a node of eight that was cut off for 30 s came back in 30 of 30 trials, and
    /// after 90 s in none. Halves came back after 12 s in 20 of 20 trials.
    @Test(.needsOptimizedEngine)
    func theForgottenNeverComeBack() throws {
        var scenario = try Self.scenario(nodeCount: 8)
        for (count, seconds, comesBack) in [(1, 30, true), (1, 90, false), (4, 12, true)] {
            let nodes = NodeSet((0..<count).map(NodeID.init))
            let links = LinkGroup(
                from: .nodes(nodes), to: .nodes(nodes.complement(nodeCount: 8)), isMutual: true)
            scenario.faults = [
                ScheduledFault(
                    .cut(links), from: .seconds(10), to: .seconds(10 + Int64(seconds)))
            ]
            for seed in 0..<4 {
                let alarms = Experiment(scenario.seeded(UInt64(seed))).runFailureDetector()
                    .falsePositives
                #expect(alarms.allSatisfy { $0.duration != nil } == comesBack, "\(seconds) s")
            }
        }
    }

    @Test func watchingCostsTwoPacketsInEachInterval() throws {
        let traffic = Experiment(try Self.scenario()).probeTraffic
        #expect(abs(traffic.packetsPerSecond - 2) < 0.1)
        #expect(abs(traffic.bytesPerSecond - 95) < 5)
    }
}
