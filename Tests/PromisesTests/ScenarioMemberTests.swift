import Engine
import Formats
import Maelstrom
import Testing

/// Scenarios in files of other versions, which may have other options.
@Suite struct ScenarioMemberTests {
    private static func object(of scenario: Scenario) throws -> JSONObject {
        guard case .object(let object) = scenario.json else {
            Issue.record("a scenario is an object")
            return [:]
        }
        return object
    }

    @Test func aNewOptionIsNotInFilesThatDoNotNeedIt() throws {
        let text = try StoredFile.text("0.4.0/report.json")
        let stored = try JSONValue(parsing: Array(text.utf8)[...]).value(at: "scenario")
        guard case .object(let object) = stored else { return #expect(stored == nil) }
        #expect(try Self.object(of: Scenario()).members.map(\.key) == object.members.map(\.key))
    }

    /// A file of a version that did not have the option.
    @Test func aMissingOptionHasItsDefault() throws {
        var scenario = NamedScenario.blogHeapBatched.scenario
        scenario.seed = 7
        let object = try Self.object(of: scenario)
        let standard = try Self.object(of: NamedScenario.blogHeap.scenario)
        for member in object.members {
            for absence in [JSONValue?.none, .some(.null)] where member.key != "time-limit" {
                var other = object
                other[member.key] = absence
                guard let read = try? Scenario(.object(other)) else {
                    // Other options need these two.
                    #expect(["batch-interval", "gossip-mode"].contains(member.key))
                    continue
                }
                let value = try Self.object(of: read)[member.key]
                let expected = try Self.object(of: Scenario())[member.key]
                #expect(value == expected || value == standard[member.key], "\(member.key)")
            }
        }
        #expect(try Scenario([:]) == Scenario())
        #expect(
            try Scenario(["time-limit": .null], allowsNoTimeLimit: true).workload.timeLimit == nil)
    }

    @Test(
        arguments: [
            (["node-size": 5], "has 'node-size', which is no option of version \(Release.version)"),
            (["rate": true], "rate"), (["rate": [5]], "'rate' must be a single value"),
            (["gossip-relay": [:]], "'gossip-relay' must be a single value"),
            (["rate": -1], "it must be a number from 0.001"),
            (["topology": "cube"], "it must be one of grid"), (["fault": [3]], "fault"),
            (["gossip-interval": "2s"], "needs anti-entropy: add '--gossip-mode push'"),
            (["latency-map": "a.map"], "both 'latency-map', a name, and 'latency-map-text'"),
            (["latency-map-text": "a n0"], "both 'latency-map', a name, and 'latency-map-text'"),
            (["time-limit": .null], "no time limit"), ([], "must be an object"),
        ] as [(JSONValue, String)])
    func aWrongScenarioSaysWhatWouldBeRight(json: JSONValue, words: String) {
        #expect {
            try Scenario(json)
        } throws: { error in
            "\(error)".contains(words)
        }
    }
}
