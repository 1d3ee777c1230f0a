import Checkers
import Maelstrom
import TestSupport
import Testing
import Workloads

@Suite struct ServicesTests {
    /// The services, asked by name.
    private struct Store {
        private var services: Services
        private(set) var remarks: [String] = []
        var remarkCount: Int { remarks.count }

        init(seed: UInt64 = 1, isSequential: Bool = false) {
            services = Services(seed: seed, isSequential: isSequential)
        }

        mutating func ask(
            _ service: String, _ request: JSONObject, from client: String = "n0"
        ) -> JSONObject? {
            let index = Services.addresses.firstIndex(of: service) ?? 0
            let (body, remark) = services.reply(to: request, at: index, from: client)
            if let remark { remarks.append(remark.finding) }
            return body
        }

        mutating func write(_ value: Int, to service: String, from client: String = "n0") {
            let request: JSONObject = ["type": "write", "key": "x", "value": JSONValue(value)]
            #expect(ask(service, request, from: client)?["type"] == "write_ok")
        }

        mutating func read(_ service: String, from client: String = "n0") -> Int? {
            ask(service, ["type": "read", "key": "x"], from: client)?["value"]?.integer
        }
    }

    @Test func aRequestIsAnsweredUnderItsNumber() {
        var store = Store()
        let reply = store.ask("lin-kv", ["type": "read", "key": 1, "msg_id": 7])
        #expect(reply?["in_reply_to"] == 7)
        #expect(reply?["code"] == 20)
    }

    @Test func anUnknownRequestGetsNoReply() {
        var store = Store()
        #expect(store.ask("lin-tso", ["type": "read", "msg_id": 1]) == nil)
        #expect(store.remarkCount == 1)
    }

    @Test(arguments: ["lin-kv", "seq-kv"])
    func aSwapNeedsTheRightValue(service: String) {
        var store = Store()
        let swap: JSONObject = ["type": "cas", "key": "x", "from": 1, "to": 2]
        #expect(store.ask(service, swap)?["code"] == 20)
        var creating = swap
        creating["create_if_not_exists"] = true
        #expect(store.ask(service, creating)?["type"] == "cas_ok")
        #expect(store.ask(service, swap)?["code"] == 22)
        #expect(store.read(service) == 2)
    }

    /// As in Clojure, everything but null and false is true.
    @Test(
        arguments: [(1, true), ("no", true), (nil, false), (false, false)] as [(JSONValue, Bool)])
    func aSwapCreatesAKeyIfItIsToldTo(flag: JSONValue, isCreated: Bool) {
        var store = Store()
        let swap: JSONObject = [
            "type": "cas", "key": "x", "from": 1, "to": 2, "create_if_not_exists": flag,
        ]
        #expect((store.ask("lin-kv", swap)?["type"] == "cas_ok") == isCreated)
    }

    @Test func timestampsCountUp() {
        var store = Store()
        let stamps = (0..<3).map { _ in store.ask("lin-tso", ["type": "ts"])?["ts"]?.integer }
        #expect(stamps == [0, 1, 2])
    }

    /// The chances of a client that is 32 changes behind to see the newest state in its reads
    /// number 1, 3, 5 and 10.
    @Test func clientsOfSeqKVSeeOldStatesForAWhile() {
        let clientCount = LongTests.areWanted ? 4_000 : 1_000
        var newest = [Int](repeating: 0, count: 10)
        for seed in 0..<UInt64(clientCount) {
            var store = Store(seed: seed)
            for value in 0...31 { store.write(value, to: "seq-kv", from: "writer") }
            for index in newest.indices where store.read("seq-kv", from: "reader") == 31 {
                newest[index] += 1
            }
        }
        for (index, expected) in [(0, 0.06), (2, 0.28), (4, 0.63), (9, 0.97)] {
            let share = Double(newest[index]) / Double(clientCount)
            #expect(
                abs(share - expected) < (LongTests.areWanted ? 0.03 : 0.06),
                "read \(index + 1): \(share)")
        }
    }

    @Test func aWriteOfANewValueBringsAClientUpToDate() {
        var store = Store()
        for value in 0..<20 { store.write(value, to: "seq-kv", from: "other") }
        store.write(100, to: "seq-kv")
        #expect(store.read("seq-kv") == 100)
        #expect(store.remarkCount == 0)
    }

    @Test func onlyACorrectSeqKVNeverGoesBack() {
        let seedCount = LongTests.areWanted ? 200 : 30
        func backwardCount(isSequential: Bool) -> Int {
            (0..<UInt64(seedCount)).count { seed in
                var store = Store(seed: seed, isSequential: isSequential)
                for value in 0..<500 { store.write(value, to: "seq-kv", from: "writer") }
                let reads = (0..<10).map { _ in store.read("seq-kv", from: "reader") ?? -1 }
                return reads != reads.sorted()
            }
        }
        #expect(backwardCount(isSequential: true) == 0)
        #expect(backwardCount(isSequential: false) > seedCount / 2)
    }

    @Test func acknowledgedWritesVanishInLwwKV() {
        var lostCount = 0
        for seed in 0..<100 as Range<UInt64> {
            var store = Store(seed: seed)
            for value in 0..<10 { store.write(value, to: "lww-kv") }
            if store.read("lww-kv") != 9 { lostCount += 1 }
        }
        #expect((10..<90).contains(lostCount))
    }
}
