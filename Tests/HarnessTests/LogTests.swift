import Engine
import Foundation
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// The log of a run on the disk.
@Suite struct LogTests {
    /// Plays a run with all that chance decides.
    private func run(seed: UInt64) throws -> ScriptedRun {
        let plan = TestPlan.short(BroadcastWorkload(), nodeCount: 5) { scenario in
            scenario.seed = seed
            scenario.network.latency.meanMilliseconds = 20
            scenario.nemesis.families = [.partition, .kill, .pause]
            scenario.nemesis.interval = .milliseconds(500)
        }
        return try ScriptedRun(plan) { BroadcastNodes.gossip($0) }
    }

    @Test func theSameSeedGivesTheSameLog() throws {
        let log = try run(seed: 7).log
        #expect(try run(seed: 7).log == log)
        #expect(try run(seed: 8).log != log)
    }

    /// Otherwise it would grow with the square of the time, because each read lists all values.
    @Test func theLogHasEachValueOfAReadOnce() throws {
        let run = try ScriptedRun(.short(BroadcastWorkload()) { $0.workload.rate = 100 }) {
            BroadcastNodes.neverReplicates($0)
        }
        let reads = run.log.split(separator: "\n").filter { $0.contains("messages") }
        #expect(reads.count > 100)
        #expect(reads.allSatisfy { $0.utf8.count < 400 })
        #expect(try run.part(until: Instant(microseconds: .max)).json == run.record.json)
    }

    @Test func theLogHasTheRequestAndTheClientOfEachOperation() throws {
        var plan = TestPlan.short(EchoWorkload(), nodeCount: 2)
        plan.scenario.workload.clientCount = 4
        let run = try ScriptedRun(plan) { EchoNodes.plain($0) }
        let requests = try run.log.split(separator: "\n").filter { $0.contains("invoked") }
            .map { try JSONValue(parsing: Array($0.utf8)[...]) }
        #expect(Set(requests.map { $0.value(at: "client") }) == [0, 1, 2, 3])
        #expect(requests.allSatisfy { $0.value(at: "body", "type") == "echo" })
    }

    /// Scripts look for these after a test by Maelstrom.
    @Test func theResultsAreThereAsMaelstromWritesThem() throws {
        let record = try ScriptedRun(.short(BroadcastWorkload(), nodeCount: 3)) {
            BroadcastNodes.sendsToAll($0)
        }.record
        let lines = record.resultsEDNText.split(separator: "\n")
        #expect(lines.first == "{:stats {:valid? true,")
        #expect(lines.contains(" :availability {:valid? true, :ok-fraction 1.0},"))
        #expect(lines.contains { $0.wholeMatch(of: /\s+:msgs-per-op [0-9.]+,/) != nil })
        #expect(lines.last == " :valid? true}")
        // The first of the two counts is the checker's.
        let counts = lines.indices.filter { lines[$0].contains(":lost-count") }
        #expect(counts.count == 2 && lines[counts[0] - 1].contains(":stable-count"))
        #expect(record.resultsEDNText.contains(/:stable-latencies \{0 \d+,\s+0.5 \d+/))
        // Scripts read the latencies up to "},".
        #expect(record.resultsEDNText.contains(/\s1 \d+\},\s+:attempt-count \d+\},/))
        #expect(
            record.jepsenLogText.hasSuffix(" :valid? true}\n\n\nEverything looks good! ヽ(‘ー`)ノ"))
        let value: JSONValue = [nil, "unknown", "a\"b", [:]]
        #expect(ResultsEDN(value).text() == #"(nil "unknown" "a\"b" {})"#)
    }

    /// A part of the results of a real test.
    @Test func longValuesHaveALineForEachElement() {
        let latencies: JSONValue = ["0": 0, "0.5": 2109, "0.95": 5131, "0.99": 6139, "1": 6203]
        let results: JSONValue = ["lost": [], "stable-latencies": latencies, "range": [1, 2]]
        let value: JSONValue = ["workload": results]
        #expect(
            ResultsEDN(value).text() == """
                {:workload {:lost (),
                            :stable-latencies {0 0,
                                               0.5 2109,
                                               0.95 5131,
                                               0.99 6139,
                                               1 6203},
                            :range [1 2]}}
                """)
    }

    @Test func twoRunsMayBeginInTheSameMoment() throws {
        let folder = NSTemporaryDirectory() + "store-" + UUID().uuidString
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let time = timespec(tv_sec: 1_000_000_000, tv_nsec: 999_000_000)
        let paths = try (0..<3).map { _ in
            try RunStore(in: folder, workload: "echo", at: time).path
        }
        #expect(Set(paths).count == 3)
        #expect(paths[0].contains(".999"))
        #expect(paths[1].contains(".000"))
    }

    @Test func theMiddleOfTooManyErrorsIsLeftOut() throws {
        let path = NSTemporaryDirectory() + "errors-" + UUID().uuidString
        defer { try? FileManager.default.removeItem(atPath: path) }
        try "start\n\(String(repeating: "x", count: 100))".write(
            toFile: path, atomically: false, encoding: .utf8)
        #expect(!NodeLogs.truncateIfTooLong(path, limit: 200))
        #expect(NodeLogs.truncateIfTooLong(path, limit: 20))
        let text = try String(contentsOfFile: path, encoding: .utf8)
        #expect(text.hasPrefix("start\nxxxx\n… lines are left out here"))
    }

    /// The 65,536th byte is the `X`, or the first byte of the `é`.
    @Test(arguments: ["XYZ", "éYZ"])
    func `A long line of errors is shown in pieces that lose nothing`(ending: String) throws {
        let store = NSTemporaryDirectory() + "tail-" + UUID().uuidString
        let folder = NodeLogs.folder(in: store)
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: store) }
        let start = String(repeating: "a", count: 65_535)
        try "\(start)\(ending)\n".write(
            toFile: NodeLogs.path(of: "n0", in: folder), atomically: false, encoding: .utf8)

        var tail = StderrTail(of: ["n0"], in: store)
        let first = tail.readNewLines()
        let second = tail.readNewLines()
        #expect(first == ["n0: \(start)"])
        #expect(second == ["n0: \(ending)"])
    }

    @Test func theLogGivesTheSameResults() throws {
        let run = try run(seed: 7)
        #expect(try run.part(until: Instant(microseconds: .max)).json == run.record.json)
    }
}
