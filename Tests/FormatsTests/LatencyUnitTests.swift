import Engine
import Testing

@testable import Formats

/// A unit in a latency map or a graph file is applied or refused, and a code is no unit.
@Suite struct LatencyUnitTests {
    private static let matrix = "\na,0,2,3\nb,2,0,4\nc,3,4,0"
    private static let pairs = "\na,b,2\nb,c,3\na,c,4"

    enum Reading: Equatable {
        case longest(milliseconds: Int)
        /// An error names a word that leaves the unit in doubt.
        case refused

        static let seconds = Reading.longest(milliseconds: 4_000)
        static let milliseconds = Reading.longest(milliseconds: 4)
    }

    private static func readMap(_ text: String) throws -> Reading {
        do {
            let map = try LatencyMapParser.parseMap(from: text, fileName: "t")
            #expect(map.groups == ["a", "b", "c"] && map.warnings.isEmpty)
            let given = try #require(LatencyMap(description: "\(map.divided(among: 3))", name: "t"))
            return .longest(milliseconds: given.meanMilliseconds.upperBound)
        } catch  where "\(error)".contains(/' (suggests that|contradicts)/) {
            return .refused
        }
    }

    private static func readGraph(_ text: String, column name: String) throws -> Reading {
        let (graph, metadata) = try TopologyGraph.read(text, called: "t")
        #expect(graph.names == ["a", "b", "c"])
        let column = try #require(metadata.linkAttributes.first { $0.name == name })
        guard column.unitProblem == nil else { return .refused }

        let scale = LinkLatencyReader.scale(of: column) ?? LatencyUnit.defaultScale
        let latencies = column.values.compactMap {
            LinkLatencyReader.number(in: $0.text[...], scale: scale)?.milliseconds
        }
        return .longest(milliseconds: latencies.max() ?? 0)
    }

    static let titles: [(String, Reading)] = [
        ("Latency in seconds", .seconds), ("Latency in s", .seconds),
        ("Latency (s)", .seconds), ("Seconds", .seconds), ("Unit,s", .seconds),
        ("Round-trip times in seconds", .seconds), ("Latency in ms", .milliseconds),
        ("Latency of US sites", .milliseconds), ("The second run", .milliseconds),
        ("Backbone in us", .refused),
        ("Latency in NS", .refused), ("Latency in us-east", .refused),
        ("Latency in minutes", .refused), ("Averaged over ten seconds", .refused),
        ("# latency in seconds", .seconds), ("# measured for 60 seconds", .milliseconds),
    ]

    @Test(arguments: titles)
    func aTitleMeansTheSameAboveEveryTable(title: String, expected: Reading) throws {
        let matrix = title + "\n,a,b,c" + Self.matrix
        let pairs = title + "\nfrom,to,latency" + Self.pairs
        #expect(try Self.readMap(matrix) == expected)
        #expect(try Self.readMap(pairs) == expected)
        #expect(try Self.readMap(title + "\nlatency,to,from\n2,b,a\n3,c,b\n4,c,a") == expected)
        #expect(try Self.readGraph(matrix, column: "weight") == expected)
        #expect(try Self.readGraph(pairs, column: "latency") == expected)
    }

    @Test(arguments: [
        "Probe interval in seconds: 5", "Test duration (s)", "Cable lengths in km", "Latency (US)",
        "RTT between sites, s",
    ])
    func aTitleWithAnotherSubjectIsNotAppliedToLinks(title: String) throws {
        let pairs = title + "\nfrom,to,latency" + Self.pairs
        #expect(try Self.readMap(pairs) == .refused)
        #expect(try Self.readGraph(pairs, column: "latency") == .refused)
    }

    @Test func theTitleOfAMatrixOfLatenciesIsItsHeading() throws {
        #expect(try Self.readMap("Our regions (s)\n,a,b,c" + Self.matrix) == .seconds)
        #expect(try Self.readMap("site,a,b,c\nmean,s,s,s" + Self.matrix) == .seconds)
    }

    @Test(arguments: ["Lag(s)", "LATENCY (US)"])
    func aUnitThatMayBeAPluralOrACodeIsRefused(title: String) throws {
        #expect(try Self.readMap("\(title)\n,a,b,c" + Self.matrix) == .refused)
        #expect(try Self.readMap("\(title)\nms,a,b,c" + Self.matrix) == .milliseconds)
    }

    @Test(arguments: ["latency_h", "delay (min)", "hours", "latency_m", "distance", "Length"])
    func aHeadingThatSuggestsOtherNumbersIsRefused(heading: String) throws {
        let pairs = "from,to," + heading + Self.pairs
        #expect(try Self.readMap(pairs) == .refused)
        #expect(try Self.readGraph(pairs, column: heading) == .refused)
    }

    @Test func aUnitInTheHeadingSettlesADoubtButNotAContradiction() throws {
        for (comment, expected) in [
            ("# probe interval in seconds", Reading.milliseconds), ("# in seconds", .refused),
        ] {
            let pairs = comment + "\nfrom,to,latency_ms" + Self.pairs
            #expect(try Self.readMap(pairs) == expected)
            #expect(try Self.readGraph(pairs, column: "latency_ms") == expected)
        }
    }

    static let rowsBelowHeader: [(String, Reading)] = [
        ("country,US,US,US", .milliseconds), ("state,MS,NS,MS", .milliseconds),
        ("size,S,S,S", .milliseconds), ("country,US,DE,US", .milliseconds),
        ("country,us,us,us", .refused), (",US,US,US", .refused), ("unit,s,s", .seconds),
        ("unit,s,,s", .seconds), ("Unit:,S,S,S", .seconds), (",s,s,s", .seconds),
        ("latency,s,s,s", .seconds), ("mean,(s),(s),(s)", .seconds), ("unit,s,ms", .refused),
        (",us,,", .refused), ("unit,min,min,min", .refused), ("unit,Sekunden", .refused),
    ]

    @Test(arguments: rowsBelowHeader)
    func aRowBelowTheHeaderOfAMatrixHasUnitsOrCodes(row: String, expected: Reading) throws {
        let text = "site,a,b,c\n" + row + Self.matrix
        #expect(try Self.readMap(text) == expected)
        #expect(try Self.readGraph(text, column: "weight") == expected)
    }

    static let headsOfPairs: [(String, Reading)] = [
        ("from,to,latency\n,,s", .seconds), ("from,to,latency\nunit,,s", .seconds),
        ("from,to,latency\nunit,s,s", .seconds), ("from,to,latency\nname,name,s", .seconds),
        ("from,to,latency\n-,-,[s]", .seconds), ("left,right,latency\n,,s", .seconds),
        ("from,to,latency\n,,US", .refused), ("from,to,latency\n,,min", .refused),
        ("from,to,latency\nunit,,Sekunden", .refused),
        ("Latency in ms\nfrom,to,latency\n,,s", .refused),
    ]

    @Test(arguments: headsOfPairs)
    func aRowOfUnitsMeansTheSameInAMapAndInAnEdgeList(head: String, expected: Reading) throws {
        #expect(try Self.readMap(head + Self.pairs) == expected)
        #expect(try Self.readGraph(head + Self.pairs, column: "latency") == expected)
    }

    @Test(arguments: [",,s", "unit,s,s", "name,name,s", "name,name,[sec]"])
    func aRowOfUnitsIsNoHeaderOfNodes(row: String) throws {
        let links = "from,to,latency\n" + row + Self.pairs
        for text in [links, links + "\nid,x,y\na,0,0\nb,0,1\nc,1,1"] {
            #expect(try TopologyGraph.read(text, called: "t").metadata.warnings.isEmpty)
            #expect(try Self.readGraph(text, column: "latency") == .seconds)
        }
    }

    @Test(arguments: ["latency in s", "latency/s", "latency (s) one way", "meanSeconds"])
    func aHeadingMeansTheSameInAMapAndInAGraph(heading: String) throws {
        let pairs = "from,to," + heading + Self.pairs
        let matrix = heading + ",a,b,c" + Self.matrix
        #expect(try Self.readMap(pairs) == .seconds)
        #expect(try Self.readMap(matrix) == .seconds)
        #expect(try Self.readGraph(pairs, column: heading) == .seconds)
        #expect(try Self.readGraph(matrix, column: "weight") == .seconds)
    }

    @Test(arguments: [
        ("seconds", "s", "s"), ("us", "us", "us"), ("km", nil, "km"), ("miles", nil, "miles"),
        ("minutes", nil, nil),
    ])
    func theAdviceOnADoubtfulUnitFitsTheFile(unit: String, inMap: String?, inList: String?) throws {
        let comment = "# backbone in \(unit)\n"
        func mapError(_ rows: String) throws -> String? {
            do {
                _ = try LatencyMapParser.parseMap(from: comment + rows, fileName: "t")
                return nil
            } catch {
                return "\(error)"
            }
        }
        func graphError(_ rows: String) throws -> String? {
            let (_, metadata) = try TopologyGraph.read(comment + rows, called: "t")
            return try #require(metadata.linkAttributes.first).unitProblem
        }
        func advice(_ suffix: String?) -> String {
            suffix.map { "as in '2\($0)'" } ?? "convert them to milliseconds"
        }

        let pairs = "from,to,latency" + Self.pairs
        #expect(try mapError(pairs)?.contains(advice(inMap)) == true)
        #expect(try graphError(pairs)?.contains(advice(inList)) == true)
        #expect(try graphError(",a,b,c" + Self.matrix)?.contains(advice(nil)) == true)

        func followed(_ suffix: String) -> String {
            "from,to,latency\na,b,700\(suffix)\nb,c,800\(suffix)\na,c,900\(suffix)"
        }
        if let inMap { #expect(try mapError(followed(inMap)) == nil) }
        if let inList { #expect(try graphError(followed(inList)) == nil) }
    }

    static let otherMaps: [(String, Reading)] = [
        ("Latency in s\nx a b c\na 0 2 3\nb 2 0 4\nc 3 4 0", .seconds),
        ("# in seconds\na b 2\nb c 3\na c 4", .seconds),
        ("a b 2 # seconds\nb c 3\na c 4", .refused),
        ("from to latency (s)\na b 2\nb c 3\na c 4", .seconds),
        ("Latency of US sites\na b 2\nb c 3\na c 4", .milliseconds),
        ("from,to,latency\ncountry,US,US\(pairs)", .milliseconds),
        ("from,to,latency\nunit,s\(pairs)", .seconds), ("from,to,ms\n,,s\(pairs)", .refused),
        (",a,b,c\(matrix)\nAll in seconds", .refused),
        ("from,to,latency\(pairs)\nAll in seconds", .refused),
        ("from,to,latency,country\na,b,2,US\nb,c,3,DE\na,c,4,US", .milliseconds),
        ("from,to,latency,size\na,b,2,s\nb,c,3,l\na,c,4,s", .refused),
        ("a,b,2,S\nb,c,3,S\na,c,4,S", .seconds), ("a,b,2,US\nb,c,3,US\na,c,4,US", .refused),
        ("a,b,2,min\nb,c,3,min\na,c,4,min", .refused),
        ("site,unit,a,b,c\na,s,0,2,3\nb,s,2,0,4\nc,s,3,4,0", .refused),
        (#"{"meta":{"unit":"s"},"data":{"a":{"b":2,"c":4},"b":{"c":3}}}"#, .refused),
        (#"{"rtt_us":{"a":{"b":2,"c":4},"b":{"c":3}}}"#, .refused),
    ]

    @Test(arguments: otherMaps)
    func aMapMayNameItsUnitInOtherPlaces(text: String, expected: Reading) throws {
        #expect(try Self.readMap(text) == expected)
    }

    static let otherGraphs: [(String, Reading)] = [
        ("source target d (s)\na b 2\nb c 4", .seconds),
        ("Latency in s\nsource target d\na b 2\nb c 4", .seconds),
        ("left,right,d,loss\n,,s,%\na,b,2,1\nb,c,4,1", .seconds),
        ("d,source,target\ns,,\n2,a,b\n4,b,c", .seconds),
        ("source,target,d,timeout\n,,ms,s\na,b,2,1\nb,c,4,1", .milliseconds),
        ("Times in seconds\nsource,target,d,timeout\na,b,2,1\nb,c,4,1", .refused),
        ("source,target,d,loss,unit\na,b,2,1,s\nb,c,4,1,s", .refused),
        ("graph { a -- b -- c [d=4, unit=s] }", .refused),
        ("graph {\n  // latency in seconds\n  a -- b -- c [d=4] }", .seconds),
        ("graph { label=\"latency in seconds\"; a -- b -- c [d=4] }", .refused),
        (
            """
            graph [ comment "latency in s"
              node [ id "a" ] node [ id "b" ] node [ id "c" ]
              edge [ source "a" target "b" d 2 ] edge [ source "b" target "c" d 4 ] ]
            """, .refused
        ),
        (
            """
            {"comment": "latency in s",
             "nodes": [{"id": "a"}, {"id": "b"}, {"id": "c"}],
             "links": [{"source": "a", "target": "b", "d": 2},
                       {"source": "b", "target": "c", "d": 4}]}
            """, .refused
        ),
        (
            """
            <graphml><!-- latency in s -->
              <key id="d" for="edge" attr.name="d" attr.type="double"/>
              <graph edgedefault="undirected"><node id="a"/><node id="b"/><node id="c"/>
                <edge source="a" target="b"><data key="d">2</data></edge>
                <edge source="b" target="c"><data key="d">4</data></edge>
              </graph></graphml>
            """, .refused
        ),
    ]

    @Test(arguments: otherGraphs)
    func aGraphMayNameItsUnitInOtherPlaces(text: String, expected: Reading) throws {
        #expect(try Self.readGraph(text, column: "d") == expected)
    }

    @Test func anUnlabelledMatrixHasNoUnitButThoseOfItsNumbers() throws {
        let map = try LatencyMapParser.parseMap(from: "0s,2s\n2s,0s", fileName: "t")
        #expect(map.meanMilliseconds.upperBound == 2_000)
        #expect(map.warnings == [])
    }

    @Test(arguments: [("a b 0.2", true), ("a b 0", false), ("a b 0.6", false)])
    func aMapWhoseLatenciesAllRoundToZeroIsRefused(text: String, isRefused: Bool) {
        let map = try? LatencyMapParser.parseMap(from: text, fileName: "t")
        #expect((map == nil) == isRefused)
    }
}
