import TestSupport
import Testing

@testable import Engine

/// A simulated run, played back from its events, must look like the simulation itself.
struct RecordedClusterTests {
    private static let scenario: Scenario = {
        var scenario = Scenario()
        scenario.nodeCount = 9
        scenario.workload.rate = 50
        scenario.workload.timeLimit = .seconds(6)
        scenario.recovery = .seconds(2)
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(1), fanout: 2, relays: true)
        scenario.faults = [
            ScheduledFault(.kill(.nodes(.some(4))), from: .seconds(2), to: .seconds(3)),
            ScheduledFault(.pause(.nodes(.some(7))), from: .seconds(2), to: .seconds(4)),
            ScheduledFault(.partition(.majority), from: .seconds(4), to: .seconds(5)),
        ]
        return scenario
    }()

    private static let recording: Recording = {
        var run = TracedRun(scenario)
        var recording = Recording(
            scenario: scenario, names: NodeNames(), hasTopology: true, hasValues: true)
        while let entries = run.nextPiece() {
            recording.add(entries.map { .init($0.event, at: $0.instant) }, until: run.now)
        }
        recording.close()
        return recording
    }()

    @Test func `a forgotten event has no details`() {
        var recording = Recording(
            scenario: Self.scenario, names: NodeNames(), hasTopology: true, hasValues: true)
        let event = RecordedEvent(.entered(.operating), at: .zero)
        recording.add(Array(repeating: event, count: 10_000), until: .zero)
        recording.forget(before: 9_000)
        #expect(recording.shortDescription(atEvent: 0) == nil)
        #expect(recording.keyedAnswer(atEvent: 0) == nil)
        #expect(recording.body(atEvent: 0) == nil)
    }

    @Test func `A recording that outlasts its run is played to its end`() {
        var recording = Recording(
            scenario: Self.scenario, names: NodeNames(), hasTopology: true, hasValues: true)
        recording.add(
            [RecordedEvent(.entered(.finished), at: .zero + .seconds(1))],
            until: .zero + .seconds(5))
        var history = RunHistory(recording)
        history.advance(to: recording.end)
        #expect(history.isLive)
    }

    @Test(.needsOptimizedEngine)
    func everyMomentLooksLikeTheSimulation() {
        var history = RunHistory(Self.recording)
        var random = RandomStream(seed: 3, purpose: .workload)
        for _ in 0..<40 {
            let instant = Instant(microseconds: Int64(random.integer(below: 9_000_001)))
            history.seek(to: instant)
            var run = WatchedRun(Self.scenario)
            run.run(until: instant)
            let (played, simulated) = (history.run.snapshot(newest: 50), run.snapshot(newest: 50))
            #expect(played.now == simulated.now && played.phase == simulated.phase)
            // A recording does not show which values are held up, and so count towards the cost.
            var expected = simulated.statistics
            if !simulated.missingValues.isEmpty || !simulated.blockedLinks.isEmpty {
                expected.valueCost = played.statistics.valueCost
            }
            // Nor does it show the routes of nodes that send beyond their topology, so it cannot
            // tell a detour from a usual path. It does know what waited for the paused node.
            let lateCount = played.statistics.lateDeliveryCount
            #expect(lateCount <= expected.lateDeliveryCount, "at \(instant)")
            #expect(lateCount > 0 || instant <= .zero + .seconds(4), "at \(instant)")
            expected.lateDeliveryCount = lateCount
            #expect(played.statistics == expected, "at \(instant)")
            #expect(played.nodeStates == simulated.nodeStates, "at \(instant)")
            #expect(played.blockedLinks == simulated.blockedLinks, "at \(instant)")
            #expect(played.recentValues.map(\.holders) == simulated.recentValues.map(\.holders))
            // Their arrival is only an estimate, and so is their order.
            #expect(
                Set(played.messages.map(\.number)) == Set(simulated.messages.map(\.number)),
                "at \(instant)")
            #expect(history.run.loads == run.loads)
        }
    }

    @Test(.needsOptimizedEngine, arguments: [0, 2_000])
    func theEventsThatStayInMemoryAreLimitedByTheirSize(bodyLength: Int) {
        var recording = Recording(
            scenario: Self.scenario, names: NodeNames(), hasTopology: true, hasValues: true)
        var history = RunHistory(recording)
        var keptCounts: [Int] = []
        for second in 1...Int64(100) {
            var event = RecordedEvent(.entered(.operating), at: .zero + .seconds(second))
            if bodyLength > 0 { event.body = MessageBody(Array(repeating: 32, count: bodyLength)) }
            recording.add(Array(repeating: event, count: 600), until: event.instant)
            history.learn(of: recording)
            history.forgetOldest(keepingBytes: 2_000_000)
            keptCounts.append(recording.events.count - history.beginning.eventCount)
        }
        let fitting = 2_000_000 / (MemoryLayout<RecordedEvent>.stride + bodyLength)
        #expect(
            keptCounts.suffix(20).allSatisfy { (fitting / 2...fitting * 9 / 8 + 600).contains($0) })
    }

    @Test(.needsOptimizedEngine)
    func aLongRunForgetsItsOldestEvents() {
        var recording = Recording(
            scenario: Self.scenario, names: NodeNames(), hasTopology: true, hasValues: true)
        var history = RunHistory(recording)
        let events = Self.recording.events
        for start in stride(from: 0, to: events.count, by: 700) {
            let next = (start..<min(start + 700, events.count)).map { events[$0] }
            recording.add(next, until: next.last?.instant ?? .zero)
            history.learn(of: recording)
            // The first moment stays on the screen as long as it is known.
            history.forgetOldest(keeping: 1_000)
            recording.forget(before: history.beginning.eventCount)
            #expect(recording.events.count - history.beginning.eventCount <= 2_000)
            #expect(history.run.moment == history.beginning)
        }
        let beginning = history.beginning
        #expect(beginning.instant > .zero)
        let span = (recording.end - beginning.instant).microseconds
        for part in [1, 3, 0, 2, 4] as [Int64] {
            let instant = beginning.instant + .microseconds(span * part / 4)
            history.seek(to: instant)
            var run = WatchedRun(Self.scenario)
            run.run(until: instant)
            let (played, simulated) = (history.run.snapshot(newest: 50), run.snapshot(newest: 50))
            var expected = simulated.statistics
            expected.lateDeliveryCount = played.statistics.lateDeliveryCount
            #expect(played.statistics == expected || part == 0, "at \(instant)")
        }
        history.seek(to: .zero)
        #expect(history.run.now == beginning.instant)
        while history.stepBack(to: .event, since: .zero), history.run.moment > beginning {}
        #expect(history.run.moment == beginning)
    }

    @Test func aRecordingEndsWhereItsEventsDo() {
        var history = RunHistory(Self.recording)
        #expect(history.run.now == .zero && !history.isLive)
        history.advance(to: .distantFuture)
        #expect(history.isLive && history.run.phase == .finished)
        #expect(history.run.now == Self.recording.end)
        // Both ends of the three faults.
        #expect(history.markedEvents.count { $0.event.kind == .faults } >= 6)
    }

    @Test func eventsThatComeLaterCanBeShownFromAnyMoment() {
        var recording = Recording(
            scenario: Self.scenario, names: NodeNames(), hasTopology: true, hasValues: true)
        var history = RunHistory(recording)
        let (node, value) = (NodeID(1), ValueID(0))
        let broadcast = ClientOperation(number: 0, node: node, action: .broadcast(value))
        recording.add([.init(.invoked(broadcast), at: .zero)], until: .zero)
        for second in 1...5 {
            let instant = Instant.zero + .seconds(Int64(second))
            let event = TraceEvent.learned(second == 1 ? node : NodeID(second), value, from: nil)
            recording.add([.init(event, at: instant)], until: instant)
            history.learn(of: recording)
            #expect(!history.isLive)
            history.seek(to: .zero + .seconds(1))
            #expect(history.run.snapshot(newest: 1).recentValues[0].holderCount == 1)
        }
        history.advance(to: .distantFuture)
        #expect(history.run.snapshot(newest: 1).recentValues[0].holderCount == 5)
    }

    @Test func aValueIsPresumedUntilAReplyShowsIt() {
        var recording = Recording(
            scenario: Self.scenario, names: NodeNames(), hasTopology: true, hasValues: true)
        let (node, value) = (NodeID(2), ValueID(0))
        let broadcast = ClientOperation(number: 0, node: node, action: .broadcast(value))
        let read = ClientOperation(number: 1, node: node, action: .read)
        recording.add(
            [
                .init(.invoked(broadcast), at: .zero),
                .init(.learned(node, value, from: nil), at: Instant.zero + .seconds(1)),
                .init(.invoked(read), at: Instant.zero + .seconds(2)),
                .init(.completed(read), at: Instant.zero + .seconds(2), answer: .values([value])),
            ], until: Instant.zero + .seconds(3))
        var history = RunHistory(recording)
        history.seek(to: .zero + .seconds(1))
        #expect(history.run.spreads(of: 0..<1)[0].presumedHolders == NodeSet([node]))
        history.seek(to: .zero + .seconds(3))
        #expect(history.run.spreads(of: 0..<1)[0].presumedHolders.isEmpty)
    }
}

struct UsedLinksTests {
    private func links(_ pairs: [(Int, Int)], told: ClusterTopology?) -> UsedLinks {
        var links = UsedLinks(nodeCount: 9, topology: told)
        for (source, destination) in pairs {
            let message = Message(
                number: 0, source: NodeID(source), destination: NodeID(destination),
                content: .disseminating(ValueID(0)), sentAt: .zero)
            links.recordUse(message, at: .zero)
        }
        return links
    }

    @Test func nodesThatObeyHaveTheLinksThatTheyWereTold() {
        // The second message is a reply.
        let shown = links([(0, 1), (1, 0), (4, 7)], told: .grid).linksToDraw(at: .zero)
        #expect(shown.neighbors == ClusterTopology.grid.neighbors(nodeCount: 9))
        #expect(shown.observedTopology == nil)
    }

    @Test func aTopologyOfTheirOwnIsRecognizedOnceNoLinkIsNew() {
        let star = links((1...8).map { ($0, 0) }, told: .grid)
        #expect(star.linksToDraw(at: .zero).observedTopology == nil)
        #expect(star.linksToDraw(at: .zero).neighbors[3] == [NodeID(0)])
        #expect(star.linksToDraw(at: .zero + .seconds(1)).observedTopology == .star)
        let unknown = links([(0, 8), (1, 7)], told: nil).linksToDraw(at: .zero + .seconds(1))
        #expect(unknown.observedTopology == nil && unknown.neighbors[8] == [NodeID(0)])
    }
}
