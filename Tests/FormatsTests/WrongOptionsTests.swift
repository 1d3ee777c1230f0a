import ArgumentParser
import TestSupport
import Testing

@testable import Formats

@Suite struct WrongOptionsTests {
    /// Wrong command lines, and words that the error must contain.
    static let wrong: [(String, [String])] = [
        ("--node-count 0", ["--node-count", "'0'", "from 1 to 1000000"]),
        ("--node-count -3", ["--node-count", "'-3'"]),
        ("--node-count 99999999999999999999", ["--node-count", "from 1 to"]),
        ("--topology labyrinth", ["--topology", "grid, line, total, tree, tree2", "heap"]),
        ("--preset blog", ["--preset", "maelstrom-grid", "blog-heap-batched"]),
        ("--rate nan", ["--rate", "'nan'"]),
        ("--rate inf", ["--rate", "'inf'"]),
        ("--rate -1", ["--rate", "0.001 to 1000000"]),
        ("--rate 1e300", ["--rate", "'1e300'"]),
        ("--time-limit 0", ["--time-limit", "number of seconds", "from 1ms"]),
        ("--time-limit inf", ["--time-limit", "'inf'", "from 1ms"]),
        ("--time-limit 20y", ["--time-limit", "20y", "number of seconds", "5s"]),
        ("--latency -1", ["--latency", "0 to 1000000"]),
        ("--latency inf", ["--latency", "number of milliseconds"]),
        ("--latency 1000.1s", ["--latency", "0 to 1000000"]),
        ("--latency-dist normal", ["--latency-dist", "constant, uniform, exponential"]),
        ("--loss 2", ["--loss", "from 0 to 1"]),
        ("--loss nan", ["--loss", "'nan'"]),
        (
            "--nemesis partition,crash",
            ["--nemesis", "'crash'", "none", "partition,kill,pause,loss,duplicate,clog"]
        ),
        ("--nemesis ,", ["--nemesis", "none"]),
        ("--nemesis none,kill", ["--nemesis", "'none'", "none alone"]),
        ("--nemesis kill,pause,kill", ["--nemesis", "'kill' is there twice", "leave one out"]),
        ("--nemesis-interval 3", ["--nemesis-interval", "add '--nemesis partition'"]),
        (
            "--preset blog-fault-tolerant --nemesis none --nemesis-interval 3",
            ["--nemesis-interval", "add '--nemesis partition'"]
        ),
        ("--nemesis kill --nemesis-interval nan", ["--nemesis-interval", "'nan'", "from 1ms"]),
        ("--nemesis-interval 0", ["--nemesis-interval", "from 1ms"]),
        ("--seed -1", ["--seed", "18446744073709551615"]),
        ("--dissemination telepathy", ["--dissemination", "flood, infect-and-die, direct, none"]),
        ("--dissemination hub --node-count 5000", ["--protocol hub", "at most 4000"]),
        ("--gossip-mode vectors", ["--gossip-mode vectors", "'--protocol direct'"]),
        ("--dissemination hub --gossip-interval 1s", ["--gossip-interval", "needs anti-entropy"]),
        ("--d 8", ["--d", "'--protocol gossipsub'"]),
        ("--preset ethereum --d-low 9", ["--d-low 9", "--d 8"]),
        ("--preset ethereum --mcache-len 2", ["--mcache-gossip 3", "--mcache-len 2"]),
        ("--preset ethereum --batch-interval 5ms", ["--batch-interval", "gossipsub"]),
        ("--preset ethereum --time-limit 5", ["--warm-up 5s", "--time-limit 5"]),
        ("--rest 1s --value-interval 1s", ["--rest", "--value-interval", "leave one out"]),
        ("--graft-after 1s", ["--graft-after", "'--protocol plumtree'"]),
        (
            "--dissemination-fanout 3",
            ["--dissemination-fanout", "--protocol infect-and-die"]
        ),
        (
            "--dissemination none --dissemination-fanout 3",
            ["--dissemination-fanout", "--protocol infect-and-die"]
        ),
        (
            "--dissemination infect-and-die --dissemination-fanout 25",
            ["--dissemination-fanout 25", "--node-count 25", "at most 24"]
        ),
        (
            "--dissemination infect-and-die --dissemination-fanout 0",
            ["--dissemination-fanout", "from 1"]
        ),
        (
            "--dissemination none --batch-interval 5ms",
            ["--batch-interval", "--protocol none"]
        ),
        (
            "--dissemination none --send-empty-batches",
            ["--send-empty-batches", "--protocol none"]
        ),
        ("--batch-interval 5x", ["--batch-interval", "50ms"]),
        ("--batch-interval -5ms", ["--batch-interval", "50ms"]),
        ("--batch-interval .5us", ["--batch-interval", "50ms"]),
        ("--batch-interval 0.0001ms", ["--batch-interval", "50ms"]),
        ("--batch-interval 9223372036854775807s", ["--batch-interval", "1000000s"]),
        ("--batch-interval 1000000.1s", ["--batch-interval", "1000000s"]),
        (
            "--gossip-mode shove",
            ["--gossip-mode", "none, push, pull, push-pull, push-pull-digest"]
        ),
        ("--gossip-mode pull --gossip-clock sundial", ["periodic, poisson, synchronous"]),
        ("--gossip-clock poisson", ["--gossip-clock", "--gossip-mode push"]),
        ("--gossip-mode none --gossip-interval 3s", ["--gossip-interval", "--gossip-mode push"]),
        ("--gossip-mode pull --gossip-fanout 2 --node-count 1", ["--node-count 1", "at most 1"]),
        ("--gossip-mode push --gossip-interval 0s", ["--gossip-interval", "from 1ms"]),
        ("--gossip-mode push --gossip-fanout 25", ["--gossip-fanout 25", "at most 24"]),
        ("--gossip-fanout 3", ["--gossip-fanout", "--gossip-mode push"]),
        ("--gossip-interval 3s", ["--gossip-interval", "--gossip-mode push"]),
        ("--no-gossip-relay", ["--no-gossip-relay", "--gossip-mode push"]),
        ("--send-empty-batches", ["--send-empty-batches", "--batch-interval 50ms"]),
        ("--network wifi", ["--network", "ideal"]),
        ("--recovery -1s", ["--recovery", "from 0s"]),
        ("--topology star --node-count 1", ["--topology star", "--node-count", "2 or more"]),
        ("--topology ring --node-count 1", ["--topology ring", "--node-count", "2 or more"]),
        ("--topology total --node-count 1001", ["--topology total", "at most 1000"]),
        ("--rate 1000000 --time-limit 1000000", ["--rate", "--time-limit", "limit is 1.5 GB"]),
        ("--node-count 1000000 --rate 1000", ["--node-count", "--rate", "limit is 5.5 GB"]),
        ("--node-count 1 --nemesis kill,loss", ["--nemesis loss", "needs links", "--node-count"]),
    ]

    @Test func twoBuiltInProtocolsAreRefusedWithAdvice() throws {
        let error = try #require(throws: (any Error).self) {
            try ScenarioOptions.parse(["--protocol", "flood", "--dissemination", "plumtree"])
        }
        let message = ScenarioOptions.message(for: error)
        #expect(message.contains("two options choose the protocol"), "\(message)")
    }

    @Test(arguments: LongTests.sample(wrong, oneIn: 4))
    func theAnswerNamesTheOptionAndWhatWouldBeRight(line: String, parts: [String]) throws {
        let error = try #require(throws: (any Error).self) {
            try ScenarioOptions.parse(line.split(separator: " ").map(String.init)).scenario()
        }
        let message = ScenarioOptions.message(for: error)
        for part in parts { #expect(message.contains(part), "\(message)") }
    }

    @Test(
        arguments: LongTests.sample(
            [
                "--preset", "--node-count", "--topology", "--rate", "--time-limit", "--latency",
                "--latency-dist", "--latency-map", "--loss", "--nemesis", "--nemesis-interval",
                "--fault",
                "--seed", "--fanout", "--batch-interval", "--gossip-mode",
                "--gossip-interval", "--gossip-fanout", "--gossip-clock", "--network", "--recovery",
            ], oneIn: 4))
    func anEmptyValueIsWrongForEveryOption(option: String) throws {
        let error = try #require(throws: (any Error).self) {
            try ScenarioOptions.parse([option, ""])
        }
        let message = ScenarioOptions.message(for: error)
        #expect(message.contains("'' is invalid for '\(option) <"), "\(message)")
        #expect(message.contains(": it "), "\(message)")
    }
}
