import Testing

@testable import Engine

/// Logs, registers and services as replies of real nodes show them.
@Suite struct KeyedAnswersTests {
    private func sighting(
        _ key: Int, _ offset: Int, _ message: Int, isNew: Bool = true
    ) -> LogSighting {
        LogSighting(key: key, offset: offset, message: message, isNew: isNew)
    }

    @Test func everyOffsetHasAFate() throws {
        var logs = KeyLogs(nodeCount: 2)
        logs.record([sighting(7, 0, 1), sighting(7, 1, 2), sighting(7, 3, 4)], by: NodeID(0))
        logs.record([sighting(7, 2, 3)], by: NodeID(1))
        logs.record(
            [sighting(7, 0, 1, isNew: false), sighting(7, 2, 3, isNew: false)], by: NodeID(1))
        let log = try #require(logs.logs.first)
        #expect(log.fates(from: 0) == [.polled, .skipped, .polled, .waiting])
        #expect(log.ends == [3, 2])
        // The other node gives the same offset to another message.
        logs.record([sighting(7, 3, 5)], by: NodeID(1))
        #expect(logs.logs.first?.fates(from: 2) == [.polled, .contested])
        #expect(logs.logs.first?.ends == [3, 3])
    }

    @Test func onlyTheNewestLogsAndPlacesAreKept() throws {
        var logs = KeyLogs(nodeCount: 1)
        for key in [3, 40, 20] + Array(21..<39) + [2] {
            logs.record([sighting(key, 0, 1)], by: NodeID(0))
        }
        #expect(logs.logs.map(\.key) == Array(24..<39) + [40])
        for offset in 0..<5_000 {
            logs.record([sighting(40, offset, offset)], by: NodeID(0))
        }
        let places = try #require(logs.logs.last?.places)
        #expect(places.count <= 400)
        #expect(places.last?.offset == 4_999)
        // An old message that comes again changes nothing.
        logs.record([sighting(40, 5, 5, isNew: false)], by: NodeID(0))
        #expect(logs.logs.last?.places == places)
    }

    @Test func theOperationsOfTheLatestSecondStay() {
        var operations = NewestOperations()
        for number in 0..<300 {
            operations.record(
                [KeyStep(key: 1, text: "w\(number)", isWrite: true)], by: NodeID(0),
                at: .zero + .milliseconds(Int64(number) * 10))
        }
        #expect(operations.count == 300)
        #expect(operations.latest.last?.steps.first?.text == "w299")
        // Operation 200 came at two seconds.
        #expect(operations.atLatestSecond.last?.steps.first?.text == "w199")
    }

    @Test func servicesArePartOfTheCluster() {
        var scenario = Scenario()
        scenario.nodeCount = 2
        var recording = Recording(
            scenario: scenario, names: NodeNames(["n0", "n1"], services: ["lin-kv", "seq-kv"]),
            hasTopology: false, hasValues: false, hasKeys: true)
        func message(_ number: Int, from source: Int, to destination: Int) -> Message {
            Message(
                number: number, source: NodeID(source), destination: NodeID(destination),
                content: Message.Content(kind: .dissemination, payload: .batch([])),
                sentAt: .zero + .seconds(1))
        }
        let (call, reply) = (message(0, from: 1, to: 3), message(1, from: 3, to: 1))
        let events: [(TraceEvent, Int64)] = [
            (.sent(call), 1_000), (.delivered(call), 1_010), (.sent(reply), 1_010),
        ]
        recording.add(
            events.map { RecordedEvent($0, at: .zero + .milliseconds($1)) },
            until: .zero + .milliseconds(1_011))
        var history = RunHistory(recording)
        history.seek(to: .zero + .milliseconds(1_011))
        let snapshot = history.run.snapshot(newest: 1)
        #expect(snapshot.services == [UsedService(NodeID(3), users: NodeSet([NodeID(1)]))])
        #expect(snapshot.serviceMessages.map(\.number) == [1, 0])
        #expect(snapshot.messages.isEmpty)
        #expect(snapshot.neighbors == [[], []])
    }
}
