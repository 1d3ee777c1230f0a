import ArgumentParser
import Engine
import Testing

@testable import Formats

/// Tables of latencies as clouds and spreadsheets write them.
@Suite struct LatencyTableTests {
    private static func map(_ text: String) throws -> LatencyMap {
        var options = try ScenarioOptions.parse(reading: ["--node-count", "25"])
        try options.useLatencyMap(text, called: "t")
        return try #require(try options.scenario().network.latencyMap)
    }

    /// Tables with the same meaning.
    static let tables = [
        "ms,fra,iad,nrt\nfra,1,45,116\niad,45,1,78\nnrt,116,78,1",
        // One half, with and without empty cells.
        "ms,fra,iad,nrt\nfra,1,45,116\niad,,1,78\nnrt,,,1",
        "ms,fra,iad,nrt\nfra,1,45,116\niad,1,78\nnrt,1",
        "ms,fra,iad,nrt\nfra,1\niad,45,1\nnrt,116,78,1",
        "ms fra iad nrt\nfra 1 - -\niad 45 1 -\nnrt 116 78 1",
        "    fra iad nrt\nfra   1\niad  45   1\nnrt 116  78   1",
        "fra iad nrt\nfra 1 45 116\niad 1 78\nnrt 1",
        "ms,fra,iad,nrt\nfra,1,45,116\niad,N/A,1,78\nnrt,n/a,–,1",
        // Pairs.
        "from,to,ms\nfra,fra,1\niad,iad,1\nnrt,nrt,1\nfra,iad,45\nfra,nrt,116\niad,nrt,78",
        "source;destination;loss;rtt_ms\nfra;fra;0%;1\niad;iad;0%;1\nnrt;nrt;0%;1\nfra;iad;0,1%;45\n"
            + "fra;nrt;0%;116\niad;nrt;0%;78",
        "from,to,milliseconds,gbps\nfra,fra,1,9\niad,iad,1,9\nnrt,nrt,1,9\nfra,iad,45,3\n"
            + "fra,nrt,116,2\niad,nrt,78,1",
        "fra -> fra 1 ms\niad -> iad 1 ms\nnrt -> nrt 1 ms\nfra -> iad 45 ms\nnrt to fra 116 ms\n"
            + "iad ↔ nrt 78 ms",
        "fra fra 1\niad iad 1\nnrt nrt 1\nfra iad 45\nfra nrt 116\niad nrt 78",
        // Titles, units and notes.
        "\"Latency between us, in ms\"\n\n,fra,iad,nrt\nfra,1,45,116\niad,45,1,78\nnrt,116,78,1",
        "Latency of our regions\n,fra,iad,nrt\nfra,1,45,116\niad,45,1,78\nnrt,116,78,1\nSource: us",
        ",fra,iad,nrt\nunit,ms,ms,ms\nfra,1,45,116\niad,45,1,78\nnrt,116,78,1\nlost,0%,0.1%,0%",
        "Latency (s);fra;iad;nrt\nfra;0,001;0,045;0,116\niad;0,045;0,001;0,078\nnrt;0,116;0,078;0,001",
        "from,to,seconds\nfra,fra,0.001\niad,iad,1E-3\nnrt,nrt,0.001\nfra,iad,0.045\nfra,nrt,0.116\n"
            + "iad,nrt,0.078",
        // Names in two columns.
        "Region,Code,fra,iad,nrt\nEurope (Frankfurt),fra,1,45,116\nUS East,iad,45,1,78\n"
            + "Tokyo,nrt,116,78,1",
        ",,fra,iad,nrt\n,,Frankfurt,Virginia,Tokyo\nFrankfurt,,1,45,116\nVirginia,,45,1,78\n"
            + "Tokyo,,116,78,1",
        // Other forms.
        "| from \\ to | fra | iad | nrt |\n|---|--:|--:|--:|\n| fra | 1 | 45 | 116 |\n"
            + "| iad | 45 | 1 | 78 |\n| nrt | 116 | 78 | 1 |",
        "ms\t\tfra\tiad\tnrt\nfra\t\t1\t45\t116\niad\t\t45\t1\t78\nnrt\t\t116\t78\t1",
        ",fra,iad,nrt\nFra,1.0483333333,45.12999999999,116.2\nIad,45.1,1,78\nNrt,116,78,1",
        "\"ms\",\"fra\",\"iad\",\"nrt\"\n\"fra\n\",\"1\",\"45\",\"116\"\n\"iad\",\"45\",\"1\",\"78\"\n"
            + "\"nrt\",\"116\",\"78\",\"1\"",
        "| `ms` | **fra** | **iad** | **nrt** |\n| --- | :---: | :---: | :---: |\n"
            + "| **fra** | 1 | 45 | 116 |\n| **iad** | 45 | *1* | 78 |\n| `nrt` | 116 | 78 | 1 |",
        // JSON.
        #"{"fra":{"fra":1.2,"iad":45,"nrt":116},"iad":{"fra":45.1,"iad":1,"nrt":78},"#
            + #""nrt":{"fra":116,"iad":78,"nrt":0.9}}"#,
        #"{"metadata":{"unit":"milliseconds","days":1},"data":{"fra":{"fra":1,"iad":45,"nrt":116},"#
            + #""iad":{"fra":null,"iad":1,"nrt":78},"nrt":{"nrt":1}}}"#,
        #"[{"region":"fra","averages":[{"regionTo":"fra","average":1},{"regionTo":"iad","average":45},"#
            + #"{"regionTo":"nrt","average":116}]},{"region":"iad","averages":[{"regionTo":"iad","#
            + #""average":1},{"regionTo":"nrt","average":78}]},{"region":"nrt","averages":"#
            + #"[{"regionTo":"nrt","average":1}]}]"#,
        // With nodes.
        "fra n0-n8\niad n9-n16\nnrt n17-n24\nms;fra;iad;nrt\nfra;1;45;116\niad;;1;78\nnrt;;;1",
    ]

    @Test(arguments: tables)
    func tablesWithTheSameMeaningGiveTheSameMap(text: String) throws {
        let expected = """
            fra n0-n8
            iad n9-n16
            nrt n17-n24
            fra fra 1
            fra iad 45
            fra nrt 116
            iad fra 45
            iad iad 1
            iad nrt 78
            nrt fra 116
            nrt iad 78
            nrt nrt 1
            """
        for end in ["\n", "\r\n"] {
            #expect("\(try Self.map(text.replacing("\n", with: end)))" == expected)
        }
    }

    /// Without latencies within groups, which are then 0.
    @Test(arguments: [
        "ms,fra,iad,nrt\nfra,,45,116\niad,45,,78\nnrt,116,78,",
        "fra iad 45\nfra nrt 116\niad nrt 78",
        "ms,fra,iad,nrt\nfra,,45,116\niad,,,78", "ms,fra,iad,nrt\niad,45\nnrt,116,78",
        "from,to,ms\nfra,fra,\nfra,iad,45\nfra,nrt,116\niad,nrt,78",
    ])
    func latenciesWithinGroupsMayBeMissing(text: String) throws {
        let map = try Self.map(text)
        #expect(map.groups == ["fra", "iad", "nrt"])
        #expect(map.meanMilliseconds == 0...116)
        #expect(map.meanMilliseconds(from: NodeID(24), to: NodeID(9)) == 78)
    }

    @Test(arguments: [
        "0\t45.2\t116\n45.2\t0\t78\n116\t78\t0", "0 45 116\n45 0 78\n\n116 78 0\n",
        "0,45,116\n45,0,78\n116,78,0", ";45;116\n45;;78\n116;78;",
    ])
    func groupsWithoutNamesGetSome(text: String) throws {
        let map = try Self.map(text)
        #expect(map.groups == ["group-1", "group-2", "group-3"])
        #expect(map.meanMilliseconds == 0...116)
        #expect(map.meanMilliseconds(from: NodeID(24), to: NodeID(9)) == 78)
    }

    @Test(arguments: [
        ",fra,iad\nunit,s,s\nfra,0,1.5\niad,1.5,0", ",fra,iad\nunit,ms,s\nfra,0,1.5\niad,1500,0",
        ",fra,iad\nunit,s\nfra,0,1.5\niad,1.5,0", "from,to,rtt\n,,s\nfra,iad,1.5",
        "ms,fra,iad\nSource,us\nfra,0,1500\niad,1500,0",
        "from,to,rtt_ms,jitter\n,,ms,ms\nfra,iad,1500,3",
    ])
    func onlyARowOfUnitsBelowTheHeaderScalesTheLatencies(text: String) throws {
        let map = try Self.map(text)
        #expect(map.groups == ["fra", "iad"])
        let oneWay = text.contains("rtt") ? 750 : 1_500
        #expect(map.meanMilliseconds(from: NodeID(0), to: NodeID(24)) == oneWay)
        #expect(map.meanMilliseconds(from: NodeID(24), to: NodeID(0)) == oneWay)
    }

    @Test(arguments: [
        "from,to,latency\n,,(s)\nfra,iad,1.5", "from,to,latency\nname,name,[sec]\nfra,iad,1.5",
        ",fra,iad\n,s,s\nfra,0,1.5\niad,1.5,0", ",fra,iad\n,[s],[s]\nfra,0,1.5\niad,1.5,0",
    ])
    func aRowOfUnitsMayHaveBracketsOrNoLabel(text: String) throws {
        let map = try Self.map(text)
        #expect(map.groups == ["fra", "iad"])
        #expect(map.meanMilliseconds(from: NodeID(0), to: NodeID(24)) == 1_500)
    }

    @Test func groupsMayHaveNumbersForNames() throws {
        #expect(try Self.map("1 2 80\n1 3 90\n2 3 70").groups == ["1", "2", "3"])
    }

    /// The other lines need not be read, or even be right.
    @Test func aTableThatIsTooWideIsRefusedByItsFirstRow() throws {
        let head = "ms," + (0..<2_000).map { "g\($0)" }.joined(separator: ",")
        let error = try #require(throws: (any Error).self) { try Self.map(head + "\n?") }
        #expect("\(error)".contains("t:1: there may be at most 1000 groups"))
    }

    /// Wrong tables, and words that the error must contain.
    static let wrong: [(String, [String])] = [
        ("r,fra,iad,Average\nfra,1,45,23\niad,45,1,23", ["t:1: ", "'Average' needs a line"]),
        (
            "r,fra,iad\nfra,1,45\niad,45,1\nTotal,46,46",
            ["t:4: ", "'Total' is not one of", "line 1"]
        ),
        ("r,fra,iad\nfra,1", ["t:2: ", "below 'r fra iad'", "a latency for each"]),
        ("r,fra,iad\nfra,1,#REF!\niad,45,1", ["t:2: ", "'#REF!' is an error of the spreadsheet"]),
        ("r,fra,iad\nfra,1,fast\niad,45,1", ["t:2: ", "'fast' is not a latency", "such as 100"]),
        ("r,fra,iad\nfra,NaN,45\niad,45,1", ["t:2: ", "'NaN' is not a latency"]),
        ("r,fra,iad\nfra,about 1,45\niad,45,1", ["t:2: ", "'about 1' is not a latency"]),
        ("from,to,ms\nfra,iad,nan", ["t:2: ", "'nan' is not a latency"]),
        ("{\"fra\": {\"iad\": \"far\"}}", ["t: ", "has no latencies between groups"]),
        ("{\"fra\": {\"iad\": 45}", ["t: "]),
        ("from,to,avg,max\nfra,iad,45,60", ["t:2: ", "2 numbers", "only the column"]),
        ("fra fra x2\nfra iad 80", ["t:1: ", "'x2' is not a latency"]),
        ("fra iad x2\niad nrt 80\nfra nrt 9", ["t:1: ", "'x2' is not a latency"]),
        ("eu n0\nEU eu 1", ["t:2: ", "no group 'EU'", "did you mean 'eu'?"]),
        ("Latencies", ["t:1: ", "such as 'eu us 80'"]),
    ]

    @Test(arguments: wrong)
    func theAnswerSaysWhatWouldBeRight(text: String, parts: [String]) throws {
        let error = try #require(throws: (any Error).self) { try Self.map(text) }
        for part in parts { #expect("\(error)".contains(part), "\(error)") }
    }
}
