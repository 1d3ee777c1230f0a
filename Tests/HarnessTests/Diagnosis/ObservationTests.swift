import Checkers
import Engine
import Maelstrom
import TestSupport
import Testing
import Workloads

@testable import Harness

/// The facts that a report gives about bugs for which there is no rule.
@Suite struct ObservationTests {
    /// Lets a node send each value of a client to `receivers` at once.
    @discardableResult
    private static func spread(
        from node: ScriptedNode, to receivers: @escaping () -> [String],
        keeping isKept: @escaping (Int) -> Bool = { _ in true }
    ) -> KnownValues {
        let values = KnownValues(of: node)
        node.on("new") { message in
            let value = message["item"].number
            if isKept(value) { values.learn(value, from: message.source) }
        }
        values.onNewValue = { value, source in
            for other in receivers() where !node.others.contains(source) {
                node.send(["type": "new", "item": JSONValue(value), "ttl": 1], to: other)
            }
        }
        return values
    }

    @Test func aHungNodeDoesNotPassAlthoughTheRunIsValid() throws {
        let run = try ScriptedRun.broadcast(program: { node in
            Self.spread(from: node) { node.others }
            node.after(.seconds(1)) { if node.name == "n1" { node.hang() } }
        })
        #expect(run.record.exitStatus == 0 && !run.outcome.isPassed, run.comment)
        #expect(run.verdict.hasPrefix("VALID as in Maelstrom, but n1 has sent nothing since 0."))
        #expect(run.observations.contains("requests of clients never got a reply"), run.comment)
    }

    @Test func aNodeThatStillReadsButTakesNoValuesIsNamed() throws {
        let run = try ScriptedRun.broadcast({ $0.workload.timeLimit = .seconds(8) }) { node in
            Self.spread(from: node) { node.others }
            node.after(.seconds(1)) { if node.name == "n2" { node.on("broadcast") { _ in } } }
        }
        #expect(run.record.defect?.hasPrefix("n2 has answered no broadcast") == true, run.comment)
    }

    @Test func aNodeThatIsPausedForAWhileIsNotCalledHung() throws {
        let pause = ScheduledFault(
            .pause(.nodes(.nodes(NodeSet([NodeID(1)])))), from: .seconds(1), to: .seconds(7))
        let change = { (scenario: inout Scenario) in
            (scenario.faults, scenario.workload.timeLimit) = ([pause], .seconds(8))
        }
        let run = try ScriptedRun.broadcast(change) { BroadcastNodes.repeats($0) }
        #expect(run.record.observations.isEmpty && run.outcome.isPassed, run.comment)
    }

    @Test func finalReadsThatDifferDoNotPassInAnyOrder() throws {
        let runs = try ["n0", "n1", "n2"].map { spared in
            try ScriptedRun.broadcast(program: { node in
                Self.spread(from: node) { node.others.filter { $0 != spared } }
            })
        }
        #expect(runs.contains { $0.record.exitStatus == 0 })
        for run in runs {
            #expect(run.record.defect?.hasPrefix("the final reads lack values") == true)
            #expect(run.observations.contains("in the whole run sent values only to"), run.comment)
        }
    }

    @Test func aHubThatForgetsALeafIsNamedInsteadOfTheOrigin() throws {
        let run = try ScriptedRun.broadcast(nodeCount: 5) { node in
            let values = KnownValues(of: node)
            node.on("new") { values.learn($0["item"].number, from: $0.source) }
            values.onNewValue = { value, source in
                for other in node.name == "n2" ? ["n0", "n1", "n3"] : ["n2"] where other != source {
                    node.send(["type": "new", "item": JSONValue(value)], to: other)
                }
            }
        }
        #expect(run.observations.contains(/n2 got \d+, and in the whole run sent/), run.comment)
    }

    @Test func aValueThatArrivedAndWasNotKeptIsFoundUnderAnyName() throws {
        let run = try ScriptedRun.broadcast(program: { node in
            Self.spread(from: node, to: { node.others }, keeping: { $0 != 7 })
        })
        #expect(run.observations.contains("lacks it: 7 reached n"), run.comment)
        #expect(run.observations.contains(#""item":7"#), run.comment)
    }

    @Test func aValueThatCameDuringAnOpenRequestIsShownBetweenItAndItsReply() throws {
        let run = try ScriptedRun.broadcast(nodeCount: 2, { _ in }) { node in
            let values = KnownValues(of: node)
            var outbox: [Int] = []
            values.onNewValue = { if $1 != node.others[0] { outbox.append($0) } }
            node.on("batch") { request in
                for value in request["new"].numbers { values.learn(value, from: request.source) }
                node.reply(to: request)
            }
            node.every(.milliseconds(50)) {
                node.ask(node.others[0], ["type": "batch", "new": .numbers(outbox)]) { _ in
                    outbox = []
                }
            }
        }
        #expect(run.record.mistakes.isEmpty, run.comment)
        #expect(run.observations.contains("appeared in no message"), run.comment)
        #expect(run.observations.contains("and its reply"), run.comment)
    }

    @Test func anIndexBesideAListIsNotTakenForAValue() throws {
        let run = try ScriptedRun.broadcast(nodeCount: 2, { _ in }) { node in
            let values = KnownValues(of: node)
            node.on("part") { for value in $0["all"].numbers { values.learn(value, from: "") } }
            values.onNewValue = { value, source in
                guard source != "", value != 5 else { return }
                let offset = JSONValue(values.all.contains(5) ? 5 : value)
                node.send(
                    ["type": "part", "offset": offset, "all": [JSONValue(value)]],
                    to: node.others[0])
            }
        }
        #expect(run.observations.contains("1 value appeared in no message"), run.comment)
    }

    @Test func aNodeThatRefusesEveryReadDoesNotPass() throws {
        let run = try ScriptedRun.broadcast(program: { node in
            Self.spread(from: node) { node.others }
            node.on("topology") { request in
                node.reply(to: request)
                if node.name == "n1" { node.on("read") { node.fail($0, 13) } }
            }
        })
        #expect(run.record.exitStatus == 0, run.comment)
        #expect(run.record.defect?.contains("read requests with an error") == true, run.comment)
    }

    @Test func aTimerThatStopsIsNamedWithItsPeriod() throws {
        let run = try ScriptedRun.broadcast(nodeCount: 2, { _ in }) { node in
            let values = KnownValues(of: node)
            var count = 0
            node.on("sync") { for value in $0["all"].numbers { values.learn(value, from: "") } }
            node.every(.milliseconds(100)) {
                count += 1
                guard count < 10 else { return }
                node.send(["type": "sync", "all": .numbers(values.all)], to: node.others[0])
            }
        }
        #expect(run.observations.contains("sent sync every 100 ms until 0."), run.comment)
    }

    @Test func theCostsOfAValueAreExplainedBeyondTheLimitsOfAChallenge() throws {
        var plan = TestPlan.short(BroadcastWorkload(), nodeCount: 25) { scenario in
            (scenario.workload.rate, scenario.workload.timeLimit) = (100, .seconds(1))
            scenario.network.latency.meanMilliseconds = 100
        }
        plan.challengeName = "3d"
        let run = try ScriptedRun(plan) { BroadcastNodes.flood($0) }
        #expect(run.observations.contains("over 40 links"), run.comment)
        #expect(run.observations.contains("up to 8 hops"), run.comment)
    }

    @Test(.longTier) func aMessageStormEndsTheRunWithoutAVerdict() throws {
        var plan = TestPlan.short(BroadcastWorkload(), nodeCount: 2) {
            ($0.network.latency.meanMilliseconds, $0.workload.rate) = (10, 2)
            $0.workload.timeLimit = .seconds(1_000)
        }
        plan.isUnattended = true
        let run = try ScriptedRun(plan) { node in
            Self.spread(from: node) { node.others }
            node.every(.milliseconds(10)) {
                for _ in 0..<300 { node.send(["type": "ping"], to: node.others[0]) }
            }
        }
        #expect(
            run.verdict.hasPrefix("NO VERDICT a message storm ended the run at 2."), run.comment)
        #expect(run.verdict.contains("messages a second") && run.record.exitStatus == 255)
        #expect(run.history.contains("; unfinished") && run.record.verdict.validity == .unknown)
    }

    @Test func observationsComeBackFromTheLog() throws {
        let run = try ScriptedRun.broadcast(program: { node in
            Self.spread(from: node, to: { node.others }, keeping: { $0 != 7 })
        })
        let read = try run.part(until: .distantFuture)
        #expect(!read.observations.isEmpty && read.observations == run.record.observations)
    }
}
