import TestSupport
import Testing

@testable import Engine

/// The order in which clients take turns, which is that of Jepsen's workers.
struct ClientTurnTests {
    private func clients(nodeCount: Int, seed: UInt64 = 1) -> Clients {
        Clients(
            workload: Workload(), nodeCount: nodeCount,
            random: RandomStream(seed: seed, purpose: .workload))
    }

    /// Returns the nodes of `count` operations, each of which is answered at once.
    private func nodes(_ count: Int, of clients: inout Clients) -> [Int] {
        (0..<count).compactMap { _ in
            let operation = clients.beginOperation()
            _ = operation.map { clients.end($0.request, at: $0.node) }
            return operation?.node.index
        }
    }

    @Test func theFirstNodeHasTwoTurnsInARoundAsInARecordedRun() {
        var clients = clients(nodeCount: 5)
        let asked = nodes(14, of: &clients)
        #expect(asked == [0, 1, 2, 3, 4, 0, 0, 1, 2, 3, 4, 0, 0, 1])
    }

    @Test func aBusyClientIsPassedOverAndTheTurnsOfOthersStayWhereTheyWere() throws {
        var clients = clients(nodeCount: 3)
        let begun = clients.beginOperation()
        let first = try #require(begun)
        let others = nodes(6, of: &clients)
        #expect(others == [1, 2, 1, 1, 1, 2])
        let ended = clients.end(first.request, at: first.node)
        #expect(ended == first)
        let next = nodes(2, of: &clients)
        #expect(next == [0, 0])
    }

    @Test func noOperationBeginsWhileAllClientsWait() {
        var clients = clients(nodeCount: 2)
        let begun = (0..<3).map { _ in clients.beginOperation()?.node }
        #expect(begun == [NodeID(0), NodeID(1), nil])
    }

    @Test func operationsThatComeLateStayLate() throws {
        var clients = clients(nodeCount: 2)
        var instants: [Instant] = []
        while let instant = clients.drawNextOperationTime(before: .seconds(200)) {
            instants.append(instant)
        }
        #expect(instants.first == .zero)
        // The mean gap is 10 ms, plus a delay of about 0.5 ms.
        let expected = 200_000 / 10.48
        #expect(abs(Double(instants.count) - expected) < 4 * 0.55 * expected.squareRoot())
    }
}
