import ArgumentParser
import Engine
import TestSupport
import Testing
import Workloads

@testable import Harness

/// The command that repeats a run.
@Suite struct TestCommandLineTests {
    @Test(
        arguments: LongTests.sample(
            [
                "-w echo --node-count 1 --seed 7",
                "-w echo --node-count 1 --seed 7 --stress",
                "-w broadcast --nodes a,b,c --rate 100 --time-limit 0.5 --latency 100 --value-keys x,y",
                "-w broadcast --node-count 5 --topology line --nemesis partition,kill --nemesis-interval 2",
                "-w g-set --node-count 3 --fault cut_n0|*_at_2s_for_4s --seed 4 --seq-kv correct",
                "-w txn-rw-register --node-count 2 --concurrency 2n --availability 1 --key-count 3 "
                    + "--consistency-models read-committed --max-txn-length 2 --seed 5",
                "-w kafka --node-count 2 --concurrency 3 --forgiving --max-writes-per-key 9 --seed 6",
            ], oneIn: 2))
    func itGivesTheSamePlan(text: String) throws {
        let words = text.split(separator: " ").map { String($0.replacing("_", with: " ")) }
        let plan = try TestOptions.parse(words + ["--bin", "/bin/sh", "--", "-c", "x"]).plan()
        let again = try TestOptions.parse(plan.commandLine).plan()
        #expect(again.commandLine == plan.commandLine)
        #expect(again.scenario == plan.scenario)
        #expect(again.isStressed == words.contains("--stress"))
        #expect(again.nodeNames == plan.nodeNames)
        #expect(again.arguments == ["-c", "x"])
        #expect(again.availability == plan.availability)
        #expect(again.valueKeys == plan.valueKeys)
        #expect(
            again.isForgiving == plan.isForgiving
                && again.hasMonotonicSeqKV == plan.hasMonotonicSeqKV)
        // The log keeps them all.
        #expect(try TestPlan(plan.json).commandLine == plan.commandLine)
    }
}
