import ArgumentParser
import Formats
import Testing
import Text

@testable import Engine
@testable import GossipLab

/// Explanations of hops under a bandwidth limit, with a validation time, or by a lazy repair.
struct HopPartsTests {
    private static let oneValue = "--network ideal --value-interval 5s --time-limit 1"
    /// A value takes 100 ms to upload at 8 Mbit/s.
    private static let star = "--node-count 4 --topology star --value-size 100kB \(oneValue)"
    private static let gossipSub = "--topology line --dissemination gossipsub \(oneValue)"

    private static func scenario(_ options: String) throws -> Scenario {
        try ScenarioOptions.parse(reading: options.shellWords()).scenario()
    }

    private static func text(_ options: String) throws -> String {
        let scenario = try scenario(options)
        let journey = Experiment(scenario).journey(of: ValueID(0))
        return Explanation(scenario: scenario, journey: journey).text
    }

    /// Returns the explanation with single blanks in place of line breaks and columns.
    private static func words(_ options: String) throws -> String {
        try text(options).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    @Test func `the second copy waits in the uplink for the first`() throws {
        let table = """
            in ms        validation  queue  upload  flight  total
            n1>n0               0.0    0.0   100.1   100.0  200.1
            n0>n3               0.0  100.1   100.1   100.0  300.1  behind 1 copy
            sum                 0.0  100.1   200.1   200.0  500.2
            """
        #expect(try Self.text("\(Self.star) --bandwidth 8Mbit").contains(table))
    }

    @Test func `copies over different links do not queue, and a batch is waiting`() throws {
        let words = try Self.words("\(Self.star) --link-bandwidth 8Mbit --batch-interval 50ms")
        #expect(words.contains("sum 0.0 71.1 0.0 200.1 200.0 471.3"))
        #expect(words.contains("waiting for the sender's next batch") && !words.contains("behind"))
    }

    @Test func `validation is no batch, and the origin needs none`() throws {
        let words = try Self.words("\(Self.gossipSub) --node-count 4 --validation 30ms")
        #expect(words.contains("n1>n2 0.0 0.0 0.0 100.0 100.0 n2>n3 30.0 0.0 0.0 100.0 130.0"))
        #expect(!words.contains("batch"))
    }

    @Test(arguments: ["", "--validation 30ms"])
    func `a requested value does not come by anti-entropy`(options: String) throws {
        let words = try Self.words("\(Self.gossipSub) --node-count 3 --d 0 \(options)")
        #expect(words.contains("2 carried it, all by IHAVE and IWANT"))
        #expect(words.contains("repair IHAVE and IWANT brought it to 2 nodes"))
        #expect(!words.contains("anti-entropy"))
    }

    @Test func `the path ends at a node that was down while the others got the value`() throws {
        let words = try Self.words(
            "\(Self.gossipSub) --node-count 3 --validation 30ms --fault 'kill n0 at 10ms for 0.5s'")
        #expect(words.contains("last reached n0, in 1 hop"))
        #expect(words.contains("by IHAVE and IWANT; n0 was down from 0.010 s to 0.510 s"))
    }

    @Test func `silent neighbours are the reason why a value is missing`() throws {
        let options = "\(Self.gossipSub) --node-count 4 --silent-nodes 1"
        let words = try Self.words(options)
        #expect(
            words.contains(
                "in the end. It died out, and IHAVE and IWANT recover only recent values"))
        #expect(words.contains("only silent neighbours had it"))
        let report = Experiment(try Self.scenario(options)).run()
        #expect(report.text.contains("\nadvice       4 nodes are silent, and IHAVE and IWANT"))
    }

    /// On an ideal network with one latency, all that is left of a message's time is its flight.
    @Test(
        arguments: ["flood", "gossipsub", "plumtree", "memberlist"],
        [
            "--bandwidth 200kbit", "--link-bandwidth 50kbit",
            "--bandwidth 300kbit --link-bandwidth 90kbit",
        ])
    func `queue and upload are those of the simulation, also after a change`(
        rule: String, limits: String
    ) throws {
        let scenario = try Self.scenario(
            "--node-count 9 --network ideal --rate 20 --time-limit 3 --recovery 2s "
                + "--value-size 300 --dissemination \(rule) \(limits)")
        var network = scenario.network
        network.nodeBandwidth = 150_000
        var journeys = (0..<20).map { ValueJourney(of: ValueID($0), in: scenario) }
        func fold(_ event: TraceEvent, at instant: Instant) {
            for index in journeys.indices { journeys[index].fold(event, at: instant) }
        }
        var cluster = SimulatedCluster(scenario, isTraceMeasured: false)
        cluster.run(until: .zero + .seconds(1), fold)
        cluster.apply(ClusterCommand.change(.network(network)))
        cluster.run(until: .zero + .seconds(5), fold)
        let learnings = journeys.flatMap(\.learnings).filter { $0.carrier != nil }
        #expect(learnings.count > 50)
        for learning in learnings {
            let carrier = try #require(learning.carrier)
            let flight = learning.at - carrier.sentAt - carrier.departure.transmission.total
            #expect(flight == .milliseconds(100), "\(carrier)")
        }
    }

    @Test func `the preset fits on a screen`() throws {
        let lines = try Self.text("--preset ethereum --time-limit 6 --recovery 0s")
            .split(separator: "\n")
        #expect(lines.count <= 24 && lines.allSatisfy { $0.count <= 80 }, "\(lines)")
    }
}
