import Checkers
import Engine
import Maelstrom
import TestSupport
import Testing
import Workloads

/// Old operations are settled while a run goes on, so that its memory stays small.
@Suite struct SettlingTests {
    /// Lets clients add and read values at random, and calls `check` at each entry of the history
    /// with the entry of the oldest pending operation.
    private func history(
        seed: UInt64, _ record: (HistoryOperation) -> Void, check: (Int) -> Void
    ) {
        var random = RandomStream(seed: seed, purpose: .workload)
        var clients = [HistoryOperation?](repeating: nil, count: 4)
        var valueCount = 0
        for index in 0..<400 {
            let client = random.integer(below: clients.count)
            let now = HistoryOperation.Moment(index: index, nanoseconds: Int64(index) * 1_000_000)
            guard var operation = clients[client] else {
                let isRead = random.coin()
                clients[client] = HistoryOperation(
                    process: client, function: isRead ? "read" : "broadcast",
                    request: isRead ? .null : JSONValue(valueCount), begin: now)
                valueCount += isRead ? 0 : 1
                continue
            }
            clients[client] = nil
            // Nodes know any values, even some that nobody has added yet.
            let known = (0..<valueCount + 2).filter { _ in random.integer(below: 8) > 0 }
            let isRead = operation.function == "read"
            operation.finish(
                at: now, random.integer(below: 9) > 0 ? .ok : .indeterminate,
                isRead ? .array(known.map { JSONValue($0) }) : operation.request)
            record(operation)
            check(clients.compactMap { $0?.begin.index }.min() ?? index)
        }
    }

    @Test(arguments: UInt64(0)..<(LongTests.areWanted ? 60 : 15))
    func settlingChangesNoFinding(seed: UInt64) {
        var whole = BroadcastWorkload().makeChecker(WorkloadOptions())
        var settled = BroadcastWorkload().makeChecker(WorkloadOptions())
        var random = RandomStream(seed: seed, purpose: .network)
        history(seed: seed) { operation in
            #expect(whole.add(operation) == settled.add(operation))
        } check: { oldest in
            if random.integer(below: 10) == 0 { settled.settle(before: oldest) }
        }
        #expect(settled.findings().json == whole.findings().json)
        #expect(settled.findings().stableLatencies == whole.findings().stableLatencies)
    }
}
