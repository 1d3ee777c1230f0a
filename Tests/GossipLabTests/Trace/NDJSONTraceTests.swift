import ArgumentParser
import Formats
import Maelstrom
import Testing

@testable import Engine
@testable import GossipLab

@Suite struct NDJSONTraceTests {
    private static func message(_ message: Message.Content) -> Message {
        Message(
            number: 12, source: NodeID(3), destination: NodeID(1), content: message,
            sentAt: Instant(microseconds: 312_000))
    }

    private static func sent(
        _ kind: Message.Kind, _ payload: Message.Payload
    ) -> TraceEvent {
        .sent(message(Message.Content(kind: kind, payload: payload)))
    }

    private static func values(_ numbers: Int...) -> [ValueID] { numbers.map(ValueID.init) }

    private static let message = message(.disseminating(ValueID(17)))
    private static let nodes = NodeSet([NodeID(0), NodeID(2)])
    private static let ends = #""message":12,"from":"n3","to":"n1""#
    private static let reference = ends + #","sent-at-us":312000"#

    private static let cases: [(event: TraceEvent, members: String)] =
        messageCases + operationCases + faultCases

    private static let messageCases: [(event: TraceEvent, members: String)] = [
        (
            sent(.dissemination, .one(ValueID(17))),
            #""event":"sent",\#(ends),"kind":"dissemination","values":[17]"#
        ),
        (
            sent(.dissemination, .batch([])),
            #""event":"sent",\#(ends),"kind":"dissemination","values":[]"#
        ),
        (
            sent(.repair, .all(ValueSet(values(70, 2, 5)))),
            #""event":"sent",\#(ends),"kind":"repair","values":[2,5,70]"#
        ),
        (
            sent(.request, .digest(ValueSet(values(1, 0)))),
            #""event":"sent",\#(ends),"kind":"request","digest":[0,1]"#
        ),
        (
            sent(.request, .difference(values(9, 4), wanted: ValueSet(values(6)))),
            #""event":"sent",\#(ends),"kind":"request","values":[9,4],"wanted":[6]"#
        ),
        (.delivered(message), #""event":"delivered",\#(reference)"#),
        (.dropped(message, .cut), #""event":"dropped",\#(reference),"reason":"cut""#),
        (.dropped(message, .lost), #""event":"dropped",\#(reference),"reason":"lost""#),
        (.dropped(message, .down), #""event":"dropped",\#(reference),"reason":"down""#),
        (.duplicated(message), #""event":"duplicated",\#(reference)"#),
        (
            .learned(NodeID(4), ValueID(17), from: NodeID(3)),
            #""event":"learned","node":"n4","value":17,"from":"n3""#
        ),
        (
            .learned(NodeID(4), ValueID(17), from: nil),
            #""event":"learned","node":"n4","value":17,"from":null"#
        ),
    ]

    private static let broadcast = ClientOperation(
        number: 8, node: NodeID(4), action: .broadcast(ValueID(17)))
    private static let read = ClientOperation(number: 9, node: NodeID(0), action: .read)

    private static let operationCases: [(event: TraceEvent, members: String)] = [
        (
            .invoked(broadcast),
            #""event":"invoked","operation":8,"node":"n4","action":"broadcast","value":17"#
        ),
        (
            .completed(read),
            #""event":"completed","operation":9,"node":"n0","action":"read","value":null"#
        ),
        (
            .timedOut(broadcast),
            #""event":"timed-out","operation":8,"node":"n4","action":"broadcast","value":17"#
        ),
        (
            .changed(.topology(.heap)),
            #""event":"changed","settings":{"topology":"heap"}"#
        ),
        (
            .changed(.broadcastProtocol(NamedScenario.blogHeapBatched.scenario.broadcastProtocol)),
            #""event":"changed","settings":{"dissemination":"flood","#
                + #""dissemination-fanout":null,"batch-interval":"50ms","send-empty-batches":true,"#
                + #""gossip-mode":"push","gossip-interval":"5s","gossip-fanout":5,"#
                + #""gossip-clock":"periodic","gossip-relay":true}"#
        ),
        (.changed(.rate(2.5)), #""event":"changed","settings":{"rate":2.5}"#),
        (
            .changed(.network(NetworkModel())),
            #""event":"changed","settings":{"latency":100,"latency-dist":"constant","loss":0}"#
        ),
        (
            .changed(.nemesis(NamedScenario.blogFaultTolerant.scenario.nemesis)),
            #""event":"changed","settings":{"nemesis":"partition","nemesis-interval":10}"#
        ),
        (.entered(.recovering), #""event":"entered","phase":"recovering""#),
    ]

    private static let faultCases: [(event: TraceEvent, members: String)] = [
        (
            .believed(NodeID(3), .suspect, of: NodeID(7)),
            #""event":"believed","node":"n3","claim":"suspect","about":"n7""#
        ),
        (
            .cut(.between([NodeID(1)], nodes, nodeCount: 4)),
            #""event":"partitioned","links":[{"from":["n1"],"to":["n0","n2"]},"#
                + #"{"from":["n0","n2"],"to":["n1"]}]"#
        ),
        (.cut(.none), #""event":"healed""#),
        (
            .impaired([
                .loss(
                    LinkGroup(from: .nodes(nodes), to: .everyone, isMutual: true), share: 0.5)
            ]),
            #""event":"impaired","faults":["loss 0.5 n0,n2|*"]"#
        ),
        (.nodes(nodes, .killed), #""event":"killed","nodes":["n0","n2"]"#),
        (.nodes(nodes, .restarted), #""event":"restarted","nodes":["n0","n2"]"#),
        (.nodes(nodes, .paused), #""event":"paused","nodes":["n0","n2"]"#),
        (.nodes(nodes, .resumed), #""event":"resumed","nodes":["n0","n2"]"#),
    ]

    @Test func aLogForShiVizIsOnlyMadeOfSmallClusters() throws {
        _ = try TraceCommand.parse(["--format", "shiviz", "--node-count", "1000"])
        #expect(throws: (any Error).self) {
            try TraceCommand.parse(["--format", "shiviz", "--node-count", "1001"])
        }
    }

    @Test func everyEventIsALineOfJSON() throws {
        let instant = Instant(microseconds: 412_000)
        for (event, members) in Self.cases {
            var bytes = Array("before\n".utf8)
            NDJSONTrace(Scenario())
                .append(TimedEvent(instant: instant, event: event), to: &bytes)
            let line = String(decoding: bytes, as: UTF8.self).dropFirst("before\n".count)
            #expect(line == "{\"at-us\":412000,\(members)}\n")
            // The line is exactly as this program's own JSON writer would write it.
            let json = try JSONValue(parsing: Array(line.dropLast().utf8)[...])
            #expect("\(json)\n" == line)
        }
        #expect(Set(Self.cases.map(\.event.name)).count == 18)
    }

    @Test func theHeadHasTheScenarioAndTheEndHasTheDigest() throws {
        let scenario = NamedScenario.blogFaultTolerant.scenario
        var run = TracedRun(scenario)
        var count = 0
        while let piece = run.nextPiece() { count += piece.count }
        let encoder = NDJSONTrace(scenario)
        #expect(encoder.header.hasPrefix("{\"trace\":1,\"version\":\"\(Release.version)\","))
        #expect(encoder.header.hasSuffix(",\"scenario\":\(scenario.json)}\n"))
        let digest = Experiment(scenario).run().digest.digestText
        #expect(
            encoder.footer(of: run)
                == #"{"at-us":\#(run.now.microseconds),"event":"end","event-count":\#(count),"#
                + #""digest":"\#(digest)"}"# + "\n")
    }
}
