import TestSupport
import Testing

@testable import Engine

/// Replies of nodes and the clients' requests that they complete.
struct ReplyTests {
    private var simulation = Simulation(Scenario.idle, isTraceMeasured: false)

    private func completions() -> [Int] {
        simulation.trace.buffered.compactMap { entry in
            if case .completed(let operation) = entry.event { operation.number } else { nil }
        }
    }

    @Test mutating func aNodeMayAnswerLaterRequestsFirst() {
        let first = simulation.clients.beginExtraBroadcast(at: NodeID(3))
        let second = simulation.clients.beginExtraBroadcast(at: NodeID(3))
        simulation.complete(second.request, at: NodeID(3))
        #expect(completions() == [second.number])
        simulation.complete(first.request, at: NodeID(3))
        #expect(completions() == [second.number, first.number])
    }

    @Test mutating func aReplyCountsOnceAndOnlyFromTheNodeThatWasAsked() throws {
        let begun = simulation.clients.beginOperation()
        let operation = try #require(begun)
        simulation.complete(operation.request, at: NodeID(operation.node.index + 1))
        #expect(completions().isEmpty)
        simulation.complete(operation.request, at: operation.node)
        simulation.complete(operation.request, at: operation.node)
        #expect(completions() == [operation.number])
    }

    @Test mutating func aReplyToAClientThatGaveUpIsIgnored() throws {
        let begun = simulation.clients.beginOperation()
        let operation = try #require(begun)
        simulation.timeOut(operation)
        simulation.complete(operation.request, at: operation.node)
        #expect(completions().isEmpty)
    }
}
