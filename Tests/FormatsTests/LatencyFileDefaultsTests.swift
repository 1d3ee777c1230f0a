import ArgumentParser
import Engine
import JSON
import TestSupport
import Testing

@testable import Formats

/// The defaults from a file of latencies: the network, round trips, the column and the node count.
@Suite struct LatencyFileDefaultsTests {
    private static let links = "source,target,latency_ms\na,b,5\nb,c,7"
    private static let roundTrips = "from,to,rtt_ms\na,b,80\nb,c,120\na,c,160"

    /// Calls `body` with the words of `options`, in which `FILE` names a file with `text`.
    private func withFile<Result>(
        _ text: String, _ options: String, body: ([String]) throws -> Result
    ) throws -> Result {
        let file = try TemporaryFile(text, ending: ".csv")
        defer { file.remove() }
        return try body(options.replacing("FILE", with: file.path).shellWords())
    }

    private func scenario(_ words: [String], commands: String? = nil) throws -> Scenario {
        try GivenSettings(arguments: words).scenario(
            seed: 42, commandText: commands, skipsInactive: false)
    }

    private func scenario(_ text: String, _ options: String) throws -> Scenario {
        try withFile(text, options) { try scenario($0) }
    }

    private func refusal(_ text: String, _ options: String) throws -> String {
        try #require(throws: ValidationError.self) { try scenario(text, options) }.message
    }

    private func longest(_ text: String, _ options: String) throws -> Double {
        try scenario(text, options).network.meanLatencies.upperBound.inMilliseconds
    }

    @Test(arguments: ["--latency-map FILE", "--topology FILE", "--topology FILE --link-latency ms"])
    func linksAreIndependentUnlessTheUserAsksForQueues(options: String) throws {
        let text = "from,to,ms\na,b,5"
        #expect(try scenario(text, options).network.delivery == .ideal)
        #expect(try scenario(text, options + " --network maelstrom").network.delivery == .maelstrom)
    }

    @Test(arguments: [
        ("from,to,rtt_ms", 40), ("From,To,Round trip (ms)", 40), ("from,to,ping", 40),
        ("# AWS round-trip times\nfrom,to,ms", 40), ("RTT between sites\nfrom,to,ms", 40),
        ("# RTT\nfrom,to,one_way_ms", 80), ("# half of the RTT\nfrom,to,ms", 80),
        ("# RTT/2\nfrom,to,ms", 80), ("# shipping\nfrom,to,ms", 80),
    ])
    func roundTripsAreHalved(head: String, expected: Double) throws {
        for options in ["--latency-map FILE", "--topology FILE --topology-format edge-list"] {
            #expect(try longest(head + "\na,b,80", options) == expected)
            if head.hasSuffix("one_way_ms") {
                #expect(
                    try refusal(head + "\na,b,80", options + " --round-trip").contains("one-way"))
            } else {
                #expect(try longest(head + "\na,b,80", options + " --round-trip") == 40)
            }
            #expect(try longest(head + "\na,b,80", options + " --no-round-trip") == 80)
        }
    }

    @Test(arguments: ["--latency-map FILE", "--topology FILE"])
    func aMentionOfRoundTripsWithAnotherSubjectNeedsAnOption(options: String) throws {
        let text = "# the time-out must exceed the RTT\nfrom,to,ms\na,b,80"
        #expect(try refusal(text, options).contains(".csv:1: this line mentions round trips"))
        #expect(try longest(text, options + " --no-round-trip") == 80)
    }

    @Test func theNamesOfNodesAndOtherColumnsSayNothingOnRoundTrips() throws {
        #expect(try longest("from,to,ms\nping,pong,80", "--latency-map FILE") == 80)
        #expect(try longest("from,to,ms\nping,pong,80", "--topology FILE") == 80)
        #expect(try longest("from,to,ms,rtt\na,b,80,160", "--latency-map FILE") == 80)
        #expect(
            try longest("from,to,ms,rtt\na,b,80,160", "--topology FILE --link-latency ms") == 80)
    }

    @Test(arguments: [
        (links, 7), ("from;to;Delay (s);jitter_ms\na;b;0,25;3", 250), ("a b 12ms", 12),
        ("graph { a -- b [latency=9] }", 9), ("from,to,weight\na,b,3", 100),
        ("from,to,timeout_ms\na,b,3", 100),
    ])
    func aColumnOfLatenciesIsUsed(text: String, expected: Double) throws {
        #expect(try longest(text, "--topology FILE") == expected)
        #expect(try longest(text, "--topology FILE --latency 50") == 50)
        #expect(try longest(text, "--topology FILE --link-latency none") == 100)
    }

    @Test(arguments: [
        ("from,to,delay,rtt\na,b,1,2", "choose one column"), ("from,to,latency_h\na,b,1", "'h'"),
        ("from,to,ms\na,b,1\nb,c,", "1 link has no 'ms'"),
    ])
    func aDoubtfulColumnIsRefusedUnlessThereIsALatency(text: String, cause: String) throws {
        #expect(try refusal(text, "--topology FILE").contains(cause))
        #expect(try longest(text, "--topology FILE --latency 50") == 50)
    }

    @Test func anEditKeepsTheChoiceOfLatencies() throws {
        let edited = try scenario(Self.links, "--topology FILE --latency 50")
            .addingNode(linkedTo: [NodeID(0)])
        #expect(edited.nodeCount == 4 && edited.network.hasSingleMeanLatency)
    }

    @Test func everyGroupGetsANode() throws {
        let text = (1..<30).map { "hub site\($0) 10" }.joined(separator: "\n")
        #expect(try scenario(text, "--latency-map FILE").network.latencyMap?.groups.count == 30)
        #expect(try scenario(Self.links, "--latency-map FILE").nodeCount == 25)
        #expect(try refusal(text, "--latency-map FILE --node-count 29").contains("count 30' or"))
        #expect(try refusal(text, "--latency-map FILE --topology grid=9+node").contains("larger"))
    }

    @Test(arguments: [
        "--topology FILE", "--topology FILE --latency 100", "--topology FILE --no-round-trip",
        "--topology FILE --network maelstrom", "--latency-map FILE",
        "--latency-map FILE --no-round-trip --network maelstrom",
    ])
    func theArgumentsOfARunAndOfItsReportGiveItAgain(options: String) throws {
        try withFile(Self.roundTrips, options) { words in
            let original = try scenario(words)
            let stored = try Scenario(original.json)
            #expect(stored == original && stored.arguments == original.arguments)
            #expect(try scenario(original.arguments) == original)
            #expect(
                try original.shortestArguments().map { try scenario($0) } ?? original == original)
        }
    }

    @Test(arguments: [
        "--topology FILE", "--topology FILE --link-latency rtt_ms",
        "--latency-map FILE --node-count 2",
    ])
    func aLineOfAnEarlierVersionKeepsItsScenario(options: String) throws {
        try withFile(Self.roundTrips, options) { words in
            let old = try scenario(words, commands: "version=0.15.0 end@1")
            let longest = old.network.meanLatencies.upperBound.inMilliseconds
            let hasMap = options.contains("map")
            #expect(longest == (hasMap ? 80 : options.contains("rtt") ? 160 : 100))
            #expect(old.network.delivery == .maelstrom && old.nodeCount == (hasMap ? 2 : 3))

            let again = try scenario(old.arguments)
            #expect(again.network == old.network && again.nodeCount == old.nodeCount)
        }
    }

    @Test func aSweepOfAnEarlierVersionStatesItsDefaults() {
        func migrated(_ words: JSONValue, scenario: JSONValue) -> JSONValue? {
            Migration.file([
                "version": "0.15.0", "scenario": scenario, "sweep": ["arguments": words],
            ])
            .value(at: "sweep", "arguments")
        }
        #expect(
            migrated(
                ["--latency-map", "m"], scenario: ["network": "maelstrom", "latency-map-text": ""])
                == ["--latency-map", "m", "--network", "maelstrom", "--no-round-trip"])
        #expect(
            migrated(["net.csv"], scenario: ["topology-graph": ""])
                == ["net.csv", "--link-latency", "none"])
    }
}
