import ArgumentParser
import Engine
import Testing

@testable import Formats

@Suite struct TimeOptionsTests {
    /// Options for times, and the same value as a number and with a unit.
    @Test(arguments: [
        ("latency", "300", "300ms"), ("latency", "0.5", "500us"), ("latency", "1500", "1.5s"),
        ("time-limit", "20", "20s"), ("time-limit", "0.5", "500ms"),
        ("nemesis-interval", "3", "3000ms"), ("batch-interval", "50", "50ms"),
        ("batch-interval", "0", "0s"), ("gossip-interval", "200", "0.2s"), ("recovery", "5", "5s"),
    ])
    func aTimeIsANumberOrHasAUnit(name: String, number: String, time: String) throws {
        let texts = ["--nemesis", "kill", "--gossip-mode", "push"]
        let scenarios = try [number, time].map {
            try ScenarioOptions.parse(reading: texts + ["--\(name)", $0]).scenario()
        }
        #expect(scenarios[0] == scenarios[1])
        let value = try #require(scenarios[0].settingValues.first { $0.name == name }?.value)
        #expect(
            try ScenarioOptions.parse(reading: texts + ["--\(name)", value.text]).scenario()
                == scenarios[0])
    }

    @Test func latenciesKeepTheirMicroseconds() throws {
        for (text, latency) in [("0.6", 600), ("45.3", 45_300), ("1499us", 1_499), ("0.4", 400)] {
            let scenario = try ScenarioOptions.parse(reading: ["--latency", text]).scenario()
            #expect(scenario.network.latency.mean == .microseconds(Int64(latency)))
        }
    }

    @Test(arguments: [
        ("cut n3|* at 2 for 4", "cut n3|* at 2s for 4s"),
        ("clog 500 *|* at 0.5 until 3", "clog 500ms *|* at 500ms until 3s"),
    ])
    func timesOfFaultsAreNumbersOrHaveUnits(numbers: String, times: String) throws {
        let scenarios = try [numbers, times].map {
            try ScenarioOptions.parse(reading: ["--fault", $0]).scenario()
        }
        #expect(scenarios[0] == scenarios[1])
    }
}
