import Engine
import Testing

@testable import Formats

/// No cell of a latency map is silently read as another number.
@Suite struct LatencyNumberTests {
    @Test(arguments: [
        ("from,to,ms\na,b,\"1,160\"\na,c,45.5\nb,c,980", 1_160),
        ("from;to;ms\na;b;1.160\na;c;45,5\nb;c;980", 1_160),
        ("from;to;ms\na;b;1,160\na;c;45,5\nb;c;980", 1),
        ("from;to;ms\na;b;12,160\na;c;45,500\nb;c;98,000", 12),
        ("from,to,ms\na,b,80.125\na,c,\"45,5\"\nb,c,90", 80),
        ("a;b;12.345\na;c;80\nb;c;90", 12), ("a;b;2,250\na;c;120,125\nb;c;90", 2),
        ("from,to,ms\na,b,1.160\na,c,45\nb,c,980", 1),
        ("from;to;ms\na;b;1 160", 1_160), ("a;b;1\u{202F}160 ms", 1_160), ("a\tb\t1'160", 1_160),
        ("a,b,\"1,160.4\"", 1_160), ("a;b;1.160,4", 1_160), ("a;b;1 160,4", 1_160),
        ("ms;a;b\na;0;1 160\nb;1 160;0", 1_160), ("a;b;1,160s", 1_160),
        ("from,to,latency,unit\na,b,1.16,s", 1_160), ("from,to,rtt_ns\na,b,45000000", 45),
        ("[{\"from\": \"a\", \"to\": \"b\", \"ms\": \"1,160.0\"}]", 1_160),
    ])
    func aNumberIsReadAsTheFileWritesNumbers(text: String, milliseconds: Int) throws {
        let map = try LatencyMapParser.parseMap(from: text, fileName: "t").divided(among: 3)
        #expect("\(map)".split(separator: "\n").contains("a b \(milliseconds)"))
    }

    @Test(arguments: [
        ("from,to,ms\na,c,45\na,b,\"1,160\"\nb,c,980", "t:3: '1,160' may be 1160 or 1.160"),
        ("from,to,ms\na,b,8.125\na,c,\"45,5\"\nb,c,90", "t:2: '8.125' may be"),
        ("a;b;1,160\na;c;45\nb;c;980", "t:1: '1,160' may be"),
        ("a;b;1.160\na;c;45\nb;c;980", "t:1: '1.160' may be"),
        ("from,to,ms\na,b,1,160\na,c,45\nb,c,9", "t:2: '1' and '160' are two cells"),
        ("from to ms\na c 45\na b 1 160\nb c 9", "t:3: '1' and '160' are two cells"),
        ("from;to;ms\na;b;45 50", "t:2: '45 50' is not a latency"),
        ("from,to,ms\na,b,\"45, 50\"", "t:2: '45, 50' is not a latency"),
        ("a,b,45m", "t:1: '45m' is not a latency"),
        ("from,to,ms\na,b,about 45\na,c,116\nb,c,78", "t:2: 'about 45' is not a latency"),
        ("from,to,ms\na,b,slow\na,c,116\nb,c,78", "t:2: 'slow' is not a latency"),
        ("from,to,ms\na,b,45\na,c,about 116\nb,c,78", "t:3: 'about 116' is not a latency"),
        ("a,b,about 45\na,c,116\nb,c,78", "t:1: 'about 45' is not a latency"),
        ("a,b,45\na,c,about 116\nb,c,78", "t:2: 'about 116' is not a latency"),
    ])
    func anErrorNamesTheLineAndTheCell(text: String, start: String) {
        let error = #expect(throws: (any Error).self) {
            try LatencyMapParser.parseMap(from: text, fileName: "t")
        }
        let message = error.map { "\($0)" } ?? ""
        #expect(message.hasPrefix(start), "\(message)")
    }
}
