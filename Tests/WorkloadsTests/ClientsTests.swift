import Checkers
import Engine
import Maelstrom
import Testing
import Workloads

/// The requests of clients that remember.
@Suite struct ClientsTests {
    /// Clients that get right replies to everything, with the operations that they begin.
    private struct Clients {
        var clients: any WorkloadClients
        var requests: [JSONObject] = []
        private var offsets: [JSONValue: Int] = [:]

        init(
            _ workload: any MaelstromWorkload, nodeCount: Int = 1, _ options: WorkloadOptions
        ) {
            var scenario = Scenario.maelstromDefault
            scenario.nodeCount = nodeCount
            scenario.workload.clientCount = 2 * nodeCount
            clients = workload.makeClients(WorkloadSetup(scenario, options))
        }

        mutating func operate(_ client: Int) {
            let turn = ClientTurn(client: client, action: .call(0), at: .zero + .seconds(1))
            var (request, step) = clients.begin(turn)
            requests.append(request)
            while case .send(let call) = step {
                var reply: JSONObject = ["type": .string(call.replyType)]
                if call.type == "send" {
                    let key = call.body["key"] ?? .null
                    reply["offset"] = JSONValue(offsets[key, default: 0])
                    offsets[key, default: 0] += 1
                }
                step = clients.receive(reply, to: call, by: client)
            }
            if case .endIndeterminate = step { clients.replaceProcess(client) }
        }
    }

    private static func texts(_ value: JSONValue?) -> [JSONValue] {
        if case .array(let elements)? = value { elements } else { [] }
    }

    @Test func transactionsHaveTheirLengthAndWriteEachValueOnce() {
        var options = WorkloadOptions()
        options.keyCount = 3
        options.maxTransactionLength = 5
        options.maxWritesPerKey = 7
        var clients = Clients(TransactionWorkload.lists, options)
        for _ in 0..<2_000 { clients.operate(0) }
        let transactions = clients.requests.map { Self.texts($0["txn"]) }
        #expect(Set(transactions.map(\.count)) == Set(1...5))
        let steps = transactions.joined().map { Self.texts($0) }
        let writes = steps.filter { $0[0] == "append" }
        #expect(abs(writes.count * 2 - steps.count) < steps.count / 10)
        #expect(Set(writes).count == writes.count)
        #expect(Set(writes.map { $0[2] }) == Set((1...7).map { JSONValue($0) }))
        // The first key in use has a quarter of the chances of the last one.
        let firstSteps = steps.prefix(7)
        #expect(firstSteps.allSatisfy { [0, 1, 2, 3].contains($0[1]) })
    }

    @Test func aKeyIsAssignedBeforeTheSendThatWouldHaveUsedIt() throws {
        var clients = Clients(KafkaWorkload(), WorkloadOptions())
        for number in 0..<6_000 { clients.operate(number % 2) }
        let types = clients.requests.map { $0["type"] ?? .null }
        let assignments = types.indices.filter { types[$0] == "assign" }
        #expect((60...130).contains(assignments.count))
        for index in assignments.dropLast() where types[index + 1] == "send" {
            let key = try #require(clients.requests[index + 1]["key"])
            #expect(Self.texts(clients.requests[index]["keys"]).contains(key))
        }
    }

    @Test func theFirstClientOfEachNodeReadsRegisters() {
        var clients = Clients(LinKVWorkload(), nodeCount: 2, WorkloadOptions())
        for number in 0..<400 { clients.operate(number % 4) }
        for (index, request) in clients.requests.enumerated() {
            #expect((request["type"] == "read") == (index % 4 < 2))
            #expect(request["key"] == 0)
        }
        let writeCount = clients.requests.count { $0["type"] == "write" }
        #expect((45...90).contains(writeCount))
    }

    @Test func registersAreReplacedAfterTwentyProcesses() {
        var clients = Clients(LinKVWorkload(), WorkloadOptions())
        for _ in 0..<21 {
            clients.operate(1)
            clients.clients.replaceProcess(1)
        }
        #expect(clients.requests.map { $0["key"] }.suffix(2) == [0, 1])
    }
}
