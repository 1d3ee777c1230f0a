import Engine
import Maelstrom
import Testing
import Workloads

@testable import Formats

/// Replies to reads, shortened for the log and restored from it.
@Suite struct ReadDeltaCodecTests {
    private var writer = ReadDeltaCodec()
    private var reader = ReadDeltaCodec()

    /// Sends a reply through the log. Returns it as it is there, and as it comes back.
    private mutating func pass(
        _ messages: JSONValue, of node: Int = 0
    ) -> (logged: JSONValue?, restored: JSONValue?) {
        let reply: JSONObject = ["type": "read_ok", "in_reply_to": 7, "messages": messages]
        let logged = writer.encode(reply, of: NodeID(node))
        let list = reader.decode(logged, of: NodeID(node))
        let message = list.map { ClientMessage.values($0.values, key: $0.key, in: logged) }
        let restored = message?.reply ?? logged
        #expect(restored["in_reply_to"] == 7)
        return (logged["messages"], restored["messages"])
    }

    @Test mutating func aListIsItsDifferenceFromTheLastOne() {
        #expect(pass([0, 1, 2, 3]).logged == [0, 1, 2, 3])
        #expect(pass([3, 1, 0, 4, 2]).logged == ["added": [4], "removed": []])
        #expect(
            pass([0, 1, 2, 3], of: 1).logged == [0, 1, 2, 3], "Each node has lists of its own.")
        let (logged, restored) = pass([0, 1, 2, 5])
        #expect(logged == ["added": [5], "removed": [3, 4]])
        #expect(restored == [0, 1, 2, 5])
    }

    /// They are part of the verdict.
    @Test(arguments: ["[1,1,0]", "[\"1\",0,2]", "[-1,0,1]", "[99999999999,0]", "[]", "null"])
    mutating func anUnusualListStaysWhole(text: String) throws {
        _ = pass([0, 1, 2])
        let list = try JSONValue(parsing: Array(text.utf8)[...])
        #expect(pass(list).restored == list)
        #expect(pass([0, 1, 2, 3]).restored == [0, 1, 2, 3])
    }

    @Test mutating func anyRowOfListsComesBack() {
        var random = RandomStream(seed: 3, purpose: .workload)
        for _ in 0..<300 {
            let values = (0..<40).filter { _ in random.integer(below: 4) > 0 }
            let list = JSONValue.array(values.map { JSONValue($0) })
            #expect(pass(list).restored == list)
        }
    }
}
