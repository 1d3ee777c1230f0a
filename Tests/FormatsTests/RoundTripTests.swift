import ArgumentParser
import Engine
import JSON
import TestSupport
import Testing

@testable import Formats

/// Whatever the programs print or store opens again, with the same digest.
@Suite struct RoundTripTests {
    /// Every setting is active in at least one of these.
    private static let contexts = [
        "--gossip-mode push --batch-interval 20ms --nemesis loss", "--preset memberlist-lan",
        "--dissemination gossipsub --flood-publish", "--dissemination plumtree",
        "--dissemination rumor", "--preset epidemic", "--dissemination infect-and-die",
        "--dissemination acked-flood",
    ]
    /// The settings that name files have the same test in `Tests/Lab/test_repeat.py`.
    private static let ofFiles = [
        "topology-format", "latency-map", "link-latency", "round-trip", "protocol", "set",
    ]
    private static let values = [
        "node-count": ["9", "16"], "rate": ["0", "7"], "time-limit": ["3"], "warm-up": ["500ms"],
        "recovery": ["3s", "10s"], "fault": ["kill n1 at 1s for 200ms"], "seed": ["7"],
        "topology": ["heap", "random-regular:4", "grid+n0-n8"], "probe-interval": ["700ms"],
        "probe-timeout": ["300ms"], "suspicion-mult": ["2"], "indirect-checks": ["1"],
        "dead-gossip-time": ["1s"], "preset": ["blog-heap-batched", "frontier-3e"],
    ]

    private static func randomOption(_ setting: Setting, _ random: inout RandomStream) -> [String] {
        if setting.isFlag {
            return SettingValue.flag(random.integer(below: 2) == 0).arguments(of: setting.name)
        }
        var texts = values[setting.name] ?? setting.menuSteps + setting.choices
        if texts.isEmpty { texts = [String(setting.example.prefix { $0 != "," })] }
        return ["--\(setting.name)", texts[random.integer(below: texts.count)]]
    }

    private static func session(_ arguments: [String]) throws -> Session {
        let index = try #require(arguments.firstIndex { ["--do", "--scenario"].contains($0) })
        let options = try ScenarioOptions.parse(reading: Array(arguments[..<index]))
        return try #require(
            try SessionOptions.parse(Array(arguments[index...])).session(with: options))
    }

    private static func session(storedAs json: JSONValue) throws -> Session {
        let file = try TemporaryFile(json.description, ending: ".json")
        defer { file.remove() }
        return try session(["--scenario", file.path])
    }

    @Test(arguments: Setting.all.map(\.name).filter { !ofFiles.contains($0) })
    func `A setting survives a report, a session and a command`(name: String) throws {
        let setting = Setting.requireNamed(name)
        var random = RandomStream(
            seed: name.utf8.reduce(0) { $0 &* 31 &+ UInt64($1) }, purpose: .workload)
        var count = 0
        let wantedCount = LongTests.areWanted ? 7 : 1
        for context in repeatElement(Self.contexts, count: 4).joined() where count < wantedCount {
            let base = "\(context) --node-count 9 --rate 5 --time-limit 2".split(separator: " ").map
            { String($0) }
            let option = Self.randomOption(setting, &random)
            guard let scenario = try? ScenarioOptions.parse(reading: base + option).scenario()
            else { continue }
            count += 1
            try checkReport(of: scenario)
            try check(Self.session(base + option + ["--do", "engine=4 broadcast n1@0.5 end@1.5"]))
            let line = option.joined(separator: " ").trimmingPrefix("--")
            let commands = "engine=4 broadcast n1@0.5s \(line)@0.8s broadcast n2@1s end@1.5s"
            if setting.canChangeWhileRunning,
                let changed = try? Self.session(base + ["--do", commands])
            {
                try check(changed)
            }
        }
        #expect(count > 0)
    }

    private func checkReport(of scenario: Scenario) throws {
        let report = Experiment(scenario).run()
        let stored = try Self.session(storedAs: report.json).scenario
        let printed = try ScenarioOptions.parse(
            reading: scenario.usualSpelling(of: scenario.arguments)
        ).scenario()
        for again in [stored, printed] where again != scenario {
            #expect(Experiment(again).run().digest == report.digest, "\(scenario.arguments)")
        }
    }

    private func check(_ typed: Session) throws {
        let history = typed.history
        let report = history.run.report
        let session = Session(
            scenario: typed.scenario, entries: history.entries, end: history.end,
            digest: report.digest)
        let arguments = try #require(session.arguments, "\(typed.scenario.arguments)")
        #expect(arguments.joined(separator: " ").count < 500, "\(arguments)")
        for again in [
            try Self.session(arguments), try Self.session(storedAs: session.json(with: report)),
        ] {
            #expect(again.history.run.report.digest == report.digest, "\(arguments)")
        }
    }

    @Test func `A command leaves out the defaults of its protocol`() throws {
        let arguments = [
            "--rate", "2", "--protocol", "gossipsub", "--d", "4", "--do",
            "broadcast n0@1 end@2",
        ]
        #expect(try Self.session(arguments).arguments == arguments)
    }
}
