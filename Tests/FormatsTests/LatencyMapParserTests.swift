import ArgumentParser
import Engine
import Foundation
import Testing

@testable import Formats

@Suite struct LatencyMapParserTests {
    /// A temporary file, removed together with the object.
    private final class File {
        let path: String

        init(_ text: String) throws {
            let url = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).map")
            try Data(text.utf8).write(to: url)
            path = url.path(percentEncoded: false)
        }

        deinit { try? FileManager.default.removeItem(atPath: path) }
    }

    static let dataCentres = """
        # three data centres
        eu    n0-n8
        us    n9-n16, n18   # and a stray one

        asia  n17 n19-n24
        us n25
        eu eu 1
        us us 2
        asia asia 3
        eu us 80
        us asia 150
        asia us 160
        eu asia 120
        """

    @Test func groupsAndLatenciesAreAsTheFileSays() throws {
        let map = try LatencyMapParser.parseMap(from: Self.dataCentres, fileName: "dc.map")
        #expect(map.name == "dc.map")
        #expect(map.groups == ["eu", "us", "asia"])
        #expect(map.nodeCount == 26)
        func means(_ links: [(Int, Int)]) -> [Int] {
            links.map { map.meanMilliseconds(from: NodeID($0), to: NodeID($1)) }
        }
        #expect(means([(0, 8), (16, 18), (17, 24), (9, 25)]) == [1, 2, 3, 2])
        #expect(means([(8, 9), (9, 8), (18, 0)]) == [80, 80, 80])
        #expect(means([(18, 17), (17, 18)]) == [150, 160])
        #expect(means([(3, 19), (19, 3)]) == [120, 120])
    }

    @Test(arguments: ["\r\n", "\r"])
    func linesMayEndAsOnOtherSystems(end: String) throws {
        let text = Self.dataCentres.split(separator: "\n", omittingEmptySubsequences: false)
            .joined(separator: end)
        #expect(
            try LatencyMapParser.parseMap(from: text, fileName: "a")
                == LatencyMapParser.parseMap(from: Self.dataCentres, fileName: "a"))
    }

    /// Files as people and spreadsheets write them, in which a slash ends a line.
    @Test(arguments: [
        "eu;n0-n2/us;n3-n4/eu;eu;1/us;us;2/eu;us;80/us;eu;90",
        "eu,n0-n2,,/us,n3-n4,,/eu,eu,1,/us,us,2,/eu,us,80,/us,eu,90,",
        "eu n0-n2/us n3-n4/eu eu 0.6/us us 2ms/eu us 0.08s/us eu 90.4",
        "eu;n0-n2;;/us;n3, n4;;/eu;eu;0,6;/us;us;1,5;/eu;us;80,2;/us;eu;90;",
        "eu n0-n2/us n3-n4/ms eu us/eu 1 80/us 90 2", "ms;eu;us/eu;1;80/us;90;2",
        "sep=;/ms;eu;us/eu;1;80/us;90;2", ",eu,us/eu,1,80/us,90,2",
        "\"eu\"\t\"us\"/\"eu\"\t1\t80/\"us\"\t90\t2",
    ])
    func aMapIsTheSameInEveryForm(lines: String) throws {
        let text = lines.replacing("/", with: "\n")
        var options = try ScenarioOptions.parse(["--node-count", "5"])
        try options.useLatencyMap(text, called: "a.csv")
        let map = try #require(try options.scenario().network.latencyMap)
        let expected = "eu n0-n2\nus n3-n4\neu eu 1\neu us 80\nus eu 90\nus us 2"
        #expect("\(map)" == expected)
    }

    @Test func aTableSharesTheNodesOfTheClusterAmongItsGroups() throws {
        var options = try ScenarioOptions.parse(["--node-count", "25"])
        try options.useLatencyMap("ms,a,b,c\na,1,4,5\nb,4,2,6\nc,5,6,3", called: "t")
        let map = try #require(try options.scenario().network.latencyMap)
        #expect("\(map)".hasPrefix("a n0-n8\nb n9-n16\nc n17-n24\n"))
        options = try ScenarioOptions.parse(["--node-count", "2"])
        try options.useLatencyMap("ms,a,b,c\na,1,4,5\nb,4,2,6\nc,5,6,3", called: "t")
        let error = #expect(throws: ValidationError.self) { try options.scenario() }
        #expect(error?.message.contains("has 3 groups, but the cluster only 2 nodes") == true)
    }

    /// Tables as they are published, in which a slash ends a line.
    static let published: [String] = [
        "Average latency (ms),Sao Paulo,Dallas 1/Sao Paulo,,146/Dallas 1,146,",
        "Average latency (ms);Sao Paulo;Dallas 1/Sao Paulo;0,09;146,2/Dallas 1;145,8;0,1",
        "Average latency (ms)\tSao Paulo\tDallas 1/Sao Paulo\t\t146/Dallas 1\t146\t",
        "latency ms,\"Sao Paulo\",\"Dallas 1\"/\"Sao Paulo\",0,146/\"Dallas 1\",\"146,2\",0",
        "\"Sao Paulo\" \"Dallas 1\"/\"Sao Paulo\" 0 146/\"Dallas 1\" 146 0",
        ",Sao Paulo,Dallas 1/Sao Paulo,-,146 ms/Dallas 1,146ms,–",
        "Sao Paulo,Dallas 1/Sao Paulo,,146/Dallas 1,146,",
        "ms,Sao Paulo,Dallas 1/Sao Paulo,,146/Dallas 1,,",
        "Sao Paulo;n0;n1/Dallas 1;n2/Sao Paulo;Sao Paulo;0/Dallas 1;Dallas 1;0/"
            + "Sao Paulo;Dallas 1;146",
    ]

    @Test(arguments: published)
    func namesMayHaveSpacesAndCellsWithinAGroupMayBeEmpty(lines: String) throws {
        var options = try ScenarioOptions.parse(["--node-count", "3"])
        try options.useLatencyMap(lines.replacing("/", with: "\n"), called: "t.csv")
        let map = try #require(try options.scenario().network.latencyMap)
        #expect(map.groups == ["Sao-Paulo", "Dallas-1"])
        #expect(map.meanMilliseconds == 0...146)
        #expect(map.meanMilliseconds(from: NodeID(0), to: NodeID(1)) == 0)
        #expect(map.meanMilliseconds(from: NodeID(2), to: NodeID(0)) == 146)
        // Scenarios keep maps as text.
        let text = "\(map)"
        #expect(try "\(LatencyMapParser.parseMap(from: text, fileName: "t.csv"))" == text)
    }

    /// In the third file, the way round by `d` is faster than that by `b`.
    @Test(arguments: [
        ("ms,a,b,c/a,,40,/b,41,,25/c,,26,", 65, 67), ("a b 40/b c 25", 65, 65),
        ("from,to,ms/a,b,40/b,c,25/a,d,10/d,c,20", 30, 30),
    ])
    func aGapTakesTheFastestPathWithOneWarning(lines: String, there: Int, back: Int) throws {
        let groupCount = lines.contains("d,") ? 4 : 3
        var options = try ScenarioOptions.parse(["--node-count", "\(groupCount)"])
        try options.useLatencyMap(lines.replacing("/", with: "\n"), called: "t.csv")
        let scenario = try options.scenario()
        let map = try #require(scenario.network.latencyMap)

        #expect(map.meanMilliseconds(from: NodeID(0), to: NodeID(2)) == there)
        #expect(map.meanMilliseconds(from: NodeID(2), to: NodeID(0)) == back)
        #expect(scenario.warnings.map { $0.contains("between 'a' and 'c'") } == [true])
        // A stored map has no gaps, and must describe the same scenario.
        #expect(try LatencyMapParser.parseMap(from: "\(map)", fileName: "t.csv") == map)
    }

    @Test(arguments: [
        "a,b,600000\nb,c,600000", "ms,\"a|b\",z\n\"a|b\",1,5\nz,6,2", "\"[a]\",z,5", "z,sep=,5",
        "a n0 n2\nb n1\na a 1\nb b 1\na b 5",
    ])
    func everyMapThatIsAcceptedCanBeReadFromAStoredRun(text: String) throws {
        let read = try LatencyMapParser.parseMap(from: text, fileName: "t")
        let map = read.nodeCount > 0 ? read : read.divided(among: 3)
        #expect(LatencyMap(description: "\(map)", name: "t") == map)

        let word = InlineFile(name: "t", contents: "\(map)").argument
        #expect(try LatencyMapParser.readMap(fromFileAt: word) == map)
    }

    /// Wrong files, in which a slash ends a line, and words that the error must contain.
    static let wrong: [(String, [String])] = [
        ("", ["w.map: ", "no group", "eu n0-n8"]),
        ("n0-n8 eu", ["w.map:1: ", "'n0-n8'", "name before it"]),
        ("eu", ["w.map:1: ", "eu n0-n8", "eu us 80"]),
        ("eu n0/eu us asia 4", ["w.map:2: ", "eu us 80"]),
        ("ms,eu,us/eu,,/us,,", ["between 'eu' and 'us'", "add it to the table"]),
        ("ms,eu,us/,1,2", ["w.map:2: ", "must have a group"]),
        ("eu us n0", ["w.map:1: ", "eu n0-n8"]),
        ("eu n0 x", ["w.map:1: ", "eu n0-n8"]),
        ("eu n0-n2/# and/us n2 n3", ["w.map:3: ", "n2", "'eu'", "line 1"]),
        ("eu n2-n0", ["w.map:1: ", "'n2-n0'", "backwards", "'n0-n2'"]),
        ("eu n0-", ["w.map:1: ", "'n0-'", "n0-n8"]),
        ("eu n0-n1-n2", ["w.map:1: ", "'n0-n1-n2'", "n0-n8"]),
        ("eu n007", ["w.map:1: ", "'n007'", "n3"]),
        ("eu n0-n1000000", ["w.map:1: ", "n999999"]),
        ("eu n0 n2/eu eu 1", ["w.map: ", "n1 is in no group"]),
        ("eu n0/eu eu 5x", ["w.map:2: ", "'5x'", "number of milliseconds"]),
        ("eu n0/eu eu fast", ["w.map:2: ", "'eu us 80'"]),
        ("ms eu us/eu 1", ["w.map:2: ", "below 'ms eu us'", "a latency for each"]),
        ("ms eu us/eu 1 2", ["w.map:1: ", "'us' needs a line of its own"]),
        ("eu n0/eu eu -1", ["w.map:2: ", "'-1'", "0 to 1000000"]),
        ("eu n0/eu eu 1/eu eu 2", ["w.map:3: ", "line 2", "remove one"]),
        ("eu n0/eu eu 1/eu uk 2", ["w.map:3: ", "no group 'uk'"]),
        ("eu n0", ["w.map: ", "within 'eu'", "'eu eu 80'"]),
        ("eu n0/us n1/eu eu 1/us us 1", ["between 'eu' and 'us'", "'eu us 80'"]),
    ]

    @Test(arguments: wrong)
    func theAnswerNamesFileAndLineAndWhatWouldBeRight(lines: String, parts: [String]) throws {
        let text = lines.split(separator: "/", omittingEmptySubsequences: false)
            .joined(separator: "\n")
        let error = try #require(throws: (any Error).self) {
            try LatencyMapParser.parseMap(from: text, fileName: "w.map")
        }
        for part in parts { #expect("\(error)".contains(part), "\(error)") }
    }

    @Test(arguments: ["a,b,45\n,b,50", "a,b,45\nb,,50"])
    func aLatencyWithAnEmptyNameIsRefused(text: String) throws {
        let error = try #require(throws: (any Error).self) {
            try LatencyMapParser.parseMap(from: text, fileName: "w.map")
        }
        #expect("\(error)".contains("w.map:2: a line must be a group with its nodes"))
    }

    @Test func aFilesMapReplacesTheMeanLatencyAndIsNamedByTheScenario() throws {
        let file = try File("all n0-n3\nall all 7\n")
        let scenario = try ScenarioOptions.parse(
            [
                "--preset", "blog-fault-tolerant", "--node-count", "4", "--latency-map", file.path,
                "--latency-dist", "uniform",
            ]
        ).scenario()
        #expect(scenario.network.latencyMap?.meanMilliseconds == 7...7)
        #expect(scenario.network.latency.distribution == .uniform)
        let options = Dictionary(
            uniqueKeysWithValues: scenario.settingValues.map { ($0.name, $0.value) })
        #expect(options["latency"] == .absent)
        #expect(options["latency-map"] == .text(file.path))
        #expect(try ScenarioOptions.parse(scenario.arguments).scenario() == scenario)
    }

    @Test func whatDoesNotFitTheMapIsRefused() throws {
        let file = try File("all n0-n3\nall all 7\n")
        let wrong: [([String], [String])] = [
            (["--latency-map", file.path], ["--latency-map", "n3", "n24", "'--node-count 4'"]),
            (
                ["--latency-map", file.path, "--node-count", "4", "--latency", "5"],
                ["'--latency'", "'--latency-map'", "leave one out"]
            ),
            (["--latency-map", file.path + "s"], ["--latency-map", "No such file"]),
            (["--latency-map", "/"], ["--latency-map", "directory"]),
            (["--latency-map", ""], ["--latency-map", "path of a file"]),
        ]
        for (line, parts) in wrong {
            let error = try #require(throws: (any Error).self) {
                try ScenarioOptions.parse(line).scenario()
            }
            let message = ScenarioOptions.message(for: error)
            for part in parts { #expect(message.contains(part), "\(message)") }
        }
    }

    @Test func aScenariosOwnMapMustFitWhatChangesIt() throws {
        let file = try File("all n0-n3\nall all 7\n")
        let base = try ScenarioOptions.parse(["--latency-map", file.path, "--node-count", "4"])
            .scenario()
        let error = try #require(throws: (any Error).self) {
            try ScenarioOptions.parse(["--node-count", "5"]).scenario(base: base)
        }
        #expect(ScenarioOptions.message(for: error).contains("give '--node-count 4'"))
        #expect(throws: Never.self) {
            try ScenarioOptions.parse(["--node-count", "5", "--latency", "5"]).scenario(base: base)
        }
    }
}
