import Engine
import Maelstrom
import Testing

/// The lines that a node sends for its topology, batches and anti-entropy.
struct SpreadingTests {
    private func driver(_ settings: NodeSettings, nodeCount: Int = 9) throws -> ServiceDriver {
        var driver = ServiceDriver(settings: settings)
        let names = (0..<nodeCount).map { #""n\#($0)""# }.joined(separator: ",")
        _ = try driver.body(#""type":"init","msg_id":1,"node_id":"n0","node_ids":[\#(names)]"#)
        return driver
    }

    private func destinations(of lines: [JSONValue]) -> [JSONValue] {
        lines.filter { $0["body"]["type"] == "gossip" }.map { $0["dest"] }
    }

    private let suggestion = #""type":"topology","msg_id":2,"topology":{"n0":["n8"]}"#

    @Test func `without a topology values go to every other node, until one is suggested`() throws {
        var driver = try driver(NodeSettings(seed: 1), nodeCount: 9)
        let before = try driver.body(#""type":"broadcast","message":1"#)
        #expect(destinations(of: before) == (1..<9).map { .string("n\($0)") })
        _ = try driver.body(suggestion)
        let after = try driver.body(#""type":"broadcast","message":2"#)
        #expect(destinations(of: after) == ["n8"])
    }

    /// The article's heap has two self-loops, whose messages the simulator counts.
    @Test func `a suggested self-loop is a link like any other`() throws {
        var driver = try driver(NodeSettings(seed: 1))
        _ = try driver.body(#""type":"topology","topology":{"n0":["n0","n1"]}"#)
        let sent = try driver.body(#""type":"broadcast","message":1"#)
        #expect(destinations(of: sent) == ["n0", "n1"])
    }

    @Test func `a topology chosen at the start is kept, and the suggestion acknowledged`() throws {
        var driver = try driver(NodeSettings(topology: .heap, seed: 1))
        #expect(try driver.body(suggestion).first?["body"]["type"] == "topology_ok")
        let after = try driver.body(#""type":"broadcast","message":1"#)
        #expect(destinations(of: after) == ["n1", "n2"])
    }

    @Test func `names count by their place in node_ids, whatever they are`() throws {
        var driver = ServiceDriver(settings: NodeSettings(topology: .line, seed: 1))
        let nodes = #""node_id":"berlin","node_ids":["aachen","berlin","n0"]"#
        let reply = try driver.body(#""type":"init","msg_id":1,\#(nodes)"#)
        #expect(reply.first?["src"] == "berlin")
        let sent = try driver.body(#""type":"broadcast","message":1"#)
        #expect(destinations(of: sent) == ["aachen", "n0"])
    }

    @Test func `the nodes of a graph are matched by name, or else by their order`() throws {
        let lists = [[1], [0, 2], [1]].map { $0.map(NodeID.init) }
        var settings = NodeSettings(seed: 1)
        settings.clusterTopology = ClusterTopology(
            TopologyGraph(neighbors: lists, names: ["a", "b", "c"]), name: "p")
        for (ids, expected) in [(#""b","c","a""#, ["a", "c"]), (#""b","x","y""#, ["x"])] {
            var driver = ServiceDriver(settings: settings)
            _ = try driver.body(#""type":"init","msg_id":1,"node_id":"b","node_ids":[\#(ids)]"#)
            let sent = try driver.body(#""type":"broadcast","message":1"#)
            #expect(destinations(of: sent) == expected.map(JSONValue.string))
        }
        var driver = ServiceDriver(settings: settings)
        let reply = try driver.body(#""type":"init","msg_id":1,"node_id":"b","node_ids":["b"]"#)
        #expect(reply.first?["body"]["type"] == "error")
    }

    @Test func `a batch goes out every interval, empty ones only when asked for`() throws {
        for sendsEmpty in [false, true] {
            let batching = Batching.every(.milliseconds(50), sendsEmpty: sendsEmpty)
            var driver = try driver(
                NodeSettings(
                    broadcastProtocol: BroadcastProtocol(batching: batching), topology: .star,
                    seed: 1), nodeCount: 2)
            #expect(destinations(of: try driver.body(#""type":"broadcast","message":1"#)) == [])
            #expect(destinations(of: try driver.body(#""type":"broadcast","message":2"#)) == [])
            let first = try driver.wait(until: Instant(microseconds: 50_000))
            #expect(first == [.packet(to: "n1", ["type": "gossip", "messages": [1, 2]])])
            let later = try driver.wait(until: Instant(microseconds: 1_050_000))
            let empty = JSONValue.packet(to: "n1", ["type": "gossip", "messages": []])
            #expect(later == (sendsEmpty ? Array(repeating: empty, count: 20) : []))
        }
    }

    @Test func `repair sends everything held to other nodes, and says that it is repair`() throws {
        let repair = AntiEntropy.push(every: .seconds(5), fanout: 3, relays: true)
        var driver = try driver(
            NodeSettings(
                broadcastProtocol: BroadcastProtocol(antiEntropy: repair), topology: .line, seed: 1)
        )
        _ = try driver.body(#""type":"broadcast","message":1"#)
        _ = try driver.body(#""type":"gossip","messages":["x"]"#, from: "n1")
        let pushes = try driver.wait(until: Instant(microseconds: 5_000_000))
        #expect(pushes.count == 3)
        #expect(Set(pushes.map { $0["dest"] }).count == 3)
        #expect(!pushes.contains { $0["dest"] == "n0" })
        for push in pushes {
            #expect(push["body"] == ["type": "gossip", "messages": [1, "x"], "repair": true])
        }
    }

    @Test func `repair is passed on only when the protocol says so`() throws {
        for relays in [false, true] {
            let repair = AntiEntropy.push(every: .seconds(5), fanout: 1, relays: relays)
            var driver = try driver(
                NodeSettings(
                    broadcastProtocol: BroadcastProtocol(antiEntropy: repair), topology: .star,
                    seed: 1))
            let passedOn = try driver.body(
                #""type":"gossip","messages":[1],"repair":true"#, from: "n1")
            #expect(passedOn.count == (relays ? 7 : 0))
            let disseminated = try driver.body(
                #""type":"gossip","messages":[2],"repair":false"#, from: "n1")
            #expect(disseminated.count == 7)
            #expect(try driver.read() == [1, 2])
        }
    }

    @Test func `the same settings, lines and times give the same output, another seed does not`()
        throws
    {
        let repair = AntiEntropy.push(every: .seconds(1), fanout: 2, relays: true)
        let batching = Batching.every(.milliseconds(70), sendsEmpty: true)
        func output(seed: UInt64) throws -> [JSONValue] {
            var driver = try driver(
                NodeSettings(
                    broadcastProtocol: BroadcastProtocol(batching: batching, antiEntropy: repair),
                    seed: seed))
            var output = try driver.body(#""type":"broadcast","msg_id":1,"message":1"#)
            output += try driver.wait(until: Instant(microseconds: 3_000_000))
            return output
        }
        #expect(try output(seed: 1) == output(seed: 1))
        #expect(try output(seed: 1) != output(seed: 2))
    }

    @Test func `a timer fires once for all the ticks that a late host missed`() throws {
        let batching = Batching.every(.milliseconds(50), sendsEmpty: true)
        var driver = try driver(
            NodeSettings(
                broadcastProtocol: BroadcastProtocol(batching: batching), topology: .line, seed: 1))
        #expect(try driver.read() == [])
        var late = driver.service
        let first = try #require(late.nextDeadline)
        late.fireTimers(at: first + .milliseconds(1_020))
        try late.flush()
        let written = try #require(late.output as? RecordingOutput)
        #expect(written.bytes.count(where: { $0 == UInt8(ascii: "\n") }) == 1)
        #expect(late.nextDeadline == first + .milliseconds(1_050))
    }

    @Test(arguments: ["4", #""text""#])
    func `gossip with msg_id 0 gets no reply, unlike a request`(value: String) throws {
        var driver = try ServiceDriver(nodeCount: 2)
        let gossip = #""type":"gossip","messages":[\#(value)],"msg_id":"#

        #expect(try driver.body(gossip + "0", from: "n1") == [])
        #expect(try driver.read().count == 1)
        #expect(try driver.body(gossip + "1", from: "n1").first?["body"]["type"] == "gossip_ok")
        #expect(try driver.body(#""type":"read","msg_id":0"#).first?["body"]["in_reply_to"] == 0)
    }

    @Test func `without batches, only the timer of an acknowledged flood retries`() throws {
        var driver = try ServiceDriver(nodeCount: 2, protocol: .ackedFlood())
        _ = try driver.body(#""type":"broadcast","message":1"#)

        // The timer is overdue, as in a process that backs off.
        driver.now = .zero + .seconds(5)
        let forwarded = try driver.body(#""type":"broadcast","message":2"#)
        let retried = try driver.wait(until: driver.now)

        #expect(forwarded.map { $0["body"]["messages"] } == [[2]])
        #expect(retried.map { $0["body"]["messages"] } == [[1]])
    }
}
