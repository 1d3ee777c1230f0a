import Engine
import Testing

@testable import Maelstrom

struct FragmentTests {
    private func fragments(of value: String, line: Int, size: Int = 20) -> [Fragment] {
        let body: JSONValue = ["type": "gossip", "messages": [.string(value)]]
        let packet: JSONValue = ["src": "n1", "dest": "n0", "body": body]
        return Fragment.all(of: ArraySlice(packet.description.utf8), line: line, size: size)
    }

    private func values(after fragments: [Fragment]) throws -> [JSONValue] {
        var node = try ServiceDriver(nodeCount: 2)
        for fragment in fragments {
            _ = try node.line(#"{"src":"n1","dest":"n0","body":\#(fragment.body)}"#)
        }
        #expect(node.diagnostics == [])
        return try node.read()
    }

    @Test(arguments: 1...9)
    func `A line is restored from fragments in any order, with duplicates`(size: Int) throws {
        let value = "é\"\\ 日本 🙂\n"
        var all = fragments(of: value, line: 1, size: size)
        all += all.prefix(3)
        var random = RandomStream(seed: UInt64(size), purpose: .node, index: 0)
        random.shuffle(&all)

        #expect(try values(after: all) == [.string(value)])
    }

    @Test func `A lost fragment loses only its own line`() throws {
        let torn = (0..<10).flatMap { fragments(of: "torn", line: $0).dropLast() }
        let mixed = zip(fragments(of: "a", line: 10), fragments(of: "b", line: 11))

        #expect(try values(after: torn + mixed.flatMap { [$0, $1] }) == ["a", "b"])
    }

    @Test(arguments: [
        (#""index":1,"count":1,"text":"""#, "index from 0"),
        (#""index":0,"count":1,"text":7"#, "text must be a string"),
        (#""index":0,"count":1,"text":"{""#, "the whole line is not JSON"),
    ])
    func `A wrong fragment is reported`(members: String, words: String) throws {
        var node = try ServiceDriver(nodeCount: 2)

        #expect(try node.body(#""type":"fragment","line":1,\#(members)"#, from: "n1") == [])
        #expect(node.diagnostics.count { $0.contains(words) } == 1)
    }
}
