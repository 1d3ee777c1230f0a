import ArgumentParser
import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// Runs in which the seed disturbs the schedule.
@Suite struct StressTests {
    private func plan(
        _ workload: any MaelstromWorkload, nodeCount: Int, seed: UInt64 = 5,
        isStressed: Bool = true,
        _ change: (inout Scenario) -> Void = { _ in }
    ) -> TestPlan {
        var plan = TestPlan.short(workload, nodeCount: nodeCount) {
            ($0.seed, $0.recovery) = (seed, .seconds(2))
            change(&$0)
        }
        plan.isStressed = isStressed
        return plan
    }

    private func events(
        _ plan: TestPlan, _ program: @escaping ScriptedMachine.Program
    ) throws -> [TimedEvent] {
        var events: [TimedEvent] = []
        _ = try ScriptedRun(
            plan,
            observe: { news, _ in
                for case .event(let entry, _, _) in news { events.append(entry) }
            }, program)
        return events
    }

    @Test func everySecondRequestFollowsAtOnceAtTheSameMeanRate() throws {
        let plan = plan(CounterWorkload.growOnly, nodeCount: 3) {
            $0.workload.timeLimit = .seconds(60)
        }
        let times = try events(plan, CounterNodes.countsAlone).compactMap { entry -> Instant? in
            if case .invoked = entry.event { entry.instant } else { nil }
        }
        let shortCount = zip(times, times.dropFirst()).count { $1 - $0 < .milliseconds(3) }
        #expect((520...680).contains(times.count))
        #expect((0.42...0.58).contains(Double(shortCount) / Double(times.count)))
    }

    @Test func heldMessagesArriveInOrderAndNoneIsHeldInTheQuietTime() throws {
        let plan = plan(CounterWorkload.growOnly, nodeCount: 3) {
            $0.workload.timeLimit = .seconds(10)
        }
        var (sentCount, delays, quietDelays) = (0, [TimeSpan](), [TimeSpan]())
        var latestNumbers: [[NodeID]: Int] = [:]
        let events = try events(plan, CounterNodes.gossips)
        for entry in events {
            if case .sent(let message) = entry.event, message.sentAt.sinceStart < .seconds(10) {
                sentCount += 1
            }
            guard case .delivered(let message) = entry.event else { continue }
            let link = [message.source, message.destination]
            #expect(latestNumbers.updateValue(message.number, forKey: link) ?? -1 < message.number)
            let (sent, delay) = (message.sentAt.sinceStart, entry.instant - message.sentAt)
            if sent < .seconds(10) { delays.append(delay) }
            if sent > .milliseconds(10_300) { quietDelays.append(delay) }
        }
        #expect(delays.count == sentCount)
        #expect(delays.contains { $0 > .milliseconds(100) })
        #expect(delays.allSatisfy { $0 <= .milliseconds(200) })
        #expect(!quietDelays.isEmpty && quietDelays.allSatisfy { $0 == .zero })
    }

    /// The node reads a sum and writes it back, which loses an update only if two do so at once.
    @Test func aLostUpdateShowsInMostRuns() throws {
        func failureCount(isStressed: Bool) throws -> Int {
            try (1...10 as ClosedRange<UInt64>).count { seed in
                let plan = plan(
                    CounterWorkload.growOnly, nodeCount: 3, seed: seed, isStressed: isStressed)
                return try ScriptedRun(plan, Self.writesBackToLinearizableStore).record.exitStatus
                    != 0
            }
        }
        #expect(try failureCount(isStressed: false) <= 2)
        #expect(try failureCount(isStressed: true) >= 5)
    }

    private static func writesBackToLinearizableStore(_ node: ScriptedNode) {
        func read(_ use: @escaping (Int) -> Void) {
            node.ask("lin-kv", ["type": "read", "key": "sum"]) { use($0["value"].number) }
        }
        node.on("add") { request in
            read { sum in
                let value = JSONValue(sum + request["delta"].number)
                node.ask("lin-kv", ["type": "write", "key": "sum", "value": value]) { _ in
                    node.reply(to: request)
                }
            }
        }
        node.on("read") { request in read { node.reply(to: request, ["value": JSONValue($0)]) } }
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func correctNodesPass(seed: UInt64) throws {
        let counter = plan(CounterWorkload.growOnly, nodeCount: 3, seed: seed)
        #expect(try ScriptedRun(counter, CounterNodes.comparesAndSets).outcome.isPassed)
        let broadcast = plan(BroadcastWorkload(), nodeCount: 4, seed: seed)
        #expect(try ScriptedRun(broadcast, BroadcastNodes.repeats).outcome.isPassed)
    }

    @Test func theSameSeedDisturbsTheSameNodesInTheSameWay() throws {
        let plan = plan(CounterWorkload.growOnly, nodeCount: 3)
        let logs = try (0..<2).map { _ in try ScriptedRun(plan, CounterNodes.gossips).log }
        #expect(logs[0] == logs[1])
    }

    @Test(arguments: [false, true])
    func limitsOfChallengesAreJudgedOnlyWithoutStress(isStressed: Bool) throws {
        var plan = try TestOptions.parse(
            ["--challenge", "3d", "--time-limit", "0.2", "--recovery", "1s", "--seed", "1"]
                + ["--bin", "/bin/sh"]
        ).plan()
        plan.isStressed = isStressed
        let record = try ScriptedRun(plan, BroadcastNodes.star).record
        #expect(record.judgement.reasonsNotJudged.contains(.option("stress")) == isStressed)
    }
}
